// Keeps the stricter of each control: change control, retention, pins and sign-in settings.
import { isDeepStrictEqual } from 'node:util';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { insert, isNewer, type Merge, putSetting, update } from './merge';
import { mergeWarnings, rulesDiffer, stricterRules } from './stricter-rules';
import { byId, parsed, type Row, settingOf, timeOf } from './tables';

async function carryRules({ sql, restored, replaced, notes }: Merge): Promise<void> {
  const ours = byId(restored.ChangePolicy, 'clusterId');
  const theirs = byId(replaced.ChangePolicy, 'clusterId');
  for (const { id: clusterId, name } of restored.Cluster ?? []) {
    const later = theirs.get(clusterId);
    if (!later) continue;
    const row = ours.get(clusterId);
    const before = row && parsed<ChangeRules>(row.rules);
    const rules = before ? stricterRules(before, parsed(later.rules)) : parsed<ChangeRules>(later.rules);
    if (before && !rulesDiffer(before, rules)) continue;
    await insert(sql, 'ChangePolicy', { clusterId, rules: JSON.stringify(rules) });
    notes.push({
      en: `${name} keeps the stricter change control rules that were set after the backup.`,
      zh: `${name} 沿用备份之后设置的更严格的变更管控规则。`,
    });
    if (before) notes.push(...mergeWarnings(String(name), before, parsed(later.rules)));
  }
}

async function carryRetention(merge: Merge): Promise<void> {
  const { sql, restored, replaced, notes } = merge;
  const policies = byId(replaced.BackupPolicy);
  for (const policy of restored.BackupPolicy ?? []) {
    const later = policies.get(policy.id) ?? {};
    const longer = ['keepDaily', 'keepWeekly', 'keepMonthly'].filter(
      (name) => Number(later[name]) > Number(policy[name]),
    );
    if (longer.length === 0) continue;
    await update(
      merge,
      'BackupPolicy',
      policy,
      Object.fromEntries(longer.map((name) => [name, later[name]])),
    );
    notes.push({
      en: `The backup policy ${policy.name} keeps its longer retention.`,
      zh: `备份策略 ${policy.name} 沿用更长的保留期。`,
    });
  }
  for (const { id, name } of restored.Cluster ?? []) {
    const key = `backups:${id}`;
    const ours = settingOf<{ keep: number }>(restored, key);
    const keep = settingOf<{ keep: number }>(replaced, key)?.keep ?? 0;
    if (!ours || !(keep > ours.keep)) continue;
    await putSetting(sql, key, { ...ours, keep });
    notes.push({
      en: `${name} keeps ${keep} metadata backups.`,
      zh: `${name} 仍保留 ${keep} 份元数据备份。`,
    });
  }
}

async function carryPins(merge: Merge): Promise<void> {
  const later = byId(merge.replaced.RestorePoint);
  for (const point of merge.restored.RestorePoint ?? []) {
    if (point.pinned || !later.get(point.id)?.pinned) continue;
    await update(merge, 'RestorePoint', point, { pinned: 1 });
    merge.notes.push({ en: `Restore point ${point.id} stays pinned.`, zh: `恢复点 ${point.id} 保持锁定。` });
  }
}

async function carrySilences(merge: Merge): Promise<void> {
  const later = byId(merge.replaced.AlertSilence);
  for (const silence of merge.restored.AlertSilence ?? []) {
    const endsAt = later.get(silence.id)?.endsAt;
    if (!endsAt || timeOf(endsAt) >= timeOf(silence.endsAt)) continue;
    await update(merge, 'AlertSilence', silence, { endsAt });
    merge.notes.push({
      en: `The alert silence “${silence.reason}” stays ended.`,
      zh: `告警静默“${silence.reason}”保持已结束状态。`,
    });
  }
}

/** In rising order. */
const TWO_FACTOR_POLICIES: unknown[] = ['optional', 'passwords', 'everyone'];

async function carryTwoFactorPolicy({ sql, restored, replaced, notes }: Merge): Promise<void> {
  const key = 'two-factor';
  const later = settingOf(replaced, key);
  const ours = settingOf(restored, key) ?? 'optional';
  if (TWO_FACTOR_POLICIES.indexOf(later) <= TWO_FACTOR_POLICIES.indexOf(ours)) return;
  await putSetting(sql, key, later);
  notes.push({ en: 'Two-factor sign-in stays required.', zh: '仍然要求使用双重认证。' });
}

async function carryMetricsToken(merge: Merge): Promise<void> {
  const { sql, restored, replaced, notes } = merge;
  const key = 'metrics-token';
  const ours = byId(restored.Setting, 'key').get(key);
  const theirs = byId(replaced.Setting, 'key').get(key);
  if (!ours || !replaced.Setting || ours.value === theirs?.value) return;
  if (!isNewer(merge, theirs?.updatedAt, ours.updatedAt)) return;
  if (theirs) await putSetting(sql, key, parsed(theirs.value), theirs.updatedAt);
  else await sql.run('DELETE FROM Setting WHERE key = ?', [key]);
  notes.push({ en: 'The earlier token for /metrics stays revoked.', zh: '原 /metrics 令牌保持已吊销状态。' });
}

/** The LDAP check adds `groupIds` by itself. */
const typedSettings = ({ config }: Row): object => ({ ...parsed<object>(config), groupIds: undefined });

async function carryProvider(merge: Merge, provider: Row, later: Row | undefined): Promise<void> {
  const name = provider.id === 'ldap' ? 'LDAP' : 'OpenID Connect';
  if (!later?.enabled) {
    await update(merge, 'SignInProvider', provider, { enabled: 0 });
    merge.notes.push({ en: `${name} sign-in stays turned off.`, zh: `${name} 登录保持关闭。` });
  } else if (!isDeepStrictEqual(typedSettings(later), typedSettings(provider)))
    merge.notes.push({
      en: `The ${name} settings were changed after the backup, and that change is undone. Check which groups have roles under Administration → Sign-in.`,
      zh: `${name} 设置在备份之后有过修改，现已还原。请在“系统管理 → 登录方式”页检查各用户组的角色。`,
    });
}

export async function carryControls(merge: Merge): Promise<void> {
  await carryRules(merge);
  await carryRetention(merge);
  await carryPins(merge);
  await carrySilences(merge);
  await carryTwoFactorPolicy(merge);
  await carryMetricsToken(merge);
  if (!merge.isLater || !merge.replaced.SignInProvider) return;
  const providers = byId(merge.replaced.SignInProvider);
  for (const provider of merge.restored.SignInProvider ?? [])
    if (provider.enabled) await carryProvider(merge, provider, providers.get(provider.id));
}
