import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { parseTrace, traceCommand } from './trace-command';

test('only a node that hangs gets the debugger with the long pause', () => {
  const dir = mkdtempSync(`${tmpdir()}/debuggers-`);
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const tool of ['gdb', 'eu-stack'])
    writeFileSync(`${dir}/${tool}`, '#!/bin/sh\necho "#0 main"', { mode: 0o755 });
  const startedAt = readFileSync('/proc/self/stat', 'utf8').replace(/.*\) /, '').split(' ')[19] ?? '';
  const env = { ...process.env, PATH: `${dir}:${process.env.PATH}` };
  const toolFor = (hangs: boolean) =>
    parseTrace(
      String(execFileSync('sh', ['-c', traceCommand({ pid: process.pid, startedAt, hangs })], { env })),
    ).tool;
  expect([false, true].map(toolFor)).toEqual(['eu-stack', 'gdb']);
});
