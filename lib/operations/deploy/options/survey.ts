// Finds out which options each host allows.
import 'server-only';
import { posix } from 'node:path';
import pMap from 'p-map';
import { CHECK_MS, isNoRoot } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { asCannotTell, isAppError } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import { requireNoBackupCopies } from '@/lib/inventory/hosts/backup-uses';
import { dedicatedUserOf } from '@/lib/inventory/hosts/dedicated-user';
import { HostFacts } from '@/lib/inventory/hosts/probe/facts-schema';
import { CAPPED } from '@/lib/inventory/hosts/probe/fix-commands';
import { db } from '@/lib/platform/db/client';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import { closedCommand, writtenDirectories } from './directories';
import { DEDICATED_USER } from './schema';

export interface SurveyedHost {
  hostId: string;
  address: string;
  /** The user that Deck works as now. */
  user: string;
  /** A deployment has created that user. */
  dedicated: boolean;
  /** The credential names that user. */
  named: boolean;
  root: boolean;
  systemd: boolean;
  /** Not even root can raise the open files limit far enough. */
  capped: boolean;
  /** Another cluster, its backups or a running server depends on the present user. */
  shared: boolean;
  /** A directory that a dedicated user could not use. */
  closed?: string | undefined;
  /** Why Deck could not ask the host. The other fields are then assumptions. */
  unchecked?: CannotTell | undefined;
  installDirs: string[];
  /** Where the nodes and their backups write outside the installations, parents first. */
  dataDirs: string[];
}

const PROBE = [
  'echo root=yes',
  '[ ! -d /run/systemd/system ] || echo systemd=yes',
  CAPPED,
  `find /proc/[0-9]*/exe -maxdepth 0 -lname '*/dolphindb' -printf 'server=%l\\n' 2>/dev/null`,
];

interface Probed extends Pick<SurveyedHost, 'unchecked'> {
  seen: Record<string, string>;
}

/** A host that does not respond keeps the options of its last check, so that none is dropped unnoticed. */
async function probe(hostId: string, commands: string[], stored: unknown): Promise<Probed> {
  const options = { timeoutMs: CHECK_MS, root: true, label: 'check the deployment’s options' };
  try {
    const { stdout } = await onHost(hostId, (conn) => conn.exec([...commands, 'true'].join('\n'), options));
    return {
      seen: Object.fromEntries([...stdout.matchAll(/^(\w+)=(.*)$/gm)].map(([, key, value]) => [key, value])),
    };
  } catch (error) {
    // The host responds, so no other check would report a directory that hangs.
    if (!isAppError(error) || error.code === 'SSH-TIMEOUT') throw error;
    const facts = HostFacts.safeParse(stored).data;
    if (isNoRoot(error) || facts?.root === 'no') return { seen: {} };
    const seen = { root: 'yes', ...(facts?.tools.includes('systemctl') !== false && { systemd: 'yes' }) };
    return { seen, unchecked: asCannotTell(error) };
  }
}

/** Returns whether another cluster or its backups depend on the user that Deck works as on a host. */
export async function isShared(clusterId: string, host: { id: string; name: string }): Promise<boolean> {
  const cluster = { id: { not: clusterId }, OR: [{ deployedAt: { not: null } }, { runs: { some: {} } }] };
  if ((await db().clusterHost.count({ where: { hostId: host.id, cluster } })) > 0) return true;
  return requireNoBackupCopies(db(), host).then(
    () => false,
    (error: unknown) => {
      if (!isAppError(error)) throw error;
      return true;
    },
  );
}

async function surveyHost(cluster: ResolvedCluster, hostId: string): Promise<SurveyedHost> {
  const host = await db().host.findUniqueOrThrow({ where: { id: hostId }, include: { credential: true } });
  const installations = cluster.installations.filter((at) => at.hostId === hostId);
  const nodes = installations.flatMap(nodesIn);
  const policies = await db().backupPolicy.findMany({
    where: { clusterId: cluster.id, nodeAlias: { in: nodes.map(({ alias }) => alias) } },
  });
  const installDirs = installations.map(({ dir }) => dir);
  const written = [...writtenDirectories(cluster.spec, nodes), ...policies.map(({ directory }) => directory)];
  const dataDirs = [...new Set(written.map((path) => posix.resolve(path)))]
    .filter((path) => !installDirs.some((dir) => `${path}/`.startsWith(`${dir}/`)))
    .sort();
  const closed = [...installDirs, ...dataDirs].map((dir) =>
    closedCommand(dir, DEDICATED_USER, installDirs.includes(dir)),
  );
  const { seen, unchecked } = await probe(hostId, [...PROBE, ...closed], host.facts);
  const { username, workAs } = host.credential;
  const dedicated = workAs ? undefined : await dedicatedUserOf(hostId);
  return {
    hostId,
    address: installations[0]?.address ?? host.address,
    user: workAs ?? dedicated ?? username,
    dedicated: dedicated !== undefined,
    named: Boolean(workAs),
    root: 'root' in seen,
    systemd: 'systemd' in seen,
    capped: 'capped' in seen,
    shared: 'server' in seen || (await isShared(cluster.id, host)),
    closed: seen.closed,
    ...(unchecked && { unchecked }),
    installDirs,
    dataDirs,
  };
}

/** Changes nothing. */
export const surveyHosts = (cluster: ResolvedCluster, on: { hostId: string }[]): Promise<SurveyedHost[]> =>
  pMap(new Set(on.map(({ hostId }) => hostId)), (id) => surveyHost(cluster, id), {
    concurrency: HOSTS_AT_ONCE,
  });
