import { groupBy } from '@/lib/core/group-by';
import type { Remedy } from '@/lib/core/text';
import { hostsAheadBy, isFuture } from '@/lib/core/time/clock';
import {
  directoryKey,
  directoryOf,
  isGone,
  lostDirectory,
  mountRemedy,
  type Trouble,
} from '@/lib/table-backups/restore-points/directory';
import { isUsable } from '@/lib/table-backups/restore-points/retention';
import { rowLosses } from '@/lib/table-backups/restore-points/row-loss';
import { type Checks, type Observed, type Page, type Scene, standard } from './check';
import { scheduleWaits } from './excuses';
import { follows, overlaps, SILENT } from './links';
import { onceRead } from './results';
import { aboutAll } from './table-backups';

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

function whereAndWhy(at: Trouble): string {
  if (at.seen) return `${at.address}: ${at.seen}`;
  return at.state === 'closed' ? lostDirectory(at).en : `${at.address}:${at.directory}`;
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

const formerTarget: Remedy = {
  en: 'These copies are in an off-site target that their policy no longer uses. Verify them under Backups → Off-site. If you no longer need them, remove that target from Deck.',
  zh: '这些副本位于其策略已不再使用的异地存储目标中。请在“备份 → 异地副本”页校验。如已不再需要，请从 Deck 中移除该目标。',
  targets: ['page offsite-copies'],
};

const pointsOrCopies: Page = ({ subject }) => (subject ? 'backups/offsite' : 'backups/points');

export const restorePointChecks = {
  'backup-rehearsal-failed': {
    name: { en: 'Backup rehearsal failed', zh: '备份预演未通过' },
    explanation: {
      en: 'Deck’s backup and restore procedure gave a wrong result on scratch databases of this server, or could not run there. Backups continue, but they may not restore correctly.',
      zh: 'Deck 在此服务器的临时库上预演备份与恢复时结果有误，或未能执行。备份仍会继续，但可能无法正确恢复。',
    },
    remedy: {
      en: 'Open the cluster’s Backups → Drills page. Fix the cause or upgrade DolphinDB, then choose “Rehearse…”.',
      zh: '请打开集群的“备份 → 恢复演练”，排除原因或升级 DolphinDB 后点击“预演…”。',
      targets: ['operation rehearse', 'page upgrade'],
    },
    standard: standard('critical', 0, 0),
    nature: 'risk',
    source: 'backups',
    page: 'upgrade/compatibility',
    isOver: onceRead('protection'),
    judge({ facts: { protection } }: Scene): Observed[] {
      if (!protection?.inUse) return [];
      const { rehearsal } = protection;
      return aboutAll(rehearsal ? [rehearsal.state] : [], (state) => rehearsal?.text ?? state);
    },
  },
  'backup-damaged': {
    name: { en: 'Table backup damaged', zh: '库表备份已损坏' },
    explanation: {
      en: 'A restore point or an off-site copy has a bad or missing file. The alert clears when it is repaired or deleted.',
      zh: '某个恢复点或异地副本的文件已损坏或缺失。修复或删除后，告警解除。',
    },
    remedy: {
      en: 'Check the disk or bucket that holds the backups, and back up again. Then choose “Verify” on the cluster’s Backups tab, which repairs what it can.',
      zh: '请检查存放备份的磁盘或存储桶并重新备份，然后在集群的“备份”页选择“校验”，Deck 会尽量修复。',
      targets: ['operation verify-restore-point'],
    },
    standard: standard('critical', 0, 0),
    nature: 'risk',
    source: 'backups',
    page: pointsOrCopies,
    isOver: onceRead('protection'),
    judge({ facts: { protection } }: Scene): Observed[] {
      if (!protection?.inUse) return [];
      const points = protection.points.flatMap(({ id, damage, isUnmounted }) =>
        damage && !isUnmounted ? id : [],
      );
      const damaged = protection.copies.filter(({ damage }) => damage);
      const copies = [...new Set(damaged.map(({ pointId }) => pointId))];
      const advice = damaged.length > 0 &&
        !damaged.some(({ isCurrent }) => isCurrent) && { remedy: formerTarget };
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
        })).map((each) => ({ ...withCause({ ...each, ...advice }, away), subject: 'off-site' })),
      ];
    },
  },
  'backup-unreachable': {
    name: { en: 'Table backup unreachable', zh: '库表备份无法访问' },
    explanation: {
      en: 'Deck cannot reach the host, disk or bucket that holds a database’s newest restore point or off-site copy.',
      zh: 'Deck 无法访问存放某个数据库最新恢复点或异地副本的主机、磁盘或存储桶。',
    },
    remedy: {
      en: 'Check the host, its SSH login and its disk, or test the off-site target. If it is lost, choose another node or off-site target in the backup policy, and back up now. If Deck itself was restored, “Find on a host…” lists newer restore points.',
      zh: '请检查该主机及其 SSH 登录和磁盘，或测试异地存储目标。若已无法恢复，请在备份策略中改用其他节点或异地存储目标，并立即备份。若 Deck 自身刚从备份恢复，可用“在主机上查找…”列出更新的恢复点。',
      targets: ['operation table-backup', 'page backup-policies', 'page restore-points'],
    },
    // Longer than a reboot, or one failed round.
    standard: standard('warning', 300, 0),
    nature: 'risk',
    source: 'backups',
    page: pointsOrCopies,
    causes: [follows([...SILENT, 'incident host-without-ssh'], overlaps)],
    isOver: onceRead('protection'),
    judge({ facts: { protection } }: Scene): Observed[] {
      if (!protection?.inUse) return [];
      const { databases, points, directories = [] } = protection;
      const local = new Set(
        points.flatMap((point) => (point.isUnreachable ? directoryKey(directoryOf(point)) : [])),
      );
      const places = (isLocal: boolean): string =>
        directories
          .filter((at) => !isGone(at) && at.address && local.has(directoryKey(at)) === isLocal)
          .map(whereAndWhy)
          .join(', ');
      // A disk that is not mounted is reported by `backup-damaged`.
      const isOpen = (isLocal: boolean): boolean => places(isLocal) !== '' || !directories.some(isGone);
      return [
        ...aboutAll(
          databases.flatMap(({ path, unreachable }) => (unreachable && isOpen(true) ? path : [])),
          ({ en, zh }) => ({
            en: `Deck cannot reach the newest restore point of these databases: ${en}.`,
            zh: `Deck 无法访问以下数据库的最新恢复点：${zh}。`,
          }),
        ).map((each) => ({ ...each, seen: places(true) })),
        ...aboutAll(
          databases.flatMap(({ path, offsite }) => (offsite === 'unreachable' && isOpen(false) ? path : [])),
          ({ en, zh }) => ({
            en: `Deck cannot reach the off-site copies of these databases: ${en}.`,
            zh: `Deck 无法访问以下数据库的异地副本：${zh}。`,
          }),
        ).map((each) => ({ ...each, seen: places(false), subject: 'off-site' })),
      ];
    },
  },
  'backup-unverified': {
    name: { en: 'Table backup not verified', zh: '库表备份未校验' },
    explanation: {
      en: 'Some files of a database’s newest restore point have not been read for 30 days, or a restore point is dated in the future.',
      zh: '某个数据库的最新恢复点中有文件已 30 天未被读取，或某个恢复点的日期在未来。',
    },
    remedy: {
      en: 'Choose “Verify” beside the restore point on the cluster’s Backups tab. If Deck cannot read it, the run says why. For a future date, check Deck’s clock. If that is right, back up again and delete the misdated restore point.',
      zh: '请在集群的“备份”页选择该恢复点旁的“校验”。若无法读取，任务会说明原因。若日期在未来，请检查 Deck 的时钟；时钟无误时，请重新备份并删除日期有误的恢复点。',
      targets: ['operation verify-restore-point', 'page metadata-backups', 'page backup-policies'],
    },
    standard: standard('warning', 0, 0),
    nature: 'risk',
    source: 'backups',
    page: 'backups/points',
    isExcused: scheduleWaits,
    isOver: onceRead('protection'),
    judge: (scene) => [...observeUnread(scene), ...observeFuture(scene)],
  },
  'table-rows-lost': {
    name: { en: 'Table lost most of its rows', zh: '表的行数骤减' },
    explanation: {
      en: 'A backup in the last 7 days had fewer than half of the rows that a table had in the backup before.',
      zh: '最近 7 天内的某次备份中，某张表的行数不足上一次备份的一半。',
    },
    remedy: {
      en: 'If the rows were not deleted on purpose, pin the restore point that the alert names and restore the table from it. Deck keeps that restore point for at least 30 days.',
      zh: '若并非有意删除，请锁定告警中指明的恢复点，并从中恢复该表。Deck 至少保留该恢复点 30 天。',
    },
    standard: standard('warning', 0, 0),
    nature: 'risk',
    source: 'backups',
    page: 'backups/points',
    isOver: onceRead('protection'),
    /** One alert for each table, so that acknowledging an intended loss does not hide the next one. */
    judge({ facts: { protection }, now }: Scene): Observed[] {
      const points =
        protection?.points.filter(
          ({ status, takenAt }) => status !== 'deleting' && !isFuture(takenAt, now),
        ) ?? [];
      const byPolicy = [...groupBy(points, ({ policyId }) => policyId ?? '').values()];
      // Of several losses in one table, the oldest comes last and is the one shown.
      const recent = (usable: typeof isUsable) =>
        byPolicy
          .flatMap((own) => rowLosses(own, usable))
          .filter(
            ({ after, rowsBefore, rowsNow }) =>
              now - after.takenAt.getTime() < LOSS_MS && rowsNow < rowsBefore,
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
    },
  },
} satisfies Checks;
