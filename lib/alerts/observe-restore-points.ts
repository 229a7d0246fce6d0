import { hostsAheadBy, isFuture } from '@/lib/core/clock';
import { groupBy } from '@/lib/core/group-by';
import {
  directoryKey,
  directoryOf,
  isGone,
  lostDirectory,
  mountRemedy,
  type Trouble,
} from '@/lib/table-backups/restore-points/directories';
import { isUsable } from '@/lib/table-backups/restore-points/retention';
import { rowLosses } from '@/lib/table-backups/restore-points/row-loss';
import { aboutAll } from './observe-protection';
import type { Observed, Scene } from './types';

const LOSS_MS = 7 * 86_400_000;

/** Puts the cause first, in the same alert. */
function withCause(observed: Observed, lost: Trouble[]): Observed {
  if (lost.length === 0) return observed;
  const texts = [...lost.map(lostDirectory), ...(observed.state === 'bad' ? [observed.message] : [])];
  return {
    ...observed,
    state: 'bad',
    message: { en: texts.map(({ en }) => en).join(' '), zh: texts.map(({ zh }) => zh).join('') },
    names: [...(observed.names ?? []), ...lost.map(({ address, directory }) => `${address}:${directory}`)],
    remedy: mountRemedy,
  };
}

export function observeDamage({ facts: { protection } }: Scene): Observed[] {
  if (!protection?.inUse) return [];
  const points = protection.points.filter(({ damage }) => damage).map(({ id }) => id);
  const copies = protection.copies.filter(({ damage }) => damage).map(({ pointId }) => pointId);
  const lost = protection.directories?.filter(isGone) ?? [];
  const local = lost.filter((at) =>
    protection.points.some((point) => directoryKey(directoryOf(point)) === directoryKey(at)),
  );
  const away = lost.filter((at) => !local.includes(at));
  return [
    ...aboutAll(points, ({ en, zh }) => ({
      en: `These restore points have bad or missing files: ${en}.`,
      zh: `以下恢复点的文件已损坏或缺失：${zh}。`,
    })).map((each) => withCause(each, local)),
    ...aboutAll(copies, ({ en, zh }) => ({
      en: `The off-site copies of these restore points have bad or missing files: ${en}.`,
      zh: `以下恢复点的异地副本中有文件已损坏或缺失：${zh}。`,
    })).map((each) => ({ ...withCause(each, away), subject: 'off-site' })),
  ];
}

export function observeUnreachable({ facts: { protection } }: Scene): Observed[] {
  if (!protection?.inUse) return [];
  const { databases, points, directories = [] } = protection;
  const local = new Set(
    points.flatMap((point) => (point.isUnreachable ? directoryKey(directoryOf(point)) : [])),
  );
  const places = (isLocal: boolean): string =>
    directories
      .filter((at) => !isGone(at) && at.address && local.has(directoryKey(at)) === isLocal)
      .map((at) => (at.state === 'closed' ? lostDirectory(at).en : `${at.address}:${at.directory}`))
      .join(', ');
  return [
    ...aboutAll(
      databases.flatMap(({ path, unreachable }) => (unreachable ? path : [])),
      ({ en, zh }) => ({
        en: `Deck cannot reach the newest restore point of these databases: ${en}.`,
        zh: `Deck 无法访问以下数据库的最新恢复点：${zh}。`,
      }),
    ).map((each) => ({ ...each, seen: places(true) })),
    ...aboutAll(
      databases.flatMap(({ path, offsite }) => (offsite === 'unreachable' ? path : [])),
      ({ en, zh }) => ({
        en: `Deck cannot reach the off-site copies of these databases: ${en}.`,
        zh: `Deck 无法访问以下数据库的异地副本：${zh}。`,
      }),
    ).map((each) => ({ ...each, seen: places(false), subject: 'off-site' })),
  ];
}

export function observeRehearsal({ facts: { protection } }: Scene): Observed[] {
  if (!protection?.inUse) return [];
  const { rehearsal } = protection;
  return aboutAll(rehearsal ? [rehearsal.state] : [], (state) => rehearsal?.text ?? state);
}

function observeFuture({ facts: { protection, clocks }, now }: Scene): Observed[] {
  const ids = protection?.points.filter(({ takenAt }) => isFuture(takenAt, now)).map(({ id }) => id) ?? [];
  // While Deck's clock is behind, the dates may be right. That has its own alert.
  if (ids.length === 0 || hostsAheadBy(Object.values(clocks).map(({ offsetMs }) => offsetMs))) return [];
  return aboutAll(ids, ({ en, zh }) => ({
    en: `These restore points are dated in the future, so they do not count as backups: ${en}.`,
    zh: `以下恢复点的日期在未来，因此不计为有效备份：${zh}。`,
  })).map((each) => ({ ...each, subject: 'future' }));
}

export const observeUnverified = (scene: Scene): Observed[] => [
  ...observeUnread(scene),
  ...observeFuture(scene),
];

function observeUnread({ facts: { protection } }: Scene): Observed[] {
  if (!protection?.inUse) return [];
  return aboutAll(
    protection.databases.filter(({ expired }) => expired).map(({ path }) => path),
    ({ en, zh }) => ({
      en: `The newest backup of these databases has not been verified in the last 30 days: ${en}.`,
      zh: `以下数据库的最新备份在最近 30 天内未经校验：${zh}。`,
    }),
  );
}

/** One alert for each table, so that acknowledging an intended loss does not hide the next one. */
export function observeRowLoss({ facts: { protection }, now }: Scene): Observed[] {
  const points =
    protection?.points.filter(({ status, takenAt }) => status !== 'deleting' && !isFuture(takenAt, now)) ??
    [];
  const byPolicy = [...groupBy(points, ({ policyId }) => policyId ?? '').values()];
  // Of several losses in one table, the oldest comes last and is the one shown.
  const recent = (usable: typeof isUsable) =>
    byPolicy
      .flatMap((own) => rowLosses(own, usable))
      .filter(
        ({ after, rowsBefore, rowsNow }) => now - after.takenAt.getTime() < LOSS_MS && rowsNow < rowsBefore,
      );
  const losses = new Map([...recent(() => true), ...recent(isUsable)].map((loss) => [loss.table, loss]));
  return [...losses.values()].map(({ table, before, rowsBefore, rowsAfter }) => {
    const isIntact = isUsable(before, table.slice(0, table.lastIndexOf('/')));
    return {
      subject: table,
      state: 'bad',
      message: {
        en: `${table} went from ${rowsBefore} rows to ${rowsAfter}. The last restore point with those rows is ${before.id}.${isIntact ? '' : ' It is damaged, so look for its off-site copy.'}`,
        zh: `${table} 的行数从 ${rowsBefore} 降至 ${rowsAfter}。包含这些行的最后一个恢复点是 ${before.id}。${isIntact ? '' : '该恢复点已损坏，请查找其异地副本。'}`,
      },
      seen: '',
      names: [isIntact ? before.id : `${before.id} damaged`],
    };
  });
}
