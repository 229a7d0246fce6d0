import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { inTerminal } from '@/e2e/support/by-hand';
import { cleanHosts } from '@/e2e/support/hosts';
import { rowsOf, startWithRows } from '@/e2e/support/standalone-by-hand';
import { refuseMovedHosts } from '@/lib/cli/client/moved-hosts';
import { takeOver } from '@/lib/cli/client/take-over';
import { identityAt } from '@/lib/cluster/installations/sessions/open-node';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { revertTo } from '@/lib/cluster/revisions/history';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { db } from '@/lib/platform/db/client';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { failed, withClient } from '@/lib/testing/client-context';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { setBackupStore } from '../metadata-backup/backup-store';
import { backup } from '../metadata-backup/operation';
import { restore } from '../metadata-backup/restore';
import { backupRecords } from '../metadata-backup/store';
import { review } from '../operation';
import { services } from '../services/operation';
import { operate } from '../start-stop/operation';
import { rescan } from './operation';

const [old = '', second = '', third = ''] = addresses;
const moved = '10.0.0.192';
const hostId = `host-${old}`;
const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
const ip = (verb: string, address: string) => `ip addr ${verb} ${address}/24 dev eth0`;
const sshd = (key = '/etc/ssh/ssh_host_ed25519_key') =>
  `printf 'Port 2222\\nHostKey ${key}\\nPidFile /run/second.pid\\nUsePAM yes\\nSubsystem sftp internal-sftp\\n' > /run/second.conf; /usr/sbin/sshd -f /run/second.conf; until [ -s /run/second.pid ]; do sleep 0.1; done`;
const endSshd = 'kill $(cat /run/second.pid); rm -f /run/second.*';

withWorld(async () => {
  setTunnel(async () => undefined);
  await onHost(0, `${endSshd}; ${ip('del', moved)}; ${ip('add', old)}; true`);
  await cleanHosts();
});
const client = withClient();
beforeAll(() => {
  startNodePorts();
  setBackupStore(backupRecords);
});

async function succeeds(run: Promise<string>): Promise<void> {
  const { status, error } = await ended(await run);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}
const scan = (clusterId: string) => succeeds(beginAccepting(rescan, { clusterId }, admin));
const edit = (body: object) => client({}, 'administrator').api.post(`/hosts/${hostId}`, body);
const responds = (port: number) =>
  expect.poll(() => identityAt({ host: moved, port }, 2000), { timeout: 60_000 }).toBeDefined();
const stop = (clusterId: string) => succeeds(beginAccepting(operate('stop'), { clusterId }, admin));

describe('a host with a standalone server and a cluster', () => {
  const server = '/opt/dolphindb/server';
  const demo = '/opt/dolphindb2/server/clusterDemo';
  let lab = '';
  let small = '';
  beforeAll(async () => {
    lab = await deployStandalone({ name: 'lab' });
    small = await deployCluster(
      'small',
      '/opt/dolphindb2',
      defaultHaSpec(hosts.slice(0, 1), { computeNodesPerHost: 0 }),
    );
    await startWithRows({ host: old, port: 8848, lines: ['true'] });
    for (const clusterId of [lab, small])
      await succeeds(
        beginAccepting(backup('manual'), { clusterId, mode: 'stop', programs: false, note: '' }, admin),
      );
    await succeeds(
      beginAccepting(services('install'), services('install').input.parse({ clusterId: small }), admin),
    );
    await checkHosts([hostId]);
    await onHost(0, sshd());
  });

  test('only an administrator changes its SSH address, and only to the same machine', async () => {
    await expect(client().api.post(`/hosts/${hostId}`, { port: 2222 })).rejects.toMatchObject(
      failed('HOST-WAY'),
    );
    await expect(edit({ address: second })).rejects.toMatchObject(failed('HOST-EXISTS'));
    await expect(edit({ nodeAddress: moved })).rejects.toMatchObject(
      failed('HOST-IN-USE', 'Change ports or addresses'),
    );
    const key = await onHost(0, 'base64 -w0 /etc/ssh/ssh_host_ed25519_key');
    await onHost(
      1,
      `umask 077; echo ${key.trim()} | base64 -d > /run/second.key; ${sshd('/run/second.key')}`,
    );
    await onHost(2, sshd());
    onTestFinished(async () => void (await Promise.all([1, 2].map((at) => onHost(at, endSshd)))));
    for (const [address, why] of [
      [second, 'a different machine'],
      [third, 'did not sign in'],
    ])
      await expect(edit({ address, port: 2222 })).rejects.toMatchObject({
        problem: { code: 'HOST-NOT-SAME', text: { en: expect.stringContaining(why) } },
      });
    expect((await db().credential.findFirstOrThrow()).addresses).not.toContain('2222');
    expect(await takeOver(`${old}:2222`, client({ name: 'lab' }, 'administrator'))).toBe(0);
    expect(await db().host.findUnique({ where: { id: hostId } })).toMatchObject({
      port: 2222,
      nodeAddress: null,
    });
  });

  test('at a new IP address, each is proved before it gets its password', async () => {
    await Promise.all([lab, small].map(stop));
    await db().nodeCertificate.create({
      data: { clusterId: lab, site: `${old}:8848`, trusted: 'plain', configured: false },
    });
    await onHost(
      0,
      [
        ip('del', old),
        ip('add', moved),
        `sed -i 's/${old}/${moved}/g; s/:8848:/:8849:/' ${server}/dolphindb.cfg ${demo}/config/*`,
        inTerminal(server, 'sh startSingle.sh'),
        inTerminal(demo, 'sh startController.sh; sh startAgent.sh'),
        'rm /opt/dolphindb2/.deck.json',
      ].join('\n'),
    );
    const [at] = (await resolveCluster(small)).installations;
    for (const port of [8849, at.controller.port, at.agent.port]) await responds(port);
    await db().host.update({ where: { id: hostId }, data: { nodePorts: 'ssh' } });
    await expect(refuseMovedHosts([{ address: moved }], 'lab', client())).rejects.toMatchObject(
      failed('HOST-MOVED', `deck take-over ${moved} --name lab`),
    );
    const context = client({ name: 'lab' }, 'administrator');
    expect(await takeOver(moved, context), context.stderr.join('\n')).toBe(0);
    expect(await db().host.count()).toBe(addresses.length);
    expect(await db().nodeCertificate.findMany()).toMatchObject([{ site: `${moved}:8849` }]);
    expect(await outcome(consoleAccount(lab, [{ address: old }]))).toBe('CLUSTER-ACCOUNT-ADDRESS');
    expect(await outcome(consoleAccount(small, [{ address: moved }]))).toBe('CLUSTER-ACCOUNT-ADDRESS');

    const [refusal] = (await review(rescan, { clusterId: small })).findings;
    expect(refusal?.rule).toBe('RESCAN-UNPROVEN');
    await onHost(0, refusal?.remedy?.en.split('scan again: ')[1] ?? '');
    await scan(small);
    expect(await revertTo(small, 1, 'en')).toMatchObject({ change: { documents: [] } });
    expect(await db().restartMark.count()).toBe(0);
  });

  test('older backups are restored with the new addresses', async () => {
    for (const { id, clusterId } of await db().backup.findMany())
      await succeeds(beginAccepting(restore, { clusterId, id, what: ['metadata', 'configuration'] }, admin));
    expect(await onHost(0, `cat ${server}/dolphindb.cfg ${demo}/config/*`)).not.toContain(old);
    expect(await onHost(0, 'systemctl is-active ddbcontroller-opt-dolphindb2.service')).toBe('active');
    expect(await rowsOf({ host: moved, port: 8849, lines: [] })).toBe(6);
  });

  test('a server that was moved to another directory keeps its backups, and restarts there', async () => {
    await stop(lab);
    await onHost(
      0,
      [
        'mv /opt/dolphindb /opt/dolphindb3',
        // The server's metadata holds each chunk's absolute path.
        `mkdir -p ${server}/local8848`,
        `ln -s /opt/dolphindb3/server/local8848/storage ${server}/local8848/storage`,
        inTerminal('/opt/dolphindb3/server', 'sh startSingle.sh'),
      ].join('\n'),
    );
    await responds(8849);
    await scan(lab);
    await succeeds(beginAccepting(operate('restart'), { clusterId: lab }, admin));
    expect(await rowsOf({ host: moved, port: 8849, lines: [] })).toBe(6);
    const { places } = await db().backup.findFirstOrThrow({ where: { clusterId: lab } });
    expect(await onHost(0, `ls ${places[0].path}`)).toContain('manifest.json');
  });
});
