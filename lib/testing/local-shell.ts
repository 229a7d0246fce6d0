// The cost of a fork grows with the parent's memory, and a test process holds all of Deck. So a small process
// starts the shells.
import { spawn } from 'node:child_process';

export interface ShellResult {
  out: Buffer;
  err: Buffer;
  status: number | null;
}

type Run = (command: string, stdin: string | Buffer) => Promise<ShellResult>;
type Reply = ShellResult | { error: Error };

const STARTER = `
const { spawn } = require('node:child_process');
const { once } = require('node:events');
process.on('disconnect', () => process.exit());
process.on('message', async ({ id, command, stdin, cwd, env }) => {
  try {
    const child = spawn('/bin/sh', ['-c', command], { cwd, env });
    const out = [], err = [];
    child.stdout.on('data', (chunk) => out.push(chunk));
    child.stderr.on('data', (chunk) => err.push(chunk));
    child.stdin.on('error', () => {}).end(stdin);
    const [status] = await once(child, 'close');
    process.send({ id, status, out: Buffer.concat(out), err: Buffer.concat(err) });
  } catch (error) {
    process.send({ id, error });
  }
});`;

/** Python takes ten times as long to start through a version manager's shim. */
const shimsLast = () =>
  process.env.PATH?.split(':')
    .sort((a, b) => Number(a.endsWith('/shims')) - Number(b.endsWith('/shims')))
    .join(':');

let run: Run | undefined;

function start(): Run {
  const starter = spawn(process.execPath, ['-e', STARTER], {
    cwd: '/',
    env: { NODE_ENV: 'test' },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    serialization: 'advanced',
  });
  const waiting = new Map<number, (reply: Reply) => void>();
  let count = 0;
  const fail = (cause: unknown) => {
    run = undefined;
    for (const settle of waiting.values()) settle({ error: new Error('the shell starter ended', { cause }) });
  };
  starter.on('error', fail).on('exit', fail).unref();
  starter.on('message', (reply: Reply & { id: number }) => waiting.get(reply.id)?.(reply));
  return (command, stdin) =>
    new Promise((resolve, reject) => {
      const id = count++;
      waiting.set(id, (reply) => {
        waiting.delete(id);
        if (waiting.size === 0) starter.channel?.unref();
        if ('error' in reply) reject(reply.error);
        else resolve(reply);
      });
      starter.channel?.ref();
      starter.send({ id, command, stdin, cwd: process.cwd(), env: { ...process.env, PATH: shimsLast() } });
    });
}

/** Runs a command in a new shell, with this process's current directory and environment. */
export function runInShell(command: string, stdin: string | Buffer): Promise<ShellResult> {
  run ??= start();
  return run(command, stdin);
}
