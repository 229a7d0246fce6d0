// @needs unzip
import { spawnSync } from 'node:child_process';
import { createWriteStream, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
// @ts-expect-error yazl has no types
import yazl from 'yazl';
import { sha256 } from '@/lib/core/hashes/sha256';
import { runControllerIn } from '@/lib/testing/local-controller';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as flush from '../actions/flush-programs';
import { replacePrograms } from '../actions/replace-programs';
import type { UpgradeScriptArgs } from '../args';
import { runUpgradeScript } from './run-upgrade-script';
import * as conversation from './script-conversation';
import { hookText, KNOWN_WORDS, prepareCommand, questionsFor, scriptPathsOf } from './upgrade-script';
import { scriptFailure } from './upgrade-script-errors';

const script = readFileSync(
  path.join(process.cwd(), 'e2e/sandbox/package/files/server/clusterDemo/upgrade.sh'),
  'utf8',
);

let base: string;
let args: UpgradeScriptArgs;
const at = (name: string) => path.join(args.dir, name);
const text = (name: string) => readFileSync(at(name), 'utf8');

async function writeZip(file: string): Promise<string> {
  const zip = new yazl.ZipFile();
  for (const name of ['dolphindb', 'dolphindb.dos', 'dolphindb.lic'])
    zip.addBuffer(Buffer.from(`new ${name}`), `server/${name}`, { mode: 0o100644 });
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(file));
  return sha256(readFileSync(file));
}

beforeEach(async () => {
  base = dirForTest('deck-script-');
  const dir = path.join(base, "it's");
  mkdirSync(path.join(dir, 'server/clusterDemo'), { recursive: true });
  mkdirSync(path.join(dir, '.deck'));
  for (const name of ['dolphindb', 'dolphindb.dos', 'dolphindb.lic'])
    writeFileSync(path.join(dir, 'server', name), `old ${name}`);
  writeFileSync(path.join(dir, 'server/clusterDemo/upgrade.sh'), script);
  const zip = path.join(dir, '.deck/package.zip');
  const sha256 = await writeZip(zip);
  const pkg = { id: 'p', fileName: 'package.zip', version: '2.00.12.1', variant: 'JIT', sha256 };
  args = { clusterId: 'c', clusterName: 'demo', dir, mode: 'offline', zip, package: pkg };
});

/** Runs the script as the action does, but with its answers on standard input. */
function runScript() {
  spawnSync('/bin/sh', ['-c', prepareCommand(args)]);
  const { hook } = scriptPathsOf(args);
  writeFileSync(hook, hookText(args));
  const { status, stdout, stderr } = spawnSync('bash', ['upgrade.sh'], {
    cwd: at('server/clusterDemo'),
    env: { ...process.env, TERM: 'xterm', BASH_ENV: hook },
    input: questionsFor(args)
      .map(({ answer }) => `${answer}\n`)
      .join(''),
    encoding: 'utf8',
  });
  const end = { exitCode: status, text: stdout + stderr, lines: `${stdout}${stderr}`.trim().split('\n') };
  return { ...end, failure: scriptFailure('h1', end) };
}

describe('upgrade.sh, offline', () => {
  test('replaces the binaries, and keeps the licence and the package that Deck uploaded', () => {
    const { failure } = runScript();
    expect(failure).toBeUndefined();
    expect(text('server/dolphindb')).toBe('new dolphindb');
    expect(text('server/dolphindb.lic')).toBe('old dolphindb.lic');
    expect(existsSync(args.zip)).toBe(true);
    expect(existsSync(scriptPathsOf(args).zip)).toBe(false);
  });

  test('stops before unpacking if the package has the wrong hash', () => {
    const other = 'f'.repeat(64);
    args = { ...args, package: { ...args.package, sha256: other } };
    const { failure } = runScript();
    expect(failure?.code).toBe('UPGRADE-SCRIPT-PACKAGE');
    expect(failure?.detail.seen).toContain(other);
    expect(existsSync(scriptPathsOf(args).unpacked)).toBe(false);
    expect(text('server/dolphindb')).toBe('old dolphindb');
  });

  test('succeeds despite files from an earlier attempt and an old zip', () => {
    const { unpacked, zip } = scriptPathsOf(args);
    mkdirSync(path.join(unpacked, 'server'), { recursive: true });
    writeFileSync(path.join(unpacked, 'server/dolphindb'), 'half');
    writeFileSync(zip, 'old');
    writeFileSync(`${zip}.1`, 'older');
    expect(runScript().failure).toBeUndefined();
    expect(text('server/dolphindb')).toBe('new dolphindb');
    expect(existsSync(`${zip}.1`)).toBe(false);
  });

  test('fails on a damaged package and reports that no binaries were replaced', () => {
    writeFileSync(args.zip, 'damaged');
    args = { ...args, package: { ...args.package, sha256: undefined } };
    const { failure, exitCode } = runScript();
    expect(exitCode).toBe(9);
    expect(failure?.code).toBe('UPGRADE-SCRIPT-PACKAGE');
    expect(failure?.detail.remedy?.en).toContain('No binaries were replaced');
  });

  test('contains the strings that Deck uses to recognise it', () => {
    for (const words of KNOWN_WORDS) expect(script).toContain(words);
  });
});

describe('classifying a script’s result', () => {
  const failure = (output: string, exitCode: number | null = 0) =>
    scriptFailure('h1', { exitCode, text: output, lines: output.split('\n') })?.code;

  test.each([
    ['said nothing', '', 0, 'UPGRADE-SCRIPT-FAILED'],
    [
      'answered no',
      'please shut down dolphindb process and back up metadata before upgrade!',
      0,
      'UPGRADE-SCRIPT-FAILED',
    ],
    ['found no package', 'UpLoadFailure', 0, 'UPGRADE-SCRIPT-PACKAGE'],
    ['could not download, without a marker', 'Start to wget a.zip\n404', 8, 'UPGRADE-SCRIPT-DOWNLOAD'],
    [
      'could not unzip, without a marker',
      'UpLoadSuccess\nEnd-of-central-directory',
      9,
      'UPGRADE-SCRIPT-PACKAGE',
    ],
    ['filled the disk', 'UnzipSuccess\ncp: write error: No space left on device', 1, 'UPGRADE-NO-SPACE'],
    ['could not copy', 'UnzipSuccess\nUpgradeFailure', 0, 'UPGRADE-SCRIPT-FAILED'],
    ['was killed after it had said so', 'UpgradeSuccess', null, 'UPGRADE-SCRIPT-FAILED'],
    ['found another instance running', '', 75, 'UPGRADE-SCRIPT-BUSY'],
  ])('a script that %s counts as failed', (_what, output, exitCode, code) => {
    expect(failure(output, exitCode)).toBe(code);
  });

  test('only UpgradeSuccess with exit code 0 is success', () => {
    expect(failure('UnzipSuccess\nUpgradeSuccess')).toBeUndefined();
  });

  test('a failure after unpacking warns that the binaries may be partly replaced', () => {
    const end = { exitCode: 1, text: 'UnzipSuccess', lines: [] };
    expect(scriptFailure('h1', end)?.detail.remedy?.en).toContain('partly replaced');
  });
});

describe('the step that replaces the binaries', () => {
  const apply = (action = runUpgradeScript) => outcome(action.apply(localContext(), args));
  const recorded = () => JSON.parse(text('.deck.json')).package.version;
  const converse = () => vi.spyOn(conversation, 'converse');

  beforeEach(() => {
    const old = { ...args.package, version: '2.00.11', sha256: '', binarySha256: '' };
    writeFileSync(at('.deck.json'), JSON.stringify({ cluster: { id: 'c', name: 'demo' }, package: old }));
    vi.spyOn(flush, 'flushPrograms').mockResolvedValue();
    converse().mockImplementation(async () => runScript());
  });
  afterEach(() => vi.restoreAllMocks());

  test('changes nothing until the last process has stopped', async () => {
    const stop = runControllerIn(args.dir);
    expect([await apply(replacePrograms), await apply()]).toEqual(['UPGRADE-RUNNING', 'UPGRADE-RUNNING']);
    expect(text('server/dolphindb.dos')).toBe('old dolphindb.dos');
    await stop();
    expect([await apply(), recorded()]).toEqual(['done', '2.00.12.1']);
  });

  test('does not record a success that it cannot compare with the package', async () => {
    converse().mockImplementation(async () => {
      const end = runScript();
      writeFileSync(args.zip, 'another file');
      return end;
    });
    expect([await apply(), recorded()]).toEqual(['UPGRADE-SCRIPT-UNPROVEN', '2.00.11']);
  });

  test('does not record a success after a question that it did not expect', async () => {
    converse().mockImplementation(async () => ({ ...runScript(), unexpected: 'Which licence?' }));
    expect([await apply(), recorded()]).toEqual(['UPGRADE-SCRIPT-PROMPT', '2.00.11']);
  });
});
