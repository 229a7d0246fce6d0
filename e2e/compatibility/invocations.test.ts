import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeAll, expect, test } from 'vitest';
import { builtCommand } from '@/lib/testing/built-command';
import { recordingApi } from '@/lib/testing/recording-api';
import { dirForFile } from '@/lib/testing/temp-dir';
import { olderCommand } from './older-command';

interface Invocation {
  line: string;
  code: number;
  stdout: string;
  requests: string[];
}

const TABLE = path.join(import.meta.dirname, 'invocations.json');
const recorded: Invocation[] = JSON.parse(readFileSync(TABLE, 'utf8'));
const work = dirForFile('deck-invocations-');
const main = await builtCommand();

const title = { en: 'Upgrade', zh: '升级' };
const properties = {
  value: { type: 'string' },
  count: { type: 'number' },
  aliases: { type: 'array', items: { type: 'string' } },
};
const findings = ['A', 'B'].map((rule) => ({
  rule,
  key: rule,
  severity: 'warning',
  message: title,
  accept: title,
}));
const api = await recordingApi([
  [
    /\/clusters$/,
    { items: ['prod', '007', '3.00', 'help', 'true'].map((name, at) => ({ id: `c${at}`, name })) },
  ],
  [
    /\/operations$/,
    { items: [{ name: 'upgrade', summary: 'Upgrade', input: { type: 'object', properties } }] },
  ],
  [/\/review$/, { title, findings }],
  [/\/dry-run$/, { steps: [{ state: 'pending', title, commands: ['true'], files: [] }] }],
  [/\/start$/, { state: 'started', runId: 'r1' }],
  [
    /\/runs\/r1$|\/(pause|cancel|skip-wait)$/,
    { id: 'r1', clusterId: 'c0', title, status: 'succeeded', stages: [] },
  ],
  [/\/open-items$/, { open: [] }],
]);

const silent = await recordingApi([[/./, null]]);

const FILES = {
  'spec.json': '{"hosts":[{"name":"P1","address":"192.0.2.1"}]}',
  'input.json': '{"value":"3.00"}',
  'good.log': '<INFO> :Job scheduler initialization completed.\n',
  '-x.log': '<ERROR> :The license has expired.\n',
  '007/controller.cfg': 'mode=controller\nlocalSite=192.0.2.1:8800:c1\n',
  'help/agent.cfg': 'mode=agent\nlocalSite=192.0.2.1:8801:a1\nworkNum=4\n',
};

async function invoke(program: string, line: string): Promise<Invocation & { stderr: string }> {
  const cwd = mkdtempSync(path.join(work, 'call-'));
  for (const [name, content] of Object.entries(FILES)) {
    mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    writeFileSync(path.join(cwd, name), content);
  }
  const child = spawn('/bin/sh', ['-c', `deck() { "$NODE" "$MAIN" "$@"; }; ${line}`], {
    cwd,
    env: {
      NODE_ENV: 'production',
      PATH: process.env.PATH,
      HOME: cwd,
      NODE: process.execPath,
      MAIN: program,
      ...api.env,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'exit'),
  ]);
  return { line, code, stdout: stdout.replaceAll(cwd, '.'), stderr, requests: api.requests.splice(0) };
}

beforeAll(async () => {
  if (!process.env.RECORD_INVOCATIONS) return;
  const older = olderCommand(mkdtempSync(path.join(work, 'older-')));
  // Marks the installation as built.
  writeFileSync(path.join(older, '../../server.js'), '');
  for (const entry of recorded) {
    const { code, stdout, requests, stderr } = await invoke(older, entry.line);
    expect(stderr, entry.line).not.toContain('    at ');
    Object.assign(entry, { code, stdout, requests });
  }
  writeFileSync(TABLE, `${JSON.stringify(recorded, null, 2)}\n`);
});

test.each(recorded)('$line', async (entry) => {
  const { stderr, ...result } = await invoke(main, entry.line);
  expect(result).toEqual(entry);
  expect(stderr).not.toMatch(/Hunter2| {4}at /);
});

test('the bundle has help in Chinese without locale files', async () => {
  const { stdout } = await invoke(main, 'deck help deploy --lang zh');
  expect(stdout).toMatch(/用法：deck deploy FILE.*示例：.*参数：.*选项：.*--fix/s);
});

test('completion gives up on a Deck that does not answer, and prints nothing', async () => {
  const line = `deck __complete status --url ${silent.env.DECK_URL} ''`;
  expect(await invoke(main, line)).toMatchObject({ code: 0, stdout: '', stderr: '' });
  // Without the deadline, the client would time out and try again.
  expect(silent.requests.length).toBeLessThan(2);
});
