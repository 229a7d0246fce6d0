import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parseFullMounts } from '@/lib/core/commands/disk-space';
import { diagnose } from '@/lib/core/diagnosis/diagnose';
import { dirForTest } from '@/lib/testing/temp-dir';
import { logOf, pathsOf } from '../paths';
import { markCommand, parseLogMarks } from './log-range';
import { fullDisksCommand, outputFiles, startOutputCommand } from './start-output';

let dir: string;
const node = () => ({ dir, role: 'datanode', alias: 'datanode1' });
const log = () => logOf({ dir, role: 'datanode', alias: 'datanode1' });
const errors = () => outputFiles(node())[1] ?? '';
const sh = (command: string) => execFileSync('sh', ['-c', command], { encoding: 'utf8' });
const marks = () =>
  new Map(outputFiles(node()).map((file) => [file, parseLogMarks(sh(markCommand(file)))[0]]));

/** A process that starts now: ticks since boot, and its time in log format with `seconds` added. */
const HZ = 100;
const boot = Number(/^btime (\d+)$/m.exec(readFileSync('/proc/stat', 'utf8'))?.[1]);
const began = Math.floor(Date.now() / 1000);
const ticks = String((began - boot) * HZ);
const at = (seconds: number) => `${sh(`date -d @${began + seconds} '+%F %T'`).trim()}.000000`;

const ended = (seconds: number) =>
  `${at(seconds)} <INFO> :Received signal 15\n${at(seconds)} <INFO> :MainServer shutdown.\n`;
const begins = (seconds: number) => `${at(seconds)} <INFO> :Start the server.\n`;

beforeEach(() => {
  dir = dirForTest('deck-output-');
  mkdirSync(pathsOf({ dir }).log, { recursive: true });
});

describe('the output of the current start', () => {
  test('excludes lines from an earlier process, even when the current one has logged nothing', () => {
    writeFileSync(log(), begins(-900) + ended(-600));
    expect(sh(startOutputCommand(node(), { startedAt: ticks }))).toBe('');
    writeFileSync(log(), begins(-900) + ended(-600) + begins(3));
    const output = sh(startOutputCommand(node(), { startedAt: ticks }));
    expect(output).toBe(begins(3));
    expect(diagnose(output)).toBeUndefined();
  });

  test('includes the current process’s lines, even those without a timestamp', () => {
    const own = `${at(4)} <ERROR> :Failed to write [\nNo space left on device]\n`;
    writeFileSync(log(), `${ended(-600)}torn line\n${own}`);
    expect(sh(startOutputCommand(node(), { startedAt: ticks }))).toBe(own);
  });

  test('includes the process’s console output, unless that file is older than the process', () => {
    writeFileSync(errors(), 'terminate called: std::bad_alloc\n');
    const output = () => sh(startOutputCommand(node(), { startedAt: ticks }));
    expect(output()).toContain('std::bad_alloc');
    utimesSync(errors(), began - 600, began - 600);
    expect(output()).toBe('');
  });

  test('starts at the file offset recorded before the start, or at the top if the file was truncated', () => {
    const old = begins(-900) + ended(-600);
    const since = (earlier: string) => {
      writeFileSync(log(), earlier);
      const before = marks();
      writeFileSync(log(), old + begins(1));
      return sh(startOutputCommand(node(), { marks: before }));
    };
    expect(since(old)).toBe(begins(1));
    expect(since(old.repeat(5))).toBe(old + begins(1));
  });

  test('for an exited process, starts after the previous shutdown and includes its own shutdown', () => {
    writeFileSync(log(), begins(-900) + ended(-600) + begins(-60));
    expect(sh(startOutputCommand(node(), {}))).toBe(begins(-60));
    writeFileSync(log(), begins(-900) + ended(-600) + begins(-60) + ended(-30));
    const output = sh(startOutputCommand(node(), {}));
    expect(output).toBe(begins(-60) + ended(-30));
    expect(diagnose(output)?.code).toBe('START-STOPPED');
  });

  test('is empty, without an error, when the files do not exist', () => {
    for (const observed of [{}, { startedAt: ticks }, { marks: marks() }])
      expect(sh(startOutputCommand(node(), observed))).toBe('');
  });
});

describe('the full-disk check', () => {
  /** Replaces the host's `df` with a stub that prints these lines. */
  function answered(kilobytes: string, inodes: string): string[] {
    const bin = join(dir, 'bin');
    mkdirSync(bin, { recursive: true });
    const script = `#!/bin/sh\necho Filesystem\ncase $1 in -Pk) printf '%s\\n' "${kilobytes}";; *) printf '%s\\n' "${inodes}";; esac\n`;
    writeFileSync(join(bin, 'df'), script, { mode: 0o755 });
    return parseFullMounts(sh(`PATH=${bin}:$PATH\n${fullDisksCommand(node())}`));
  }
  const roomy = '/dev/a 1000 10 990 1% /';

  test('lists each mount point that is out of space or inodes once', () => {
    expect(answered(roomy, roomy)).toEqual([]);
    expect(answered('/dev/b 9000 9000 0 100% /big data', '/dev/b 900 900 0 100% /big data')).toEqual([
      '/big data',
    ]);
    expect(answered(roomy, '/dev/b 900 900 0 100% /data')).toEqual(['/data']);
  });

  test('ignores file systems that report no inode count', () => {
    expect(answered(roomy, '/dev/b 0 0 0 - /data')).toEqual([]);
  });

  test('does not fail when directories are missing', () => {
    expect(parseFullMounts(sh(fullDisksCommand({ ...node(), dir: '/nowhere' })))).toEqual([]);
  });
});
