import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseServices, servicesCommand } from '@/lib/installations/process/systemd-host';
import { holdPath } from '@/lib/installations/process/systemd-unit';
import { backup } from '@/lib/operations/backup/operation';
import type { Operation } from '@/lib/rollout/operate-facts';
import type { Plan } from '@/lib/runs/plan';
import { caseOf, clusterContext, planDeploy } from '@/lib/testing/case';
import { allowedOperation } from '@/lib/testing/operate';
import { mustRun, type Outcome, runPlan } from '@/lib/testing/run-plan';
import { addresses, deployInput, sandboxHosts, useSandboxBackups } from '@/lib/testing/sandbox';
import { connectAs, fault, onHost, until } from '@/lib/testing/ssh/sandbox';
import { decide } from '../operation';
import { services, type UnitOperation } from './operation';
import { serviceNodes } from './services';
import type { ServicesHost } from './view';

const connect = sandboxHosts(3);
const CONTROLLER = 'ddbcontroller-opt-dolphindb.service';
const AGENT = 'ddbagent-opt-dolphindb.service';
const first = `host-${addresses[0]}`;

function planned(operation: UnitOperation): Plan {
  const owned = ['controller1', 'agent1'].map((alias) => ({ alias, owner: 'root' }));
  const it = caseOf(deployInput(), { hostIds: [first] }, [{ services: owned }] as ServicesHost[]);
  return decide(services(operation), it).plan;
}
const units = (operation: UnitOperation): Promise<Outcome> => runPlan(planned(operation), { connect });

const operate = async (operation: Operation, aliases: string[]): Promise<Outcome> =>
  runPlan(await allowedOperation({ operation, aliases }), { connect });

async function seen() {
  const nodes = serviceNodes(clusterContext(deployInput())).filter(({ hostId }) => hostId === first);
  return parseServices(await onHost(0, servicesCommand(nodes)), nodes);
}

const active = (unit: string) => onHost(0, `systemctl is-active ${unit} || true`);
const dataNode = () => onHost(0, "pgrep -f 'localSite [^ ]*:datanode1 ' || true");

beforeAll(async () => {
  await mustRun(planDeploy(deployInput()), { connect });
});
afterAll(async () => {
  await onHost(0, 'systemctl stop "ddb*" ; rm -f /etc/systemd/system/ddb*.service; systemctl daemon-reload');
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
  const it = caseOf(deployInput(), request, facts);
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
  await until(async () => (await active(CONTROLLER)) === 'active', 'the controller');
  await until(async () => (await active(AGENT)) === 'active', 'the agent');
  await connect.again(addresses[0] as string);
  // The start is rejected until there is a leader and it sees the agent online.
  const start = () =>
    operate('start', ['datanode1', 'computenode1']).catch((error: Error) => {
      if (!error.message.startsWith('OPERATE-')) throw error;
    });
  await until(async () => (await start())?.errors.length === 0, 'its nodes, started through a leader');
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
  expect(services[0]?.process?.pid).toBe(Number(pid));
  expect((await operate('stop', ['controller1'])).errors).toEqual([]);
});
