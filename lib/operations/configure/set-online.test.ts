import { beforeEach, describe, expect, test, vi } from 'vitest';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { setSources } from '@/lib/cluster/records/sources';
import { clearSatisfiedMarks } from '@/lib/cluster/revisions/restart-marks';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import type { PreflightContext } from '@/lib/runs/action';
import { safeOffers } from './live-offers';
import { setOnlineAction } from './set-online';

vi.mock('@/lib/cluster/installations/sessions/login-session', () => ({ onNode: vi.fn() }));
vi.mock('@/lib/cluster/installations/sessions/leader', () => ({ askLeader: vi.fn() }));
vi.mock('@/lib/cluster/revisions/restart-marks', () => ({ clearSatisfiedMarks: vi.fn() }));
vi.mock('@/lib/cluster/records/layout', () => ({ controllersOf: () => [], nodesIn: () => [node] }));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({
  resolveCluster: async () => ({ installations: [] }),
}));

let changes: unknown[][];
let names: string[] | undefined;
/** The node's response to each read, in order. The last one repeats. */
let reads: (string | DdbError)[];
const failure = (code: DdbError['code']) => new DdbError(code, { en: code, zh: code });
const ctx = { signal: new AbortController().signal, log: () => {} } as unknown as PreflightContext;
const node = { alias: 'dn1', role: 'datanode' as const, address: 'h', port: 1, hostId: 'h', dir: '/d' };
const args = (name: string, value: string, stored = false) => ({
  clusterId: 'c',
  node,
  settings: [{ name, value }],
  stored,
});
const set = (...given: Parameters<typeof args>) => setOnlineAction.apply(ctx, args(...given));
const vector = (items: unknown[]) => ({ form: 'vector', type: 'STRING', items });

async function call(name: string, given: unknown[]) {
  if (name === 'funcByName') return vector([]);
  if (name === 'getDynamicConfig') {
    if (!names) throw failure('DDB-UNKNOWN-FUNCTION');
    return vector(names);
  }
  if (name !== 'getConfig') return vector([changes.push([name, ...given])]);
  const answer = reads.length > 1 ? reads.shift() : reads[0];
  if (answer instanceof DdbError) throw answer;
  return vector([answer]);
}

beforeEach(() => {
  [changes, names, reads] = [[], ['maxMemSize', 'enableMultiThreadMerge'], ['8', '16']];
  setSources({ consoleAccount: async () => ({ user: 'admin', password: 'x' }) } as never);
  vi.mocked(askLeader).mockResolvedValue({ leader: null, nodes: [] } as never);
  vi.mocked(onNode).mockImplementation((_node, _account, _ms, work) => work({ call } as never));
});

test.each([
  ['maxMemSize', '16', 7, true],
  ['maxMemSize', '6', 1, true],
  ['maxMemSize', '6', 5.5, false],
  ['maxMemSize', '6', 0, false],
  ['maxConnections', '9', 1, true],
  ['maxConnections', '7', 1, false],
  ['workerNum', '9', 1, false],
])('%s from 8 to %s, with %s GB in use, is set live by default: %s', async (name, value, used, isLive) => {
  reads = ['8'];
  const nodes = [{ alias: 'dn1', online: true, memoryUsed: used * 2 ** 30 }];
  vi.mocked(askLeader).mockResolvedValue({ leader: {}, nodes } as never);
  const offers = [{ name, value, aliases: ['dn1'] }];
  expect(await safeOffers({ id: 'c', installations: [{}] } as never, offers)).toEqual(isLive ? offers : []);
  expect(changes).toEqual([]);
});

describe('a value set on a running node', () => {
  test('clears the node’s restart mark before its step ends', async () => {
    vi.mocked(clearSatisfiedMarks).mockClear();
    await set('maxMemSize', '16', true);
    expect(clearSatisfiedMarks).toHaveBeenCalledExactlyOnceWith('c', [node]);
  });

  test('is sent as the type that the server expects', async () => {
    await set('maxMemSize', '16');
    reads = ['false', 'true'];
    await set('enableMultiThreadMerge', '1');
    expect(changes).toEqual([
      ['setDynamicConfig', 'maxMemSize', 16],
      ['setDynamicConfig', 'enableMultiThreadMerge', true],
    ]);
  });

  test('uses its dedicated setter on servers without setDynamicConfig', async () => {
    names = undefined;
    await set('maxMemSize', '16');
    expect(changes).toEqual([['setMaxMemSize', 16]]);
  });

  test('counts as applied when only the leader’s node list shows it', async () => {
    reads = ['8'];
    const listing = (maxMemSize: number) =>
      ({ leader: {}, nodes: [{ alias: 'dn1', online: true, maxMemSize }] }) as never;
    vi.mocked(askLeader)
      .mockResolvedValueOnce(listing(8))
      .mockResolvedValueOnce(listing(8))
      .mockResolvedValue(listing(16));
    await set('maxMemSize', '16');
    expect(changes).toHaveLength(1);
  });

  test.each([
    ['another value', ['8', '2', '8']],
    ['an error', ['8', failure('DDB-ERROR'), '8']],
  ])('is reverted when the read-back returns %s', async (_, answers) => {
    reads = answers;
    await expect(set('maxMemSize', '16')).rejects.toMatchObject({
      code: 'CONFIG-ONLINE-UNSEEN',
      detail: { remedy: { en: expect.stringContaining('set maxMemSize back to its previous value, 8') } },
    });
    expect(changes.map((change) => change.at(-1))).toEqual([16, 8]);
  });

  test('is not reported as reverted while the node still has a different value', async () => {
    reads = ['8', '2'];
    await expect(set('maxMemSize', '16')).rejects.toMatchObject({
      detail: { remedy: { en: expect.stringContaining('Restart dn1') } },
    });
  });

  test.each([
    ['workerNum', '4'],
    ['emergencyMemSize', '1'],
    ['raftElectionTick', '900'],
    ['maxConnections', '4'],
  ])(
    'is rejected in both the review and the run, and nothing is sent: %s=%s on a data node',
    async (name, value) => {
      expect(await setOnlineAction.preflight?.(ctx, args(name, value))).toMatchObject([
        { rule: 'CONFIG-NOT-ONLINE', severity: 'error', alias: 'dn1' },
      ]);
      await expect(set(name, value)).rejects.toMatchObject({ code: 'CONFIG-NOT-ONLINE' });
      expect(changes).toEqual([]);
    },
  );

  test('is deferred to the next start if the node is down and the value was saved', async () => {
    vi.mocked(onNode).mockRejectedValue(failure('DDB-UNREACHABLE'));
    await expect(set('maxMemSize', '16', true)).resolves.toBeUndefined();
    await expect(set('maxMemSize', '16')).rejects.toMatchObject({ code: 'DDB-UNREACHABLE' });
  });
});
