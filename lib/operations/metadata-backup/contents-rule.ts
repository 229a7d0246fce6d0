// Earlier releases took backups, and planned them, without checking that the metadata was where they looked.
import 'server-only';
import { restoreBackupType, takeBackupType } from '@/lib/cluster/backup-files/args';
import { manifestOf, readManifest } from '@/lib/cluster/backup-files/files';
import { kindWords } from '@/lib/cluster/backup-files/kinds';
import type { Remote } from '@/lib/cluster/backup-files/list-links';
import type { BackupItem, ManifestItem } from '@/lib/cluster/backup-files/manifest';
import { hostOf } from '@/lib/cluster/installations/remote';
import { quote } from '@/lib/core/commands/quote';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import type { RuleContext, SafetyRule } from '@/lib/runs/rules';
import { baselineOf } from '@/lib/safety/rewind/baseline';
import { stops } from '@/lib/safety/rewind/stop-window';
import { noMetadata } from './missing-metadata';
import { backupPaths } from './paths';
import { look } from './search-host';

const VITAL = ['raft', 'dfsMeta', 'chunkMeta'];

const isSamePart = (one: BackupItem, other: BackupItem): boolean =>
  one.alias === other.alias && one.kind === other.kind;
const hasFiles = ({ entries }: ManifestItem): boolean => entries.some(({ type }) => type !== 'directory');
/** Returns one item for each part that a node cannot do without. */
const vitalOf = <T extends BackupItem>(items: T[]): T[] =>
  items.filter((item) => VITAL.includes(item.kind) && items.find((each) => isSamePart(each, item)) === item);

/** One installation's backup, and what else is known of its time. */
export interface Evidence {
  place: string;
  items: ManifestItem[];
  /** The parts of the whole backup. Absent if some hosts have none, as after a part of a rolling upgrade. */
  all: ManifestItem[] | undefined;
  /** Where the nodes keep their metadata now. Absent if Deck cannot tell. */
  now: BackupItem[] | undefined;
  hadDatabases: boolean | undefined;
}

/** Returns whether the node has files of a part that a restore of these items would leave in place. */
async function liesElsewhere(remote: Remote, items: BackupItem[], now: BackupItem[]): Promise<boolean> {
  const seen = await look(remote, [...items, ...now]);
  const covered = seen.slice(0, items.length).map(({ filled }) => filled);
  return seen.slice(items.length).some(({ filled }) => filled && !covered.includes(filled));
}

async function verdictOn(
  remote: Remote,
  part: BackupItem,
  { place, items, all, now, hadDatabases }: Evidence,
): Promise<'held' | 'doubtful' | 'missing'> {
  const saved = items.filter((item) => isSamePart(item, part));
  const present = now?.filter((item) => isSamePart(item, part)) ?? [];
  const isElsewhere = await liesElsewhere(remote, saved, present);
  if (saved.some(hasFiles)) return isElsewhere ? 'doubtful' : 'held';
  const isRaft = items.some(({ alias, kind }) => alias === part.alias && kind === 'raft');
  const hadRun = items.some((item) => item.alias === part.alias && item.kind === 'sysmgmt' && hasFiles(item));
  const mustHave = {
    raft: hadRun,
    dfsMeta: hadDatabases && !isRaft,
    // One data node may have had no chunks, but not all of them.
    chunkMeta: hadDatabases && all?.every((item) => item.kind !== 'chunkMeta' || !hasFiles(item)),
  }[part.kind as string];
  if (mustHave) return 'missing';
  const older = await look(remote, present, `! -newer ${quote(manifestOf(place))}`);
  if (older.some(({ filled }) => filled)) return 'missing';
  if (isElsewhere || !now) return 'doubtful';
  const isUnfound = (await look(remote, present)).some((each) => each.part.required && !each.filled);
  return isUnfound ? 'doubtful' : 'held';
}

/** Refuses a backup that provably lacks a part of the metadata. A part that it may lack is a hazard. */
export async function contentFindings(remote: Remote, evidence: Evidence): Promise<Finding[]> {
  const found: Finding[] = [];
  const host = remote.conn.address;
  for (const part of vitalOf(evidence.items)) {
    const verdict = await verdictOn(remote, part, evidence);
    if (verdict === 'held') continue;
    const { alias, kind, path } = part;
    const { en, zh } = kindWords[kind];
    const now = evidence.now?.find((item) => isSamePart(item, part))?.path ?? '?';
    const details = {
      host,
      seen: `${alias} ${kind}: backed up from ${path}, now at ${now}`,
      why: {
        en: 'The node would start on a mix of older and newer metadata. It may then fail to start, or lose its databases.',
        zh: '节点将在新旧混杂的元数据上启动，可能无法启动，或丢失其数据库。',
      },
      remedy: {
        en: 'Choose another backup. Instead of rolling back, you can stay on the new version, or restore a table backup into a cluster with the old version.',
        zh: '请选择其他备份。如果是回退，可以改为保留新版本，或将库表备份恢复到旧版本的集群中。',
      },
    };
    found.push(
      verdict === 'missing'
        ? finding.error('RESTORE-NO-METADATA', {
            en: `The backup on ${host} lacks the ${en} of ${alias}.`,
            zh: `${host} 上的备份缺少 ${alias} 的元数据（${zh}）。`,
            ...details,
          })
        : finding.warning('RESTORE-METADATA-UNSURE', {
            en: `Deck cannot tell whether the backup on ${host} holds the ${en} of ${alias}. If the node keeps newer files elsewhere, they stay in place.`,
            zh: `Deck 无法确定 ${host} 上的备份是否包含 ${alias} 的元数据（${zh}）。节点存放在其他位置的较新文件将保持原样。`,
            ...details,
            accept: 'word',
            covers: [`${alias} ${kind}`],
          }),
    );
  }
  return found;
}

/** Other checks report a host that does not respond, and a backup that cannot be read. */
const orNothing = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (!isAppError(error)) throw error;
    return undefined;
  });

const pendingIn = ({ plan, pending }: RuleContext): Pick<Plan, 'stages'> => ({
  stages: plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.filter((step) => pending.some(({ key }) => key === step.key)),
  })),
});

async function restoreFindings(ctx: RuleContext): Promise<Finding[]> {
  const steps = stepsOf(pendingIn(ctx), restoreBackupType, { skipInvalid: true }).filter(
    ({ args }) => vitalOf(args.items).length > 0,
  );
  const read = async ({ hostId, args: { place } }: (typeof steps)[number]) => {
    const remote = await hostOf(ctx, hostId);
    const found = await readManifest(remote, place);
    return found && { remote, place, items: found.manifest.items };
  };
  const copies = (await Promise.all(steps.map((step) => orNothing(read(step))))).flatMap(
    (each) => each ?? [],
  );
  if (!steps[0] || copies.length === 0) return [];
  const [paths, baseline] = await Promise.all([
    orNothing(backupPaths(ctx.clusterId)),
    baselineOf(ctx.clusterId, steps[0].args.id),
  ]);
  const known = {
    all: copies.length === steps.length ? copies.flatMap(({ items }) => items) : undefined,
    now: paths?.located,
    hadDatabases: baseline && baseline.databases.length > 0,
  };
  const found = copies.map(({ remote, ...copy }) =>
    orNothing(contentFindings(remote, { ...copy, ...known })),
  );
  return (await Promise.all(found)).flatMap((each) => each ?? []);
}

/** A stored plan that requires no part has never searched for them. */
async function plannedFindings(ctx: RuleContext): Promise<Finding[]> {
  const steps = stepsOf(pendingIn(ctx), takeBackupType, { skipInvalid: true });
  if (steps.every(({ args }) => args.items.some(({ required }) => required))) return [];
  const now = (await orNothing(backupPaths(ctx.clusterId)))?.located ?? [];
  const check = async ({ hostId, args: { items } }: (typeof steps)[number]): Promise<Finding[]> => {
    const remote = await hostOf(ctx, hostId);
    const missing: BackupItem[] = [];
    for (const part of vitalOf(items)) {
      const present = now.filter((item) => isSamePart(item, part) && item.required);
      const planned = items.filter((item) => isSamePart(item, part));
      if (present.length > 0 && !(await look(remote, planned)).some(({ filled }) => filled))
        missing.push(part);
    }
    const host = remote.conn.address;
    return missing.length > 0 ? [{ ...findingOf(noMetadata(host, missing)), host }] : [];
  };
  return (await Promise.all(steps.map((step) => orNothing(check(step))))).flatMap((each) => each ?? []);
}

/** Checks that the backup which a run restores or takes holds the metadata. A restore whose nodes are down must go on. */
export const backupContentsRule: SafetyRule = {
  name: 'backup-contents',
  async review(ctx) {
    if (stepsOf(ctx.plan, restoreBackupType, { skipInvalid: true }).length > 0)
      return ctx.pending.some(stops) ? restoreFindings(ctx) : [];
    return ctx.runId ? plannedFindings(ctx) : [];
  },
};
