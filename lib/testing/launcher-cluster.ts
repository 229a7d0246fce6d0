import { expect } from 'vitest';
import { setUpByHand } from '@/e2e/support/typing';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { tokenOf } from '@/lib/core/findings/consent';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { db } from '@/lib/platform/db/client';
import { clear, launchedBy } from '@/lib/testing/launchers';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { admin, beginAccepting } from '@/lib/testing/world';

export const hostIds = addresses.slice(0, 3).map((address) => `host-${address}`);

const onlyCluster = async () => (await db().cluster.findFirstOrThrow()).id;

/** Builds a cluster by hand with one launcher script per host, takes it over and returns its id. */
export async function takeOverCluster(lines: string[]): Promise<string> {
  await db().cluster.deleteMany();
  await db().credential.updateMany({ data: { workAs: 'ddb' } });
  await clear();
  await setUpByHand(launchedBy(lines));
  const [found] = (await discoverClusters(hostIds)).clusters;
  const input = { hostIds, found: found?.id ?? '', name: 'by-hand', user: 'admin', password: '123456' };
  const accepted = (await reviewTakeOver(input)).findings.map(tokenOf);
  const run = await ended(await takeOver({ ...input, accepted }, admin));
  expect(run.error).toBeUndefined();
  return onlyCluster();
}

export async function run(verb: OperateVerb, aliases?: string[]): Promise<void> {
  const id = await beginAccepting(
    operate(verb),
    { clusterId: await onlyCluster(), ...(aliases && { aliases }) },
    admin,
  );
  expect((await ended(id)).error).toBeUndefined();
}

export const findings = async (verb: OperateVerb, aliases?: string[]): Promise<Finding[]> =>
  (await review(operate(verb), { clusterId: await onlyCluster(), ...(aliases && { aliases }) })).findings;
export const blockers = async (verb: OperateVerb, aliases?: string[]): Promise<string[]> =>
  (await findings(verb, aliases)).filter(forbids).map(({ rule, alias }) => `${rule} ${alias}`);

export async function signInAs(username: string, work: () => Promise<void>): Promise<void> {
  await db().credential.updateMany({ data: { username, workAs: null } });
  await work().finally(() => db().credential.updateMany({ data: { username: 'root', workAs: 'ddb' } }));
}
