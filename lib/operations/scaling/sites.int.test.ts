// @needs hosts=2
import { beforeAll, describe, expect, test } from 'vitest';
import { nodesIn } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { driftReport } from '@/lib/cluster/revisions/drift';
import { forbids } from '@/lib/core/findings/finding';
import { healthOf } from '@/lib/health/health';
import { sightHost } from '@/lib/health/probes/hosts/sight';
import { editHost } from '@/lib/inventory/hosts/check-hosts';
import { startStatus } from '@/lib/monitoring/status/manager';
import { db } from '@/lib/platform/db/client';
import { startEngine } from '@/lib/runs/boot';
import { registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { resumeAccepting } from '@/lib/testing/case';
import { succeed } from '@/lib/testing/container-cluster';
import { outcome } from '@/lib/testing/outcome';
import { ended, untilStopped } from '@/lib/testing/runs/plans';
import { addresses, everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import {
  changeSites,
  dropAddress,
  expectRows,
  runSites,
  secondAddress,
  sitesInput,
  writeRows,
} from '@/lib/testing/sites';
import { fault, onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, cancelAt, deployCluster, withNodesWorld } from '@/lib/testing/world';
import { dryRun, review } from '../operation';
import { services } from '../services/operation';
import { operate } from '../start-stop/operation';
import { compareContents } from './compare-contents';
import { nodes } from './operation';
import { leaveSites } from './site-actions';
import { setupView } from './view';

const [one = '', two = ''] = addresses;
const seconds: string[] = [];
let id: string;
let solo: string;

withNodesWorld(async () => {
  // The services would start these nodes again under the next test file.
  await everywhere(
    'systemctl stop "ddb*"; cd /etc/systemd/system && rm -rf ddb* *.wants/ddb* /opt/solo; systemctl daemon-reload',
  );
  await Promise.all(seconds.map((address, at) => dropAddress(at, address)));
});
beforeAll(async () => {
  seconds.push(await secondAddress(0), await secondAddress(1));
});

async function reboot(...hosts: number[]): Promise<void> {
  for (const kind of ['stop', 'start']) await Promise.all(hosts.map((host) => fault(host, kind)));
}

const blockers = async (...request: Parameters<typeof sitesInput>): Promise<string[]> =>
  (await review(nodes, await sitesInput(...request))).findings.filter(forbids).map(({ rule }) => rule);

const sites = async (): Promise<string[]> =>
  (await resolveCluster(id)).spec.nodes.map(({ alias, host, port }) => `${alias} ${host}:${port}`).sort();

const hostRow = (first: string) => db().host.findUniqueOrThrow({ where: { id: `host-${first}` } });
const sshAddress = async (first: string): Promise<string> => (await hostRow(first)).address;

describe('a standalone server', () => {
  test('gets another port and address, and has its rows after a reboot', async () => {
    solo = await deployStandalone({ dir: '/opt/solo' });
    id = solo;
    await succeed(services('install'), { clusterId: id });
    await writeRows(id);
    await changeSites(id, { local8848: 8900 }, { addresses: [{ host: one, address: seconds[0] }] });
    expect(await sites()).toEqual([`local8848 ${seconds[0]}:8900`]);
    expect(await sshAddress(one)).toBe(seconds[0]);
    await reboot(0);
    await expectRows(id);
  });

  test('is repaired after its host has lost the address, and is refused other changes', async () => {
    await dropAddress(0, seconds[0]);
    const back = { addresses: [{ host: seconds[0], address: one }] };
    expect(await blockers(id, {}, { addresses: [{ host: seconds[0], address: two }] })).toEqual([
      'SETUP-SITES-ADDRESS',
    ]);
    await dryRun(nodes, await sitesInput(id, {}, back));
    expect(await sshAddress(one)).toBe(seconds[0]);
    await changeSites(id, {}, back);
    expect(await sshAddress(one)).toBe(one);
    await expectRows(id);
    expect(await outcome(blockers(id, {}, { remove: ['local8848'] }))).toBe('LAYOUT-UNSUPPORTED');
    await secondAddress(0);
  });
});

describe('a single controller', () => {
  test('the review refuses a used port, a closed port and another machine', async () => {
    const spec = sandboxSpec({ controllers: 1 });
    spec.controllerSettings.datanodeRestartInterval = '5';
    id = await deployCluster('plain', '/opt/dolphindb', spec);
    await succeed(services('install'), { clusterId: id });
    await writeRows(id);
    expect(await blockers(id, { datanode2: 22 })).toEqual(['SETUP-SITES-PORT']);
    await fault(1, 'firewall', '8950', 'reject');
    expect(await blockers(id, { datanode2: 8950 })).toEqual(['SETUP-SITES-UNREACHED']);
    await fault(1, 'unfirewall', '8950');
    expect(await blockers(id, {}, { addresses: [{ host: two, address: seconds[0] }] })).toEqual([
      'SETUP-SITES-ADDRESS',
    ]);
  });

  test('swaps ports with a data node while a host gets another address, although Deck stops midway', async () => {
    const input = await sitesInput(
      id,
      { controller1: 8802, datanode1: 8800 },
      { addresses: [{ host: two, address: seconds[1] }] },
    );
    expect(await outcome(beginAccepting(nodes, input, { ...admin, role: 'operator' }))).toBe(
      'SETUP-SITES-ADMINISTRATOR',
    );
    const { promise: isWritten, resolve } = Promise.withResolvers<void>();
    registerAction({
      ...leaveSites,
      apply({ signal }) {
        resolve();
        return untilStopped(signal);
      },
    });
    const runId = await beginAccepting(nodes, input, admin);
    await Promise.race([isWritten, ended(runId).then(({ error }) => expect(error).toBeUndefined())]);
    await stopEngine();
    registerAction(leaveSites);
    await startEngine();
    expect(await outcome(beginAccepting(operate('start'), { clusterId: id }, admin))).toBe('SETUP-SWITCHED');
    await reboot(1);
    await resumeAccepting(runId, admin);
    expect((await ended(runId)).error).toBeUndefined();
    expect(await sites()).toEqual(
      expect.arrayContaining([
        `controller1 ${one}:8802`,
        `datanode1 ${one}:8800`,
        `datanode2 ${seconds[1]}:8802`,
      ]),
    );
    expect((await driftReport(id)).items).toEqual([]);
    await reboot(0, 1);
    await expectRows(id);
  });

  test('a revert keeps the rows written since', async () => {
    const before = await sites();
    cancelAt(compareContents);
    const addresses = [{ host: seconds[1], address: two }];
    const { id: runId } = await runSites(id, { controller1: 8810, agent2: 8811 }, { addresses });
    expect(await sshAddress(two)).toBe(two);
    registerAction(compareContents);
    await writeRows(id);
    await changeSites(id, {}, { undoes: runId });
    expect([await sites(), (await setupView(id)).half]).toEqual([before, undefined]);
    expect(await sshAddress(two)).toBe(seconds[1]);
    await expectRows(id, 2);
  });

  test('Health reports a host that has lost its address, and the same change repairs it', async () => {
    await startStatus();
    const problems = async (): Promise<string[]> => {
      const [first, ...others] = (await resolveCluster(id)).installations
        .filter(({ hostId }) => hostId === `host-${two}`)
        .flatMap(nodesIn);
      await sightHost(id, [first, ...others]);
      return JSON.stringify(await healthOf(id)).match(/address-changed/) ?? [];
    };
    expect(await problems()).toEqual([]);
    await dropAddress(1, seconds[1]);
    await reboot(1);
    const { id: hostId, name, credentialId } = await hostRow(two);
    await editHost({ id: hostId, name, credentialId, address: two }, admin);
    await expect.poll(problems, { timeout: 120_000, interval: 1000 }).toHaveLength(1);
    const { findings } = await review(operate('start'), { clusterId: id });
    expect(findings.map(({ rule }) => rule)).toContain('START-ADDRESS-LOST');
    await changeSites(id, {}, { addresses: [{ host: seconds[1], address: two }] });
    await expectRows(id, 2);
    expect(await problems()).toEqual([]);
    expect(await db().host.count({ where: { nodeAddress: { not: null } } })).toBe(0);
    expect(await onHost(1, 'find /opt/dolphindb -name "*.deck-*"')).toBe('');
  });

  test('two clusters on one host get its new address one after the other', async () => {
    const change = { addresses: [{ host: one, address: seconds[0] }] };
    await changeSites(solo, {}, change);
    expect(await sites()).toContain(`datanode1 ${one}:8800`);
    await expectRows(id, 2);
    await changeSites(id, {}, change);
    expect(await hostRow(one)).toMatchObject({ address: seconds[0], nodeAddress: null });
    await Promise.all([expectRows(solo), expectRows(id, 2)]);
  });
});
