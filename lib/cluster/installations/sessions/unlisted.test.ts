import { expect, test, vi } from 'vitest';
import { encode } from '@/e2e/simulator/codec';
import { string, T, VOID } from '@/e2e/simulator/script/values';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { LeaderLink } from '@/lib/monitoring/status/leader-link';
import { ok } from '@/lib/testing/dolphindb/fake-peer';
import { tableAnswer, testPeer } from '@/lib/testing/dolphindb/peers';
import { askLeader } from './leader';

const { sharedNodes } = vi.hoisted(() => ({ sharedNodes: vi.fn() }));
vi.mock('@/lib/cluster/records/resolve-nodes', () => ({ sharedNodes }));
vi.mock('@/lib/platform/db/client', () => ({
  db: () => ({ installation: { findFirst: async () => ({ clusterId: 'c' }) } }),
}));

const ROLES = { c: 'controller', a: 'agent', d: 'datanode' } as const;
const MODES = { controller: 2, agent: 1, datanode: 0 };

interface Differences {
  /** Whether `asked` lists `listed` as online. Undefined leaves the row out. */
  lists?: (asked: string, listed: string) => boolean | undefined;
  reply?: ReturnType<Parameters<typeof testPeer>[0]>;
  /** These controllers know of no leader. The others follow c1. */
  alone?: string[];
  dead?: string[];
}

async function cluster({ lists = () => true, reply, alone = [], dead = [] }: Differences) {
  const nodes: NodeArgs[] = [];
  const table = (asked: string) => {
    const rows = nodes.filter(({ alias }) => lists(asked, alias) !== undefined);
    return tableAnswer([
      ['site', T.STRING, rows.map(({ address, port, alias }) => `${address}:${port}:${alias}`)],
      ['mode', T.INT, rows.map(({ role }) => MODES[role])],
      ['state', T.INT, rows.map(({ alias }) => Number(lists(asked, alias)))],
      ['isLeader', T.BOOL, rows.map(({ alias }) => alias === 'c1' && !alone.includes(asked))],
    ]);
  };
  for (const alias of ['c1', 'c2', 'c3', 'a1', 'a2', 'd1']) {
    const texts = {
      getNodeAlias: alias,
      getHomeDir: '/opt/ddb/data',
      getActiveMaster: alone.includes(alias) ? '' : 'c1',
    };
    const peer = await testPeer(({ text }) =>
      text === 'getClusterPerf' ? (reply ?? table(alias)) : ok(encode(string(texts[text]))),
    );
    nodes.push({
      alias,
      role: ROLES[alias[0]],
      address: peer.host,
      port: peer.port,
      hostId: 'h',
      dir: '/opt/ddb',
    });
    if (dead.includes(alias)) peer.close();
  }
  sharedNodes.mockResolvedValue(nodes);
  return nodes.slice(0, 3);
}

/** The second query takes the shortcut of a known leader. */
async function seen(controllers: NodeArgs[]) {
  const view = await askLeader(controllers, 2000);
  expect(await askLeader(controllers, 2000)).toMatchObject({ quorum: view.quorum, nodes: view.nodes });
  const online = view.nodes.flatMap(({ alias, online }) => (online ? alias : []));
  return { view, summary: `${view.leader?.alias} ${view.quorum}: ${online.sort().join(' ')}` };
}

const noFollowers = (_: string, listed: string) => !['c2', 'c3'].includes(listed);
const noAgents = (_: string, listed: string) => (listed.startsWith('a') ? undefined : true);
const failing = { error: "Syntax Error: Can't recognize function getClusterPerf" };

test.each<[string, Differences, string]>([
  ['followers listed as offline', { lists: noFollowers }, 'c1 true: a1 a2 c1 c2 c3 d1'],
  ['the same, and one is dead', { lists: noFollowers, dead: ['c3'] }, 'c1 true: a1 a2 c1 c2 d1'],
  ['the same, and one is cut off', { lists: noFollowers, alone: ['c3'] }, 'c1 true: a1 a2 c1 c2 d1'],
  ['the same, and both are cut off', { lists: noFollowers, alone: ['c2', 'c3'] }, 'c1 false: a1 a2 c1 d1'],
  [
    'a follower that the leader misses',
    { lists: (asked, listed) => asked === 'c3' || listed !== 'c3' },
    'c1 true: a1 a2 c1 c2 d1',
  ],
  ['no agents listed', { lists: noAgents }, 'c1 true: a1 a2 c1 c2 c3 d1'],
  ['the same, and one is dead', { lists: noAgents, dead: ['a2'] }, 'c1 true: a1 c1 c2 c3 d1'],
  ['an agent that the leader misses', { lists: (_, listed) => listed !== 'a2' }, 'c1 true: a1 c1 c2 c3 d1'],
])('who is online, given %s', async (_, differences, expected) => {
  const { view, summary } = await seen(await cluster(differences));
  expect(summary).toBe(expected);
  expect(view.untold).toBeUndefined();
});

test.each([
  ['an error', failing, 'recognize function'],
  ['nothing', ok(encode(VOID)), 'empty reply'],
  ['no rows', tableAnswer([['site', T.STRING, []]]), 'empty reply'],
])(
  'if getClusterPerf returns %s, the nodes answer for themselves and the reply is kept',
  async (_, reply, text) => {
    const controllers = await cluster({ reply, dead: ['a2'], alone: ['c3'] });
    const { view, summary } = await seen(controllers);
    expect(summary).toBe('c1 true: a1 c1 c2 d1');
    const untold = { call: 'getClusterPerf', seen: expect.stringContaining(text), check: 'members' };
    expect(view.untold).toEqual({ ...untold, because: expect.anything() });
    const link = new LeaderLink(controllers);
    expect(await link.poll()).toMatchObject({
      source: 'controller',
      leader: { alias: 'c1' },
      nodes: [],
      untold,
    });
    link.close();
  },
);

test('an error that reports a fault is no “cannot tell”', async () => {
  const view = await askLeader(await cluster({ reply: { error: 'Out of memory' } }), 2000);
  expect(view).toMatchObject({ leader: null, quorum: false });
  expect(view.untold).toBeUndefined();
});
