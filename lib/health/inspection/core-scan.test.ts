import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkCoreFiles, debuggingNotes, type HostCores } from './core-files';
import {
  type CoreDirectory,
  coreDirectory,
  directoryCommand,
  mayWrite,
  parseDirectory,
  parseProcess,
  processCommand,
} from './core-scan';
import { parseSource } from './limit-advice';
import { openFilesFindings } from './open-files';

const sh = (command: string) => execSync(command, { encoding: 'utf8', stdio: 'pipe' });
const elf = (type: number, program: string) =>
  `\x7fELF${'\0'.repeat(12)}${String.fromCharCode(type)}\0 ${program}`;
const sound: HostCores = {
  host: 'h',
  pattern: 'core',
  hasDebugger: true,
  files: [],
  unread: [],
  unknownCollector: false,
  limited: [],
  openFiles: [102_400],
  sources: ['login'],
  unwritable: [],
};

function scan(pattern: string) {
  const directory = coreDirectory(pattern, '/') as CoreDirectory;
  return parseDirectory(sh(directoryCommand(directory)), directory);
}

function scratch(): string {
  const dir = mkdtempSync(join(tmpdir(), 'cores '));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

test.each([
  ['core', { path: '/w', glob: 'core*', depth: 1, shared: false }],
  ['/cores/%u/core-%p', { path: '/cores', glob: 'core-**', depth: 2, shared: true }],
  ['|/lib/systemd/systemd-coredump %P', expect.objectContaining({ path: '/var/lib/systemd/coredump' })],
  ['|/opt/collect', undefined],
])('locates the files of %s', (pattern, expected) => {
  expect(coreDirectory(pattern, '/w')).toEqual(expected);
});

test('finds only DolphinDB’s new core files in a shared directory, until they are moved', () => {
  const dir = scratch();
  const contents = {
    "it's $a.1": elf(4, './dolphindb'),
    'old.2': elf(4, './dolphindb'),
    'java.3': elf(4, 'java'),
    'lib.so': elf(3, 'dolphindb'),
  };
  for (const [name, content] of Object.entries(contents)) writeFileSync(join(dir, name), content);
  utimesSync(join(dir, 'old.2'), 0, 0);
  const { files } = scan(`${dir}/%e.%p`);
  expect(files.map(({ path }) => basename(path))).toEqual(["it's $a.1"]);
  const [found] = checkCoreFiles([{ source: 'h', value: { ...sound, files } }]).findings;
  sh(found?.remedy?.en.split('as root: ')[1] ?? '');
  expect(scan(`${dir}/%e.%p`).files).toEqual([]);
});

test('the remedy makes a missing directory writable for the process', () => {
  const path = `${scratch()}/cores`;
  const rights = parseProcess(sh(processCommand(process.pid))) ?? expect.unreachable();
  expect(mayWrite(rights, scan(`${path}/core`))).toBe(false);
  const [note] = debuggingNotes({ ...sound, unwritable: [{ path, uid: rights.uid, exists: false }] });
  sh(note?.remedy?.en.split('as root: ')[1] ?? '');
  expect(mayWrite(rights, scan(`${path}/core`))).toBe(true);
  expect(mayWrite({ ...rights, uid: rights.uid + 1, groups: [] }, scan(`${path}/core`))).toBe(false);
});

test('missing debugging aids are notes', () => {
  expect(debuggingNotes(sound)).toEqual([]);
  const notes = debuggingNotes({ ...sound, hasDebugger: false, limited: ['d1'], unknownCollector: true });
  expect(notes.map(({ severity }) => severity)).toEqual(['info', 'info', 'info']);
});

test('the open files limit is that of the running process', () => {
  const { openFiles } = parseProcess(sh(`ulimit -Sn 321; ${processCommand('$$')}`));
  expect(openFilesFindings(sound)).toEqual([]);
  expect(openFilesFindings({ ...sound, openFiles: [200_000, openFiles] })[0].message.en).toContain(
    'only 321 files',
  );
});

test.each([
  ['0::/system.slice/ddbagent.service', 'LimitNOFILE'],
  ['0::/system.slice/supervisor.service\nsupervised', 'minfds'],
  ['1:name=systemd:/system.slice/sshd.service', 'limits.d'],
  ['0::/user.slice/user-0.slice/session-4.scope', 'limits.d'],
])('the advice for a process in %s names only %s', (output, word) => {
  const [found] = openFilesFindings({ ...sound, openFiles: [1024], sources: [parseSource(output)] });
  expect(found?.remedy?.en.match(/LimitNOFILE|minfds|limits\.d|ulimits/g)).toEqual([word]);
});

test('a search that fails gives the reason, and a missing directory does not fail', () => {
  const dir = scratch();
  sh(`ln -s loop '${dir}/loop'`);
  expect(scan(`${dir}/loop/core`).failure).toContain('symbolic links');
  expect(scan(`${dir}/none/core`).failure).toBeUndefined();
});
