// The options after the deployment: what is in force, and what later operations inherit.
import 'server-only';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { can } from '@/lib/core/access/access';
import { isAppError } from '@/lib/core/errors/errors';
import { RESTART } from '@/lib/core/lint/restart-interval';
import { isStandalone } from '@/lib/core/topology/roles';
import { dedicatedUserOf } from '@/lib/inventory/hosts/dedicated-user';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { clusterServices } from '@/lib/operations/services/services';
import type { Actor } from '@/lib/platform/audit/write';
import { giveCommand } from './directories';
import { obstacles } from './obstacles';
import type { DeployOptions } from './schema';
import { RETENTION, retentionIn, valuesIn } from './settings';
import type { PreparedHost } from './stages';
import { storedOptions } from './store';
import { surveyHosts } from './survey';

/** Returns whether each service starts at boot, on the hosts that respond. */
async function enabledServices(cluster: ResolvedCluster): Promise<boolean[]> {
  const hosts = cluster.containerized ? [] : await clusterServices(cluster);
  return hosts.flatMap(({ services }) => services.map(({ file }) => file === 'enabled'));
}

/** Returns a deployed cluster's options. One that does not apply to it, or cannot be read, is undefined. */
export async function optionsInForce(id: string, version = ''): Promise<DeployOptions> {
  const cluster = await resolveCluster(id);
  const { spec, hosts, containerized } = cluster;
  const [stored, services, backups, users] = await Promise.all([
    storedOptions(id),
    enabledServices(cluster),
    backupSettings(id),
    Promise.all(hosts.map((host) => dedicatedUserOf(host.id))),
  ]);
  const isOn = (name: string): boolean => valuesIn(spec, name).some((value) => Number(value) > 0);
  return {
    services: services.length > 0 ? services.every(Boolean) : undefined,
    autoRestart: isStandalone(spec) ? undefined : isOn(RESTART),
    limits: containerized ? undefined : stored.limits === true,
    dedicatedUser: stored.dedicatedUser ?? users.some(Boolean),
    metadataBackups: backups.enabled,
    logRetention: retentionIn(version).length > 0 ? RETENTION.some(isOn) : undefined,
  };
}

/** Returns the hosts of arriving nodes, each with those of the cluster's options that it allows. */
export async function inheritedOptions(
  before: ResolvedCluster,
  after: ResolvedCluster,
  arriving: { alias: string }[],
): Promise<PreparedHost[]> {
  const { services, limits, dedicatedUser } = await storedOptions(before.id);
  const nodes = after.installations
    .flatMap(nodesIn)
    .filter((node) => arriving.some(({ alias }) => alias === node.alias));
  if (before.containerized || nodes.length === 0 || !(services || limits || dedicatedUser)) return [];
  const hasServices = services && (await enabledServices(before)).includes(true);
  return (await surveyHosts(after, nodes)).map((host) => {
    const situation = { spec: after.spec, version: '', containers: false, hosts: [host] };
    const joins = !before.installations.some(({ hostId }) => hostId === host.hostId);
    const on = {
      services: hasServices && !obstacles.services(situation),
      limits: joins && limits && !obstacles.limits(situation),
      dedicatedUser: joins && dedicatedUser && !obstacles.dedicatedUser(situation),
    };
    return { ...host, on };
  });
}

/**
 * Gives a dedicated user a new backup directory, as root could have used it. That takes the Deck-wide role that may
 * run commands on hosts. Without it, or after a failure, the backup's own check says what to do.
 */
export async function provideDirectory(hostId: string, dir: string, { access }: Actor): Promise<void> {
  const user = await dedicatedUserOf(hostId);
  if (!user || (access && !can(access, 'operator'))) return;
  const options = { timeoutMs: CHECK_MS, root: true, label: `create ${dir}` };
  await onHost(hostId, (conn) => conn.exec(giveCommand(dir, user), options)).catch((error: unknown) => {
    if (!isAppError(error)) throw error;
  });
}
