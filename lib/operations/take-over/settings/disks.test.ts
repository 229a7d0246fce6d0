import { expect, test } from 'vitest';
import { localContext } from '@/lib/testing/local-host';
import { disksLeft } from './disks';

const TABLE = `1 1 8:1 / / rw - ext4 /dev/sda1 rw
2 1 8:16 / /ddbdocker rw - xfs /dev/sdb rw
3 1 8:16 /new /bound rw - xfs /dev/sdb rw`;

test.each([
  ['/ddbdocker/a', '/demo/data', '/demo', '/demo/data'],
  ['/ddbdocker/a', '/demo', '/demo', '/demo/data'],
  ['/ddbdocker/a', '/demo/data/n1/storage', '/demo', '/demo/data/n1/storage'],
  ['/ddbdocker/a', '/demo/data/n1/modules', '/demo', ''],
  ['/ddbdocker/a', '/demo/data', '/bound', ''],
  ['/project/a', '/demo/data', '/bound', ''],
])('%s:%s is named only if its data leaves a data disk for %s', async (source, target, dir, to) => {
  const ctx = localContext();
  const { exec } = ctx.conn;
  ctx.conn.exec = (command, options) =>
    exec(command.replace('/proc/self/mountinfo', ''), { ...options, stdin: TABLE });
  expect(await disksLeft(ctx, [{ type: 'bind', source, target, readOnly: false }], '/demo', dir)).toEqual(
    to ? [`${source}:${target} (/dev/sdb on /ddbdocker) → ${to} (/dev/sda1 on /)`] : [],
  );
});
