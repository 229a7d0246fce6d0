import pMap from 'p-map';
import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { closeAfter } from '@/lib/core/async/closing';
import { untilAborted } from '@/lib/core/async/until-aborted';
import {
  describeFailedReader,
  describeTest,
  failuresIn,
  type ReaderTest,
} from '@/lib/core/dolphindb/readers';
import { AppError } from '@/lib/core/errors/errors';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { testedVersion } from '@/lib/protocols/dolphindb/reader-gate';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { compareReaders, requireAllNodes, type Sessions, whyUntested } from './compare';
import { type TestedNode, Undecided } from './comparisons';
import { dropScratch, ROWS, SCRATCH, writeScratch } from './scratch-table';

const ASK_MS = 10_000;
/** Well within the step's own limit, which would fail the run. */
const TEST_MS = 10 * MINUTE;

const Args = ControllersArgs.extend({
  nodes: z.array(NodeArgs),
  occasion: z.enum(['deploy', 'upgrade', 'request']),
});
type Args = z.infer<typeof Args>;

/** Imported lazily, because the actions themselves do not open the database. */
const records = () => import('./store');

async function test(ctx: ActionContext, { clusterId, controllers, nodes }: Args): Promise<ReaderTest> {
  const signal = AbortSignal.any([ctx.signal, AbortSignal.timeout(TEST_MS)]);
  const account = await sources().consoleAccount(clusterId, [...controllers, ...nodes]);
  const { noteScratch } = await records();
  const opened: TestedNode[] = [];
  // A shared session would hide a node's restart by reconnecting.
  const open = (node: NodeArgs): Promise<DdbSession> =>
    openSignedIn(node, account, ASK_MS, { unshared: true });
  let scratch: 'none' | 'writing' | 'written' = 'none';

  async function onBench(sessions: Sessions): Promise<ReaderTest> {
    await requireAllNodes(sessions);
    const all = [sessions.leader, ...opened.map(({ session }) => session)];
    const [version = '', ...others] = new Set(await Promise.all(all.map((each) => testedVersion(each))));
    if (others.length > 0) throw new Undecided(`the nodes run ${[version, ...others].join(' and ')}`);
    signal.throwIfAborted();
    await noteScratch(clusterId, nodes[0]?.hostId);
    scratch = 'writing';
    await writeScratch(sessions.nodes[0].session).catch((error: unknown) => {
      if (!isDdbError(error, 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-CANCELLED')) scratch = 'written';
      throw error;
    });
    scratch = 'written';
    const results = await untilAborted(compareReaders(sessions, signal), signal);
    return { version, at: new Date().toISOString(), results };
  }

  async function cleanUp(): Promise<void> {
    // Dropping a database during a write can hang the cluster.
    if (scratch === 'writing' || !nodes[0]) throw new Undecided('a write may still be running');
    await closeAfter(await open(nodes[0]), dropScratch);
    await noteScratch(clusterId, undefined);
  }

  try {
    // One first, so that a wrong password is tried once.
    for (const some of [nodes.slice(0, 1), nodes.slice(1)])
      await pMap(some, async (node) => opened.push({ alias: node.alias, session: await open(node) }), {
        concurrency: 8,
        stopOnError: false,
      }).catch((error: AggregateError) => Promise.reject(error.errors[0]));
    const [first, ...rest] = opened;
    if (!first) throw new Undecided('the cluster has no data node');
    const isStandalone = controllers.some(isStandaloneNode);
    return await closeAfter(await open(nodes[0] as NodeArgs), (spare) =>
      onProvenLeader(
        controllers,
        account,
        (leader) => onBench({ leader, nodes: [first, ...rest], spare, isStandalone }),
        { timeoutMs: ASK_MS, electionMs: ASK_MS },
      ),
    );
  } finally {
    for (const { session } of opened) session.close();
    if (scratch !== 'none')
      await cleanUp().catch((error: unknown) =>
        ctx.log(
          {
            en: `Deck will drop ${SCRATCH.database} later (${whyUntested(error)})`,
            zh: `Deck 将稍后删除 ${SCRATCH.database}（${whyUntested(error)}）`,
          },
          'err',
        ),
      );
  }
}

function report(ctx: ActionContext, { version, results }: ReaderTest): void {
  for (const failure of failuresIn({ results })) {
    const { en, zh } = describeFailedReader(failure);
    ctx.log({ en: `${en}\n${failure.seen}`, zh: `${zh}\n${failure.seen}` }, 'err');
  }
  const { en, zh } = describeTest({ results });
  ctx.log({ en: `readers on ${version}: ${en}`, zh: `${version} 上的读取项：${zh}` });
}

/** Tests Deck's readers on a scratch table, and stores the results. It fails only a run that has no other purpose. */
export const testReaders: Action<Args> = {
  name: 'test-readers',
  impact: 'disruptive',
  isRepeatable: true,
  args: Args,
  describe: () => ({
    commands: [
      `# create ${SCRATCH.database} with ${ROWS.length} small partitions`,
      '# compare them with what the leader and the data nodes report, then drop the database',
    ],
  }),
  // A repeated deployment changes nothing.
  check: async (_, { clusterId, occasion }) =>
    occasion === 'deploy' && (await (await records()).isDeployedAndTested(clusterId)) ? 'done' : 'needed',
  async apply(ctx, args) {
    try {
      const found = await test(ctx, args);
      await (await records()).storeReaderTest(args.clusterId, found);
      report(ctx, found);
    } catch (caught) {
      ctx.signal.throwIfAborted();
      const seen = whyUntested(caught);
      const text = {
        en: 'Deck could not test its readers. Their earlier results still apply.',
        zh: 'Deck 未能测试读取项，此前的结果仍然有效。',
      };
      if (args.occasion === 'request') throw new AppError('READERS-NOT-TESTED', { ...text, seen });
      ctx.log({ en: `${text.en}\n${seen}`, zh: `${text.zh}\n${seen}` }, 'err');
    }
  },
};

/** Returns the stage that tests the readers. There is none without a data node. */
export function readerStages(
  clusterId: string,
  layout: Parameters<typeof dataHoldersOf>[0],
  occasion: Args['occasion'],
): PlanStage[] {
  const args: Args = {
    clusterId,
    controllers: controllersOf(layout),
    nodes: dataHoldersOf(layout),
    occasion,
  };
  const title = { en: 'Test Deck’s readers', zh: '测试 Deck 的读取项' };
  return args.nodes.length > 0 ? [clusterStage(testReaders, title, args, 2 * TEST_MS)] : [];
}
