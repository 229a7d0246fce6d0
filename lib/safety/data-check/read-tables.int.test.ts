// @needs hosts=0
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { Client } from '@/e2e/simulator/testing/client';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import * as leader from '@/lib/cluster/installations/sessions/on-leader';
import * as opening from '@/lib/cluster/installations/sessions/open-node';
import * as accounts from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as hosts from '@/lib/inventory/hosts/check-hosts';
import * as status from '@/lib/monitoring/status/working-nodes';
import { timeDatabases } from '@/lib/partitions/ages/read';
import { db } from '@/lib/platform/db/client';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { DDB } from '@/lib/protocols/dolphindb/client';
import { priceScript } from '@/lib/protocols/dolphindb/costs';
import { isOwnQuery } from '@/lib/protocols/dolphindb/own-queries';
import { pagedRows } from '@/lib/protocols/dolphindb/paged-rows';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { borrowSession, sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { physicalIndexes } from '@/lib/protocols/dolphindb/table-backups';
import { countRows, tableSchema } from '@/lib/protocols/dolphindb/tables';
import { records } from '@/lib/protocols/dolphindb/values';
import { gatherBackupFacts } from '@/lib/table-backups/backup/facts';
import { knownDatabases, refreshDatabases } from '@/lib/table-backups/policies/known-databases';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { newPolicy } from '@/lib/testing/table-backups';
import { figuresOf } from '@/lib/workspace/data/data';
import { readTables, type TableReads } from './read-tables';

const site = { host: '127.0.65.31', port: 8848 };
const sandbox = new Sandbox('2.00.10');
const database = 'dfs://many';
const names = Array.from({ length: 45 }, (_, at) => `t${at + 10}`);
const all = names.map((name) => `${database}/${name}`);
const without = (name: string): string[] => all.filter((each) => each !== `${database}/${name}`);

let sent: string[];
let rewrite: (script: string) => string;
let skippedMs = 0;
const isBatch = (script: string): boolean => script.startsWith('(');
const damage = (name: string, script: string): string =>
  script.replace(`from loadTable("${database}", "${name}")`, `from loadTable("${database}", "lost")`);

const request = { ...site, alias: 'local8848', key: 'own', timeoutMs: 20_000, verify: async () => {} };
const withSession = <T>(work: (session: DdbSession) => Promise<T>): Promise<T> =>
  sharingSessions(async () => {
    return closeAfter(await borrowSession(request), async (session) => {
      await session.login('admin', '123456');
      return work(session);
    });
  });

const read = (change = {}, timeoutMs = 60_000): Promise<TableReads> =>
  withSession((session) =>
    readTables(
      session,
      { all: false, forMs: 60_000, chunks: 1, before: undefined, ...change },
      { timeoutMs },
    ),
  );

withDatabase();
beforeAll(async () => {
  const at = sandbox.install('single', {});
  writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${site.host}:${site.port}:local8848\n`);
  sandbox.startSingle(at, []);
  (await until('the server answers', () => Client.connect(`${site.host}:${site.port}`))).close();
  const tables = names.map(
    (name, at) => `db.createPartitionedTable(t, "${name}", "k").append!(table(take(1, ${at + 1}) as k))`,
  );
  const script = ['t = table([1] as k)', `db = database("${database}", VALUE, 1..2)`, ...tables, '1'];
  await withSession((session) => session.run(script.join('\n'), { timeoutMs: 60_000 }));
});
afterAll(() => sandbox.destroy());

beforeEach(() => {
  sent = [];
  rewrite = (script) => script;
  // Ends the pause of batches that an earlier test has caused.
  skippedMs += 3_600_000;
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
  const send = DDB.prototype.eval;
  vi.spyOn(DDB.prototype, 'eval').mockImplementation(function (this: DDB, script, options) {
    sent.push(script);
    return send.call(this, rewrite(script), options);
  });
});
afterEach(() => vi.restoreAllMocks());

test.each([1, 10_000])(
  'with %i chunks, 45 tables take three calls for each of three batches',
  async (chunks) => {
    expect(await read({ chunks })).toEqual({ readable: all, errors: [], skipped: [], isWhole: true });
    expect(sent.map((script) => priceScript(script).cost)).toEqual(Array(9).fill('ordinary'));
    const queries = sent.filter((script) => script.includes('top 1'));
    expect(queries.map(isOwnQuery)).toEqual([true, true, true]);
    expect(queries.join().match(/where k == 1/g)?.length).toBe(chunks > 1 ? 45 : undefined);
  },
);

test('each item gets the reply that it would get alone', async () => {
  const inspect = async (session: DdbSession, name: string) => [
    await physicalIndexes(session, database, {}),
    await tableSchema(session, { database, name }),
    await countRows(session, { database, name }),
  ];
  await withSession(async (session) => {
    const batched = await readEach(session, names.slice(0, 3), inspect);
    expect(sent.map(isBatch)).toEqual([true, true, true]);
    for (const [at, each] of batched.entries()) expect(each).toEqual(await inspect(session, names[at]));
  });
});

test('a batch and a short paged list leave the session for the next caller, unlike a long list', () =>
  sharingSessions(async () => {
    const list = (rows: number): Promise<string> =>
      withSession(async (session) => {
        await pagedRows(session, `select * from table(1..${rows} as k)`, records);
        return session.id;
      });
    const first = await list(10);
    await read();
    expect(await list(2000)).toBe(first);
    expect(await list(10)).not.toBe(first);
  }));

test('a damaged table inside a batch is named, and later batches are still sent', async () => {
  rewrite = (script) => damage('t17', script);
  const errors = [{ subject: `${database}/t17` }];
  expect(await read()).toMatchObject({ readable: without('t17'), errors, skipped: [] });
  expect(sent.slice(-6).every(isBatch)).toBe(true);
});

test('an error in a batch is traced even after the time is up', async () => {
  rewrite = (script) => {
    if (!isBatch(script)) skippedMs += 60_000;
    return damage('t17', script);
  };
  expect(await read()).toMatchObject({ errors: [{ subject: `${database}/t17` }], isWhole: false });
});

test.each([
  ['is late', 60_000],
  ['times out', 900],
])('a batch that %s is repeated on a new connection, and hides no damage', async (_, timeoutMs) => {
  rewrite = (script) => (isBatch(script) && sent.length === 1 ? 'sleep(600000)' : damage('t17', script));
  const errors = [{ subject: `${database}/t17` }];
  expect(await read({}, timeoutMs)).toMatchObject({ readable: without('t17'), errors, skipped: [] });
});

test('a table that closes the connection is the only one skipped, and hides no damage', async () => {
  rewrite = (script) => {
    if (!script.includes(`from loadTable("${database}", "t12")`)) return damage('t17', script);
    const client = vi.mocked(DDB.prototype.eval).mock.contexts.at(-1) as DDB;
    setImmediate(() => client.disconnect());
    return 'sleep(600000)';
  };
  expect(await read()).toMatchObject({
    errors: [{ subject: `${database}/t17` }],
    skipped: [{ subject: `${database}/t12`, code: 'DDB-CLOSED' }],
    isWhole: true,
  });
});

test.each([') (', '1', '(1, 2, 3, 4, 5)'])(
  'a node that takes a batch for %s gets no second one',
  async (script) => {
    rewrite = (own) => (isBatch(own) ? script : own);
    for (const _ of [1, 2])
      expect(await read({ forMs: 0 })).toEqual({
        readable: all.slice(0, 5),
        errors: [],
        skipped: [],
        isWhole: false,
      });
    expect(sent.filter(isBatch)).toHaveLength(1);
  },
);

test('no batch is begun after the time is up, unless all tables are due', async () => {
  rewrite = (script) => {
    skippedMs += 30_000;
    return script;
  };
  expect(await read()).toMatchObject({ readable: all.slice(0, 20), isWhole: false });
  expect(await read({ all: true })).toMatchObject({ readable: all, isWhole: true });
});

describe('with 25 databases', () => {
  const dated = Array.from({ length: 24 }, (_, at) => `dfs://dated${at + 10}`);
  const paths = [...dated, database];
  const scriptsWith = (text: string): string[] => sent.filter((script) => script.includes(text));
  let clusterId: string;

  beforeAll(async () => {
    const create = dated.map(
      (path) =>
        `database("${path}", VALUE, 2024.01.01..2024.01.31).createPartitionedTable(t, "t", "day").append!(t)`,
    );
    const script = ['t = table([2024.01.15] as day)', ...create, '1'].join('\n');
    await withSession((session) => session.run(script, { timeoutMs: 60_000 }));
    const members = [31, 32, 33].map((n) => ({ name: `P${n}`, address: `127.0.65.${n}` }));
    ({ clusterId } = await storeCluster(defaultHaSpec(members)));
    await newPolicy(clusterId);
  });
  afterAll(() =>
    withSession((session) => session.run(dated.map((path) => `dropDatabase("${path}")`).join('\n'))),
  );

  beforeEach(() => {
    // The one server stands for every node.
    vi.spyOn(opening, 'openNode').mockImplementation(() => borrowSession(request));
    vi.spyOn(accounts, 'consoleAccount').mockResolvedValue({ user: 'admin', password: '123456' });
    vi.spyOn(status, 'workingNodes').mockResolvedValue([{ alias: 'datanode1', role: 'datanode' }]);
    vi.spyOn(hosts, 'withHost').mockRejectedValue(new Error('no hosts'));
  });

  test('the backups page lists their tables in two calls', async () => {
    const call = vi.spyOn(DDB.prototype, 'call');
    expect(await refreshDatabases(clusterId)).toBe(true);
    expect(call.mock.calls.filter(([name]) => name === 'listTables')).toEqual([]);
    expect(scriptsWith('listTables(')).toHaveLength(2);
    const known = await knownDatabases(clusterId);
    expect(known?.databases.map(({ indexes = {} }) => Object.keys(indexes).sort())).toEqual([
      ...dated.map(() => ['t']),
      names,
    ]);
  });

  test('the tables ahead of one whose schema hangs get their row counts', async () => {
    rewrite = (script) => (/schema\(.*"t12"/.test(script) ? 'sleep(600000)' : script);
    const tables = names.slice(0, 4).map((name) => ({ database, name }));
    vi.spyOn(leader, 'onClusterLeader').mockResolvedValue(undefined);
    const figures = figuresOf(clusterId, tables);
    skippedMs += 6000;
    expect((await figures).map(({ rows }) => rows)).toEqual([1, 2, undefined, undefined]);
  });

  test('their partition schemes take two calls', async () => {
    const { databases, unread } = await timeDatabases(clusterId);
    expect(databases.map((each) => each.database).sort()).toEqual(dated);
    expect(new Set(databases.map(({ until }) => until))).toEqual(new Set(['2024-01-31']));
    expect(unread).toEqual([]);
    expect(scriptsWith('schema(database(')).toHaveLength(2);
  });

  test('a database that cannot be opened is the only one left unread', async () => {
    rewrite = (script) =>
      script.replace('schema(database("dfs://dated17"))', 'schema(database("dfs://lost"))');
    const { databases, unread } = await timeDatabases(clusterId);
    expect([databases.length, unread]).toEqual([23, ['dfs://dated17']]);
  });

  test('a backup’s review opens their 69 tables in four calls, and measures them in two for each node', async () => {
    const { id } = await db().backupPolicy.findFirstOrThrow();
    const cluster = await resolveCluster(clusterId);
    const { server } = await sharingSessions(() => gatherBackupFacts(cluster, id));
    expect(server?.databases.map(({ path }) => path)).toEqual(paths);
    expect(server?.tables.map(({ path }) => path)).toEqual([...dated.map((path) => `${path}/t`), ...all]);
    expect([scriptsWith('schema(loadTable(').length, scriptsWith('getTabletsMeta(').length]).toEqual([4, 6]);
  });
});
