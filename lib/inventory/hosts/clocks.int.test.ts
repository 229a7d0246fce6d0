import { beforeAll, expect, test } from 'vitest';
import { addHosts } from '@/lib/inventory/hosts/add-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { acceptHostKey, offeredKey } from '@/lib/inventory/hosts/host-key';
import { db } from '@/lib/platform/db/client';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { onHost, sandboxEnv } from '@/lib/testing/ssh/sandbox';
import { clocksOf, sampleClocks } from './clocks';

const anna = { userName: 'anna', role: 'administrator' } as const;
const addresses = (process.env.SANDBOX_HOSTS ?? '').split(' ').slice(0, 2);
let clusterId: string;

async function addHost(address: string, password: string, position: number): Promise<void> {
  const credential = { kind: 'password', sudo: 'none', username: 'root', password } as const;
  const credentialId = await createCredential({ ...credential, name: address }, anna);
  const [hostId = ''] = await addHosts({ addresses: address, port: 22, credentialId }, anna);
  const { fingerprint } = await offeredKey(hostId);
  await acceptHostKey({ hostId, fingerprint }, anna);
  await db().clusterHost.create({ data: { clusterId, hostId, position } });
}

withDatabase();
beforeAll(async () => {
  clusterId = await newCluster();
  const [good = '', bad = ''] = addresses;
  await addHost(good, sandboxEnv('SANDBOX_ROOT_PASSWORD'), 0);
  await addHost(bad, 'not-the-password', 1);
});

test('host clock offsets are sampled, and a host that rejects the login is skipped and not retried', async () => {
  await sampleClocks([clusterId]);
  const first = clocksOf(addresses, Date.now());
  expect(Object.keys(first)).toEqual(addresses.slice(0, 1));
  expect(Math.abs(first[addresses[0] ?? '']?.offsetMs ?? Number.NaN)).toBeLessThan(60_000);
  const refusals = () =>
    onHost(1, 'journalctl -q --no-pager | grep -c "Failed password for root" || true').then(Number);
  const before = await refusals();
  expect(before).toBeGreaterThan(0);
  await sampleClocks([clusterId]);
  expect(Object.keys(clocksOf(addresses, Date.now() + 30 * 60_000))).toEqual(addresses.slice(0, 1));
  expect(clocksOf(addresses, Date.now() + 40 * 60_000)).toEqual({});
  expect(await refusals()).toBe(before);
});
