import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { publicError } from '@/lib/core/http/http';
import { healthz } from '@/lib/monitoring/status/healthz';
import { db } from './client';

const dir = mkdtempSync(path.join(os.tmpdir(), 'deck-full-'));
const isMounted = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=4m', 'tmpfs', dir]).status === 0;

beforeAll(() => {
  process.env.DECK_DATA = dir;
  if (isMounted) execFileSync(process.execPath, ['server/database/migrate.mjs', path.join(dir, 'deck.db')]);
});
afterAll(async () => {
  if (isMounted) {
    await db().$disconnect();
    execFileSync('umount', ['--lazy', dir]);
  }
  rmSync(dir, { recursive: true, force: true });
});

const start = () =>
  spawnSync(process.execPath, ['server/database/migrate.mjs', path.join(dir, 'deck.db')], {
    encoding: 'utf8',
  }).stderr;
const put = (key: string) =>
  db()
    .setting.create({ data: { key, value: 'x'.repeat(100_000) } })
    .then(
      () => 'written',
      (error) => publicError(error).code,
    );

test.skipIf(!isMounted)(
  '/healthz, writes and the next start all report a full disk until space is freed',
  async () => {
    expect([await put('before'), (await healthz()).database]).toEqual(['written', true]);
    const filler = path.join(dir, 'filler');
    expect(() => writeFileSync(filler, Buffer.alloc(5_000_000))).toThrow('ENOSPC');
    expect([await put('full'), (await healthz()).database]).toEqual(['DECK-DISK-FULL', false]);
    expect(start()).toContain(`the disk of ${dir} is full`);
    rmSync(filler);
    expect([await put('after'), (await healthz()).database, start()]).toEqual(['written', true, '']);
  },
);
