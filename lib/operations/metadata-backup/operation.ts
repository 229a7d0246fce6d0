import 'server-only';
import { z } from 'zod';
import type { BackupLocationArgs } from '@/lib/cluster/backup-files/args';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { allNodes } from '@/lib/cluster/rollout/steps';
import { stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import { type Finding, unasked } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { digestOf } from '@/lib/core/hashes/digest';
import { harmless, permanent } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { type DescribeResult, to } from '@/lib/runs/result';
import { backupSkips, electionRefusals } from '@/lib/safety/skipped-hosts/findings';
import { aliasesOn, hostsToSkip, skippedStages } from '@/lib/safety/skipped-hosts/skip';
import { hostNeeded } from '@/lib/state/refusals/messages';
import type { ClusterState } from '@/lib/state/types';
import type { Case, Operation } from '../operation';
import { copyBackup } from './copy-backup';
import { copyLocation } from './copy-host';
import { deleteBackup, forgetBackup } from './delete-backup';
import { discoverBackups } from './discover-backups';
import { deletableNow, leftBehind, neededBy, onKnownHosts, tooMany } from './disposal';
import { backupPaths, installedVersion } from './paths';
import { copyStage, deleteStages, type ListedBackup } from './plan';
import { recordBackup } from './record-backup';
import { TakeRequest } from './schemas';
import { backupSettings } from './settings';
import { type BackupOptions, backupLocations, backupStages } from './stages';
import { getBackup } from './store';
import { takeBackup } from './take-backup';

const One = z.object({ clusterId: z.string().max(64), id: z.string().max(64) });
type One = z.infer<typeof One>;

type Kind = 'manual' | 'scheduled';
const RUN_KINDS = { manual: 'backup', scheduled: 'scheduled-backup' } as const;

interface TakeFacts extends Pick<BackupOptions, 'version' | 'settings'> {
  /** Older backups, and leftovers of failed ones, to delete once this one is recorded. */
  prune: ListedBackup[];
  /** Where the copy goes; null if that host was removed from the inventory. */
  copyTo?: Omit<BackupLocationArgs, 'path'> | null | undefined;
}

const noCopy = finding.warning('BACKUP-NO-COPY', {
  en: 'This backup will not be copied to another host, because the host chosen for backup copies has been removed from Deck.',
  zh: '用于存放备份副本的主机已从 Deck 移除，因此本次备份不会复制到其他主机。',
  remedy: {
    en: 'Choose another host under “Schedule and location”.',
    zh: '请在“定时与位置”中另选主机。',
    targets: ['POST /clusters/{clusterId}/backup-schedule'],
  },
});

const outdated = finding.warning('BACKUP-OLD-CONFIG', {
  en: 'Deck could not read the cluster’s current configuration, so this backup uses the last configuration that Deck applied. If someone later moved a metadata directory without using Deck, the backup will miss that directory.',
  zh: 'Deck 无法读取集群的当前配置，本次备份将依据 Deck 最近一次应用的配置。若此后有人在 Deck 之外改变了元数据目录的位置，备份将遗漏该目录。',
});

async function gatherBackupFacts(
  { id }: ResolvedCluster,
  state: ClusterState,
  kind: Kind,
): Promise<TakeFacts> {
  const skipped = hostsToSkip(state, RUN_KINDS[kind]).map(({ address }) => address);
  const [settings, { keep, copyTo }, version] = await Promise.all([
    backupPaths(id, { skipped }),
    backupSettings(id),
    installedVersion(id),
  ]);
  // Queried last: while slow hosts responded, an incomplete backup may have been completed and listed.
  const left = await leftBehind(id);
  const isPartial = skipped.length > 0;
  return {
    settings,
    version,
    copyTo: copyTo && (await copyLocation(id, copyTo)),
    prune: (await isHeld('clean-up', id))
      ? []
      : await deletableNow(
          [...left, ...(kind === 'scheduled' ? await tooMany(id, keep, isPartial) : [])],
          state,
        ),
  };
}

const copySkipped = (host: string): Finding =>
  finding.warning('BACKUP-COPY-SKIPPED', {
    en: `This backup will not be copied, because the copies go to ${host}, which Deck cannot reach.`,
    zh: `存放备份副本的主机 ${host} 无法连接，因此本次备份不会复制。`,
    remedy: {
      en: 'If the host stays down, choose another under “Schedule and location”.',
      zh: '若该主机短期内无法恢复，请在“定时与位置”中另选主机。',
      targets: ['POST /clusters/{clusterId}/backup-schedule'],
    },
  });

function skipFindings({ state, input, facts }: Case<TakeRequest, TakeFacts>, kind: Kind): Finding[] {
  const skipped = hostsToSkip(state, RUN_KINDS[kind]);
  if (skipped.length === state.hosts.length) return skipped.map(hostNeeded);
  return [
    ...(input.mode === 'stop' ? electionRefusals(state, skipped) : []),
    // A schedule has nobody to ask, and a partial backup takes nothing away.
    ...skipped.map(backupSkips).map((each) => (kind === 'manual' ? each : unasked(each))),
    ...skipped.flatMap(({ id, address }) => (id === facts.copyTo?.hostId ? copySkipped(address) : [])),
  ];
}

function takeStages({ id, cluster, state, input, facts }: Case<TakeRequest, TakeFacts>, kind: Kind) {
  const { mode, programs, note } = input;
  const { prune, copyTo, settings, version } = facts;
  const skipped = hostsToSkip(state, RUN_KINDS[kind]);
  const known = {
    settings,
    version,
    ...(skipped.length > 0 && { missing: skipped.map(({ address }) => address) }),
  };
  const context = contextOf(cluster);
  const nodes = allNodes(context).filter(({ alias }) => !aliasesOn(skipped).includes(alias));
  const copies = copyTo && !skipped.some((host) => host.id === copyTo.hostId);
  const stop = mode === 'stop';
  const consistency = mode === 'running' ? 'quiet' : 'stopped';
  return [
    ...(stop ? [...stopStages(context, nodes), ...stopAgainStages(context, nodes)] : []),
    ...backupStages(context, { ...known, id, kind, consistency, programs, note }),
    ...(stop ? startStages(context, nodes) : []),
    // Parts that were taken at different times do not fit together, so the whole backup is repeated.
    ...skippedStages('backup', skipped, () => ({ mode: 'running', programs })),
    ...prune.flatMap((old) => deleteStages(cluster.id, old, `#${old.id.slice(-8)}`)),
    // Last, so that retention still runs when the host for copies is down or full.
    ...(copies ? [copyStage(id, backupLocations(context, { ...known, id }), copyTo)] : []),
  ];
}

const describe: DescribeResult = async ({ id, clusterId }) => {
  const backup = await db().backup.findFirst({
    where: { clusterId, runId: id },
    select: { sizeBytes: true },
  });
  if (!backup) return undefined;
  const size = formatBytes(backup.sizeBytes);
  return { text: { en: `The metadata backup holds ${size}.`, zh: `元数据备份已完成，共 ${size}。` } };
};

/** Backs up a cluster: by stopping and restarting it, while it is already stopped, or while it runs. */
export const backup = (kind: Kind): Operation<TakeRequest, TakeFacts> => ({
  kind: RUN_KINDS[kind],
  // A newer run may have removed this run's partial files.
  policy: {
    effect: kind === 'scheduled' ? 'none' : 'start-stop',
    resumeAfter: [],
  },
  help: {
    summary: { en: 'Back up metadata and configuration', zh: '备份元数据和配置' },
    notes:
      'Set `mode` to `stop` to have Deck stop the cluster for the backup. Use `stopped` if the cluster is already stopped, or `running` to back it up while it runs. With `programs: true`, the backup includes the DolphinDB binaries.',
  },
  example: { mode: 'running' },
  outcome: {
    changes: {
      en: 'Deck writes a backup of the metadata and configuration on the hosts.',
      zh: 'Deck 在主机上备份元数据和配置。',
    },
    back: harmless,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The metadata backup is complete.', zh: '元数据备份已完成。' },
    links: [to.metadata],
    describe,
  },
  family: kind === 'scheduled' ? 'none' : 'startStop',
  actions: kind === 'scheduled' ? [] : [takeBackup, recordBackup, copyBackup, discoverBackups],
  input: TakeRequest,
  title: ({ cluster: { name } }) => ({ en: `Back up the metadata of ${name}`, zh: `备份 ${name} 的元数据` }),
  asksForOutage: ({ input }) => input.mode === 'stop',
  gatherFacts: (cluster, _input, { state }) => gatherBackupFacts(cluster, state, kind),
  validate: (it) => [
    ...skipFindings(it, kind),
    ...(it.facts.copyTo === null ? [noCopy] : []),
    ...(it.facts.settings.isOutdated ? [outdated] : []),
  ],
  plan: (it) => takeStages(it, kind),
});

const goesFor = ({ id, places }: ListedBackup) =>
  finding.warning('BACKUP-TYPED', {
    en: 'Deck will delete the backup’s files from all hosts.',
    zh: '将从所有主机删除备份文件。',
    accept: 'word',
    covers: [digestOf([id, ...places.map(({ hostId, path }) => [hostId, path])])],
    deletes: 'copies',
  });

/** Deletes a backup that no upgrade or restore needs. */
export const remove: Operation<One, { backup: ListedBackup; needed: Finding[] }> = {
  kind: 'delete-backup',
  policy: {
    effect: 'none',
    resumeAfter: [],
  },
  help: {
    summary: { en: 'Delete a metadata backup', zh: '删除元数据备份' },
    notes: '`id` is an id from `/clusters/{clusterId}/backups`.',
  },
  example: { id: 'BACKUP_ID' },
  outcome: {
    changes: { en: 'The backup is removed from the hosts.', zh: '从主机上移除该备份。' },
    back: permanent,
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The metadata backup is deleted.', zh: '元数据备份已删除。' }, links: [to.metadata] },
  family: 'none',
  actions: [deleteBackup, forgetBackup],
  input: One,
  title: ({ cluster: { name } }) => ({ en: `Delete a backup of ${name}`, zh: `删除 ${name} 的备份` }),
  gatherFacts: async ({ id }, input) => ({
    backup: await onKnownHosts(await getBackup(id, input.id)),
    needed: await neededBy(id, input.id),
  }),
  validate: ({ facts }) => [...facts.needed, goesFor(facts.backup)],
  plan: ({ cluster, facts }) => deleteStages(cluster.id, facts.backup),
};
