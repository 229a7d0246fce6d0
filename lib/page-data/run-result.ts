import 'server-only';
import { changedAddresses } from '@/lib/cluster/revisions/changed-addresses';
import { noteSkipped } from '@/lib/cluster/rollout/note-skipped';
import { type Text, withSentence } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { declarationOf } from '@/lib/runs/declaration';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { getRunPlan } from '@/lib/runs/queries';
import type { RunResult } from '@/lib/runs/result';
import type { RunSummary } from '@/lib/runs/view';

/** Names the nodes that do not yet run with the settings that a run has written. */
async function restartsAfter(runId: string, clusterId: string): Promise<Text | undefined> {
  const revisions = await db().configRevision.findMany({
    where: { clusterId, runId },
    select: { number: true },
  });
  const marks = await db().restartMark.findMany({
    where: { clusterId, revision: { in: revisions.map(({ number }) => number) } },
    orderBy: { alias: 'asc' },
  });
  const aliases = marks.map(({ alias }) => alias);
  if (aliases.length === 0) return undefined;
  return {
    en: `These nodes still need a restart: ${aliases.join(', ')}.`,
    zh: `以下节点仍需重启：${aliases.join('、')}。`,
  };
}

function skippedBy(plan: Plan): Text | undefined {
  const hosts = stepsOf(plan, noteSkipped, { skipInvalid: true }).flatMap(({ args }) =>
    args.hosts.map(({ address }) => address),
  );
  if (hosts.length === 0) return undefined;
  return {
    en: `The run left out these hosts: ${hosts.join(', ')}.`,
    zh: `该任务跳过了以下主机：${hosts.join('、')}。`,
  };
}

/** Returns the result of a run that succeeded, from what it stored. Only a drop's result asks a host, for the manifests of restore points. */
export async function resultOfRun({
  id,
  kind,
  clusterId,
  status,
}: Pick<RunSummary, 'id' | 'kind' | 'clusterId' | 'status'>): Promise<RunResult | undefined> {
  const declared = declarationOf(kind);
  if (status !== 'succeeded' || !declared) return undefined;
  const { describe, ...plain } = declared.result;
  const plan = await getRunPlan(id);
  const result: RunResult = { ...plain, ...(await describe?.({ id, clusterId, plan })) };
  if (await changedAddresses(id)) result.addressesChanged = true;
  const [first, ...rest] = [await restartsAfter(id, clusterId), skippedBy(plan), result.pending].flatMap(
    (text) => text ?? [],
  );
  return first
    ? { ...result, pending: rest.reduce<Text>((all, each) => withSentence(all, each), first) }
    : result;
}
