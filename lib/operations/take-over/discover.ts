import 'server-only';
import { linksCommand, parseLinks } from '@/lib/cluster/installations/links';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { AppError, findingOf } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { serverOf } from '@/lib/core/topology/claims';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { serversOf } from '@/lib/inventory/hosts/claims';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { nodePortProblem } from '@/lib/inventory/hosts/node-route';
import { gatherFacts } from '@/lib/inventory/hosts/probe/gather';
import { db } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { clustersIn, type FoundCluster, type HostAt, membersOf, type SeenHost } from './clusters';
import { atHost, projectFilesOf } from './container-files';
import { apartCommand, withApart } from './foreign-containers';
import { hostFactsCommand, parseHostFacts } from './inspect-host';
import { configFilesOf, installationsIn } from './installations';
import { launchersOn } from './launchers';
import { noticesOf } from './notices';
import type { Known } from './owner';
import { ownDirectory } from './paths';
import { readTexts } from './read-texts';
import { parseRenamed, renamedCommand } from './renamed';
import type { TakeOverFinding } from './repairs';
import { resolveNames } from './resolve-names';
import { scanContainers } from './settings/scan';
import { readEvidence } from './standalone-evidence';
import { type HeldDirectory, standaloneInstallations } from './standalone-installations';
import { markerOf, scriptsOf } from './to-installations';

const READ_MS = 10_000;
/** A take-over by another Deck leaves no trace on the hosts, so a removal counts only for this long. */
const JUST_REMOVED_MS = 60 * 60_000;

export interface Seen {
  hosts: SeenHost[];
  clusters: FoundCluster[];
  /** Findings about hosts and processes that belong to no cluster. */
  findings: TakeOverFinding[];
  /** The hosts that Deck could not scan. */
  silent: HostAt[];
  /** The other inventory hosts, by the addresses that nodes use. */
  others: string[];
  /** Inventory hosts by the host names that the servers resolve to them. */
  named: Record<string, HostAt>;
  known: Known[];
  /** The ids of the clusters that this Deck has just removed. */
  justRemoved?: string[];
}

/** Scans a host for clusters. Read-only. */
export async function seeHost(
  conn: HostConnection,
  { id, name, address }: HostAt,
  held: readonly HeldDirectory[] = [],
): Promise<SeenHost> {
  const { dolphindb, user, arch, root, addresses } = await gatherFacts(conn);
  const inspect = async (command: string, label: string) =>
    (await conn.exec(command, { timeoutMs: READ_MS, label })).stdout;
  const processes = withApart(dolphindb, await inspect(apartCommand(dolphindb), 'inspect containers'));
  const servers = await readEvidence(conn, processes);
  const installations = [...installationsIn(processes), ...standaloneInstallations(processes, servers, held)];
  const own = installations.flatMap((at) => [markerOf(at), holdPath(ownDirectory(at)), ...scriptsOf(at)]);
  const onHost = installations.flatMap(({ programs, containerized }) => (containerized ? [] : [programs]));
  const [read, observed, more] = await Promise.all([
    readTexts(conn, [...configFilesOf(installations), ...own]),
    inspect(hostFactsCommand(installations), 'inspect systemd units'),
    inspect(`${linksCommand(onHost)}\n${renamedCommand}`, 'find links and renamed executables'),
  ]);
  const seen = {
    id,
    name,
    address,
    addresses,
    user: user.name,
    processes,
    installations,
    arch,
    ...parseHostFacts(observed),
  };
  const projects = await readTexts(conn, projectFilesOf(seen));
  const host = atHost({
    ...seen,
    containers: await scanContainers(conn, installations, seen.services),
    canBecome: root === 'yes',
    files: { ...servers.files, ...read.files, ...projects.files },
    evidence: servers.evidence,
    unread: { ...servers.unread, ...read.unread, ...projects.unread },
    utf16: read.utf16,
    links: parseLinks(more),
    renamed: parseRenamed(more).filter(({ pid }) => dolphindb.every((server) => server.pid !== pid)),
  });
  return { ...host, launchers: await launchersOn(conn, host) };
}

/**
 * Adds the ports of controllers and agents that Deck cannot connect to. Nodes whose address differs from the
 * inventory's are reported separately.
 */
async function withClosedPorts(host: SeenHost, row: Host): Promise<SeenHost> {
  const ports = membersOf([host]).flatMap(({ site }) => (site.host === host.address ? [site.port] : []));
  const problems = await Promise.all(ports.map(async (port) => [port, await nodePortProblem(row, port)]));
  return { ...host, closedPorts: Object.fromEntries(problems.filter(([, problem]) => problem)) };
}

async function scanHost(row: Host, known: readonly Known[]): Promise<SeenHost | TakeOverFinding> {
  const held = known.flatMap(({ installations, serverPort }) =>
    installations.flatMap(({ hostId, dir }) => (hostId === row.id ? [{ dir, serverPort }] : [])),
  );
  try {
    return await withClosedPorts(await withHost(row.id, (conn) => seeHost(conn, forNodes(row), held)), row);
  } catch (error) {
    const finding = findingOf(error);
    const repair = { kind: 'login' as const, hosts: [{ id: row.id }] };
    return {
      ...finding,
      rule: 'TAKE-SILENT',
      host: row.name,
      ...(finding.rule === 'SSH-AUTH' && { repair }),
    };
  }
}

/** Returns, for each host, all inventory entries of the same server. */
function entriesOfServer(rows: Host[]): Map<string, string[]> {
  const hosts = rows.map(forNodes);
  const servers = serversOf(hosts);
  const groups = [...groupBy(hosts, ({ address }) => serverOf({ servers }, address)).values()];
  return new Map(groups.flatMap((same) => same.map(({ id }) => [id, same.map((host) => host.id)] as const)));
}

async function justRemoved(): Promise<string[]> {
  const where = {
    action: 'cluster.delete',
    outcome: 'ok',
    at: { gt: new Date(Date.now() - JUST_REMOVED_MS) },
  };
  const entries = await db().auditEntry.findMany({ where, select: { objectId: true } });
  return entries.flatMap(({ objectId }) => objectId ?? []);
}

/** Finds clusters on inventory hosts by their running processes. Read-only. An unreachable host becomes a finding. Throws NOT-FOUND. */
export async function discoverClusters(
  hostIds: readonly string[],
  nodeAddresses?: Map<string, string>,
): Promise<Seen> {
  const installations = { select: { hostId: true, dir: true } };
  const [inventory, stored] = await Promise.all([
    db().host.findMany({ orderBy: { name: 'asc' } }),
    db().cluster.findMany({ select: { id: true, name: true, deployedAt: true, spec: true, installations } }),
  ]);
  const rows = inventory.map((row) => ({
    ...row,
    nodeAddress: nodeAddresses?.get(row.id) ?? row.nodeAddress,
  }));
  // Under a server's second address, a cluster could be taken over again, without its change control.
  const entries = entriesOfServer(rows);
  const known = stored.map(
    ({ spec, ...cluster }): Known => ({
      ...cluster,
      installations: cluster.installations.flatMap(({ hostId, dir }) =>
        (entries.get(hostId) ?? []).map((id) => ({ hostId: id, dir })),
      ),
      serverPort: ClusterSpec.safeParse(spec).data?.nodes.find(isStandaloneNode)?.port,
    }),
  );
  const all = rows.map(forNodes).map(({ id, name, address }) => ({ id, name, address }));
  const chosen = all.filter(({ id }) => hostIds.includes(id));
  if (chosen.length < new Set(hostIds).size) {
    throw new AppError('NOT-FOUND', {
      en: 'A selected host is no longer listed on the Hosts page.',
      zh: '所选主机已不在主机列表中。',
    });
  }
  const checks = await Promise.all(
    rows.filter(({ id }) => hostIds.includes(id)).map((row) => scanHost(row, known)),
  );
  const hosts = checks.filter((each): each is SeenHost => 'processes' in each);
  const clusters = clustersIn(hosts);
  const unreached = checks.filter((each): each is TakeOverFinding => 'rule' in each);
  const lookUps = await Promise.all(clusters.map((cluster) => resolveNames(cluster, all)));
  return {
    hosts,
    silent: chosen.filter(({ id }) => hosts.every((host) => host.id !== id)),
    named: Object.assign({}, ...lookUps.map(({ named }) => named)),
    clusters,
    findings: [...unreached, ...lookUps.flatMap(({ findings }) => findings), ...noticesOf(hosts, clusters)],
    known,
    justRemoved: await justRemoved(),
    others: all.filter((host) => !chosen.includes(host)).map(({ address }) => address),
  };
}
