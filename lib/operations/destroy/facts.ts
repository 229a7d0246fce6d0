import 'server-only';
import type { Destroyed } from '@/lib/cluster/records/destroyed';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { dataRecords } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { filesIn, holdsChunks } from '@/lib/cluster/storage/directories';
import type { Site } from '@/lib/cluster/storage/own-names';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { searchContinues } from '@/lib/safety/deletion/delete-unused';
import { isSameNode } from '@/lib/safety/next-start/affected-nodes';
import { attemptsOf, type HostSites, leftOnHosts, sitesOfAttempts } from '../deploy/attempts/record';
import { coldInS3, leftAlone, notDeployedByDeck, notWritable, stillRuns } from './findings';
import { type DestroyInput, type Inspected, inspectHosts } from './inspect';
import { records, sizesOf } from './on-host';
import { destroyedRecord, formerCluster } from './record';
import { isDeployedByDeck } from './remains';
import { closedDirectories } from './set-aside';
import { sitesOf } from './sites';
import { strandedOn } from './stranded';
import { needsRoot, ownSites, survey } from './survey';
import { type Unit, unitsOf } from './units';

export interface DestroyFacts extends Inspected<HostSites & { units: Unit[] }> {
  was?: Destroyed | undefined;
  /** It was never deployed, so only its attempts tell what is on the hosts. */
  isDraft?: boolean;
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
  const isDraft = !deployedAt && !was?.deployedAt;
  const hosts = isDraft
    ? sitesOfAttempts(leftOnHosts(await attemptsOf(stored.id)))
    : await sitesOf(cluster, deployedAt !== null);
  const members = isDraft
    ? hosts.flatMap(({ sites }) => sites.flatMap(({ nodes }) => nodes))
    : cluster.installations.flatMap(nodesIn);
  const isMember = (node: NodeArgs): boolean => members.some((each) => isSameNode(each, node));
  const dirsOf = (sites: Site[]): string[] =>
    sites.flatMap(({ dir, nodes }) => (nodes.some(isMember) ? dir : []));
  const left = (host: string, dirs: string[]): Finding[] => (dirs.length > 0 ? [leftAlone(host, dirs)] : []);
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
  return { ...found, findings: [...found.findings, ...coldInS3(cluster.spec)], was, isDraft };
}
