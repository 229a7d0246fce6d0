// Decides on the host, for the review and again before anything moves, which files are the cluster's alone.
import 'server-only';
import { posix } from 'node:path';
import { readProject, servicesOf } from '@/lib/cluster/installations/containers/project';
import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type OwnNames, ownNames, type Site, USUAL_PROGRAMS } from '@/lib/cluster/storage/own-names';
import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { findUses } from '@/lib/safety/deletion/find-uses';
import { backupsOn, sameServer } from '@/lib/safety/deletion/known-paths';
import { walkLimit } from '@/lib/safety/deletion/records';
import { shippedFiles } from '../custom-files/shipped';
import { notInspected } from './findings';
import { changedCopiesCommands } from './old-copies';
import { lister, mountPoints, records } from './on-host';
import { type Item, isFixed, type Place, type Reason, spentLinks, type Terrain, walk } from './walk';

export const needsRoot = (sites: Site[]): boolean => sites.some(({ project }) => project);

/** Returns the sites that have this cluster's marker. Deck touches no others. */
export async function ownSites<S extends { dir: string }>(ctx: HostContext, sites: S[]): Promise<S[]> {
  const own: S[] = [];
  for (const site of sites) {
    const found = await inspectDirectory(ctx, site.dir);
    if (found.kind === 'marked' && found.marker.cluster.id === ctx.clusterId) own.push(site);
  }
  return own;
}

/** Returns the files of every package that the cluster has had. */
async function packageNames(ctx: HostContext, sites: Site[]): Promise<string[]> {
  const { packageId, upgrades } = await db().cluster.findUniqueOrThrow({
    where: { id: ctx.clusterId },
    select: { packageId: true, upgrades: { select: { fromPackageId: true, toPackageId: true } } },
  });
  const zips = sites.map(({ dir }) => shell`${ownPathsOf(dir).staging}/*.zip`).join(' ');
  const names = await records(ctx, false, [`for z in ${zips}; do unzip -Z1 "$z"; done | tr '\\n' '\\0'`]);
  for (const id of new Set([packageId, ...upgrades.flatMap((each) => Object.values(each))])) {
    const files = id ? await shippedFiles(id).catch(() => undefined) : undefined;
    for (const name of files?.keys() ?? []) names.push(`server/${name}`);
  }
  const listed = names.includes('server/dolphindb') ? names : USUAL_PROGRAMS;
  const made = ['dolphindb.lic*', '*.deck-*', 'clusterDemo/data/', 'clusterDemo/log/'];
  // A directory of the package does not make its content the package's.
  return [...new Set([...listed, ...made.map((name) => `server/${name}`)])].map((name) =>
    name.replace(/\/$/, '/.'),
  );
}

/** The project's files stay if they also define a user's services. */
async function projectNames(ctx: HostContext, site: Site): Promise<string[]> {
  const project = await readProject(ctx, site.project ?? site.dir);
  const isShared = Object.keys(project.services).length > servicesOf(project, site).length;
  return ['dolphindb.lic*', '.env.before-*', ...(isShared ? [] : ['compose.yaml', '.env'])];
}

async function resolver(ctx: HostContext, root: boolean, paths: string[]): Promise<(path: string) => string> {
  const all = [...new Set(paths)].filter((path) => path && !path.includes('\0'));
  const lines = all.map((path) => shell`readlink -mz -- ${path} || printf '%s\\0' ${path}`);
  const found = await records(ctx, root, lines);
  return (path) => found[all.indexOf(path)] || path;
}

const linkSearches = ({ written }: Site): string[] =>
  written.flatMap(({ path, movedTo: to }) =>
    to ? shell`find ${path} -maxdepth 1 '(' -lname ${to} -o -lname ${`${to}/*`} ')' -print0` : [],
  );

/** Finds backups that Deck has no record of, inside directories that would move as a whole. */
async function strayBackups(ctx: HostContext, root: boolean, items: Item[]): Promise<string[]> {
  const paths = items.flatMap(({ path, stays }) => (stays ? [] : path));
  if (paths.length === 0) return [];
  const found = await records(
    ctx,
    root,
    [
      shell`checked find ${paths} -xdev -maxdepth 9 '(' -path '*/CHUNKS/*/*/*/*/*' -o ${OF_FILE_SYSTEM} ')' -prune -o '(' -name .deck-directory -o -name _metaData.bin ')' -print0`,
    ],
    walkLimit(ctx),
  );
  return found.map((file) => posix.resolve(file, file.endsWith('.bin') ? '../..' : '..'));
}

/** Adds what only a walk through the items can find. Returns false if a review has left that to the run. */
async function keepStrays(
  ctx: HostContext,
  root: boolean,
  items: Item[],
  kept: Terrain['kept'],
): Promise<boolean> {
  const changed = changedCopiesCommands(items).map((command) => `checked ${command}`);
  try {
    for (const path of await records(ctx, root, changed, walkLimit(ctx))) kept.set(path, 'foreign');
    for (const path of await strayBackups(ctx, root, items)) kept.set(path, 'backup');
    return true;
  } catch (error) {
    if (!isAppError(error) || error.code !== 'SSH-TIMEOUT' || ctx.runId) throw error;
    return false;
  }
}

/** Directories can be nested or reached twice, so one walk may call foreign what another has sorted. */
function tidy(found: Item[], terrain: Terrain): Item[] {
  const all = [...groupBy(found, ({ path }) => path).values()].flatMap(
    (same) => same.find(({ root }) => root) ?? same.slice(0, 1),
  );
  const moved = all.filter(({ root }) => root);
  const backups = [...terrain.kept].flatMap(([path, why]) => (why === 'backup' ? path : []));
  return all
    .filter(
      ({ path }) => !isFixed(posix.basename(path)) && !moved.some((top) => path.startsWith(`${top.path}/`)),
    )
    .filter(({ path, stays }) => stays !== 'foreign' || !moved.some((each) => isWithin(each.path, path)))
    .map(
      (item): Item =>
        item.stays === 'foreign' && backups.some((path) => isWithin(path, item.path))
          ? { ...item, stays: 'backup' }
          : item,
    )
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

interface Survey {
  items: Item[];
  running: NodeArgs[];
  real(path: string): string;
  /** The run may find more that must stay. */
  isCutShort: boolean;
}

/** Changes nothing. The sites must be the cluster's own. */
export async function survey(ctx: HostContext, hostId: string, sites: Site[]): Promise<Survey> {
  const root = needsRoot(sites);
  const hostIds = await sameServer(hostId);
  const running = await runningNodes(ctx, sites);
  const backups = [
    ...(await backupsOn(hostIds)),
    ...sites.flatMap(({ dir }) =>
      ['backups', 'table-backups'].map((name) => `${ownPathsOf(dir).staging}/${name}`),
    ),
    ...sites.flatMap(({ written }) =>
      written.flatMap(({ name, path }) => (name === 'TDEKeyDir' ? path : [])),
    ),
  ];
  const own = sites.flatMap(ownNames);
  const frames = sites.flatMap((site) => [site.dir, pathsOf(site).programs]);
  const binaries = sites.map((site) => pathsOf(site).binary);
  const real = await resolver(ctx, root, [...backups, ...frames, ...binaries, ...own.map(({ dir }) => dir)]);

  const siteOf = ({ dir }: OwnNames): Site | undefined => sites.findLast((site) => isWithin(dir, site.dir));
  const places = [...groupBy(own, (each) => real(siteOf(each)?.dir ?? each.dir))].map(([dir, same]) => ({
    dir,
    root: dir,
    names: same.flatMap((each) =>
      each.names.map((name) => posix.join(posix.relative(siteOf(each)?.dir ?? each.dir, each.dir), name)),
    ),
    programs: [] as Place['programs'],
    isCommon: same.every(({ isCommon }) => isCommon),
  }));
  const kept = new Map<string, Reason>(backups.map((path) => [real(path), 'backup']));
  for (const dir of frames) kept.delete(real(dir));
  const shipped = root ? [] : await packageNames(ctx, sites);
  const placeOf = (site: Site): Place | undefined => places.find(({ dir }) => dir === real(site.dir));
  for (const site of sites) {
    const place = placeOf(site);
    if (place) place.programs = site.project ? await projectNames(ctx, site) : shipped;
  }
  const terrain: Terrain = {
    kept,
    mounts: await mountPoints(ctx),
    ownLinks: await records(ctx, root, sites.flatMap(linkSearches)),
    list: lister(ctx, root),
    resolve: async (link) => (await resolver(ctx, root, [link]))(link),
  };
  const walkOne = async (place: (typeof places)[number]): Promise<Item[]> =>
    (await walk(terrain, place)).filter(
      ({ path, stays }) => !stays || stays === 'backup' || path.includes('.deck-moved-') || !place.isCommon,
    );
  const walkAll = async (): Promise<Item[]> => (await Promise.all(places.map(walkOne))).flat();
  const roots = (await walkAll()).flatMap((item) => item.root ?? []);
  const { uses, doubts, isCutShort } = await findUses(ctx, {
    hostId,
    dirs: [...new Set([...roots, ...binaries.map(real)])],
    except: { aliases: 'all', pids: running.map(({ process }) => process.pid) },
    isReversible: true,
  });
  if (doubts[0]) throw notInspected(doubts[0]);
  // The cluster's own disks and containers are mounts too. Any that is left blocks the deletion.
  for (const { path, kind } of uses)
    if ((kind === 'path' || kind === 'file') && !kept.has(path)) kept.set(path, 'shared');
  // A server that has its home among the binaries does not use the nodes' directories below them.
  for (const dir of frames) kept.delete(real(dir));
  for (const site of sites) {
    const place = placeOf(site);
    if (place && !site.project && kept.has(real(pathsOf(site).binary))) place.programs = [];
  }
  const isComplete = await keepStrays(ctx, root, await walkAll(), kept);
  terrain.ownLinks = await spentLinks(terrain, places);
  return {
    items: tidy(await walkAll(), terrain),
    running: running.map(({ node }) => node),
    real,
    isCutShort: isCutShort || !isComplete,
  };
}
