import { expect, test } from 'vitest';
import { localHost } from '@/lib/testing/local-host';
import { changedDisks, disksOf } from './move-disks';

const mount = (point, type) => `30 1 0:40 / ${point} rw - ${type} source rw\n`;

function hostWith(table) {
  const conn = localHost();
  const exec = (command, options) =>
    conn.exec(command.replace('cat /proc/self/mountinfo', `printf %s '${table}'`), options);
  return { conn: { ...conn, exec } };
}

test('an automounter’s trigger is not a mounted disk', async () => {
  const triggers = mount('/', 'ext4') + mount('/deck-net', 'autofs') + mount('/deck-net/data', 'autofs');
  const healthy = hostWith(triggers + mount('/deck-net/data', 'nfs4'));
  const disks = await disksOf(healthy, ['/deck-net/data/node1']);
  expect(disks).toEqual([{ point: '/deck-net/data' }]);
  expect(await changedDisks(healthy, disks)).toEqual([]);
  expect(await changedDisks(hostWith(triggers), disks)).toMatchObject([{ rule: 'DISK-UNMOUNTED' }]);
});
