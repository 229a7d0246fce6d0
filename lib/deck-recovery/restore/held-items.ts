import 'server-only';
import { HELD } from '@/lib/change-control/held-runs';
import { openStates, partiesOf } from '@/lib/change-control/store';
import { requestPath } from '@/lib/change-control/words';
import { actorName } from '@/lib/core/format/actor-name';
import { joinTexts, type Locale, type Text } from '@/lib/core/text';
import { type SavedUser, savedUser, withGrants } from '@/lib/identity/auth/saved-user';
import { providerNames } from '@/lib/identity/sign-in/providers';
import type { ProviderId } from '@/lib/identity/sign-in/schemas';
import { db } from '@/lib/platform/db/client';
import { type HeldKind, holdKey, type RestoreHold } from '@/lib/platform/settings/restore-hold';
import { storedHeading } from '@/lib/runs/stored-plan';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunError } from '@/lib/runs/view';
import { willResume } from '@/lib/table-backups/policies/resume';
import { roleWords } from './words';

/** Something that waits for confirmation. */
export interface HeldItem {
  kind: HeldKind;
  id: string;
  title: Text;
  detail: Text;
  cluster?: { id: string; name: string };
  /** When a request would start, as ISO 8601. */
  startAt?: string;
  /** It is a request that needs no further approval. */
  isScheduled?: boolean;
  /** The page on which to inspect or change it. */
  path?: string;
  /** What disabling a user replaces. */
  saved?: SavedUser;
}

const cluster = { select: { id: true, name: true } } as const;

async function users(): Promise<HeldItem[]> {
  const rows = await db().user.findMany({
    where: { disabledAt: null },
    include: withGrants,
    orderBy: { username: 'asc' },
  });
  return rows.map((row) => {
    const { id, name, role, source, grants } = row;
    const provider = providerNames[source as ProviderId];
    const roles = (locale: Locale): string =>
      [
        roleWords(role)[locale],
        ...grants.map((grant) => `${grant.cluster.name}: ${roleWords(grant.role)[locale]}`),
        ...(provider ? [provider] : []),
      ].join(' · ');
    return {
      kind: 'user',
      id,
      title: { en: `User ${name}`, zh: `用户 ${name}` },
      detail: { en: roles('en'), zh: roles('zh') },
      path: '/settings/users',
      saved: savedUser(row),
    };
  });
}

async function tokens(): Promise<HeldItem[]> {
  const rows = await db().apiToken.findMany({
    where: { revokedAt: null, expiresAt: { gt: new Date() } },
    include: { tokenOwner: { select: { name: true } } },
    orderBy: [{ name: 'asc' }, { id: 'asc' }],
  });
  return rows.map(({ id, name, role, runsScripts, tokenOwner: { name: owner } }) => ({
    kind: 'token',
    id,
    title: { en: `API token ${name} of ${owner}`, zh: `${owner} 的 API 令牌 ${name}` },
    detail: runsScripts
      ? { en: `${roleWords(role).en}, can run scripts`, zh: `${roleWords(role).zh}，允许执行脚本` }
      : roleWords(role),
  }));
}

async function requests(): Promise<HeldItem[]> {
  const rows = await db().changeRequest.findMany({
    where: { state: { in: openStates }, expiresAt: { gt: new Date() } },
    omit: { reviewed: true, payloadSealed: true },
    include: { cluster },
    orderBy: [{ expiresAt: 'asc' }, { id: 'asc' }],
  });
  return rows.map((row) => {
    const by = partiesOf(row).requester.userName;
    return {
      kind: 'request',
      id: row.id,
      title: row.title as unknown as Text,
      detail:
        row.state === 'pending'
          ? {
              en: `Requested by ${by}. It still needs approval.`,
              zh: `申请人：${actorName(by).zh}。仍需审批。`,
            }
          : {
              en: `Requested by ${by}. It starts by itself.`,
              zh: `申请人：${actorName(by).zh}。将自动开始。`,
            },
      cluster: row.cluster,
      ...(row.startAt && { startAt: row.startAt.toISOString() }),
      isScheduled: row.state === 'scheduled',
      path: requestPath(row.id),
    };
  });
}

async function resumes({ held }: RestoreHold): Promise<HeldItem[]> {
  const prefix = holdKey('resume', '');
  const ids = held.flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
  const runs = await db().run.findMany({
    where: { id: { in: ids }, status: { in: [...activeStatuses, 'paused', 'interrupted'] } },
    include: { cluster },
    orderBy: { createdAt: 'asc' },
  });
  return runs.map((run) => {
    const { en, zh } = storedHeading(run).title;
    const isAutomatic = willResume(run, new Date()) || (run.error as RunError | null)?.code === HELD;
    const next = isAutomatic
      ? { en: 'Once you confirm it, Deck resumes it.', zh: '确认后 Deck 会自动继续执行。' }
      : {
          en: 'It continues only if a user resumes it, or has scheduled that.',
          zh: '只有用户手动继续或已排期继续时，它才会执行。',
        };
    return {
      kind: 'resume',
      id: run.id,
      title: { en: `Unfinished run “${en}”`, zh: `未完成的任务“${zh}”` },
      detail: joinTexts(
        { en: 'It may have finished or been cancelled since.', zh: '该任务此后可能已完成或已取消。' },
        next,
      ),
      cluster: run.cluster,
      path: `/runs/${run.id}`,
    };
  });
}

async function policies(): Promise<HeldItem[]> {
  const rows = await db().backupPolicy.findMany({
    include: { cluster },
    orderBy: [{ clusterId: 'asc' }, { name: 'asc' }],
  });
  return rows.flatMap(({ id, name, drillCron, timeZone, keepDaily, keepWeekly, keepMonthly, cluster }) => {
    const common = { id, cluster, path: `/clusters/${cluster.id}/backups/tables` };
    const retention: HeldItem = {
      ...common,
      kind: 'retention',
      title: { en: `Retention of the backup policy ${name}`, zh: `备份策略 ${name} 的保留规则` },
      detail: {
        en: `Deletes restore points and off-site copies beyond ${keepDaily} daily, ${keepWeekly} weekly and ${keepMonthly} monthly ones.`,
        zh: `保留 ${keepDaily} 个每日、${keepWeekly} 个每周和 ${keepMonthly} 个每月的恢复点及异地副本，其余删除。`,
      },
    };
    const drill: HeldItem = {
      ...common,
      kind: 'drill',
      title: { en: `Restore drills of the backup policy ${name}`, zh: `备份策略 ${name} 的恢复演练` },
      detail: {
        en: `Creates and drops test databases on the schedule ${drillCron} (${timeZone}).`,
        zh: `按计划 ${drillCron}（${timeZone}）创建并删除测试数据库。`,
      },
    };
    return drillCron ? [retention, drill] : [retention];
  });
}

async function cleanUps(): Promise<HeldItem[]> {
  const clusters = await db().cluster.findMany({
    ...cluster,
    where: { deployedAt: { not: null } },
    orderBy: { name: 'asc' },
  });
  return clusters.map((each) => ({
    kind: 'clean-up',
    id: each.id,
    title: {
      en: `Metadata backup retention and clean-up of ${each.name}`,
      zh: `${each.name} 的元数据备份保留与清理`,
    },
    detail: {
      en: 'Deletes the oldest scheduled metadata backups, and what unfinished backups and rehearsals have left. Also updates the directories that services check at boot.',
      zh: '删除最早的定时元数据备份，以及未完成的备份和预演留下的内容，并更新系统服务开机时检查的目录列表。',
    },
    cluster: each,
    path: `/clusters/${each.id}/backups`,
  }));
}

const deckBackups: HeldItem = {
  kind: 'deck-backups',
  id: 'all',
  title: { en: 'Retention of Deck’s own backups', zh: 'Deck 自身备份的保留规则' },
  detail: {
    en: 'Deletes the oldest automatic backups. First copy those that you may still need.',
    zh: '删除最早的自动备份。请先复制可能仍需要的备份。',
  },
};

/** Returns what waits for confirmation. Leaves out what has been revoked, disabled, closed or deleted, or has expired. */
export async function heldItems(hold: RestoreHold | undefined): Promise<HeldItem[]> {
  if (!hold?.held.length) return [];
  const held = new Set(hold.held);
  const lists = await Promise.all([resumes(hold), requests(), users(), tokens(), policies(), cleanUps()]);
  const settings = (hold.changes ?? []).map((change): HeldItem => ({ kind: 'setting', ...change }));
  return [...settings, ...lists.flat(), deckBackups].filter(({ kind, id }) => held.has(holdKey(kind, id)));
}
