// @needs hosts=1

// With SANDBOX_SUITE=trixie, this also covers Debian 13 and sudo-rs.
import { beforeAll, expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { saveAddresses } from '@/lib/inventory/hosts/allowed-addresses';
import { inspectHost } from '@/lib/inventory/hosts/check-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { services } from '@/lib/operations/services/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { db } from '@/lib/platform/db/client';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, sandboxEnv } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { admin, beginAccepting, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';

const NEXT = '2.00.12.1';
const [address = ''] = addresses;
const ask = (source: string) => askNode(address, 8802, source);
const switchTo = (sh: string, awk: string): Promise<string> =>
  onHost(0, `ln -sf ${sh} /bin/sh; ln -sf /usr/bin/${awk} /etc/alternatives/awk`);

async function succeeds(started: Promise<string>): Promise<void> {
  const { status, error } = await ended(await started);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

withWorld(async () => {
  await onHost(
    0,
    `systemctl stop 'ddb*'; cd /etc/systemd/system; rm -rf ddb* *.wants/ddb* /etc/needrestart; systemctl daemon-reload; systemctl reset-failed`,
  );
  await switchTo('dash', 'mawk');
});
beforeAll(async () => {
  await switchTo('bash', 'gawk');
  setBackupStore(backupRecords);
  buildPackage(NEXT);
  const { fileName, sha256 = null } = packageOf(NEXT);
  await db().package.create({
    data: { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
  // With another user for DolphinDB, every command passes through sudo.
  const password = sandboxEnv('SANDBOX_DBA_PASSWORD');
  const id = await createCredential(
    { username: 'dba', kind: 'password', password, sudo: 'password', workAs: 'ops' },
    admin,
  );
  await saveAddresses({ id, addresses: address }, admin);
  await db().host.updateMany({ where: { address }, data: { credentialId: id } });
});

test('deployment, restart, upgrade and backups work with bash as sh and gawk as awk, as on Red Hat systems', async () => {
  expect(await onHost(0, 'sh --version; awk --version')).toMatch(/GNU bash[\s\S]*GNU Awk/);
  const { facts, findings } = await inspectHost(`host-${address}`);
  expect(facts).toMatchObject({ root: 'yes', user: { name: 'ops' } });
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);

  const spec = defaultHaSpec([{ name: 'P1', address }], { computeNodesPerHost: 0 });
  const clusterId = await deployCluster('other', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await ask(
    't = table(1..12 as k)\ndatabase("dfs://a", VALUE, 1..12).createPartitionedTable(t, "t", "k").append!(t)\n1',
  );

  await succeeds(beginAccepting(operate('restart'), { clusterId }, admin));
  await succeeds(beginAccepting(services('install'), { clusterId }, admin));
  await succeeds(beginAccepting(upgrade, { clusterId, packageId: NEXT, method: 'own' }, admin));
  await succeeds(
    beginAccepting(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' }, admin),
  );
  await succeeds(beginAccepting(tableBackup, { clusterId, policyId: await newPolicy(clusterId) }, admin));

  expect(await ask('version()')).toContain(NEXT);
  expect(Number(await ask('exec count(*) from loadTable("dfs://a", "t")'))).toBe(12);
});
