// @needs hosts=1

import { execFileSync } from 'node:child_process';
import { copyFileSync, rmSync } from 'node:fs';
import Database from 'libsql';
import { expect, onTestFinished, test } from 'vitest';
import { newDataDir } from '@/lib/testing/empty-database';

test('after the process has exited, deck.db alone holds every committed write', () => {
  const dir = newDataDir();
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const script = `const { db } = await import('./lib/platform/db/client.ts');
    await db().setting.create({ data: { key: 'test-committed', value: 1 } });
    await db().setting.count();
    await db().$transaction(async (tx) => {
      await tx.setting.create({ data: { key: 'test-unfinished', value: 1 } });
      process.exit(0);
    });`;
  const flags = ['--conditions=react-server', '--import', 'tsx', '--input-type=module', '-e', script];
  execFileSync(process.execPath, flags, { env: { ...process.env, DECK_DATA: dir, DECK_DATABASE_URL: '' } });
  copyFileSync(`${dir}/deck.db`, `${dir}/alone.db`);
  const alone = new Database(`${dir}/alone.db`);
  expect(alone.prepare("SELECT key FROM Setting WHERE key LIKE 'test-%'").all()).toEqual([
    { key: 'test-committed' },
  ]);
  alone.close();
});
