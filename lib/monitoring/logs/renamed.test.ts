import { closeSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { localHost } from '@/lib/testing/local-host';
import { dirForFile } from '@/lib/testing/temp-dir';
import { renamedLogOf } from './renamed';

const dir = dirForFile("日志 ' ");
const log = `${dir}/dn1.log`;
const find = () => renamedLogOf(localHost(), process.pid, log);

function open(file: string, flags = 'a'): string {
  const fd = openSync(file, flags);
  onTestFinished(() => closeSync(fd));
  return `/proc/${process.pid}/fd/${fd}`;
}

test.each(['dn1.log.1', 'dn1.log-20300101', 'dn1.1.log', '20300101_dn1.log', 'old/dn1.log'])(
  'finds the open log as %s, also once it is deleted',
  async (name) => {
    mkdirSync(`${dir}/old`, { recursive: true });
    for (const other of ['dn1_job.log', 'dn11.log']) open(`${dir}/${other}`);
    writeFileSync(`${log}.9`, '');
    open(`${log}.9`, 'r');
    const path = open(log);
    expect(await find()).toBeUndefined();
    renameSync(log, `${dir}/${name}`);
    writeFileSync(log, '');
    expect(await find()).toBe(path);
    rmSync(`${dir}/${name}`);
    expect(await find()).toBe(path);
  },
);

test('a process whose files cannot be listed is an error', async () => {
  await expect(renamedLogOf(localHost(), 0, log)).rejects.toMatchObject({ code: 'LOG-OPEN-FILES' });
});
