import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { dirForTest } from '@/lib/testing/temp-dir';
import { logOf, pathsOf } from '../paths';
import { portOwners, processOf } from './processes';
import { collectEvidence, markOutputs, startError } from './start-failure';
import { isMarked, markerCommand } from './start-marker';
import { parseStartScripts, startScriptsCommand } from './start-scripts';

vi.mock('./processes', () => ({ processOf: vi.fn(), portOwners: vi.fn() }));
vi.mock('../launch/remnants', () => ({ remnantsOn: async () => [] }));
vi.mock('../remote', () => ({ runCheck: async (_ctx: unknown, command: string) => sh(command) }));

const node = { alias: 'dn1', role: 'datanode', address: 'h', port: 8802, dir: '' };
const ctx = { step: { args: {} } };
const sh = (command: string) =>
  String(execFileSync('sh', ['-c', `dmesg() { :; }\n${command}`], { cwd: pathsOf(node).log }));

const boot = Number(/^btime (\d+)$/m.exec(readFileSync('/proc/stat', 'utf8'))?.[1]);
const began = Math.floor(Date.now() / 1000) - 60;
const own = { pid: 7, startedAt: String((began - boot) * 100) };
const stamp = (time: number) => `${String(execFileSync('date', ['-d', `@${time}`, '+%F %T'])).trim()}.000001`;
const OLD = stamp(began - 600);
const NOW = stamp(began + 5);

const write = (text: string, time = NOW, times = 1) =>
  appendFileSync(logOf(node), `${time} ${text}\n`.repeat(times));
const fiveMegabytes = (time = NOW) => write(`<INFO> :${'query '.repeat(80)}`, time, 10_000);
const STARTED = '<INFO> :Job scheduler initialization completed.';
const BIND = '<ERROR> :Failed to bind the socket on port 8802 with error code 98';
const EXPIRED = '<ERROR> :The license has expired.';
const codeOf = async (failure: string, before?: unknown) =>
  startError(node, failure, await collectEvidence(ctx, node, before)).code;

beforeEach(() => {
  node.dir = dirForTest("deck busy ' ");
  mkdirSync(pathsOf(node).log, { recursive: true });
  vi.mocked(processOf).mockResolvedValue(undefined);
  vi.mocked(portOwners).mockResolvedValue([]);
});

describe.each([
  ['is not rotated', 'true'],
  ['DolphinDB rotates', 'mv dn1.log 20260302000_dn1.log'],
  ['logrotate copies and compresses', 'gzip -1 <dn1.log >dn1.log.1.gz; : >dn1.log'],
])('a busy log that %s', (_how, rotate) => {
  test('shows the end of this start, and of no other', () => {
    const found = () => [
      isMarked(sh(markerCommand(logOf(node), node.role, own.startedAt))),
      parseStartScripts(sh(startScriptsCommand(logOf(node), own.startedAt))).state,
    ];
    fiveMegabytes(OLD);
    write(STARTED, OLD);
    appendFileSync(`${pathsOf(node).log}/20260302000_other-dn1.log`, `${NOW} ${STARTED}\n`);
    expect(found()).toEqual([false, 'unknown']);
    write(STARTED);
    fiveMegabytes();
    sh(rotate);
    write('<INFO> :query');
    expect(found()).toEqual([true, 'loaded']);
  });

  test('yields the cause of a failed start in a few lines', async () => {
    write(EXPIRED, OLD);
    const before = await markOutputs(ctx, [node]);
    const name = (n: number) => [...String(n)].map((digit) => 'ghijklmnop'[digit]).join('');
    for (let n = 0; n < 1000; n++)
      write(n === 500 ? '<ERROR> :Failed to write: No space left on device' : `<ERROR> :No table ${name(n)}`);
    sh(rotate);
    fiveMegabytes();
    expect(await codeOf('gone', before)).toBe('START-DISK-FULL');
    vi.mocked(processOf).mockResolvedValue(own);
    expect(await codeOf('silent')).toBe('START-DISK-FULL');
    expect((await collectEvidence(ctx, node)).output.split('\n').length).toBeLessThan(300);
  });
});

test('a buried cause is found when nothing is known about the process', async () => {
  write(EXPIRED);
  fiveMegabytes();
  expect(await codeOf('gone')).toBe('START-LICENCE-EXPIRED');
});

test.each([BIND, EXPIRED])('an earlier start is not blamed: %s', async (line) => {
  write(line, OLD);
  write(STARTED);
  expect(await codeOf('gone')).toBe('START-EXITED');
});

test.each([
  ['the node itself', own, [{ pid: 7 }], 'START-SILENT'],
  ['the node, which has died since', undefined, [], 'START-EXITED'],
  ['another program', undefined, [{ pid: 9 }], 'START-PORT-TAKEN'],
])('a second copy could not bind a port held by %s', async (_who, process, owners, code) => {
  const before = await markOutputs(ctx, [node]);
  for (const line of ['<INFO> :applyTidRedoLog : 1,a', BIND, '<INFO> :MainServer shutdown.']) write(line);
  vi.mocked(processOf).mockResolvedValue(process);
  vi.mocked(portOwners).mockResolvedValue(owners);
  expect(await codeOf(process ? 'silent' : 'gone', before)).toBe(code);
});

test('a port that was taken only during the start is still named', async () => {
  const before = await markOutputs(ctx, [node]);
  write(BIND);
  expect(await codeOf('gone', before)).toBe('START-PORT-TAKEN');
});

test('a failed start shows an unknown error that routine lines have pushed out', async () => {
  for (const n of [1, 2, 3]) write(`<ERROR> :Chunk ${n}: Version Conflict`);
  for (let n = 0; n < 20; n++) write(`<INFO> :query ${n}`);
  const { code, detail } = startError(node, 'gone', await collectEvidence(ctx, node));
  expect(code).toBe('START-EXITED');
  expect(detail.seen).toMatch(/^≥3× .*Version Conflict\n/);
});
