// @needs hosts=0
import { expect, test } from 'vitest';
import { enterHostPassword } from '@/lib/cluster/installations/sessions/fix-login';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as changedHosts from '@/lib/inventory/hosts/changed-hosts';
import * as targets from '@/lib/inventory/hosts/target';
import { db } from '@/lib/platform/db/client';
import * as dial from '@/lib/protocols/ssh/dial';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { replying } from '@/lib/testing/stubs';
import { privacyOf } from './node-privacy';
import { getCluster } from './queries';
import { resolveNodes } from './resolve-nodes';

withDatabase();

const stored = (address: string) => storeCluster(defaultHaSpec([{ name: 'P1', address }]), { name: address });

test('a tunnel leads only to a host in Deck’s list', async () => {
  await stored('192.0.2.1');
  replying(targets, 'targetFor', {});
  const opened = replying(dial, 'openThrough');
  const tunnel = (host: string) => outcome(privacyOf({ host, port: 8848 }, undefined).openTunnel(1000));
  expect(await tunnel('192.0.2.9')).toBe('NOT-FOUND');
  expect(opened).not.toHaveBeenCalled();
  expect(await tunnel('192.0.2.1')).toBe('done');
});

test.each([
  ['ssh', '192.0.2.2', { sudoPassword: 'old' }],
  ['sudo', '192.0.2.3', { password: 'old' }],
] as const)(
  'a %s password is not sent to a host whose credential has none',
  async (kind, address, secrets) => {
    const [targetId = ''] = (await stored(address)).hostIds;
    replying(targets, 'targetFor', { address, port: 22, username: 'ddb', ...secrets });
    const signIn = replying(changedHosts, 'signInToHost', () => Promise.reject(new Error('sent')));
    expect(await outcome(enterHostPassword({ kind, targetId, password: 'new' }, anna))).toBe(
      'CREDENTIAL-KIND',
    );
    expect(signIn).not.toHaveBeenCalled();
  },
);

test('an unknown cluster is not found', async () => {
  expect(await outcome(getCluster('unknown'))).toBe('NOT-FOUND');
});

test('the nodes of a cluster with a damaged spec are not guessed', async () => {
  const { clusterId: id } = await stored('192.0.2.5');
  await db().cluster.update({ where: { id }, data: { spec: { nodes: 'none' } } });
  await expect(resolveNodes(id)).rejects.toMatchObject({ name: 'ZodError' });
});
