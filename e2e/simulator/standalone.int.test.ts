// @needs hosts=0 shipped-node
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { clientNodes } from '@/lib/cluster/records/client-nodes';
import { connectionSnippets } from '@/lib/core/clients/snippets';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { findShippedNode, HOW_TO_GET_NODE } from '../../scripts/shipped-node.mjs';
import { Client } from './testing/client.ts';
import { Sandbox, until } from './testing/cluster.ts';

const HOST = '127.0.47.1';
const sandbox = new Sandbox('3.00.2');
afterAll(() => sandbox.destroy());

test('a server without a mode is standalone, and keeps its rows over a restart', async () => {
  const at = sandbox.install('single', {});
  writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${HOST}:8848:local8848\nmaxConnections=64\n`);
  const start = (args: string[]) => {
    sandbox.startSingle(at, args);
    return until('the server answers', () => Client.connect(`${HOST}:8848`));
  };
  const first = await start([]);
  expect(await first.ask('getNodeType')).toBe(3);
  expect(Number(await first.script('exec sum(mode) from getClusterPerf(true)'))).toBe(3);
  await expect(first.script('exec isLeader from getClusterPerf(true)')).rejects.toThrow(/isLeader/);
  for (const name of ['getActiveMaster', 'getClusterNodesCfg', 'loadControllerConfigs'])
    await expect(first.call(name)).rejects.toThrow(/single mode/);
  await first.script(`t = table(1..3 as id)
    db = database("dfs://one", VALUE, 1..3)
    db.createPartitionedTable(t, "t", "id").append!(t)
    backup("${at.server}/saved", "dfs://one", true, false, true, "t")
    restoreTable("${at.server}/saved", "dfs://one", "t", "dfs://two", "t")`);
  expect(await first.script('size(exec chunkId from getClusterChunksStatus()) >= 6')).toBe(true);
  first.close();
  sandbox.kill(/./, 'SIGTERM');
  await until('it has exited', () => sandbox.pids(/./).length === 0);
  expect(readFileSync(join(at.server, 'dolphindb.log'), 'utf8')).toMatch(/MainServer shutdown/);
  for (const path of ['dfsMeta/DFSMetaLog.0', 'storage/CHUNK_METADATA', 'sysmgmt'])
    expect(existsSync(join(at.server, 'local8848', path)), path).toBe(true);

  const second = await start(['-mode', 'single', '-maxConnections', '99']);
  expect(await second.ask('getConfig', ['maxConnections'])).toBe('99');
  expect(Number(await second.script('exec sum(id) from loadTable("dfs://two", "t")'))).toBe(6);
  second.close();
});

test('Deck’s JavaScript program runs unchanged with the official client, and exits by itself', async () => {
  const node = findShippedNode() ?? expect.unreachable(`The program needs Node.js 24. ${HOW_TO_GET_NODE}`);
  const at = sandbox.install('connect', {});
  writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${HOST}:8849:local8849\n`);
  sandbox.startSingle(at, []);
  const admin = await until('the server answers', () => Client.connect(`${HOST}:8849`));
  await admin.call('createUser', ['anna', 'Her-own-42']);
  admin.close();
  const { javascript = '' } = connectionSnippets(
    clientNodes(standaloneSpec({ name: 'P1', address: HOST }, 8849)),
  );
  writeFileSync(join(at.server, 'connect.mjs'), javascript);
  symlinkSync(resolve('node_modules'), join(at.server, 'node_modules'));
  const run = (password: string): Promise<{ stdout: string }> =>
    promisify(execFile)(node, ['connect.mjs'], {
      cwd: at.server,
      env: { ...process.env, DOLPHINDB_USER: 'anna', DOLPHINDB_PASSWORD: password },
      timeout: 60_000,
    });
  expect((await run('Her-own-42')).stdout).toMatch(/^3\.00\.2/m);
  await expect(run('wrong')).rejects.toMatchObject({ code: 1, stderr: expect.stringMatching(/incorrect/) });
  await expect(run('')).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/Error: Set DOLPHINDB_USER/),
  });
});
