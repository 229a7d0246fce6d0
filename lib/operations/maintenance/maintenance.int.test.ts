import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { Clients, RECOVERY_MS } from '@/e2e/lifecycle-model/clients';
import { SERVERS } from '@/e2e/lifecycle-model/layouts';
import { Model } from '@/e2e/lifecycle-model/model';
import { startAlerts } from '@/lib/alerts/boot';
import { checks } from '@/lib/alerts/checks/list';
import { approveRequest } from '@/lib/change-control/decide';
import { reviewHostMaintenance, startHostMaintenance } from '@/lib/change-control/host-maintenance';
import { examineIntent } from '@/lib/change-control/intent';
import { saveRules } from '@/lib/change-control/save-rules';
import { maintenance } from '@/lib/cli/client/maintenance';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { healthOf } from '@/lib/health/health';
import { runProbe, startProbes } from '@/lib/health/probes/rounds';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { isBusy } from '@/lib/table-backups/policies/waiting';
import { builtCommand } from '@/lib/testing/built-command';
import { addUser } from '@/lib/testing/change-control';
import { failed, withClient } from '@/lib/testing/client-context';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { fault, onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';
import { review } from '../operation';

const deck = await builtCommand();
const model = new Model();
const clients = new Clients(model);
const [first = '', second = ''] = addresses;
const patiently = { timeout: 60_000, interval: 500 };
let clusterId = '';

withWorld(() =>
  everywhere(
    'systemctl stop "ddb*"; cd /etc/systemd/system && rm -rf ddb* *.wants/ddb* /run/systemd/system/ddb*; systemctl daemon-reload',
  ),
);
const client = withClient();

async function succeeds(runId: string): Promise<void> {
  const { status, error } = await ended(runId);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}
const servers = async (host: number) => Number(await onHost(host, "pgrep -fc 'dolphind[b] .*-mode' || true"));
const alerts = async () => (await db().alert.findMany()).map(({ rule, subject }) => `${rule} ${subject}`);
const problems = async (now?: number) => (await healthOf(clusterId, now)).entries.map(({ key }) => key);
const entering = (address: string) => ({
  hostId: `host-${address}`,
  direction: 'enter' as const,
  consent: { accepted: [], routine: true, word: address },
});

beforeAll(async () => {
  const spec = defaultHaSpec(SERVERS, { computeNodesPerHost: 0 });
  spec.controllerSettings.datanodeRestartInterval = '30';
  clusterId = await deployCluster('prod', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await succeeds(await beginAccepting(operations['services-install'], { clusterId }, admin));
  for (const { role, host, port } of spec.nodes)
    if (role === 'datanode') clients.sites.add(`${host}:${port}`);
  await clients.create('olap', 'OLAP');
  await clients.create('tsdb', 'TSDB');
  await startStatus();
  await startAlerts({ clusterIds: () => [clusterId], statusOf, onStatusChange });
  startProbes(() => [clusterId]);
}, 180_000);

/** Runs the manual's script. A sandbox host cannot reboot itself, so `ssh` passes that one command to the test. */
function startScript() {
  const bin = path.dirname(deck);
  const tools = {
    deck: `exec "${process.execPath}" "${deck}" "$@" 2>&1`,
    ssh: `case $* in *'systemctl reboot') echo REBOOT; read done; exit 255;; esac
PATH=\${PATH#*:} exec ssh -F /dev/null -l root -i "$SANDBOX_KEY" -o UserKnownHostsFile="$SANDBOX_KNOWN_HOSTS" "$@" 2>&1`,
  };
  for (const [name, text] of Object.entries(tools))
    writeFileSync(path.join(bin, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const script = /```sh\n(.*?)```/s.exec(readFileSync('docs/change/host-maintenance.md', 'utf8'))?.[1] ?? '';
  const { url, token } = client().api.connection;
  const env = { ...process.env, PATH: `${bin}:${process.env.PATH}`, DECK_URL: url.origin, DECK_TOKEN: token };
  return spawn('sh', ['-c', script, 'patch-hosts.sh', 'true', ...addresses], { env });
}

async function checkWhileOff(): Promise<void> {
  await expect
    .poll(() => statusOf(clusterId)?.nodes.filter(({ health }) => health === 'unreachable'), patiently)
    .toHaveLength(3);
  // Health applies the alert rules without their delays.
  expect((await problems()).filter((key) => key in checks || /maintenance|stopped/.test(key))).toEqual([
    'host-maintenance',
  ]);
  expect(await problems(Date.now() + 5 * 3_600_000)).toContain('maintenance-overdue');
  expect(await isBusy(clusterId)).toBe(true);
  await expect(startHostMaintenance(entering(second), admin)).rejects.toMatchObject({
    code: 'MAINTENANCE-SECOND-HOST',
  });
}

test('the manual’s script reboots all hosts under a writer, without a lost row or an alert', async () => {
  clients.startWriter();
  const script = startScript();
  onTestFinished(async () => {
    script.kill();
    await clients.stopWriter();
  });
  const exit = once(script, 'exit');
  const printed: string[] = [];
  let host = 0;
  for await (const line of createInterface(script.stdout)) {
    printed.push(line);
    if (line !== 'REBOOT') continue;
    const before = model.newest;
    await fault(host, host === 0 ? 'poweroff' : 'stop');
    await (host === 0 ? checkWhileOff() : Promise.resolve()).finally(() => fault(host, 'start'));
    if (host === 0) {
      await onHost(0, 'cd /opt/dolphindb/server/clusterDemo && sh startAgent.sh </dev/null >/dev/null 2>&1');
      await succeeds(await beginAccepting(operations.start, { clusterId }, admin));
      const { findings } = await review(operations.backup, {
        clusterId,
        mode: 'stop',
        programs: false,
        note: '',
      });
      expect(findings.filter(forbids)).toMatchObject([{ rule: 'HOST-IN-MAINTENANCE' }]);
      for (const probe of ['readiness', 'tables'] as const) await runProbe(probe, clusterId, true);
    }
    await expect.poll(() => model.newest, patiently).toBeGreaterThan(before);
    expect(await servers(host++)).toBe(0);
    script.stdin.write('\n');
  }
  expect([(await exit)[0], host], printed.join('\n')).toEqual([0, 3]);
  await clients.stopWriter();
  model.requireRows(await clients.read(RECOVERY_MS), model.newest);
  for (const probe of ['readiness', 'tables'] as const) await runProbe(probe, clusterId, true);
  expect((await problems()).filter((key) => key in checks || /maintenance/.test(key))).toEqual([]);
  expect(await alerts()).toEqual([]);
}, 600_000);

test('one cluster’s role, freeze or approval holds back all, and only one of two hosts enters', async () => {
  const solo = await deployStandalone({ dir: '/opt/dolphindb-solo', port: 8948 });
  const ada = await addUser('ada', 'administrator');
  const limited = { ...admin, access: { deck: undefined, clusters: { [clusterId]: 'operator' as const } } };
  await expect(reviewHostMaintenance(entering(first), limited)).rejects.toMatchObject({
    code: 'AUTH-FORBIDDEN',
  });
  const alone = (kind: 'maintenance-enter' | 'maintenance-leave', host: string) =>
    examineIntent({ kind, input: { clusterId, host } }, limited);
  await expect(alone('maintenance-enter', first)).rejects.toMatchObject({ code: 'AUTH-FORBIDDEN' });
  expect((await alone('maintenance-enter', second)).plan.stages).not.toEqual([]);
  const dry = client({ 'dry-run': true });
  expect(await maintenance('enter')(first, dry), dry.stderr.join('\n')).toBe(0);
  expect(dry.stdout.join('\n')).toMatch(/^\[check\] The nodes would start again.*^\[needed\] Stop /ms);
  const flags = { confirm: first, wait: true };
  await expect(maintenance('enter')(first, client({ yes: true }))).rejects.toMatchObject(
    failed('MAINTENANCE-CONFIRM', `--confirm ${first}`),
  );
  const rules = {
    clusterId: solo,
    approval: false,
    lockDirect: false,
    timeZone: 'UTC',
    windows: [],
    exceptions: [],
  };
  const days = [1, 2, 3, 4, 5, 6, 7];
  await saveRules(
    {
      ...rules,
      windows: [
        { days, from: '00:00', to: '13:00' },
        { days, from: '12:00', to: '01:00' },
      ],
    },
    ada,
  );
  await expect(maintenance('enter')(first, client(flags))).rejects.toMatchObject(failed('CHANGE-FROZEN'));
  await saveRules({ ...rules, approval: true }, ada);
  await maintenance('enter')(first, client({ confirm: first }));
  expect(await db().run.count({ where: { endedAt: null } })).toBe(0);
  expect(await servers(0)).toBe(4);
  const approved = await approveRequest(
    await db().changeRequest.findFirstOrThrow({ select: { id: true, clusterId: true } }),
    { ...ada, access: { deck: undefined, clusters: { [solo]: 'operator' } } },
  );
  await succeeds('runId' in approved ? approved.runId : '');

  const both = await Promise.allSettled(
    [first, second].map((host) => startHostMaintenance(entering(host), admin)),
  );
  expect(both.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  expect(await maintenance('enter')(first, client(flags))).toBe(0);
  expect(await servers(0)).toBe(0);
  await expect(deleteCluster({ id: clusterId }, admin)).rejects.toMatchObject({
    code: 'HOST-IN-MAINTENANCE',
  });
  await expect(alone('maintenance-leave', first)).rejects.toMatchObject({ code: 'AUTH-FORBIDDEN' });
  await onHost(0, 'cd /opt/dolphindb && mv server hidden && ln -s server server');
  await expect(deleteCluster({ id: clusterId }, admin)).rejects.toMatchObject({ code: 'SSH-COMMAND' });
  await onHost(0, 'cd /opt/dolphindb && rm server && mv hidden server');

  // With a second host lost, leaving is the way back to a majority.
  await fault(1, 'poweroff');
  onTestFinished(() => fault(1, 'start'));
  await expect.poll(alerts, patiently).toContain('quorum-lost ');
  await expect.poll(problems, patiently).toContain('host-unreachable');
  const leaving = client({ wait: true });
  expect(await maintenance('leave')(first, leaving), leaving.stderr.join('\n')).toBe(0);
  expect(await servers(0)).toBe(4);
  expect([...(await hostsInMaintenance(clusterId)), ...(await hostsInMaintenance(solo))]).toEqual([]);
}, 400_000);
