import 'server-only';
import { run } from '@/lib/cluster/installations/on-host';
import { unitName, unitPath } from '@/lib/cluster/installations/process/systemd-unit';
import type { Destroyed } from '@/lib/cluster/records/destroyed';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { dataRecords } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { filesIn, holdsChunks } from '@/lib/cluster/storage/directories';
import type { Site } from '@/lib/cluster/storage/own-names';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/finding';
import { isLaunched } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { searchContinues } from '@/lib/safety/deletion/delete-unused';
import { isSameNode } from '@/lib/safety/next-start/affected-nodes';
import { coldInS3, leftAlone, notDeployedByDeck, notWritable, stillRuns } from './findings';
import { type DestroyInput, type Inspected, inspectHosts } from './inspect';
import { records, sizesOf } from './on-host';
import { destroyedRecord, formerCluster } from './record';
import { isDeployedByDeck } from './remains';
import { closedDirectories } from './set-aside';
import { type HostSites, sitesOf } from './sites';
import { strandedOn } from './stranded';
import { needsRoot, ownSites, survey } from './survey';

interface Unit {
  node: NodeArgs;
  user: string;
  enabled: boolean;
}

export interface DestroyFacts extends Inspected<HostSites & { units: Unit[] }> {
  was?: Destroyed | undefined;
}

async function unitsOf(ctx: HostContext, sites: Site[]): Promise<Unit[]> {
  const units = new Map<string, Unit>();
  for (const node of sites.flatMap(({ nodes }) => nodes).filter(isLaunched)) {
    const unit = unitName(node);
    const text = await run(
      ctx,
      shell`[ -e ${unitPath(unit)} ] || exit 0; cat ${unitPath(unit)} || exit; systemctl is-enabled ${unit}; true`,
    );
    if (text && !units.has(unit))
      units.set(unit, {
        node,
        user: /^User=(.*)/m.exec(text)?.[1] ?? 'root',
        enabled: /^enabled$/m.test(text),
      });
  }
  return [...units.values()];
}

/** The data on a disk that is not mounted would come back under the next cluster. */
async function missingVolumes(ctx: HostContext, hostId: string, nodes: NodeArgs[]): Promise<string[]> {
  const lines = (await dataRecords(ctx.clusterId))
    .filter((record) => nodes.some((node) => node.hostId === hostId && node.alias === record.alias))
    .flatMap(({ directories }) => directories)
    .filter((dir) => holdsChunks(dir) && !dir.container && dir.contents?.files.length)
    .map((dir) => shell`[ -e ${filesIn(dir)} ] || printf '%s\\0' ${dir.path}`);
  return records(ctx, false, lines);
}

export async function gatherDestroyFacts(
  stored: ResolvedCluster,
  input: DestroyInput,
): Promise<DestroyFacts> {
  const { deployedAt } = await db().cluster.findUniqueOrThrow({
    where: { id: stored.id },
    select: {
      deployedAt: true,
    },
  });
  if (!(await isDeployedByDeck(stored.id))) return { hosts: [], paths: [], findings: [notDeployedByDeck] };
  const was = await destroyedRecord(stored.id);
  const cluster = formerCluster(stored, was);
  const members = cluster.installations.flatMap(nodesIn);
  const isMember = (node: NodeArgs): boolean => members.some((each) => isSameNode(each, node));
  const dirsOf = (sites: Site[]): string[] =>
    sites.flatMap(({ dir, nodes }) => (nodes.some(isMember) ? dir : []));
  const left = (host: string, dirs: string[]): Finding[] => (dirs.length > 0 ? [leftAlone(host, dirs)] : []);
  const hosts = await sitesOf(cluster, deployedAt !== null, Boolean(deployedAt ?? was?.deployedAt));
  const skipped = ({ address, sites }: HostSites): Finding[] => left(address, dirsOf(sites));
  const found = await inspectHosts(input, hosts, skipped, async (ctx, { hostId, address, sites: known }) => {
    const sites = await ownSites(ctx, known);
    const unmarked = dirsOf(known.filter((site) => !sites.includes(site)));
    const findings = deployedAt
      ? left(address, [...unmarked, ...(await missingVolumes(ctx, hostId, members))])
      : [];
    if (sites.length === 0) return { hosts: [], paths: [], findings };
    findings.push(...(await strandedOn(ctx, hostId)));
    const { items, running, isCutShort } = await survey(ctx, hostId, sites);
    if (isCutShort) findings.push(searchContinues(address));
    const strays = running.filter(
      (node) =>
        !members.some((each) => each.hostId === hostId && each.dir === node.dir && each.port === node.port),
    );
    if (strays.length > 0) findings.push(stillRuns(strays));
    const closed = await closedDirectories(ctx, sites, items);
    if (closed.length > 0) findings.push(notWritable(address, closed));
    const ordered = items.toSorted((a, b) => Number(!a.root) - Number(!b.root));
    const measured = ordered.flatMap(({ path, stays }) => (stays === 'link' ? [] : path));
    const sizes = await sizesOf(ctx, needsRoot(sites), measured);
    return {
      hosts: [{ hostId, address, sites, units: await unitsOf(ctx, sites) }],
      paths: ordered.map(({ path, stays }) => ({
        host: address,
        path,
        stays,
        bytes: stays === 'link' ? 0 : (sizes.get(path) ?? null),
      })),
      findings,
    };
  });
  return { ...found, findings: [...found.findings, ...coldInS3(cluster.spec)], was };
}
