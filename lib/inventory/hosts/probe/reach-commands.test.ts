// @needs perl python
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { expect, test } from 'vitest';
import { freePort } from '@/e2e/support/free-port';
import { dirForFile } from '@/lib/testing/temp-dir';
import { connectivityFindings } from './connectivity-findings';
import { connectTo, listen, parseReached } from './reach-commands';

const root = dirForFile('deck-reach-');

/** `python3` may be a script of a version manager. */
function realProgram(name: string): string {
  const find =
    name === 'python3'
      ? "python3 -c 'import sys; print(sys.executable)'"
      : `readlink -f "$(command -v ${name})"`;
  return execFileSync('sh', ['-c', find]).toString().trim();
}

/** Returns a PATH with only these tools. */
function only(...programs: string[]): NodeJS.ProcessEnv {
  const folder = mkdtempSync(path.join(root, 'bin-'));
  for (const program of programs) symlinkSync(realProgram(program), path.join(folder, program));
  return { PATH: folder } as unknown as NodeJS.ProcessEnv;
}
const listeners: [string, string[]][] = [
  ['python3', ['sh', 'python3']],
  ['perl', ['sh', 'perl']],
];
const connectors: [string, string[]][] = [
  ['python3', ['sh', 'python3']],
  ['bash', ['sh', 'bash', 'timeout', 'getent']],
];

/** Runs a listener until it is ready. */
async function listening(ports: number[], seconds: number, tools: string[]) {
  const child = spawn('/bin/sh', ['-c', listen(ports, seconds)], { env: only(...tools) });
  const ended = once(child, 'close');
  let printed = '';
  for await (const data of child.stdout) {
    printed += data;
    if (printed.endsWith('ready\n')) break;
  }
  return { printed, child, ended };
}

test.each(listeners)(
  'the %s listener distinguishes free ports from used ones and accepts connections',
  async (_name, programs) => {
    const free = await freePort();
    const closed = await freePort();
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port: taken } = server.address() as { port: number };
    const { printed, child, ended } = await listening([free, taken], 600, programs);
    expect(printed).toBe(`listening ${free}\ntaken ${taken}\nready\n`);
    for (const [, tools] of connectors) {
      const targets = [`127.0.0.1:${free}`, `127.0.0.1:${closed}`];
      const output = execFileSync('/bin/sh', ['-c', connectTo(targets, 60)], { env: only(...tools) });
      const reached = parseReached(output.toString()).sort((a, b) => a.result.localeCompare(b.result));
      expect(reached.map(({ target, result }) => `${target} ${result}`)).toEqual([
        `127.0.0.1:${free} ok`,
        `127.0.0.1:${closed} refused`,
      ]);
    }
    child.stdin.end();
    expect(await ended).toEqual([0, null]);
    server.close();
  },
);

test.each(listeners)('the %s listener exits when its time limit expires', async (_name, programs) => {
  const { ended } = await listening([await freePort()], 1, programs);
  expect(await ended).toEqual([null, 'SIGALRM']);
});

test('the listen and connect scripts exit with status 81 on a host with no suitable tool', () => {
  const env = only('sh');
  expect(() => execFileSync('/bin/sh', ['-c', listen([1], 1)], { env })).toThrow(
    expect.objectContaining({ status: 81 }),
  );
  expect(() => execFileSync('/bin/sh', ['-c', connectTo(['127.0.0.1:1'], 1)], { env })).toThrow(
    expect.objectContaining({ status: 81 }),
  );
});

test.each(connectors)('%s tells a failed name lookup from a blocked port', async (_name, tools) => {
  // The resolver rejects an empty label without asking a name server.
  const command = connectTo(['no..name:1', `localhost:${await freePort()}`], 60);
  const reached = parseReached(execFileSync('/bin/sh', ['-c', command], { env: only(...tools) }).toString());
  expect(reached.map(({ result }) => result).sort()).toEqual(['refused', 'unresolved']);
});

test('each host gets one finding for the names that it cannot resolve', () => {
  const reaches = ['b', 'b', 'c'].map(
    (to, port) => ({ from: 'a', to, port, result: 'unresolved', behind: 'listening', seen: '' }) as const,
  );
  expect(connectivityFindings({}, reaches, { b: ['ufw'] })).toMatchObject([
    { host: 'a', message: { en: 'Host a cannot resolve the names b, c.' } },
  ]);
});
