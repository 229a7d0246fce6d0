// Keeps the stricter of each control: change control and sign-in settings.

import { isDeepStrictEqual } from 'node:util';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import type { Text } from '@/lib/core/text';
import { KEY_MARK, KEY_SAVED } from '@/lib/platform/secrets/key-file';
import { insert, isNewer, type Merge, putSetting, update } from './merge';
import { signInProvider } from './settings/access';
import { compare } from './settings/compare';
import { ask, placeOf, report } from './settings/report';
import { decode } from './settings/rows';
import type { Values } from './settings/types';
import { mergeWarnings, rulesDiffer, stricterRules } from './stricter-rules';
import { byId, parsed, type Row, settingOf } from './tables';

const freezes = { title: (): Text => ({ en: 'Freezes', zh: '冻结时段' }), path: 'runs/change-control' };

async function carryRules(merge: Merge): Promise<void> {
  const { sql, restored, replaced, notes } = merge;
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
    const warnings = before ? mergeWarnings(String(name), before, parsed(later.rules)) : [];
    const place = placeOf(merge, `ChangePolicy ${clusterId}`, freezes, later, clusterId);
    if (warnings.length > 0) ask(merge, place, [before, rules], ...warnings);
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

/** If the key stays the same, the replaced database knows better whether it is saved. */
async function carrySavedKey({ sql, restored, replaced }: Merge): Promise<void> {
  const mark = settingOf<string>(restored, KEY_MARK);
  if (!mark || mark !== settingOf(replaced, KEY_MARK)) return;
  const theirs = byId(replaced.Setting, 'key').get(KEY_SAVED);
  if (theirs) await putSetting(sql, KEY_SAVED, parsed(theirs.value), theirs.updatedAt);
  else await sql.run('DELETE FROM Setting WHERE key = ?', [KEY_SAVED]);
}

const offUntilConfirmed: Text = {
  en: 'This sign-in method is off until you confirm, because its old settings may let more people in.',
  zh: '旧设置可能允许更多人登录，因此该登录方式在确认之前保持关闭。',
};

function typedSettings(merge: Merge, side: 'restored' | 'replaced', provider: Row): Values {
  const values = decode(merge, side, 'SignInProvider', signInProvider, provider);
  // The LDAP check adds `groupIds` by itself.
  return { ...values, config: { ...Object(values.config), groupIds: undefined } };
}

async function carryProvider(merge: Merge, provider: Row, theirs: Row | undefined): Promise<void> {
  const place = placeOf(merge, `SignInProvider ${provider.id}`, signInProvider, provider);
  if (!theirs?.enabled) {
    await update(merge, 'SignInProvider', provider, { enabled: 0 });
    merge.notes.push({ en: `${place.title.en} stays turned off.`, zh: `${place.title.zh}保持关闭。` });
    return;
  }
  const backup = typedSettings(merge, 'restored', provider);
  const later = typedSettings(merge, 'replaced', theirs);
  const { differences } = compare(signInProvider, { backup, later, merge });
  if (isDeepStrictEqual(backup.config, later.config)) return report(merge, place, differences);
  await update(merge, 'SignInProvider', provider, { enabled: 0 });
  report(merge, { ...place, provider: String(provider.id) }, differences, offUntilConfirmed);
}

export async function carryControls(merge: Merge): Promise<void> {
  await carryRules(merge);
  await carryTwoFactorPolicy(merge);
  await carryMetricsToken(merge);
  await carrySavedKey(merge);
  if (!merge.replaced.SignInProvider) return;
  const providers = byId(merge.replaced.SignInProvider);
  for (const provider of merge.restored.SignInProvider ?? [])
    if (provider.enabled && (merge.isLater || providers.has(provider.id)))
      await carryProvider(merge, provider, providers.get(provider.id));
}
