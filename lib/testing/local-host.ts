import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { traceShell } from '@/lib/core/commands/trace';
import { BoundedOutput, LineSplitter } from '@/lib/protocols/ssh/output';
import type { ExecOptions, HostConnection } from '@/lib/protocols/ssh/types';
import type { HostContext } from '@/lib/runs/action';
import { runInShell, type ShellResult } from './local-shell';

/** Returns the bounded output that a connection would keep, and passes each line to `onLine`. */
function kept(output: Buffer, onLine: (line: string) => void): string {
  const bounded = new BoundedOutput();
  const lines = new LineSplitter(onLine);
  for (let at = 0; at < output.length; at += 32_768) {
    const chunk = output.subarray(at, at + 32_768);
    bounded.push(chunk);
    lines.push(chunk);
  }
  lines.end();
  return bounded.text();
}

async function run(command: string, options: ExecOptions): Promise<ShellResult> {
  const { stdin = '', into } = options;
  const isWhole = typeof stdin === 'string' || Buffer.isBuffer(stdin);
  if (isWhole && !into) return runInShell(command, stdin);
  const child = spawn('/bin/sh', ['-c', command]);
  child.stdin.on('error', () => {});
  if (isWhole) child.stdin.end(stdin);
  else stdin.pipe(child.stdin);
  if (into) child.stdout.pipe(into);
  const [out, err, [status]] = await Promise.all([
    into ? Buffer.alloc(0) : buffer(child.stdout),
    buffer(child.stderr),
    once(child, 'close'),
  ]);
  return { out, err, status };
}

/** Returns a connection to the local machine, for commands that only need files and a shell. */
export function localHost(): HostConnection {
  const exec = async (command: string, options: ExecOptions) => {
    traceShell({ command, stdin: options.stdin });
    const { out, err, status } = await run(command, options);
    const stdout = kept(out, (line) => options.onLine?.('out', line));
    const stderr = kept(err, (line) => options.onLine?.('err', line));
    if (status !== 0 && options.check !== false) throw new Error(`exit ${status}: ${stderr}`);
    return { exitCode: status ?? -1, stdout, stderr, timedOut: false, cancelled: false };
  };
  const read = async (path: string) => {
    try {
      return readFileSync(path);
    } catch {
      return undefined;
    }
  };
  const write = async (path: string, content: string | Buffer, options?: { mode?: number }) => {
    traceShell({ file: path, content });
    writeFileSync(path, content);
    if (options?.mode) chmodSync(path, options.mode);
  };
  return { address: 'h1', alive: true, exec, readFile: read, writeFile: write } as unknown as HostConnection;
}

/** A step's context on this machine; `lines` collects its log. */
export function localContext(lines: string[] = []): HostContext {
  const conn = localHost();
  const step = {
    key: 'step@h1',
    title: { en: '', zh: '' },
    hostId: 'h1',
    host: 'h1',
    action: 'test',
    args: {},
    timeoutMs: 60_000,
  };
  return {
    runId: 'r1',
    clusterId: 'c1',
    step,
    signal: AbortSignal.timeout(60_000),
    log: (text) => lines.push(typeof text === 'string' ? text : text.en),
    progress: () => {},
    conn,
    connect: async () => conn,
  };
}
