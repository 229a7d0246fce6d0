import 'server-only';
import { AppError, findingOf } from '@/lib/core/errors/errors';
import { isHostFailure } from '@/lib/core/errors/host-failures';
import type { Finding } from '@/lib/core/findings/finding';
import { nodesOn } from '@/lib/core/topology/nodes';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { checkBetweenHosts } from '@/lib/inventory/hosts/check-connectivity';
import { fixHost, inspectHost, recheckHosts } from '@/lib/inventory/hosts/check-hosts';
import { dataOf } from '@/lib/inventory/hosts/claims';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { createdByRun } from '@/lib/inventory/hosts/probe/check-storage';
import { withLikelyCause } from '@/lib/inventory/hosts/probe/connectivity-findings';
import type { PlannedUse } from '@/lib/inventory/hosts/probe/pre-checks';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { freedHosts } from './attempts/freed-hosts';
import { attemptsOf } from './attempts/record';
import { portsOfAttempts } from './attempts/review';
import { withPlannedPorts } from './port-tests';
import { openDeployment } from './step-state';

export interface PreCheckReport {
  findings: Finding[];
  /** Attempts to reach a planned port from another host, and how many got through. */
  tried: number;
  reached: number;
  at: string;
}

/** The installation directory has its own check, and must stay empty. */
const outside = (installDir: string, paths: string[]): string[] =>
  paths.filter((path) => !`${path}/`.startsWith(`${installDir}/`));

/** Returns where these nodes write outside the installation directory. Not for containers, whose paths are not the host's. */
export function dataPathsOf(spec: ClusterSpec, nodes: { alias: string }[], installDir: string): string[] {
  const own = dataOf(spec).filter(({ alias }) => nodes.some((node) => node.alias === alias));
  return outside(
    installDir,
    own.map(({ dir }) => dir),
  );
}

async function planned(clusterId: string) {
  const cluster = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    include: {
      package: true,
      backupPolicies: { orderBy: { directory: 'asc' } },
      hosts: { include: { host: true }, orderBy: { position: 'asc' } },
    },
  });
  const spec = ClusterSpec.parse(cluster.spec);
  const contents = (cluster.package?.contents ?? {}) as { unpackedBytes?: number };
  const { image, arch, sizeBytes } = cluster.package ?? {};
  const needBytes = Number(sizeBytes ?? 0) + (contents.unpackedBytes ?? 0);
  const backupDirs = (address: string): string[] =>
    cluster.backupPolicies
      .filter(({ nodeAlias }) => nodesOn(spec, address).some(({ alias }) => alias === nodeAlias))
      .map(({ directory }) => directory);
  const plannedUse = (address: string): PlannedUse => ({
    installDir: cluster.installDir,
    backupDirs: outside(cluster.installDir, backupDirs(address)),
    dataPaths: image ? [] : dataPathsOf(spec, nodesOn(spec, address), cluster.installDir),
    clusterId,
    ports: nodesOn(spec, address).map((n) => n.port),
    ...(needBytes > 0 ? { needBytes } : {}),
    ...(arch && { arch }),
    ...(image && { containers: true }),
  });
  return {
    hosts: cluster.hosts.map(({ host }) => forNodes(host)),
    plannedUse,
    containerized: Boolean(image),
  };
}

/** Checks a host for a run that installs DolphinDB there; an unreachable host is a finding too. */
export async function findingsFor(hostId: string, address: string, use: PlannedUse): Promise<Finding[]> {
  try {
    return (await inspectHost(hostId, use)).findings.map((finding) => ({
      ...createdByRun(finding, use),
      host: address,
    }));
  } catch (error) {
    return [{ ...findingOf(error), host: address }];
  }
}

/** Checks whether every host of a draft can run its nodes, and whether the hosts can reach each other on every planned port. Changes nothing. */
async function preCheckCluster(clusterId: string): Promise<PreCheckReport> {
  const { hosts, plannedUse, containerized } = await planned(clusterId);
  // There Deck still works as an earlier attempt's user. The run checks the engine once it is root again.
  const freed = await freedHosts({ id: clusterId, containerized, hosts }, await attemptsOf(clusterId));
  // A test listener would take the port from a node that is about to start.
  const isDeploying = (await openDeployment(clusterId))?.isActive;
  const perHost = await Promise.all(
    hosts.map(async ({ id, address }) => {
      const use = plannedUse(address);
      const ownPorts = isDeploying ? [] : await portsOfAttempts(clusterId, id);
      const found = await findingsFor(id, address, { ...use, ownPorts, ...(isDeploying && { ports: [] }) });
      return found.filter(({ rule }) => !(freed.includes(id) && rule.startsWith('H-CNT-')));
    }),
  );
  const findings = perHost.flat();
  const at = new Date().toISOString();
  const unreachable = findings.some((f) => isHostFailure(f.rule));
  if (isDeploying || unreachable || hosts.length < 2) return { findings, tried: 0, reached: 0, at };
  const between = await checkBetweenHosts(
    hosts.map((h) => h.id),
    (address) => plannedUse(address).ports ?? [],
  );
  return { ...between, findings: withLikelyCause([...findings, ...between.findings]), at };
}

/** Applies a safe remedy on one host of a draft. Throws the remedy's errors. */
export async function fixForCluster(
  input: {
    clusterId: string;
    address: string;
    fix: string;
    joining?: { hostId: string; ports: number[] } | undefined;
  },
  actor: Actor,
): Promise<void> {
  const { hosts, plannedUse } = await planned(input.clusterId);
  if (input.joining) {
    const { hostId, ports } = input.joining;
    return fixHost({ hostId, fix: input.fix, planned: { ...plannedUse(input.address), ports } }, actor);
  }
  const host = hosts.find((h) => h.address === input.address);
  if (!host)
    throw new AppError('NOT-FOUND', {
      en: 'This cluster has no host with this address.',
      zh: '此集群中没有该地址的主机。',
    });
  await fixHost({ hostId: host.id, fix: input.fix, planned: plannedUse(host.address) }, actor);
}

/** Checks the draft's hosts again whose last check failed, in case the cause is gone. */
export async function recheckFailedHosts(clusterId: string): Promise<void> {
  const failed = (await planned(clusterId)).hosts.filter(({ lastError }) => lastError);
  await recheckHosts(failed.map(({ id }) => id));
}

/** Checks a draft's hosts for a user, and audits it. */
export async function requestPreCheck(clusterId: string, actor: Actor): Promise<PreCheckReport> {
  const report = await withPlannedPorts(clusterId, () => preCheckCluster(clusterId));
  const errors = report.findings.filter((f) => f.severity === 'error').length;
  const { name } = await db().cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { name: true } });
  await writeAudit(db(), actor, {
    action: 'cluster.pre-check',
    ...about('cluster', clusterId, name),
    details: { errors, findings: report.findings.length },
  });
  return report;
}
