import { beforeEach, expect, test, vi } from 'vitest';
import { callTimeout } from '@/lib/protocols/dolphindb/transport-errors';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { probeData } from './probe-data';
import { noteData } from './record-data-state';

const seen = vi.hoisted(() => ({
  before: undefined as string[] | undefined,
  noted: undefined as unknown,
  reads: [] as string[],
  broken: '',
  timeouts: 0,
  scripts: [] as string[],
}));
vi.mock('@/lib/protocols/dolphindb/database-tree', () => ({
  databaseTree: async () => [{ path: 'dfs://a', tables: ['good', 'odd'] }],
}));
vi.mock('@/lib/protocols/dolphindb/values', () => ({ scalar: (value: unknown) => value }));
vi.mock('@/lib/cluster/installations/sessions/open-node', () => ({
  openNode: async () => ({
    open: true,
    login: async () => {},
    close: () => {},
    async run(script: string) {
      seen.scripts.push(script);
      if (script.includes('append!') && seen.timeouts-- > 0) throw callTimeout('dn1:1', 'script', 1, true);
      const [, table] =
        /^select top 1 \*, 1 as deckProbe from loadTable\("dfs:\/\/a", "(\w+)"\)$/.exec(script) ?? [];
      if (table === undefined) return 36;
      if (table === seen.broken) throw new Error('no replica');
      seen.reads.push(table);
    },
  }),
}));
vi.mock('@/lib/cluster/records/sources', () => ({ sources: () => ({ consoleAccount: async () => ({}) }) }));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  onLeaderInRun: async () => ({ databases: [] }),
}));
vi.mock('../record', () => ({
  readableBefore: async () => seen.before,
  noteDataState: async (_id: string, _when: string, state: unknown) => {
    seen.noted = state;
  },
}));

const probe = { nodes: [nodeOf('dn1', 'datanode')], database: 'dfs://deck_probe_u1' };
const after = () => probeData.apply(localContext(), { ...probe, clusterId: 'c1', upgradeId: 'u1' });

beforeEach(() => {
  seen.reads = [];
  seen.broken = 'odd';
});

test('verification skips tables that were unreadable before the upgrade, and fails on newly unreadable ones', async () => {
  await noteData.apply(localContext(), {
    clusterId: 'c1',
    controllers: [],
    upgradeId: 'u1',
    when: 'before',
    optional: true,
    probe,
  });
  expect(seen.noted).toEqual({ databases: [], readable: ['dfs://a/good'] });
  seen.before = ['dfs://a/good'];
  seen.reads = [];
  await after();
  expect(seen.reads).toEqual(['good']);
  seen.broken = 'good';
  await expect(after()).rejects.toMatchObject({ code: 'UPGRADE-PROBE' });
});

test('without a pre-upgrade record, every probed table must be readable', async () => {
  seen.before = undefined;
  await expect(after()).rejects.toMatchObject({ code: 'UPGRADE-PROBE' });
});

test('a write test that timed out is repeated in another database, but not for ever', async () => {
  Object.assign(seen, { before: [], scripts: [], timeouts: 1 });
  await after();
  const written = seen.scripts.flatMap((script) => /^deckPath = (.*)/.exec(script)?.[1] ?? []);
  expect(new Set(written).size).toBe(2);
  for (const path of written) expect(seen.scripts.slice(-2).join()).toContain(`dropDatabase(${path})`);
  seen.timeouts = 3;
  await expect(after()).rejects.toMatchObject({ code: 'UPGRADE-PROBE' });
});
