// @needs shellcheck
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { quote } from '@/lib/core/commands/quote';
import { dirForFile } from '@/lib/testing/temp-dir';
import { missingRecordings, readRecordings, recordingOf, startRecording } from './check/shell-step.mjs';
import { lintScripts } from './shell/lint.mjs';

const work = dirForFile('deck-shell-check-');
const BAD = 'rm -r $1/old';

function newFolder(name: string): string {
  const folder = path.join(work, name);
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** Traces from a file of this name in a process with the recorder, and returns the folder of the recording. */
function record(sender: string, traces: object[]): string {
  const folder = newFolder(`sent-by-${sender}`);
  const code = `for (const trace of ${JSON.stringify(traces)}) deckShellListener(trace)`;
  const script = `vm.runInThisContext(${JSON.stringify(code)}, ${JSON.stringify(path.resolve('lib', sender))})`;
  const { status } = spawnSync(
    process.execPath,
    ['--require', './scripts/shell/recorder.cjs', '-e', script],
    {
      env: { ...process.env, TEST_SHELL_LOG: recordingOf(`${folder}/unit-1.log`) },
    },
  );
  expect(status).toBe(0);
  return folder;
}

const recorded = (folder: string) => readRecordings(folder).map(({ script }) => script);
const findingsIn = async (script: string) => (await lintScripts([{ script, origin: 'here' }])).findings;

test('an unquoted variable in a nested script fails the check, which shows the command and its sender', () => {
  const folder = record('bad.ts', [{ command: `timeout 5 sh -c ${quote(BAD)} sh /data` }]);
  const { status, stdout } = spawnSync(process.execPath, ['scripts/shell-check.mjs', folder], {
    env: { ...process.env, DECK_REPORT: '' },
    encoding: 'utf8',
  });
  expect(stdout).toMatch(/SC2086.*\n {2}rm -r \$1\/old\n.*\n.*from lib\/bad\.ts/);
  expect(stdout).toMatch(/0 passed, 1 failed\n$/);
  expect(status).toBe(1);
});

test.each([
  `sudo sh -c ${quote(`docker exec c /bin/sh -ec ${quote(`echo 'a'; ${BAD}`)}`)}`,
  `echo "it's $(case $1 in a) sh -c ${quote(BAD)};; esac)"`,
  `# It's a comment.\nfind . -exec sh -c "rm -r \\$1/old" sh {} +`,
  `trap ${quote(BAD)} EXIT`,
])('finds the script in %s', async (script) => {
  expect(await findingsIn(script)).toEqual([expect.stringContaining(BAD)]);
});

test('a script is POSIX sh unless it names bash', async () => {
  const test = '[[ -e a ]]';
  expect(await findingsIn(`sh -c ${quote(test)}`)).toEqual([expect.stringContaining('SC3010')]);
  expect(await findingsIn(`bash -c ${quote(test)}`)).toEqual([]);
  expect(await findingsIn(`#!/bin/bash\n${test}`)).toEqual([]);
});

test('quoted values are not taken for code', async () => {
  const value = `~/“a” \`b\` sh -c ${quote(BAD)} \\`;
  expect(await findingsIn(`ls ${quote(value)}\ncat >f <<'END'\nsh -c ${quote(BAD)}\nEND`)).toEqual([]);
});

test('records each shape of command once, with scripts on standard input and in files, but no data', () => {
  const folder = record('good.ts', [
    { command: 'kill 1' },
    { command: 'kill 22 333' },
    { command: '/bin/sh -s', stdin: 'echo script' },
    { command: 'cat', stdin: 'data' },
    { file: '/etc/deck-stop.sh', content: 'echo stop' },
    { file: '/etc/agent.cfg', content: 'data' },
    { userCommand: BAD },
    { command: `sudo sh -c ${quote(BAD)}` },
  ]);
  expect(recorded(folder)).toEqual([
    'kill 1',
    '/bin/sh -s',
    'echo script',
    'cat',
    'echo stop',
    'sudo sh -c true',
  ]);
});

test('does not record what a test sends', () => {
  expect(recorded(record('own.test.ts', [{ command: BAD }]))).toEqual([]);
});

test('fails if an operation ran and its batch recorded nothing', () => {
  const log = path.join(newFolder('silent'), 'e2e-1.log');
  const results = [{ file: 'e2e/journey.spec.ts', passed: 1, log }];
  expect(missingRecordings(results)).toMatchObject([{ failed: 1 }]);
  writeFileSync(recordingOf(log), '');
  expect(missingRecordings(results)).toEqual([]);
});

test('a resumed check takes over the recordings of the same code', () => {
  for (const code of ['same', 'other']) {
    const earlier = newFolder(`reports/${code}`);
    startRecording(earlier, { code });
    writeFileSync(recordingOf(`${earlier}/unit-1.log`), `${JSON.stringify({ script: code })}\n{"scri`);
  }
  const folder = newFolder('reports/resumed');
  startRecording(folder, { code: 'same', resume: true });
  expect(recorded(folder)).toEqual(['same']);
});
