import type { Text } from '@/lib/core/text';
import 'server-only';
import { takeBackupType } from '@/lib/cluster/backup-files/args';
import { baselineName } from '@/lib/cluster/backup-files/data-state';
import { readManifest } from '@/lib/cluster/backup-files/files';
import { hostOf } from '@/lib/cluster/installations/remote';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Check, HookContext, RunHooks, RunHooksFactory } from '@/lib/runs/hooks';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { PlanStage } from '@/lib/runs/plan';
import type { Snapshot } from './compare';
import { jobsName, readJobs } from './jobs';
import { readSnapshot } from './snapshot';
import { afterDataStops, windowBefore } from './stop-window';
import { Unknowns } from './unknown';

/** Returns the newest observation of this name in any run of the cluster. */
export async function lastObserved<T>(clusterId: string, name: string): Promise<T | undefined> {
  const row = await db().runObservation.findFirst({
    where: { name, run: { clusterId } },
    orderBy: { run: { createdAt: 'desc' } },
  });
  return row?.value as T | undefined;
}

/** Returns the cluster as it was at a backup. Without a record of that, an upgrade still knows its databases. */
export async function baselineOf(clusterId: string, backupId: string): Promise<Snapshot | undefined> {
  const recorded = await lastObserved<Snapshot>(clusterId, baselineName(backupId));
  if (recorded) return recorded;
  const upgrade = await db().upgrade.findFirst({
    where: { clusterId, backupId },
    select: { dataBefore: true },
  });
  return (upgrade?.dataBefore ?? undefined) as Snapshot | undefined;
}

/** Returns hooks that run `check` once before each of these stages. */
export function beforeStages(
  stages: PlanStage[],
  title: Text,
  check: (ctx: HookContext, stage: PlanStage) => Promise<undefined>,
): RunHooks {
  const checks = new Map<string, Check>();
  for (const stage of stages) {
    const shared: Check = { title, run: (ctx) => check(ctx, stage) };
    for (const { key } of stage.steps) checks.set(key, shared);
  }
  return { before: ({ key }) => [checks.get(key) ?? []].flat() };
}

/** Records the cluster just before a run backs it up. A record from after the copy would hide writes. */
export const baselineHooks: RunHooksFactory = (plan, hasBegun, wasDone) => {
  const copies = stepsOf(plan, takeBackupType, { skipInvalid: true });
  const [first] = copies;
  const window = first && windowBefore(plan, ({ key }) => key === first.key);
  if (!first || !window || copies.some(({ key }) => wasDone(key))) return undefined;
  const name = baselineName(first.args.id);
  const mayBeCopied = async (ctx: ActionContext): Promise<boolean> => {
    const unknowns = new Unknowns(ctx);
    const found = copies.map(async ({ key, hostId, args }) => {
      const read = hostOf(ctx, hostId).then((remote) => readManifest(remote, args.place));
      return (await unknowns.attempt(key, read.then(Boolean))) ?? hasBegun(key);
    });
    return (await Promise.all(found)).includes(true);
  };
  const late = afterDataStops(window).slice(0, 1);
  const title = { en: 'Deck records what the backup will hold.', zh: 'Deck 记录备份将包含的内容。' };
  return beforeStages([...window.stages.slice(0, 1), ...late], title, async (ctx, stage) => {
    const earlier = await observation<Snapshot>(ctx.runId, name);
    const isRetaken = earlier && first.args.consistency === 'stopped';
    if (!isRetaken && (await mayBeCopied(ctx))) return;
    const cluster = await resolveCluster(ctx.clusterId);
    const unknowns = new Unknowns(ctx);
    const isLate = late.includes(stage);
    const sources = {
      controllers: controllersOf(cluster),
      holders: dataHoldersOf(cluster),
      earlier: isLate ? earlier : undefined,
    };
    const now = await readSnapshot(ctx, sources, unknowns);
    if (now) await saveObservation(ctx.runId, name, now);
    if (earlier || isLate) return;
    const jobs = now && (await unknowns.attempt('jobs', readJobs(ctx.clusterId)));
    if (jobs) await saveObservation(ctx.runId, jobsName(first.args.id), jobs);
    for (const { subject, detail } of unknowns.reasons)
      ctx.log({
        en: `Deck could not record all of the cluster’s state with this backup (${subject}: ${detail})`,
        zh: `Deck 未能随本次备份完整记录集群状态（${subject}：${detail}）`,
      });
  });
};
