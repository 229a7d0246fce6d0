import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { connectAs, onHost, sandboxHost } from '@/lib/testing/ssh/sandbox';
import { pipeHostToHost } from './host-to-host-copy';
import type { HostConnection } from './types';

const SIZE = 3_000_000;
const keys = '/home/ddb/.ssh/authorized_keys';
const options = { timeoutMs: 5 * 60_000, onBytes: () => undefined };
let from: HostConnection | undefined;
let to: HostConnection | undefined;
/** What a copy could leave behind. */
const traces = () =>
  Promise.all([0, 1].map((host) => onHost(host, `ls -d /tmp/tmp.* 2>/dev/null; cat ${keys}`)));
let before: string[];

beforeAll(async () => {
  [from, to] = await Promise.all([0, 1].map((host) => connectAs(host, 'ddb')));
  before = await traces();
});
afterEach(async () => expect(await traces()).toEqual(before));
afterAll(async () => {
  for (const conn of [from, to]) conn?.close();
  await onHost(1, 'rm -f /home/ddb/copy; iptables -F INPUT');
});

const ends = (command: string) => {
  if (!from || !to) throw new Error('not connected');
  const source = { conn: from, command: `cat - /dev/zero | head -c ${SIZE}`, stdin: 'first' };
  return [source, { conn: to, command }] as const;
};

test('data is copied directly between two hosts, and no temporary key is left behind', async () => {
  const [source, target] = ends('cat > ~/copy; set -- $SSH_CONNECTION; echo "$1" >> ~/copy');
  expect(await pipeHostToHost(source, target, options)).toBe(true);
  expect(await onHost(1, 'head -c 5 /home/ddb/copy')).toBe('first');
  expect(await onHost(1, `tail -c +${SIZE + 1} /home/ddb/copy`)).toBe(sandboxHost(0));
});

test('the copy fails if the command on either host fails', async () => {
  const [source, target] = ends('cat >/dev/null; echo full >&2; exit 7');
  await expect(pipeHostToHost(source, target, options)).rejects.toMatchObject({ exitCode: 7 });
  const broken = { ...source, command: 'echo begun; exit 9' };
  await expect(pipeHostToHost(broken, { ...target, command: 'cat' }, options)).rejects.toMatchObject({
    exitCode: 9,
  });
});

test('the copy is not started if the source host cannot connect to the target', async () => {
  await onHost(1, `iptables -I INPUT -s ${sandboxHost(0)} -p tcp --dport 22 -j REJECT`);
  const [source, target] = ends('touch ~/begun');
  expect(await pipeHostToHost(source, target, options)).toBe(false);
  expect(await onHost(1, 'ls /home/ddb')).not.toContain('begun');
});
