// @needs openssl python
// biome-ignore lint/style/noRestrictedImports: the tests run the commands
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
// biome-ignore lint/style/noRestrictedImports: the tests look at what the commands did
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { dirForFile, dirForTest } from '@/lib/testing/temp-dir';
import { describeDirectories, parseDirectories } from './directories';
import { readAsBase64, receiveFile, receiveUpload } from './files';
import { isServer, listProcesses, parseProcesses, terminateProcesses } from './processes';

const { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } = fs;
const root = dirForFile("deck commands ' ");

const sh = (command: string, input?: Buffer) => spawnSync('sh', ['-c', command], { input, encoding: 'utf8' });
/** Kills a process group if it still exists. */
function endGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGTERM');
  } catch {}
}
const content = Buffer.from('控制节点\r\n\0 tail');

describe('files', () => {
  const file = path.join(root, 'a file');
  const options = { file, temporary: path.join(root, '.a file.tmp'), sha256: sha256(content), mode: 0o640 };

  test('a received file has the right content and mode, and the temporary file is removed', () => {
    expect(sh(receiveFile(options), content).status).toBe(0);
    expect(readFileSync(file).equals(content)).toBe(true);
    expect(statSync(file).mode & 0o777).toBe(0o640);
    expect(readdirSync(root).filter((name) => name.includes('a file'))).toEqual(['a file']);
  });

  test('reports a checksum mismatch and leaves the existing file unchanged', () => {
    const result = sh(receiveFile(options), Buffer.from('other'));
    expect(result.status).toBe(76);
    expect(result.stdout).toBe(`deck-hash ${sha256(Buffer.from('other'))}\n`);
    expect(readFileSync(file).equals(content)).toBe(true);
    expect(readdirSync(root).filter((name) => name.includes('a file'))).toEqual(['a file']);
  });

  test('an interrupted upload leaves no temporary file, even after repeated signals', async () => {
    const folder = mkdtempSync(path.join(root, 'ended-'));
    const command = receiveUpload({
      file: path.join(folder, 'zip'),
      temporary: path.join(folder, '.zip.tmp'),
      sha256: sha256(content),
      mode: 0o644,
      sizeBytes: 1_000_000,
    });
    for (let pauseMs = 0; pauseMs < 10; pauseMs++) {
      const shell = spawn('sh', ['-c', command], { detached: true, stdio: ['pipe', 'pipe', 'ignore'] });
      shell.stdin.on('error', () => {});
      const closed = once(shell, 'close');
      await once(shell.stdout, 'data');
      for (let times = 0; times < 5 && shell.exitCode === null; times++) {
        endGroup(shell.pid as number);
        await sleep(pauseMs / 3);
      }
      shell.stdin.end();
      await closed;
      expect(readdirSync(folder)).toEqual([]);
    }
  });

  test('an upload reports when it is ready, and rejects a file larger than the free disk space', () => {
    expect(sh(receiveUpload({ ...options, sizeBytes: content.length }), content)).toMatchObject({
      status: 0,
      stdout: 'deck-ready\n',
    });
    const huge = sh(receiveUpload({ ...options, sizeBytes: 1e18 }), content);
    expect(huge.status).toBe(75);
    expect(huge.stdout).toMatch(/^deck-space \d+\n$/);
  });

  test('reads a file as base64, and reports an oversized or missing file', () => {
    expect(sh(readAsBase64(file, 100)).stdout).toBe(`data\n${content.toString('base64')}\n`);
    expect(sh(readAsBase64(file, 3)).stdout).toBe('large\n');
    expect(sh(readAsBase64(`${file}x`, 3)).stdout).toBe('none\n');
  });
});

describe('directories', () => {
  test('a file system that counts no inodes has not run out of them', () => {
    expect(parseDirectories(sh(describeDirectories(['/proc'])).stdout)[0]?.freeInodes).toBeNull();
  });

  test('a new directory beneath an unmounted disk of fstab is obstructed, but one in use is not', () => {
    const dir = dirForTest('deck-fstab-');
    const disk = path.join(dir, 'data disk');
    mkdirSync(`${disk}/used/data`, { recursive: true });
    const fstab = path.join(dir, 'fstab');
    const lines = [
      `#/dev/sda ${dir} xfs defaults`,
      `/dev/sdb ${disk.replace(' ', '\\040')}/ xfs nofail`,
      'proc /proc/ proc defaults',
      '/dev/sdc none swap sw',
    ];
    writeFileSync(fstab, `${lines.join('\n')}\n`);
    const command = describeDirectories([`${disk}/new`, `${disk}/used`, `${disk}2`, '/proc/new']);
    const [beneath, ...others] = parseDirectories(sh(command.replaceAll('/etc/fstab', fstab)).stdout);
    expect(beneath).toMatchObject({ nearestWritable: false, obstacle: { kind: 'unmounted', path: disk } });
    expect(others.map(({ obstacle }) => obstacle?.kind)).toEqual([undefined, undefined, undefined]);
  });

  test('describes a directory, its contents and the nearest existing parent of a missing path', () => {
    const deep = path.join(root, 'x', 'y z');
    mkdirSync(deep, { recursive: true });
    writeFileSync(path.join(deep, 'one'), '');
    const [full, missing, other] = parseDirectories(
      sh(describeDirectories([deep, `${deep}/p/q`, `${deep}/one`])).stdout,
    );
    expect(full).toMatchObject({
      path: deep,
      exists: true,
      entries: ['one'],
      writable: true,
      realPath: deep,
    });
    expect(full?.freeBytes).toBeGreaterThan(1e6);
    expect(full).not.toHaveProperty('cluster');
    writeFileSync(
      path.join(deep, '.deck.json'),
      JSON.stringify({ cluster: { id: 'c1-x', name: 'a "b"' } }, null, 2),
    );
    expect(parseDirectories(sh(describeDirectories([deep])).stdout)[0]?.cluster).toBe('c1-x');
    expect(missing).toMatchObject({
      exists: false,
      other: false,
      entries: [],
      nearest: deep,
      nearestWritable: true,
    });
    expect(other).toMatchObject({ exists: false, other: true });
  });
});

describe('processes', () => {
  test('finds a server process by its executable, reads its installation, mode and site, and terminates only that one', async () => {
    const installDir = path.join(root, 'inst');
    const demo = path.join(installDir, 'server', 'clusterDemo');
    mkdirSync(demo, { recursive: true });
    copyFileSync('/bin/bash', path.join(installDir, 'server', 'dolphindb'));
    sh(`chmod +x '${path.join(installDir, 'server', 'dolphindb').replaceAll("'", `'\\''`)}'`);
    const script =
      "nohup ./../dolphindb -c 'while :; do sleep 0.2; done' x -mode datanode -localSite 10.0.0.80:8803:P1-node1 > a.nohup 2>&1 &\n";
    writeFileSync(path.join(demo, 'startAgent.sh'), script);
    const decoy = spawn('sh', ['-c', 'sleep 20; # dolphindb -mode datanode']);
    execFileSync('sh', ['-c', 'exec setsid sh startAgent.sh'], { cwd: demo });
    const all = () => parseProcesses(sh(listProcesses()).stdout).filter(isServer);
    const mine = () => all().filter((process) => process.installDir === installDir);
    await expect.poll(() => mine().length).toBe(1);
    const [found] = mine();
    expect(found).toMatchObject({ mode: 'datanode', localSite: '10.0.0.80:8803:P1-node1', cwd: demo });
    expect(all().some((process) => process.pid === decoy.pid)).toBe(false);
    expect(sh(terminateProcesses([{ pid: found?.pid ?? 0, startedAt: '1' }])).status).toBe(0);
    expect(mine()).toHaveLength(1);
    expect(sh(terminateProcesses([found as { pid: number; startedAt: string }])).status).toBe(0);
    await expect.poll(() => mine().length).toBe(0);
    decoy.kill();
  });
});
