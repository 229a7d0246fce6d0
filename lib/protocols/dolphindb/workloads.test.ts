import { describe, expect, test } from 'vitest';
import { DdbForm, DdbObj, DdbType, DdbVectorInt, DdbVectorString } from './client';
import { fromServerText } from './errors';
import type { Row } from './listing';
import { functionViews, loadedPlugins, pluginDirectories } from './plugins';
import { mvccGroups, streamingGroups, streamingLeader } from './raft-groups';
import { masterStatus, slaveStatus } from './replication';
import type { CallOptions, DdbArg, DdbSession } from './session';
import { streamGraphs } from './stream-graphs';
import { streamTables } from './stream-tables';
import { streamEngines, streamingStatus } from './streams';
import type { Cell, DdbValue } from './value';
import { toValue } from './values';

const text = (value: string): DdbValue => ({ form: 'scalar', type: 'STRING', value });
function table(names: string, ...rows: Cell[][]): DdbValue {
  const columns = names.split(' ').map((name) => ({ name, type: 'ANY' }));
  return { form: 'table', columns, rows, offset: 0, total: rows.length };
}
function dict(values: Row): DdbValue {
  const entries = Object.entries(values).map(([key, value]) => ({ key, value }));
  return { form: 'dict', entries, offset: 0, total: entries.length };
}

/** Answers with the first entry whose key is part of the request. A string is an error. */
function node(answers: Record<string, DdbValue | DdbObj | string>): DdbSession {
  const run = async (request: string, { page }: CallOptions) => {
    const answer =
      Object.entries(answers).find(([key]) => request.includes(key))?.[1] ?? "Can't recognize function";
    if (typeof answer === 'string') throw fromServerText(answer, []);
    return answer instanceof DdbObj ? toValue(answer, page) : answer;
  };
  const call = (name: string, args: DdbArg[], options: CallOptions) => run(`${name}(${args})`, options);
  return { run, call } as DdbSession;
}

const calls = [
  streamTables,
  streamingStatus,
  streamEngines,
  streamingGroups,
  mvccGroups,
  streamGraphs,
  loadedPlugins,
  functionViews,
  masterStatus,
  slaveStatus,
];

describe.each(calls.map((read) => [read.name, read] as const))('%s', (_, read) => {
  test('returns undefined if the server lacks the function', async () => {
    expect(await read(node({}), {})).toBeUndefined();
  });

  test('does not report an error or an unknown format as an idle node', async () => {
    const configured = { getConfig: text('8'), now: text('2024.01.01 00:00:00.000') };
    await expect(read(node({ ...configured, get: 'Out of memory' }), {})).rejects.toThrow('Out of memory');
    await expect(read(node({ ...configured, get: table('other', [1]) }), {})).rejects.toThrow('cannot read');
    await expect(read(node({ getConfig: text(''), get: '<NoPrivilege>' }), {})).rejects.toThrow('PRIVILEGE');
  });
});

test('a feature that is not configured is empty', async () => {
  const off = node({
    maxPubConnections: text('0'),
    getConfig: text(''),
    Replication: 'Replication is not enabled',
    get: 'off',
  });
  expect(await streamingStatus(off, {})).toMatchObject({ subscriptions: [], subscribers: [] });
  for (const read of [streamingGroups, mvccGroups, streamGraphs]) expect(await read(off, {})).toEqual([]);
  for (const read of [masterStatus, slaveStatus])
    expect(await read(off, {})).toMatchObject({ enabled: false });
});

test.each(['topic', 'topics'])(
  'reads subscriptions with the column %s, subscribers and queues',
  async (topic) => {
    const getStreamingStat = dict({
      subWorkers: table(
        `workerId ${topic} queueDepth processedMsgCount failedMsgCount lastErrMsg raftGroup`,
        [null, 'localhost:8848:nodeA/trades/vwap', 7, 20, 1, 'login("ann", "hunter2") => failed', -1],
      ),
      pubTables: table('tableName subscriber msgOffset actions', ['trades', 'h:1', 27, '[vwap,bars]']),
      persistWorkers: table('workerId queueDepth tables', [0, 3, 'trades,quotes']),
    });
    expect(await streamingStatus(node({ getStreamingStat }), {})).toMatchObject({
      subscriptions: [
        {
          publisher: 'nodeA',
          queueDepth: 7,
          processed: 20,
          failed: 1,
          lastError: 'login(***) => failed',
          raftGroup: undefined,
        },
      ],
      subscribers: [{ table: 'trades', actions: ['vwap', 'bars'], offset: 27 }],
      persistenceQueues: [{ queueDepth: 3, tables: ['trades', 'quotes'] }],
    });
  },
);

test('reads all rows of a long table inside a dictionary', async () => {
  const numbers = Array.from({ length: 10_001 }, (_, at) => at);
  const columns = [new DdbVectorString(numbers.map(String), 'name'), new DdbVectorInt(numbers, 'numRows')];
  const engines = new DdbObj({ form: DdbForm.table, type: DdbType.void, rows: 10_001, value: columns });
  const values = new DdbObj({ form: DdbForm.vector, type: DdbType.any, rows: 1, value: [engines] });
  const value = [new DdbVectorString(['TimeSeriesEngine']), values];
  const get = new DdbObj({ form: DdbForm.dict, type: DdbType.any, rows: 1, value });
  expect((await streamEngines(node({ get }), {}))?.at(-1)).toMatchObject({
    type: 'TimeSeriesEngine',
    name: '10000',
  });
});

test('lists persisted tables that are not loaded, and no private ones', async () => {
  const get = table(
    'name shared persisted loaded totalRows',
    ['rt', false, false, true, 3],
    ['st', null, true, false, null],
  );
  expect(await streamTables(node({ get }), {})).toEqual([{ name: 'st', persisted: true, loaded: false }]);
});

test('finds stream tables on a server without getStreamTables', async () => {
  const old = node({
    objs: table(
      'name type rows shared',
      ['st', 'REALTIME', 8, true],
      ['mem', 'REALTIME', 2, true],
      ['t', 'BASIC', 1, true],
    ),
    '"st"': dict({ totalSize: 20, persistenceDir: '/persist/st' }),
    '"mem"': 'not persisted',
  });
  expect(await streamTables(old, {})).toMatchObject([
    { name: 'st', persisted: true, totalRows: 20 },
    { name: 'mem', persisted: false, totalRows: 2 },
  ]);
});

test('reads the members of Raft groups from sites and from aliases', async () => {
  const member = node({
    getStreamingRaftGroups: table('id sites', [12, '192.168.1.135:18102:NODE1,192.168.1.135:18103:NODE2']),
    getHaMvccRaftGroups: table('id sites', [2, 'datanode8905,datanode8906']),
    'Leader(12)': text('NODE2'),
    'Leader(11)': '<UnknownLeader>',
  });
  expect(await streamingGroups(member, {})).toEqual([{ id: 12, members: ['NODE1', 'NODE2'] }]);
  expect(await mvccGroups(member, {})).toEqual([{ id: 2, members: ['datanode8905', 'datanode8906'] }]);
  expect(await streamingLeader(member, 12, {})).toBe('NODE2');
  expect(await streamingLeader(member, 11, {})).toBe('');
});

test('reads the nodes and checkpoints of Orca graphs that still exist', async () => {
  const get = table(
    'fqn status checkpointConfig tasks',
    ['a', 'running', '{"enable":true}', '[{"node":"n1"},{"node":"n1"}]'],
    ['b', 'destroyed', '', ''],
  );
  expect(await streamGraphs(node({ get }), {})).toMatchObject([{ checkpoints: true, nodes: ['n1'] }]);
});

test('lists loaded plugins, and tells them from modules on older servers', async () => {
  const get = table('plugin version time', ['zip', '3.00.1', '2024.09.01 10:00:01.000']);
  expect(await loadedPlugins(node({ get }), {})).toEqual([{ name: 'zip', version: '3.00.1' }]);
  const defs = table('name userDefined', ['zip::zip', false], ['zip::unzip', false], ['ops::close', true]);
  expect(await loadedPlugins(node({ defs }), {})).toEqual([{ name: 'zip' }]);
});

test('reports only absolute directories', async () => {
  const old = node({ '(pluginDir': text('/opt/plugins/'), moduleDir: text('modules') });
  expect(await pluginDirectories(old, {})).toEqual({ pluginDir: '/opt/plugins' });
});

test('finds the namespaces in a view’s code, not in its name, strings or comments', async () => {
  const get = table('name body', ['m::f', 'def m::f(){ odbc::query("dfs://x::y"); a::b::c() // zip::zip\n}']);
  expect(await functionViews(node({ get }), {})).toEqual([{ name: 'm::f', namespaces: ['odbc', 'a::b'] }]);
});

const now = text('2022.11.11 11:12:11.111');
const backlog = table('pending oldest', [30, '2022.11.11 11:10:11.111141722']);

test('measures each slave’s lag by its oldest pending task, so an idle master has none', async () => {
  const pulled = '2022.11.11 11:11:11.111';
  const master = node({
    now,
    Info: table(
      'connectedController lastFinishedTaskId lastPullTime',
      ['a:1', 233, pulled],
      ['b:1', 263, pulled],
    ),
    'taskId > 233': backlog,
    'taskId > 263': table('pending oldest', [0, null]),
  });
  expect((await masterStatus(master, {}))?.slaves).toMatchObject([
    { controllers: ['a:1'], pendingTasks: 30, lagMs: 120_000, sinceLastPullMs: 60_000 },
    { pendingTasks: 0, lagMs: 0 },
  ]);
});

test('counts all failed tasks of a slave, even without its queues', async () => {
  const slave = node({
    now,
    pending: backlog,
    'as failed': table('failed', [25]),
    top: table('taskId details', [938, 'disk full']),
  });
  expect(await slaveStatus(slave, {})).toMatchObject({
    lagMs: 120_000,
    queues: undefined,
    failedCount: 25,
    failedTasks: [{ id: 938, error: 'disk full' }],
  });
});
