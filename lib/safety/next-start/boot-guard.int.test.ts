import { beforeAll, expect, test } from 'vitest';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { answers } from '@/lib/cluster/installations/process/node-watch';
import { setPortVerifier } from '@/lib/cluster/installations/sessions/port-verifier';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { saveDataRecord } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost as connected } from '@/lib/cluster/revisions/read-files';
import { startAgent, startController } from '@/lib/cluster/rollout/start-process';
import { stopController } from '@/lib/cluster/rollout/stop-process';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { howToDisable } from '@/lib/operations/scaling/removed-nodes';
import { services, type UnitOperation } from '@/lib/operations/services/operation';
import { clusterServices } from '@/lib/operations/services/services';
import { db } from '@/lib/platform/db/client';
import { HOLD_SETTING, holdKey } from '@/lib/platform/settings/restore-hold';
import type { Action } from '@/lib/runs/action';
import { askNode } from '@/lib/testing/data';
import { run } from '@/lib/testing/launcher-cluster';
import { clear, commandOf } from '@/lib/testing/launchers';
import { learnCluster } from '@/lib/testing/learn-cluster';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { fault, onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { syncBootGuards } from './boot-guard';
import { updateGuardLists } from './guard-list-job';

const JAIL = '/opt/dolphindb_jail';
const WORK = `${JAIL}/ddb/server/clusterDemo`;
const CONTROLLER = 'ddbcontroller-opt-dolphindb_jail-ddb.service';
const AGENT = 'ddbagent-opt-dolphindb_jail-ddb.service';
const OWN_CONF = `/etc/systemd/system/${AGENT}.d/own.conf`;
const DISK = '/opt/dolphindb-数据 %i';

let clusterId: string;
let controller: NodeArgs;
let agent: NodeArgs;
let worker: NodeArgs;

const sh = (line: string) => onHost(0, line);
const show = (unit: string, name: string) => sh(`systemctl show --value -p ${name} ${unit}`);
const servers = () => sh('pgrep -x dolphindb || true');
const mount = () => sh(`mkdir -p '${DISK}'; mount -t tmpfs disk '${DISK}'; touch '${DISK}/chunk'`);

async function units(operation: UnitOperation, update?: boolean): Promise<void> {
  const id = await beginAccepting(services(operation), { clusterId, update }, admin);
  expect((await ended(id)).error).toBeUndefined();
}

const saw = ({ alias, hostId }: NodeArgs, ...paths: string[]) =>
  saveDataRecord(clusterId, {
    alias,
    hostId,
    directories: paths.map((path) => ({ parameter: 'volumes', path, essential: true })),
  });

/** Runs one step without the engine, whose rules would intervene first. */
const step = (action: Action<{ node: NodeArgs }>, node: NodeArgs) =>
  outcome(
    connected(node.hostId, async (conn) => {
      const ctx = inspectionContext(clusterId, conn);
      ctx.step.hostId = node.hostId;
      if ((await action.check?.(ctx, { node })) !== 'done') await action.apply(ctx, { node });
    }),
  );

withWorld(clear);
beforeAll(async () => {
  startPortVerifier();
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] ?? '' }], { computeNodesPerHost: 0 });
  clusterId = await deployCluster('guarded', `${JAIL}/ddb`, spec);
  const nodes = (await resolveCluster(clusterId)).installations.flatMap(nodesIn);
  [controller, agent, worker] = nodes as [NodeArgs, NodeArgs, NodeArgs];
  return () => setPortVerifier({ ownsPort: async () => undefined, clusterOf: async () => undefined });
});

test('a data node in a chroot is recognised and stopped', async () => {
  await run('stop', [worker.alias, agent.alias]);
  await sh(`systemd-run -q --scope unshare -m sh -ec 'for d in usr etc proc dev sys tmp bin lib lib64; do
[ ! -e /$d ] || { mkdir ${JAIL}/$d; mount --rbind /$d ${JAIL}/$d; }; done
chroot ${JAIL} sh -c "cd /ddb/server/clusterDemo; sh startAgent.sh"' >/dev/null 2>&1`);
  await until(() => answers(agent), 'the agent');
  await run('start');
  await run('stop', [worker.alias]);
  expect(await sh('pgrep -f "mode [d]atanode" || true')).toBe('');
  await sh('kill $(pgrep -f "mode [a]gent"); while pgrep -f "mode [a]gent"; do sleep 0.1; done');
});

test('an update adds the guard to an older unit', async () => {
  const unguarded = async () =>
    (await clusterServices(await resolveCluster(clusterId)))[0]?.services.map((each) => each.unguarded);
  await units('install');
  await sh(`rm -r /etc/systemd/system/${AGENT}.d; systemctl daemon-reload`);
  await syncBootGuards(clusterId);
  expect(await unguarded()).toEqual([undefined, true]);
  await units('install', true);
  expect(await unguarded()).toEqual([undefined, undefined]);
  expect(await show(AGENT, 'TasksMax')).toBe('infinity');
});

test('a probe writes nothing, and the job only the list: audited, without a reload, and not during a hold', async () => {
  await run('start');
  const dir = `/etc/systemd/system/${AGENT}.d`;
  const list = () => sh(`cat ${dir}/deck-data.list`);
  await sh(`printf '[Service]\\nMemoryMax=8G\\n' >> ${dir}/deck-disks.conf`);
  await askNode(
    worker.address,
    worker.port,
    't = table(1..2 as k)\ndatabase("dfs://a", VALUE, 1..2).createPartitionedTable(t, "t", "k").append!(t)\n1',
  );
  await db().setting.create({
    data: { key: HOLD_SETTING, value: { held: [holdKey('clean-up', clusterId)] } },
  });
  await learnCluster(clusterId);
  await updateGuardLists();
  expect(await list()).not.toContain('stored-path');
  await db().setting.delete({ where: { key: HOLD_SETTING } });
  await updateGuardLists();
  expect(await list()).toContain('stored-path');
  expect(await db().auditEntry.findMany({ where: { action: 'cluster.update-boot-list' } })).toContainEqual(
    expect.objectContaining({
      outcome: 'ok',
      details: expect.objectContaining({ path: `${dir}/deck-data.list` }),
    }),
  );
  expect(await sh(`cat ${dir}/deck-disks.conf`)).toContain('MemoryMax');
  expect(await show(AGENT, 'MemoryMax')).toBe('infinity');
});

test.each([
  ['noexec', `mount -o bind,noexec ${JAIL}/ddb ${JAIL}/ddb`, `umount -l ${JAIL}/ddb`],
  [
    'names a user',
    `printf '[Service]\\nUser=gone\\n' > ${OWN_CONF}; systemctl daemon-reload`,
    `rm ${OWN_CONF}; systemctl daemon-reload`,
  ],
])(
  'the check of the next start gives the cause "%s", and no advice about permissions',
  async (cause, change, undo) => {
    await sh(change);
    const outlooks = await learnCluster(clusterId).finally(() => sh(undo));
    const said = JSON.stringify(outlooks.flatMap(({ hazards }) => hazards));
    expect(said).toContain(cause);
    expect(said).not.toMatch(/chown|chmod/);
  },
);

test('after a reboot without the disk, the unit waits for it, and a later unmount stops nothing', async () => {
  await run('start');
  await mount();
  await saw(worker, DISK);
  await syncBootGuards(clusterId);
  expect(await show(`"$(systemd-escape -p --suffix=mount '${DISK}')"`, 'Before')).toContain(AGENT);
  await fault(0, 'stop');
  await fault(0, 'start');
  await until(async () => (await show(AGENT, 'SubState')) === 'auto-restart', 'the refusal');
  expect(await sh(`cat /etc/systemd/system/${AGENT}.d/deck-data.noted`)).toContain(
    `${worker.alias}.volumes=`,
  );
  expect(await step(startAgent, agent)).toBe('SERVICES-DATA-MISSING');
  await mount();
  await until(() => answers(agent), 'the agent');
  await sh(`umount '${DISK}'`);
  expect(await show(AGENT, 'ActiveState')).toBe('active');
});

test('the override in the journal starts the unit, and Deck corrects a stale list before a start', async () => {
  const override = /run as root: (.*)/.exec(await sh(`journalctl -a -o cat -u ${AGENT}`))?.[1];
  await sh(`${override} && systemctl restart ${AGENT} && systemctl stop ${AGENT} && rm /run/*.start-anyway`);
  await saw(worker);
  expect(await step(startAgent, agent)).toBe('done');
});

test('a stop ends an empty controller in an edited unit, and a unit that keeps retrying', async () => {
  await sh(`systemctl stop ${CONTROLLER} ${AGENT}; cd /etc/systemd/system
sed -i 's#-home data#-home ${JAIL}/empty#' ${CONTROLLER}; sed -i 's#exec #exit 1; #' ${AGENT}
systemctl daemon-reload; systemctl start ${AGENT}`);
  expect(await step(startController, controller)).toBe('START-UNIDENTIFIED');
  expect(await step(startController, controller), 'resumed').toBe('START-UNIDENTIFIED');
  await run('stop');
  expect(await servers()).toBe('');
  for (const unit of [CONTROLLER, AGENT]) expect(await show(unit, 'ActiveState')).toMatch(/inactive|failed/);
});

test('a controller starts once the process in its place is stopped and its unit is corrected', async () => {
  expect(await step(startController, controller)).toBe('START-UNIDENTIFIED');
  await sh(`systemctl stop ${CONTROLLER}
sed -i 's#-home ${JAIL}/empty#-home data#' /etc/systemd/system/${CONTROLLER}; systemctl daemon-reload`);
  expect(await step(startController, controller)).toBe('done');
});

test('the printed command stops a removed node, and keeps it from starting at boot', async () => {
  await sh(/run “(.*?)” as root/.exec(howToDisable([controller]).en)?.[1] ?? 'false');
  expect([await servers(), await show(CONTROLLER, 'UnitFileState')]).toEqual(['', 'disabled']);
  await sh(`systemctl enable -q ${CONTROLLER}`);
});

test.each([
  [
    'a server that may be the node',
    commandOf('controller').replace('data', `${JAIL}/empty`),
    'STOP-UNIDENTIFIED',
  ],
  ['another program', 'systemd-socket-activate -a -l PORT true', 'done'],
])('a stop never signals %s outside the unit', async (_, command, result) => {
  const line = command.replace('PORT', String(controller.port));
  await sh(
    `systemd-run -q -G -u ddb-other -p WorkingDirectory=${WORK} -E LD_LIBRARY_PATH=.. sh -c 'exec ${line}'`,
  );
  await until(async () => (await sh(`ss -Hltn sport = ${controller.port}`)) !== '', 'its port');
  const stopped = await step(stopController, controller);
  await sh('systemctl is-active ddb-other && systemctl stop ddb-other');
  expect(stopped).toBe(result);
  expect(await step(stopController, controller), 'resumed').toBe('done');
});

test('removing the services leaves none of their files', async () => {
  await units('remove');
  expect(await sh('find /etc -name "*ddb*jail*"')).toBe('');
});
