import { posix } from 'node:path';
import { kindWords, type LocatedKind, locatedKinds } from '@/lib/cluster/backup-files/kinds';
import type { Remote } from '@/lib/cluster/backup-files/list-links';
import { BackupItem, META_FILES } from '@/lib/cluster/backup-files/manifest';
import {
  candidatesOf,
  chooseItems,
  isAlone,
  type Settings,
  volumesOf,
} from '@/lib/cluster/backup-files/server-items';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { nameDirectory, tableData } from './missing-metadata';
import { hasTableFiles, look, newerThan, type Seen, search } from './search-host';

/** What is known about a node's paths before its host is searched. */
export interface Clues {
  /** From its config file and its command line. */
  configured: Settings;
  /** From the running node. Absent if it did not answer. */
  reported?: Settings | undefined;
  /** From an administrator. */
  named?: Partial<Record<LocatedKind, string>>;
  ha?: boolean;
  hasDatabases?: boolean | undefined;
  /** Deck has seen the node run. */
  hasRun?: boolean;
  /** The directories that the installation's nodes write to. */
  written?: string[];
  /** The parts of the backup to restore. Their directories may be lost by now. */
  restoring?: BackupItem[] | undefined;
}

type Place = Seen<BackupItem>;

interface Scene extends Clues {
  remote: Remote;
  node: NodeArgs;
  settings: Settings;
  /** The documented places. */
  places: Place[];
  /** Those of them that follow from `settings`. */
  likely: Place[];
}

const NAMES: Record<LocatedKind, string[]> = {
  dfsMeta: META_FILES,
  raft: ['raftWAL*'],
  chunkMeta: ['editlog.*'],
  sysmgmt: ['*.meta'],
};

const withFiles = (places: Place[]): Place[] => places.filter(({ filled }) => filled);
const distinct = (places: Place[]): Place[] =>
  places.filter(
    ({ part, filled }, at) =>
      places.findIndex((each) => each.part.path === part.path || (filled && each.filled === filled)) === at,
  );

const settingOf = (kind: LocatedKind, { dfsMetaDir, chunkMetaDir, volumes }: Settings): string | undefined =>
  ({ dfsMeta: dfsMetaDir, chunkMeta: chunkMetaDir || volumes, raft: '', sysmgmt: '' })[kind];

function ambiguous({ node: { alias } }: Scene, kind: LocatedKind, places: Pick<Place, 'filled'>[]): AppError {
  return new AppError('BACKUP-METADATA-AMBIGUOUS', {
    en: `Deck cannot tell which of several directories holds the ${kindWords[kind].en} of ${alias}.`,
    zh: `Deck 无法确定 ${alias} 的元数据（${kindWords[kind].zh}）位于多个目录中的哪一个。`,
    seen: places.map(({ filled }) => `${alias} ${kind}: ${filled}`).join('\n'),
    remedy: nameDirectory,
  });
}

/** Takes a shared directory's files whatever their names, unless the binaries are among them. */
function loosened({ node }: Scene, item: BackupItem): BackupItem {
  const { programs, work } = pathsOf(node);
  return item.only && ![node.dir, programs, work].includes(item.path) ? { ...item, loose: true } : item;
}

/** Looks at undocumented directories. One that may hold other things is never taken whole, or a restore would move them. */
async function lookAt(scene: Scene, kind: LocatedKind, paths: string[]): Promise<Place[]> {
  const { remote, node, settings, written = [], named } = scene;
  const { alias } = node;
  const { data, programs, config } = pathsOf(node);
  const own = [`${data}/${alias}`, programs, config, ...volumesOf(node, settings)];
  const items = paths.map((path): BackupItem => ({ key: `${alias}.${kind}`, kind, alias, path }));
  const parts = (await look(remote, items)).map(({ part, hasSubdirectories }) => {
    const isShared =
      own.some((each) => isWithin(each, part.path)) ||
      written.some((each) => each.startsWith(`${part.path}/`)) ||
      (hasSubdirectories && part.path !== named?.[kind]);
    return isShared ? loosened(scene, { ...part, only: NAMES[kind] }) : part;
  });
  return look(remote, parts);
}

/** Returns the directories below which a part may lie. A node that is configured to keep it elsewhere has left its home. */
function rootsOf({ node, configured, settings, likely }: Scene, kind: LocatedKind): string[] {
  const { data } = pathsOf(node);
  const home = `${data}/${node.alias}`;
  const stores = likely.flatMap(({ part }) => (part.kind === 'chunkMeta' ? posix.dirname(part.path) : []));
  // Above its home are the directories of other nodes.
  const own =
    kind === 'chunkMeta' && settingOf(kind, settings) ? stores.filter((dir) => !isWithin(data, dir)) : [];
  return [...own, ...(settingOf(kind, configured) ? [] : [home])];
}

/** Returns where one kind of part is, the places with files first. Never empty. */
async function find(scene: Scene, kind: LocatedKind): Promise<Place[]> {
  const { remote, node, settings, restoring, ha } = scene;
  const named = scene.named?.[kind];
  if (named) {
    // The setting chunkMetaDir names the parent, so people will too.
    const below = kind === 'chunkMeta' ? await search(remote, kind, [named]) : [];
    return lookAt(scene, kind, below.length === 1 ? below : [named]);
  }
  const places = scene.places.filter(({ part }) => part.kind === kind);
  const likely = scene.likely.filter(({ part }) => part.kind === kind);
  const value = settingOf(kind, settings);
  const expected = distinct(withFiles(likely));
  if (value && !value.startsWith('/') && expected.length > 1 && !restoring)
    throw ambiguous(scene, kind, expected);
  if (kind === 'sysmgmt' && !holdsMetadata(node)) return places.slice(0, 1);
  if (value && expected.length > 0) return expected.slice(0, 1);
  // Without its word, a cluster's controller may use any of its documented places, so all are taken.
  const takesAll = kind === 'dfsMeta' && !isAlone(node);
  let found = distinct(withFiles(places));
  if (found.length === 0) {
    const flat = takesAll && !ha && !scene.configured.dfsMetaDir ? [pathsOf(node).data] : [];
    const hits = await search(remote, kind, rootsOf(scene, kind), flat);
    found = distinct(withFiles(await lookAt(scene, kind, hits)));
    if (found.length > 1 && !takesAll && !restoring) throw ambiguous(scene, kind, found);
  }
  const existing = places.filter(({ exists }) => exists);
  const told = value && kind === 'dfsMeta' ? likely.filter(({ exists }) => exists) : [];
  const unnamed = await look(
    remote,
    told.slice(0, 1).map(({ part }) => loosened(scene, part)),
  );
  const all = distinct([...found, ...unnamed, ...existing]);
  // A path that the node reports may exist only inside its container.
  const fallback = settingOf(kind, scene.configured)
    ? places
    : places.slice(scene.reported ? likely.length : 0);
  return all.length === 0 ? fallback.slice(0, 1) : all.slice(0, takesAll ? undefined : 1);
}

/** Returns the other directories in which the node may keep a part that neither it nor a setting has named. */
async function rivalsOf(scene: Scene, kind: LocatedKind, { part }: Place): Promise<string[]> {
  const { remote, node, settings, named } = scene;
  if (kind === 'sysmgmt') return [];
  const documented = withFiles(scene.places).flatMap((each) =>
    each.part.kind === kind && !each.part.only ? each.part.path : [],
  );
  const known = named?.[kind] ? documented : [];
  // An installation has one controller, but may have several standalone servers.
  if (kind === 'dfsMeta')
    return settings.dfsMetaDir || isAlone(node)
      ? known
      : [...known, ...(await search(remote, kind, [pathsOf(node).data]))];
  if (part.only) return known;
  const parent = posix.dirname(part.path);
  const beside =
    named?.[kind] && !isWithin(parent, pathsOf(node).data) ? [] : await search(remote, kind, [parent]);
  return [...known, ...beside.filter((each) => posix.dirname(each) === parent)];
}

/** A directory with the right files may be a leftover, or have been named by mistake. */
async function requireInUse(scene: Scene, kind: LocatedKind, own: Place[]): Promise<void> {
  const named = scene.named?.[kind];
  if (named && volumesOf(scene.node, scene.settings).some((volume) => isWithin(named, `${volume}/CHUNKS`)))
    throw tableData(scene.node.alias, named);
  const filled = withFiles(own);
  if (scene.restoring || !filled[0]) return;
  let newer = [...new Set(await rivalsOf(scene, kind, filled[0]))].filter(
    (path) => !own.some(({ part }) => part.path === path),
  );
  for (const { part } of filled) newer = await newerThan(scene.remote, kind, part, newer);
  if (newer.length > 0) throw ambiguous(scene, kind, [...filled, ...newer.map((path) => ({ filled: path }))]);
}

/** Returns whether the node must have files in a part in which none were found. */
async function mustHave(scene: Scene, kind: LocatedKind, found: Place[][], own: Place[]): Promise<boolean> {
  const { remote, node, settings, reported, hasDatabases, ha } = scene;
  const exists = own.some((each) => each.exists);
  const hasRun =
    reported !== undefined ||
    scene.hasRun ||
    scene.places.some((each) => each.part.kind === 'sysmgmt' && each.exists);
  if (scene.named?.[kind]) {
    // Naming an empty directory says that the node has written nothing yet.
    const isBelied = withFiles(scene.places).some(({ part }) => part.kind === kind);
    if (!exists || isBelied || (kind === 'chunkMeta' && hasDatabases !== false)) return true;
    if (kind === 'sysmgmt') return false;
  }
  // A Raft group's log holds the accounts, and the catalogue until the first checkpoint.
  if (kind === 'sysmgmt') return holdsMetadata(node) && !ha && reported !== undefined;
  if (kind === 'raft') return Boolean(hasRun);
  if (kind === 'dfsMeta' && !holdsData(node)) {
    const mayBeEmpty = ha && (exists || !scene.configured.dfsMetaDir);
    return Boolean(hasRun) && !mayBeEmpty && hasDatabases !== false;
  }
  if (await hasTableFiles(remote, node, settings, hasDatabases)) return true;
  if (kind === 'chunkMeta' && !exists && reported) return true;
  if (!isAlone(node)) return !exists && Boolean(hasRun) && hasDatabases !== false;
  // If nothing is where Deck expects it, only the server can say that it is empty.
  return hasDatabases ?? !withFiles(found.flat()).some(({ part }) => part.kind !== 'sysmgmt');
}

/** Returns the backup's parts at whose paths the node would look for them after a restore. */
function stillFitting(scene: Scene, found: Place[]): BackupItem[] {
  const { node, places, restoring = [] } = scene;
  const fits = ({ kind, key, path, alias }: BackupItem): boolean => {
    const located = locatedKinds.find((each) => each === kind);
    if (!located) return places.some(({ part }) => part.key === key && part.path === path);
    const now = found.filter(({ part }) => part.kind === kind);
    const isLost =
      withFiles(now).length === 0 && rootsOf(scene, located).some((root) => isWithin(path, root));
    return (
      alias === node.alias &&
      (isLost || [...places, ...now].some(({ part }) => part.kind === kind && part.path === path))
    );
  };
  return restoring
    .filter((item) => !('linkOf' in item) && fits(item))
    .map((item) => BackupItem.omit({ required: true }).parse(item));
}

/**
 * Returns a node's parts at the paths where its host has them, and marks those that the backup must hold. Before a
 * restore none is required, because the metadata may be lost. Throws BACKUP-METADATA-AMBIGUOUS.
 */
export async function locateMetadata(remote: Remote, node: NodeArgs, clues: Clues): Promise<BackupItem[]> {
  const { configured, reported, restoring, ha } = clues;
  // After a restore, the node starts with its file's settings.
  const settings = restoring ? { ...reported, ...configured } : { ...configured, ...reported };
  const likely = candidatesOf(node, settings, ha);
  const candidates = [...likely, ...candidatesOf(node, configured, ha)];
  const places = await look(remote, candidates);
  const scene: Scene = { ...clues, remote, node, settings, places, likely: places.slice(0, likely.length) };
  const kinds = locatedKinds.filter((kind) => likely.some((item) => item.kind === kind));
  const found: Place[][] = [];
  for (const kind of kinds) found.push(await find(scene, kind));
  const items = restoring ? stillFitting(scene, found.flat()) : [];
  for (const [at, kind] of kinds.entries()) {
    const own = found[at] ?? [];
    await requireInUse(scene, kind, own);
    const isMissing = !restoring && !own[0]?.filled && (await mustHave(scene, kind, found, own));
    for (const [number, { part, filled }] of own.slice(0, restoring ? 1 : undefined).entries()) {
      // In a user's directory, files of other names are not the node's. Nor may a stray file pass for a missing part.
      const isOwn = filled ? isWithin(part.path, pathsOf(node).data) : !isMissing;
      const required = filled ? kind !== 'sysmgmt' || holdsMetadata(node) : isMissing && number === 0;
      items.push({
        ...(isOwn ? loosened(scene, part) : part),
        key: `${part.key}${number ? number + 1 : ''}`,
        ...(required && !restoring && { required }),
      });
    }
  }
  return chooseItems(candidates, [...items, ...withFiles(places).map(({ part }) => part)]);
}
