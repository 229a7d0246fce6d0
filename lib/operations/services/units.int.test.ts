import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseServices, servicesCommand } from '@/lib/cluster/installations/process/systemd-host';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { quote } from '@/lib/core/commands/quote';
import { backup } from '@/lib/operations/metadata-backup/operation';
import type { Plan } from '@/lib/runs/plan';
import { caseOf, clusterContext, planDeploy } from '@/lib/testing/case';
import { allowedOperation } from '@/lib/testing/operate';
import { mustRun, type Outcome, runPlan } from '@/lib/testing/run-plan';
import { addresses, deployInput, sandboxHosts, sandboxSpec, useSandboxBackups } from '@/lib/testing/sandbox';
import { connectAs, fault, onHost, until } from '@/lib/testing/ssh/sandbox';
import { decide } from '../operation';
import { services, type UnitOperation } from './operation';
import { serviceNodes } from './services';
import type { ServicesHost } from './view';

const connect = sandboxHosts(3);
const spec = sandboxSpec({ computeNodes: 1 });
const CONTROLLER = 'ddbcontroller-opt-dolphindb.service';
const AGENT = 'ddbagent-opt-dolphindb.service';
const SHUTDOWN = 'ddbshutdown-opt-dolphindb.service';
const first = `host-${addresses[0]}`;

function planned(operation: UnitOperation, update?: boolean): Plan {
  const owned = ['controller1', 'agent1'].map((alias) => ({ alias, owner: 'root', file: 'disabled' }));
  const it = caseOf(deployInput({ spec }), { hostIds: [first], update }, [
    { services: owned },
  ] as ServicesHost[]);
  return decide(services(operation), it).plan;
}
const units = (operation: UnitOperation): Promise<Outcome> => runPlan(planned(operation), { connect });

const operate = async (operation: OperateVerb, aliases: string[]): Promise<Outcome> =>
  runPlan(await allowedOperation({ spec, operation, aliases }), { connect });

async function seen() {
  const nodes = serviceNodes(clusterContext(deployInput({ spec }))).filter(({ hostId }) => hostId === first);
  return parseServices(await onHost(0, servicesCommand(nodes)), nodes);
}

const active = (unit: string) => onHost(0, `systemctl is-active ${unit} || true`);
const dataNode = () => onHost(0, "pgrep -f 'localSite [^ ]*:datanode1 ' || true");

async function recover(): Promise<void> {
  await until(async () => (await active(CONTROLLER)) === 'active', 'the controller');
  await until(async () => (await active(AGENT)) === 'active', 'the agent');
  await connect.again(addresses[0] as string);
  // The start is rejected until there is a leader and it sees the agent online.
  const start = () =>
    operate('start', ['datanode1', 'computenode1']).catch((error: Error) => {
      if (!error.message.startsWith('OPERATE-')) throw error;
    });
  await until(async () => (await start())?.errors.length === 0, 'its nodes, started through a leader');
}

beforeAll(async () => {
  await mustRun(planDeploy(deployInput({ spec })), { connect });
});
afterAll(async () => {
  await onHost(
    0,
    'systemctl stop "ddb*" ; rm -rf /etc/systemd/system/ddb*.service*; systemctl daemon-reload',
  );
});

test('installing writes and enables both units, leaves the processes alone, and is skipped the second time', async () => {
  const before = await onHost(0, "pgrep -f 'mode [c]ontroller'");
  expect((await units('install')).errors).toEqual([]);
  expect(new Set((await units('install')).steps.values())).toEqual(new Set(['skipped']));
  expect(await onHost(0, "pgrep -f 'mode [c]ontroller'")).toBe(before);
  const { systemd, services } = await seen();
  expect(systemd).toBe(true);
  expect(services).toMatchObject([
    { unit: CONTROLLER, file: 'enabled', active: 'inactive', differs: false, process: { outside: true } },
    { unit: AGENT, file: 'enabled', differs: false },
  ]);
});

test('after installation a restart uses systemctl, systemd owns the processes, and the data node keeps running', async () => {
  const node = await dataNode();
  const outcome = await operate('restart', ['controller1', 'agent1']);
  expect(outcome.errors).toEqual([]);
  expect(outcome.log.join('\n')).toContain(`systemctl start ${CONTROLLER}`);
  expect(await dataNode()).toBe(node);
  expect((await seen()).services).toMatchObject([
    { active: 'active', process: { outside: false } },
    { active: 'active', process: { outside: false } },
  ]);
});

test('units of an earlier Deck are reported as outdated, and updating them stops nothing', async () => {
  const pids = () => onHost(0, 'pgrep -x dolphindb');
  const before = await pids();
  await onHost(
    0,
    `systemctl stop ${SHUTDOWN}; rm -r /etc/systemd/system/${SHUTDOWN}* /run/systemd/system/${SHUTDOWN}.d
sed -i '/^OOMPolicy=/d; /=ddb/d' /etc/systemd/system/${AGENT}; systemctl disable -q ${AGENT}`,
  );
  expect((await seen()).services[1]).toMatchObject({ differs: true, shutdown: 'outdated' });
  expect((await runPlan(planned('install', true), { connect })).errors).toEqual([]);
  const agent = (await seen()).services[1];
  expect(agent).toMatchObject({ differs: false, file: 'disabled' });
  expect(agent?.shutdown).toBeUndefined();
  expect(await onHost(0, `systemctl show -p OOMPolicy ${AGENT}`)).toBe('OOMPolicy=continue');
  await onHost(0, `systemctl stop ${SHUTDOWN}`);
  expect((await seen()).services[1]?.shutdown).toBe('idle');
  expect((await units('install')).errors).toEqual([]);
  expect(await pids()).toBe(before);
});

/** Logs what runs during a shutdown. It freezes the data node, as if that were slow to exit, until well after the compute node is gone. */
const OBSERVER = `node=$(pgrep -f 'localSite [^ ]*:datanode1 '); compute=$(pgrep -f 'localSite [^ ]*:computenode1 ')
state() {
  systemctl is-active -q network.target && printf network
  for mode in controller agent datanode; do pgrep -f "mode $mode" >/dev/null && printf ' %s' $mode; done
  pgrep -f 'home /root/other' >/dev/null || printf ' without-bystander'
  echo
}
held=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/$node/cgroup)/held
mkdir $held; echo $node > $held/cgroup.procs; echo 1 > $held/cgroup.freeze; state
while [ -e /proc/$compute/exe ]; do sleep 0.1; done
for round in $(seq 15); do state; sleep 0.1; done
echo 0 > $held/cgroup.freeze
while state | grep controller; do sleep 0.05; done`;

test('a shutdown waits for the data node of an earlier agent, then stops the agent, then the controller', async () => {
  const node = await dataNode();
  await onHost(0, `systemctl restart ${AGENT}`);
  expect(await dataNode()).toBe(node);
  // systemd must not stop the unit that holds the data node any earlier.
  const holder = await onHost(0, `sed -n 's|^0::.*/||p' /proc/${node}/cgroup`);
  expect(holder).not.toBe(AGENT);
  expect(await onHost(0, `systemctl show -p After ${SHUTDOWN}`)).toContain(holder);
  // Units without default dependencies outlive the shutdown.
  const lasting = 'systemd-run -q -p DefaultDependencies=no -p Wants=network.target';
  await onHost(
    0,
    `mkdir -p /root/other/data/n; cp /bin/dash /root/other/dolphindb; printf %s ${quote(OBSERVER)} > /root/observe
${lasting} /root/other/dolphindb -c 'while :; do sleep 1; done' x -mode computenode -home /root/other/data/n
${lasting} sh -c 'sh /root/observe > /root/order'`,
  );
  await until(async () => (await onHost(0, 'cat /root/order 2>/dev/null || true')) !== '', 'the observer');
  await fault(0, 'stop');
  await fault(0, 'start');
  await recover();
  const states = (await onHost(0, 'cat /root/order')).split('\n');
  const order = ['network controller agent datanode', 'network controller agent', 'network controller'];
  expect(states.slice(0, 16)).toEqual(Array(16).fill(order[0]));
  expect([...new Set(states)]).toEqual(order.filter((state) => states.includes(state)));
  for (const alias of ['datanode1', 'agent', 'controller'])
    await onHost(0, `grep -q 'MainServer shutdown' /opt/dolphindb/server/clusterDemo/log/${alias}.log`);
});

test('a unit stopped by Deck stays stopped, and a killed process is restarted automatically', async () => {
  expect((await operate('stop', ['controller1'])).errors).toEqual([]);
  expect(await active(CONTROLLER)).toBe('inactive');
  // Held for an upgrade, it is not started by systemd either.
  const hold = holdPath('/opt/dolphindb');
  await onHost(0, `: > ${hold}; systemctl start ${CONTROLLER}`);
  expect(await active(CONTROLLER)).toBe('inactive');
  await onHost(0, `rm ${hold}`);
  expect((await operate('start', ['controller1'])).errors).toEqual([]);
  expect(await active(CONTROLLER)).toBe('active');
  const pid = await onHost(0, "pgrep -f 'mode [a]gent'");
  await onHost(0, `kill -9 ${pid}`);
  await until(
    async () => !['', pid].includes(await onHost(0, "pgrep -f 'mode [a]gent' || true")),
    'another agent',
  );
});

test('an offline backup uses systemctl both to stop and to start the cluster', async () => {
  const listed: string[] = [];
  useSandboxBackups({ record: async ({ id }) => void listed.push(id) });
  const facts = { version: '', settings: { ha: true, documents: [] }, prune: [] };
  const request = { mode: 'stop' as const, programs: false, note: '' };
  const it = caseOf(deployInput({ spec }), request, facts);
  const { plan } = decide(backup('manual'), it);
  const { errors, log } = await runPlan(plan, { connect });
  expect(errors).toEqual([]);
  expect(listed).toEqual([it.id]);
  for (const unit of [CONTROLLER, AGENT])
    for (const verb of ['stop', 'start']) expect(log.join('\n')).toContain(`systemctl ${verb} ${unit}`);
  expect((await seen()).services).toMatchObject([
    { active: 'active', process: { outside: false } },
    { active: 'active', process: { outside: false } },
  ]);
});

test('the controller and agent start without Deck after a power failure', async () => {
  await fault(0, 'poweroff');
  await fault(0, 'start');
  await recover();
  expect(await active(SHUTDOWN)).toBe('active');
});

test('detects an edited unit file, and reinstalling rewrites it', async () => {
  await onHost(0, `sed -i s/RestartSec=10/RestartSec=1/ /etc/systemd/system/${AGENT}`);
  expect((await seen()).services.map(({ differs }) => differs)).toEqual([false, true]);
  expect((await units('install')).errors).toEqual([]);
  expect((await seen()).services.map(({ differs }) => differs)).toEqual([false, false]);
});

test('fails with SYSTEMD-NEEDS-ROOT without root access', async () => {
  const ops = await connectAs(0, 'ops');
  const { errors } = await runPlan(planned('disable'), { connect: async () => ops });
  ops.close();
  expect(errors[0]).toMatchObject({ code: 'SYSTEMD-NEEDS-ROOT' });
});

test('units can be disabled, and removing them deletes their files but leaves the controller running', async () => {
  expect((await units('disable')).errors).toEqual([]);
  expect((await seen()).services.map(({ file }) => file)).toEqual(['disabled', 'disabled']);
  expect((await units('enable')).errors).toEqual([]);
  const pid = await onHost(0, "pgrep -f 'mode [c]ontroller'");
  expect((await units('remove')).errors).toEqual([]);
  const { services } = await seen();
  expect(services.map(({ file }) => file)).toEqual(['not-installed', 'not-installed']);
  expect(await onHost(0, 'find /etc/systemd /run/systemd/system -name "ddbshutdown*"')).toBe('');
  expect(await dataNode()).not.toBe('');
  expect(services[0]?.process?.pid).toBe(Number(pid));
  expect((await operate('stop', ['controller1'])).errors).toEqual([]);
});
