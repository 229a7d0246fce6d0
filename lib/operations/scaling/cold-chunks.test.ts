import { afterAll, expect, test, vi } from 'vitest';
import { FakeCluster } from '@/e2e/simulator/script/fake-cluster';
import { formatVector } from '@/e2e/simulator/script/format';
import { T, table, vectorOf } from '@/e2e/simulator/script/values';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { forbids, isHazard } from '@/lib/core/findings/finding';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { placementsOf } from '@/lib/core/topology/replicas';
import { chunkState, shortChunks } from '@/lib/protocols/dolphindb/chunks';
import { fromServerText } from '@/lib/protocols/dolphindb/errors';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { suspectChunks } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { hosts } from '@/lib/testing/hosts';
import { knownCluster } from '@/lib/testing/operations/known';
import { replicaFindings, restoreReplicas } from './replicas';

vi.mock('@/lib/cluster/installations/sessions/with-session');
vi.mock('@/lib/protocols/dolphindb/perf');

const engine = new FakeCluster([]);
afterAll(() => engine.close());

const plain = defaultHaSpec(hosts(3));
const spec = { ...plain, nodeSettings: [{ name: 'coldVolumes', value: 'file://cold/<ALIAS>' }] };
const { cluster } = knownCluster(spec, hosts(3));
const [placement] = placementsOf(spec);
let asked: string[] = [];

/**
 * Returns a leader with these chunks. Each is its holders' numbers, where `2s` is stale, and any of the words `cold`,
 * `moving` (read-only, with a task) and `recovering`.
 */
function leaderWith(chunks: string[], { down = '', hasPermission = true } = {}): DdbSession {
  const cells = (of: (chunk: string, at: number) => string) => vectorOf(T.STRING, chunks.map(of));
  const replicas = (chunk: string): string =>
    [...chunk.matchAll(/(\d)(s?)/g)].map(([, n, stale]) => `datanode${n}:${stale ? 1 : 3}:0`).join();
  const script = engine.session('controller1', 'controller', {
    getClusterChunksStatus: () =>
      table({
        chunkId: cells((_, at) => `id${at}`),
        file: cells((_, at) => `/db/${at}`),
        state: cells((chunk) => (chunk.includes('recovering') ? 'RECOVERING' : 'COMPLETE')),
        version: vectorOf(
          T.INT,
          chunks.map(() => 3),
        ),
        replicas: cells(replicas),
        ...(hasPermission && {
          permission: cells((chunk) => (/cold|moving/.test(chunk) ? 'READ_ONLY' : 'READ_WRITE')),
        }),
      }),
    getRecoveryTaskStatus: () =>
      table({
        ChunkId: cells((_, at) => `id${at}`),
        Status: cells((chunk) => (chunk.includes('moving') ? 'In-Progress' : 'Finished')),
        Source: cells(() => 'a'),
        Dest: cells(() => 'b'),
      }),
  });
  const run = async (source: string) => {
    asked.push(source);
    const answer = await script.run(source).catch(({ message }: Error) => {
      throw fromServerText(message, []);
    });
    if (answer.form !== 'table') throw new Error(`a ${answer.form}`);
    const columns = answer.columns.map(({ vector }) => formatVector(vector));
    const rows = (columns[0] ?? []).map((_, row) => columns.map((column) => column[row] ?? ''));
    return { form: 'table', columns: answer.columns.map(({ name }) => ({ name, type: '' })), rows };
  };
  const session = { run } as unknown as DdbSession;
  asked = [];
  vi.mocked(onLeaderOf).mockImplementation((_, __, work) => work(session));
  vi.mocked(clusterPerf).mockResolvedValue(
    spec.nodes.map(({ alias }) => ({ alias, online: alias !== down })),
  );
  return session;
}

const review = (change: Partial<NodeChange>, silent: string[] = []) =>
  replicaFindings(cluster, { hosts: [], add: [], remove: [], ...change }, silent);
const rulesOf = (findings: { rule: string }[]): string =>
  findings
    .flatMap(({ rule }) => (rule === 'SETUP-REPLICAS-BUSY' ? [] : rule.replace('SETUP-', '')))
    .join(' ');

test.each([
  ['1 3, 1 2 cold', 'REPLICAS'],
  ['1 3, 3 cold', 'COLD-LAST-REPLICA'],
  ['1s 3 cold recovering', 'COLD-LAST-REPLICA'],
  ['1 3, 1 3 cold', 'REPLICAS COLD-REDUNDANCY'],
  ['1 3 cold', 'COLD-REDUNDANCY'],
  ['1 2 3 cold', ''],
  ['1 3, 1 2s cold recovering, 1 cold', 'REPLICAS'],
  ['1 3, 3 moving', 'REPLICAS'],
])('removing datanode3 with the chunks %s: “%s”', async (chunks, rules) => {
  leaderWith(chunks.split(', '));
  expect(rulesOf(await review({ remove: ['datanode3'] }))).toBe(rules);
});

test('the review promises to copy only hot chunks, and a last cold replica cannot be confirmed away', async () => {
  leaderWith(['1 3', '1 3 cold', '2 3 cold']);
  const [copied, cold] = await review({ remove: ['datanode3'] });
  expect(copied.message.en).toContain('will copy 1 chunk ');
  expect([cold.message.en.slice(0, 8), isHazard(cold)]).toEqual(['2 chunks', true]);
  expect((await review({ remove: ['datanode2', 'datanode3'] })).map(forbids)).toEqual([true]);
});

test('the cold replicas of a lost host count, although the leader no longer lists them', async () => {
  const lost = () => review({ remove: ['datanode3'] }, ['10.0.0.82']);
  leaderWith(['1 cold', '1 2 cold'], { down: 'datanode3' });
  expect(rulesOf(await lost())).toBe('COLD-REDUNDANCY');
  leaderWith(['1 cold', 'cold'], { down: 'datanode3' });
  expect(rulesOf(await lost())).toBe('DATA-LOST COLD-REDUNDANCY');
});

test('a move that puts both replicas of a cold chunk on one host is a hazard', async () => {
  const node = spec.nodes.find(({ alias }) => alias === 'datanode3');
  const move = { remove: ['datanode3'], add: [{ ...node, host: '10.0.0.80', port: 8810 }] };
  leaderWith(['1 3', '2 3 cold']);
  expect(rulesOf(await review(move))).toBe('');
  leaderWith(['1 3 cold']);
  expect(rulesOf(await review(move))).toBe('COLD-REDUNDANCY');
});

test('restoring replicas leaves out cold chunks, and says so', async () => {
  const session = leaderWith(['1', '1 cold', '1 moving']);
  const short = await shortChunks(session, ['datanode1'], placement);
  expect(short).toMatchObject({ count: 2, cold: 1, chunks: [{ id: 'id0' }, { id: 'id2' }] });
  expect(rulesOf(await restoreReplicas.gatherFacts(cluster))).toBe('REPLICAS COLD-NOT-COPIED');
  leaderWith(['1 cold']);
  expect((await restoreReplicas.gatherFacts(cluster)).map(forbids)).toEqual([true]);
});

test('a stop waits for no cold chunk to recover, but the replica check follows it', async () => {
  const session = leaderWith(['1 2s recovering', '1 2s cold recovering', '1 moving recovering']);
  expect(await chunkState(session)).toEqual({ chunks: 3, incomplete: 1, recovering: 1 });
  const { suspects } = await suspectChunks(leaderWith(['1 2 cold', '1 cold', 'cold']), [placement], 9);
  expect(suspects.map(({ id }) => id).sort()).toEqual(['id1', 'id2']);
});

test('without cold chunks, no query looks for them, and a server need not report permissions', async () => {
  leaderWith(['1 3']);
  await review({ remove: ['datanode3'] });
  expect(asked.filter((script) => /getRecoveryTaskStatus|where.*permission/.test(script))).toEqual([]);
  const old = leaderWith(['1 3', '1 2s recovering'], { hasPermission: false });
  expect(await chunkState(old)).toMatchObject({ chunks: 2, incomplete: 1 });
  expect(rulesOf(await review({ remove: ['datanode3'] }))).toBe('REPLICAS-DAMAGED');
});
