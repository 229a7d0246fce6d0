// Checks on the hosts whether a cluster comes back after a reboot.
import 'server-only';
import pMap from 'p-map';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { inspectNode } from '@/lib/cluster/installations/launch/records';
import { jobsOf, starterAtBoot } from '@/lib/cluster/installations/launch/watchdogs';
import { serviceOf } from '@/lib/cluster/installations/process/compose';
import { restartsCommand } from '@/lib/cluster/installations/process/needrestart';
import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import { parseUnitState, unitStateCommand } from '@/lib/cluster/installations/process/systemd-scan';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { shell } from '@/lib/core/commands/quote';
import { toAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { json } from '@/lib/runs/store';
import { comeBackAfter } from './auto-restart';
import { bootFindings, isOff, restartedByUpdates, type Starter, workersStayDown } from './boot-findings';
import { clusterServices, serviceNodes } from './services';

export interface BootReport {
  at: number;
  findings: Finding[];
  /** What could not be checked. Its earlier findings are kept. */
  unread: { subject: string; why: Text }[];
}

const read = async ({ conn }: HostContext, command: string): Promise<string> =>
  (await conn.exec(command, { timeoutMs: 30_000, label: 'check the start at boot' })).stdout.trim();

const unitFileState = async (ctx: HostContext, unit: string): Promise<string> =>
  parseUnitState(await read(ctx, `${unitStateCommand(unit)} || true`)).file;

/** Prints `yes` if a script names its interpreter and has no command after an `exit`. */
const RUNS_TO_END =
  'NR == 1 && !/^#!/ {bad = 1} /^[ \\t]*(#|$)/ {next} left {bad = 1} /^[ \\t]*exit/ {left = 1} END {if (!bad) print "yes"}';

/** An entry counts only if something will run it. */
async function bootJob(ctx: HostContext, file: string): Promise<Starter> {
  const unit = async (name: string) =>
    ({ kind: 'other', name, file: await unitFileState(ctx, name) }) as const;
  const ifConfirmed = async (command: string): Promise<Starter> =>
    (await read(ctx, command)) ? { kind: 'boot-job' } : { kind: 'other', name: file, file: '' };
  if (file.endsWith('.timer')) return unit(file);
  if (file.endsWith('/rc.local')) {
    const runner = await unit('rc-local.service');
    return runner.file === 'masked' ? runner : ifConfirmed(shell`awk ${RUNS_TO_END} ${file} || true`);
  }
  const cron = [await unit('cron.service'), await unit('crond.service')].find((each) => each.file);
  return cron ?? ifConfirmed(`[ -d /run/systemd/system ] || grep -shxE 'crond?' /proc/[0-9]*/comm || true`);
}

async function starterOf(ctx: HostContext, node: NodeArgs, own: ServiceState): Promise<Starter> {
  const container = serviceOf(node);
  if (container) {
    const { project, service } = container;
    const command = shell`cd ${project} && ids=$(docker compose ps -aq ${service}) && docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' $ids`;
    return {
      kind: 'container',
      policy: await read(ctx, command),
      engine: await unitFileState(ctx, 'docker.service'),
    };
  }
  if (own.file === 'enabled') return { kind: 'own', ...own };
  const found = await inspectNode(ctx, node);
  const jobs = await jobsOf(ctx, node, found);
  const atBoot = jobs.find(({ schedule }) => schedule === '@reboot');
  if (atBoot) return bootJob(ctx, atBoot.file);
  const name = starterAtBoot(found, jobs, own.unit) ?? own.other ?? jobs[0]?.file;
  if (!name || name === own.unit) return { kind: 'own', ...own };
  return { kind: 'other', name, file: name.endsWith('.service') ? await unitFileState(ctx, name) : '' };
}

async function updateFindings(ctx: HostContext, node: NodeArgs, { other }: ServiceState): Promise<Finding[]> {
  const unit = other === 'supervisord' ? 'supervisor.service' : other;
  if (!unit || !(await read(ctx, restartsCommand(unit)))) return [];
  return (await unitFileState(ctx, unit)) ? [restartedByUpdates(node, unit)] : [];
}

/** Returns a warning for each of Deck's units that has been disabled or masked, unless something else starts its node. */
export async function unitsTurnedOff(cluster: ResolvedCluster): Promise<Finding[]> {
  const findings: Finding[] = [];
  const services = (await clusterServices(cluster)).flatMap((host) => host.services);
  for (const node of serviceNodes(cluster)) {
    const own = services.find(({ alias }) => alias === node.alias);
    if (!own || !(own.masked || isOff(own.file))) continue;
    const starter = await onHost(node.hostId, (conn) =>
      starterOf(inspectionContext(cluster.id, conn), node, own),
    );
    if (starter.kind === 'own') findings.push(...bootFindings(node, starter, true));
  }
  return findings;
}

/** Stores the result. Changes nothing on the hosts. */
export async function checkBoot(clusterId: string): Promise<void> {
  const cluster = await resolveCluster(clusterId);
  const before = (await db().serviceCheck.findUnique({ where: { clusterId } }))?.report as
    | BootReport
    | undefined;
  const report: BootReport = { at: Date.now(), findings: [], unread: [] };
  const missed = (subject: string, why: Text): Finding[] => {
    report.unread.push({ subject, why });
    return before?.findings.filter(({ host = '' }) => host === subject) ?? [];
  };
  const nodes = new Map(serviceNodes(cluster).map((node) => [node.alias, node]));
  const perHost = await pMap(
    await clusterServices(cluster),
    ({ hostId, address, services, systemd, error }) =>
      error
        ? missed(address, error.text)
        : onHost(hostId, async (conn) => {
            const findings: Finding[] = [];
            for (const own of services) {
              const node = nodes.get(own.alias) as NodeArgs;
              const ctx = inspectionContext(clusterId, conn);
              findings.push(...bootFindings(node, await starterOf(ctx, node, own), systemd));
              findings.push(...(await updateFindings(ctx, node, own)));
            }
            return findings;
          }).catch((thrown: unknown) => missed(address, toAppError(thrown).text)),
    { concurrency: 4 },
  );
  const workers = capabilitiesOf(cluster.spec).controllers
    ? await comeBackAfter(clusterId).then(
        (seconds) => (seconds > 0 ? [] : [workersStayDown]),
        (thrown: unknown) => missed('', toAppError(thrown).text),
      )
    : [];
  const data = { report: json({ ...report, findings: [...perHost.flat(), ...workers] }) };
  await db().serviceCheck.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
}
