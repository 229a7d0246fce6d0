import 'server-only';
import { posix } from 'node:path';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { destroyedIds } from '@/lib/cluster/records/queries';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { columnsFrom } from '@/lib/table-backups/restore-points/columns';
import { setIdentity } from '@/lib/table-backups/restore-points/directories';
import { directoryOf } from '@/lib/table-backups/restore-points/directory';
import { examineSoon, type Place, placeKey, placeOf } from '@/lib/table-backups/restore-points/examine';
import { readWhole } from '@/lib/table-backups/restore-points/files';
import { expectedIn } from '@/lib/table-backups/restore-points/identity';
import { MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';
import { PointId } from '@/lib/table-backups/restore-points/manifest';
import { searchPoints, type Unsearched } from '@/lib/table-backups/restore-points/search';
import { hasMoved, relink } from './moved-points';
import { directoryProblem } from './policy-input';

const options = { timeoutMs: 30_000 };
/** Manifests can be large, so the request needs a time limit. */
const BUDGET_MS = 60_000;
const OF_ONE_POINT = ['RESTORE-POINT-DAMAGED', 'RESTORE-POINT-NEWER', 'BACKUP-UNREADABLE'];

export interface FoundPoints {
  added: number;
  known: number;
  /** Those of the known ones that Deck now reads from here, each with the cluster that lists it. */
  moved: { id: string; cluster: { id: string; name: string } }[];
  /** Paths that Deck could not search, and directories whose manifest is damaged or of a newer format. */
  unreadable: string[];
  /** The reason for each of them. */
  problems: Unsearched[];
  /** Time ran out. Searching again continues with the rest. */
  more: boolean;
}

/** Names the host by its id, or by a data node of the cluster. */
interface Search {
  clusterId: string;
  hostId?: string | undefined;
  nodeAlias?: string | undefined;
  directory: string;
}

/** A host without a data node of the cluster is recorded under its own name. */
async function hostOf(
  cluster: ResolvedCluster,
  { hostId, nodeAlias }: Search,
): Promise<{ hostId: string; alias: string } | undefined> {
  const node = dataHoldersOf(cluster).find((each) =>
    hostId ? each.hostId === hostId : each.alias === nodeAlias,
  );
  if (node || !hostId) return node;
  const host = await db().host.findUnique({ where: { id: hostId }, select: { name: true } });
  return host ? { hostId, alias: host.name } : undefined;
}

/** Adds the restore points that are in a directory of a host and that Deck does not list, and follows those that have moved there. Throws RESTORE-POINT-SEARCH and SSH errors. */
export async function findPoints(input: Search, actor: Actor): Promise<FoundPoints> {
  const { clusterId, directory } = input;
  const cluster = await resolveCluster(clusterId);
  const node = await hostOf(cluster, input);
  const problem = directoryProblem(directory);
  if (problem || !node) {
    const text = problem ?? { en: 'Choose a host that is listed in Deck.', zh: '请选择 Deck 中已有的主机。' };
    throw new AppError('RESTORE-POINT-SEARCH', {
      ...text,
      fields: { [problem ? 'directory' : 'hostId']: text },
    });
  }
  const destroyed = await destroyedIds();
  const began = performance.now();
  return withHost(node.hostId, async (conn) => {
    const { paths, unsearched } = await searchPoints(conn, directory, options);
    const unreadable = unsearched.map(({ path }) => path);
    const found: FoundPoints = {
      added: 0,
      known: 0,
      moved: [],
      unreadable,
      problems: unsearched,
      more: false,
    };
    const deadHosts = new Set<string>();
    const places = new Map<string, Place>();
    for (const path of paths) {
      const id = posix.basename(path);
      if (!PointId.safeParse(id).success || !path.endsWith(`/points/${id}`)) continue;
      const here = { hostId: node.hostId, path };
      // A destroyed cluster hands its restore points to the cluster that finds them.
      const known = await db().restorePoint.findFirst({ where: { id, clusterId: { notIn: destroyed } } });
      if (known?.hostId === node.hostId && posix.normalize(known.path) === posix.normalize(path)) {
        found.known++;
        continue;
      }
      found.more = performance.now() - began > BUDGET_MS;
      if (found.more) break;
      try {
        // An identity from an earlier use of this path says nothing about the disk that is there now.
        if (!(await expectedIn(directoryOf(here)))) await setIdentity(directoryOf(here), undefined);
        if (known) {
          if (await hasMoved(conn, path, known, deadHosts)) {
            const holder = await hostOf(await resolveCluster(known.clusterId), { ...input, ...here });
            const to = { ...here, nodeAlias: (holder ?? node).alias };
            found.moved.push({ id, cluster: await relink(known, to, actor) });
            const place = placeOf({ ...known, ...to });
            places.set(placeKey(place), place);
          }
          found.known++;
          continue;
        }
        const columns = columnsFrom(
          (await readWhole(conn, `${path}/${MANIFEST_FILE}`, options)).toString('utf8'),
        );
        await db().$transaction(async (tx) => {
          await tx.restorePoint.deleteMany({ where: { id, clusterId: { in: destroyed } } });
          await tx.restorePoint.create({
            data: {
              ...columns,
              id,
              clusterId,
              path,
              nodeAlias: node.alias,
              hostId: node.hostId,
              checkedAt: new Date(0),
            },
          });
          // Deck has not read its files, so it is not verified until a new pass of the scrub has.
          await tx.scrubCursor.deleteMany({
            where: { place: placeKey(placeOf({ clusterId, path, hostId: node.hostId })) },
          });
          const entry = { ...about('cluster', clusterId, cluster.name), details: { point: id, dir: path } };
          await writeAudit(tx, actor, { action: 'restore-point.create', ...entry });
        });
        found.added++;
      } catch (error) {
        if (!isAppError(error) || !OF_ONE_POINT.includes(error.code)) throw error;
        found.unreadable.push(path);
        found.problems.push({
          path,
          message: error.text,
          remedy: error.detail.remedy,
          seen: error.detail.seen ?? '',
        });
      }
    }
    await Promise.all([...places.values()].map((place) => examineSoon(place)));
    return found;
  });
}

/** Returns every host that can be searched, those with the cluster's data nodes first. */
export async function searchableHosts(clusterId: string): Promise<{ id: string; name: string }[]> {
  const nodes = dataHoldersOf(await resolveCluster(clusterId));
  const hosts = await db().host.findMany({
    select: { id: true, name: true, address: true },
    orderBy: { name: 'asc' },
  });
  const isOwn = (id: string) => Number(nodes.some(({ hostId }) => hostId === id));
  return hosts
    .map(({ id, name, address }) => ({ id, name: name === address ? name : `${name} (${address})` }))
    .sort((a, b) => isOwn(b.id) - isOwn(a.id));
}
