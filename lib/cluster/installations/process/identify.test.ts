import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname } from 'node:path';
import { beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { singleton } from '@/lib/core/singleton';
import { localContext } from '@/lib/testing/local-host';
import { freshDatabase } from '@/lib/testing/runs/database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { pathsOf } from '../paths';
import { knownProcesses } from './known-processes';
import { processOf } from './processes';
import { terminate } from './terminate';

const { identityAt } = vi.hoisted(() => ({ identityAt: vi.fn() }));
vi.mock('../sessions/open-node', () => ({ identityAt }));

const ctx = localContext();
let node: NodeArgs;
let home: string;

beforeAll(() => freshDatabase());
beforeEach(() => {
  identityAt.mockReset();
  const dir = dirForTest('deck-identify-');
  node = { alias: 'dn1', role: 'datanode', address: '127.0.0.1', port: 1, hostId: 'h1', dir };
  home = `${pathsOf(node).data}/dn1`;
  mkdirSync(home, { recursive: true });
  copyFileSync('/bin/sh', pathsOf(node).binary);
});

/** Starts a shell with these options. Unless `listens` is false, it holds a new port, which becomes the node's. */
async function start(options: string[], { listens = true, binary = pathsOf(node).binary } = {}) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  node.port = (server.address() as AddressInfo).port;
  const socket = (server as unknown as { _handle: { fd: number } })._handle.fd;
  const child: ChildProcess = spawn(binary, ['-c', 'echo; read line', ...options], {
    cwd: pathsOf(node).work,
    stdio: ['pipe', 'pipe', 'ignore', listens ? socket : 'ignore'],
  });
  onTestFinished(() => void child.stdin?.end());
  // At 'spawn', /proc may not show the command line yet.
  await once(child.stdout, 'data');
  server.close();
  return child;
}

const found = async () => (await processOf(ctx, node))?.pid;

test.each([
  ['no -localSite', () => ['-mode', 'datanode', '-home', home]],
  ['neither -localSite nor -home', () => ['-mode', 'datanode']],
  ['other spellings', () => ['--mode=datanode', `--home=${home}`, '-localSite', 'dn1']],
])('a node with %s is identified by its answer, and stays known when it hangs', async (_, options) => {
  const { pid } = await start(options());
  identityAt.mockResolvedValue({ alias: 'dn1', home });
  expect(await found()).toBe(pid);
  identityAt.mockReset();
  // As after a restart of Deck.
  knownProcesses().clear();
  singleton('known-processes-read', () => ({ isDone: false })).isDone = false;
  expect(await found()).toBe(pid);
  expect(identityAt).not.toHaveBeenCalled();
});

test.each([
  ['another alias', () => ({ alias: 'dn2', home })],
  ['another cluster’s home', () => ({ alias: 'dn1', home: `${pathsOf(node).work}/other/dn1` })],
  ['no home', () => ({ alias: 'dn1' })],
  ['nothing', () => undefined],
])('a process on the port that answers with %s is not the node', async (_, answer) => {
  mkdirSync(`${pathsOf(node).work}/other/dn1`, { recursive: true });
  await start(['-mode', 'datanode']);
  identityAt.mockResolvedValue(answer());
  expect(await found()).toBeUndefined();
  expect(identityAt).toHaveBeenCalled();
});

test('the right answer does not make up for another executable or another port', async () => {
  identityAt.mockResolvedValue({ alias: 'dn1', home });
  const binary = `${node.dir}/copy/dolphindb`;
  mkdirSync(dirname(binary));
  copyFileSync('/bin/sh', binary);
  await start(['-mode', 'datanode']);
  await start(['-mode', 'datanode'], { binary });
  expect(await found()).toBeUndefined();
});

test('a node that is still starting is known by its home, until an answer says otherwise', async () => {
  const starting = await start(['-mode', 'datanode', '-home', home], { listens: false });
  expect(await found()).toBe(starting.pid);
  await start(['-mode', 'datanode', '-home', home]);
  identityAt.mockResolvedValue({ alias: 'dn2', home });
  expect(await found()).toBeUndefined();
});

test('a signal reaches a process only with the same start time and boot', async () => {
  const child = await start(['-mode', 'datanode']);
  identityAt.mockResolvedValue({ alias: 'dn1', home });
  const seen = (await processOf(ctx, node))!;
  await terminate(ctx, [
    { ...seen, boot: '00000000-0000-0000-0000-000000000000 pid:[1]' },
    { ...seen, startedAt: '1' },
  ]);
  expect(await found()).toBe(child.pid);
  const exit = once(child, 'exit');
  await terminate(ctx, [seen]);
  expect(await exit).toEqual([null, 'SIGTERM']);
});
