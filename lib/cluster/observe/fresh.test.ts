import { beforeEach, expect, test, vi } from 'vitest';
import { controllersOf } from '@/lib/cluster/records/layout';
import { nodeStatus, seenOrAsked, statusAfterElection } from '@/lib/cluster/rollout/status-snapshot';
import { AppError } from '@/lib/core/errors/errors';
import type { ReviewContext } from '@/lib/runs/review-context';
import { soundState } from '@/lib/state/layout';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { freshState } from './fresh';
import { presuming } from './presume';

const { findLeader, connect, askPeers, probeNote } = vi.hoisted(() => ({
  findLeader: vi.fn(),
  connect: vi.fn(),
  askPeers: vi.fn(),
  probeNote: vi.fn(),
}));
vi.mock('@/lib/protocols/dolphindb/leader', () => ({ findLeader }));
vi.mock('@/lib/inventory/hosts/connections', () => ({ sharedConnection: connect }));
vi.mock('@/lib/cluster/installations/sessions/open-node', () => ({ openNode: connect }));
vi.mock('@/lib/cluster/installations/sessions/version', () => ({ versionOf: async () => '3.00.2' }));
vi.mock('@/lib/cluster/installations/process/processes', () => ({ processesOf: async () => [] }));
vi.mock('@/lib/cluster/rollout/exited-nodes', () => ({ withoutExited: (view: unknown) => view }));
vi.mock('./recorded', () => ({ recordedState: async () => soundState(cluster.spec) }));
vi.mock('./unfinished', () => ({ refreshUnfinished: async () => undefined }));
vi.mock('./peers', () => ({ askPeers }));
vi.mock('@/lib/cluster/records/probe-notes', () => ({ probeNote }));
vi.mock('./emptied', () => ({ withEmptied: (_: unknown, state: unknown) => state }));

const { cluster } = caseOf(knownCluster(), {}, {});
const controllers = controllersOf(cluster);

/** Each query finds the next of these leaders. 0 is an election. */
function leaders(...numbers: number[]): void {
  for (const n of numbers)
    findLeader.mockResolvedValueOnce({
      leader: n > 0 ? { alias: `controller${n}` } : null,
      quorum: true,
      controllers: controllers.map(({ alias }) => ({ alias, reachable: true })),
      nodes: cluster.spec.nodes.map(({ alias }) => ({ alias, online: true })),
    });
}

async function newContext(): Promise<ReviewContext> {
  const views = new Map();
  return { state: await freshState(cluster, { views }), views };
}

/** Returns the leader of the state, and that of the facts. */
async function review(ask = (context: ReviewContext) => nodeStatus(controllers, [], context)) {
  const context = await newContext();
  return [context.state.leader, (await ask(context)).leader?.alias];
}

const afterElection = (context: ReviewContext) => statusAfterElection(cluster, context);

beforeEach(() => {
  findLeader.mockReset();
  probeNote.mockReset();
  askPeers.mockResolvedValue(new Map());
  connect.mockResolvedValue({ close: () => undefined });
});

test('state and facts share one query, which no later caller reuses', async () => {
  leaders(1, 2, 3);
  expect(await review()).toEqual(['controller1', 'controller1']);
  expect(await review(afterElection)).toEqual(['controller2', 'controller2']);
  expect((await nodeStatus(controllers, [])).leader?.alias).toBe('controller3');
});

test('the safety rules of a review share it too, and ask for themselves in a run', async () => {
  leaders(1, 2);
  const seen = await seenOrAsked(controllers, await newContext());
  expect(seen.leader?.alias).toBe('controller1');
  expect((await seenOrAsked(controllers)).leader?.alias).toBe('controller2');
});

test.each([
  [['agent1'], 'no'],
  [[], 'no'],
  [['agent1', 'datanode1'], 'yes'],
])('a node that was blocked counts only if its peers reach it again: %j', async (listening, inContact) => {
  leaders(1);
  const { host } = cluster.spec.nodes.find(({ alias }) => alias === 'datanode1');
  probeNote.mockResolvedValue({ blocked: ['datanode1'] });
  askPeers.mockResolvedValue(new Map([[host, { seen: listening.length > 0 ? 'yes' : 'no', listening }]]));
  const { nodes } = await freshState(cluster);
  expect(nodes.find(({ alias }) => alias === 'datanode1')).toMatchObject({ inContact });
});

test('other controllers than the recorded ones are asked themselves', async () => {
  leaders(1, 2);
  const others = (context: ReviewContext) => nodeStatus(controllers.slice(1), [], context);
  expect(await review(others)).toEqual(['controller1', 'controller2']);
});

test('a wait for a dead host does not leave the snapshot stale', async () => {
  leaders(1, 2);
  connect.mockRejectedValue(new AppError('SSH-TIMEOUT', { en: 'No reply.', zh: '无响应。' }));
  expect(await review()).toEqual(['controller2', 'controller2']);
});

test.each([
  ['no', ['no']],
  ['yes', ['no', 'yes']],
])(
  'a review continues while the peers test a dropped host, and ends with their answer: %s',
  async (seen, passes) => {
    const { address, hostId } = cluster.installations.at(-1);
    findLeader.mockResolvedValue({
      leader: { alias: 'controller1' },
      quorum: true,
      controllers: [],
      nodes: cluster.spec.nodes.map(({ alias, host }) => ({ alias, online: host !== address })),
    });
    connect.mockImplementation(async (to) => {
      if ((to.hostId ?? to) === hostId) throw new AppError('SSH-UNREACHABLE', { en: 'No.', zh: '无。' });
      return { close: () => undefined };
    });
    let answer = (): void => undefined;
    askPeers.mockReturnValue(
      new Promise((resolve) => {
        answer = () => resolve(new Map([[address, { seen, listening: [] }]]));
      }),
    );
    const found: string[] = [];
    await presuming(async (guesses) => {
      const { hosts } = await freshState(cluster, { guesses });
      found.push(hosts.find((host) => host.address === address).seenByPeers);
      answer();
    });
    expect(found).toEqual(passes);
  },
);

test('an election may end while the hosts are checked', async () => {
  leaders(0, 2, 0, 0, 3);
  expect(await review()).toEqual(['controller2', 'controller2']);
  expect((await review(afterElection))[1]).toBe('controller3');
});
