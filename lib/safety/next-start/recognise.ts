// Recognises a node's data by what Deck saw in its directories. Pure.
import type { Contents, DataDirectory, SeenFile } from '@/lib/cluster/records/node-data';
import { type Candidates, holdsChunks, isVolume } from '@/lib/cluster/storage/directories';
import { isSameDirectory, likenessOf } from './identity';
import { type Listing, sampleOf } from './listing';

export type DataCondition = 'same' | 'stale' | 'missing';

/** What a node would find of one directory that Deck remembers. */
export interface Match {
  known: DataDirectory;
  verdict: DataCondition;
  /** Where it would look. Absent if its settings no longer name such a directory. */
  at?: DataDirectory | undefined;
  /** It is `stale` only because nothing proves that the copy is complete. */
  isUnproven?: true;
  /** Why Deck could not read the directory. The verdict then only errs on the safe side. */
  unread?: string[];
}

const newest = ({ files }: Contents): number => Math.max(0, ...files.map(([, , modified]) => modified));
const bytes = (files: SeenFile[]): number => files.reduce((sum, [, size]) => sum + size, 0);

/** A server removes or empties a metadata file only after it has written another, such as a checkpoint. */
function lostMetadata(was: Contents, now: Contents): boolean {
  const sizes = new Map(now.files.map(([name, size]) => [name, size]));
  const lost = was.files
    .filter(
      ([name, size]) =>
        !/tmp|old|part|bak/i.test(name) && (!sizes.has(name) || (size > 0 && sizes.get(name) === 0)),
    )
    .map(([name]) => name);
  const known = new Set(was.files.map(String));
  return lost.length > 0 && now.files.every((file) => lost.includes(file[0]) || known.has(String(file)));
}

/**
 * The node may have run since Deck looked, so files may have come, grown or gone. They never get older. `isInUse`: the
 * process that Deck saw then still runs, which vouches for a directory that the host cannot identify for certain.
 */
function verdictOn(dir: DataDirectory, now: Contents | undefined, isInUse = false): DataCondition {
  const { essential, contents: was } = dir;
  if (!now) return 'missing';
  if (!was?.files.length) return 'same';
  const isOriginal = isSameDirectory(was, now);
  const isCertain = isInUse ? isOriginal : likenessOf(was, now) === 'proven';
  if (!essential && !was.final && likenessOf(was, now) !== 'other') return 'same';
  if (now.files.length === 0) return 'missing';
  if (!essential) return 'same';
  if (isOriginal && !holdsChunks(dir) && lostMetadata(was, now)) return 'missing';
  const present = new Map(now.files.map((file) => [file[0], file]));
  const kept = was.files.filter(([name]) => present.has(name));
  const keptNow = kept.flatMap(([name]): SeenFile[] => [present.get(name) ?? [name, 0, 0]]);
  if (kept.some(([, , modified], at) => (keptNow[at]?.[2] ?? 0) < modified)) return 'stale';
  if (kept.length === 0 && !isCertain) return 'missing';
  // Metadata files shrink and go at every checkpoint.
  if ((holdsChunks(dir) ? isCertain : isOriginal) && !was.final) return 'same';
  const lacksFiles = kept.length < was.files.length && newest(now) <= newest(was);
  return lacksFiles || bytes(keptNow) < bytes(kept) ? 'stale' : 'same';
}

/** Chunks also go when a database is dropped, but then their metadata changes. */
function wasDropped(dir: DataDirectory, all: DataDirectory[], list: Listing): boolean {
  const changed = (meta: DataDirectory): boolean => {
    const was = meta.contents;
    const now = list(meta);
    return (
      !!was &&
      !!now &&
      isSameDirectory(was, now) &&
      (newest(now) > newest(was) || bytes(sampleOf(now).files) > bytes(was.files))
    );
  };
  return holdsChunks(dir) && all.some((each) => each.parameter === 'chunkMetaDir' && changed(each));
}

const METADATA = ['dfsMetaDir', 'chunkMetaDir', 'raft', 'TSDBMeta', 'PKEYMetaLogDir', 'TDEKeyDir'];

const seenAt = ({ lostAt: _, ...dir }: DataDirectory, now: Contents, final: boolean): DataDirectory => ({
  ...dir,
  essential:
    isVolume(dir) || ((holdsChunks(dir) || METADATA.includes(dir.parameter)) && now.files.length > 0),
  contents: { ...sampleOf(now), ...(final && { final }) },
});

/** Updates the samples of the directories that are still in place. One that has lost files keeps its sample. */
export function refreshed(
  known: DataDirectory[],
  list: Listing,
  isStopped: boolean,
  isSameProcess = false,
): DataDirectory[] {
  return known.map((dir) => {
    const now = list(dir);
    if (!now || !dir.contents || !isSameDirectory(dir.contents, now)) return dir;
    const was = isStopped ? dir : { ...dir, contents: { ...dir.contents, final: false } };
    const verdict = verdictOn(was, now, isSameProcess);
    const isCertain = isSameProcess || likenessOf(dir.contents, now) === 'proven';
    return verdict === 'same' || (verdict === 'missing' && isCertain && wasDropped(dir, known, list))
      ? seenAt(dir, now, isStopped)
      : dir;
  });
}

const RANK: DataCondition[] = ['same', 'stale', 'missing'];

/** Looks for each remembered directory among those that a node uses. */
export function matches(all: DataDirectory[], used: Candidates[], list: Listing): Match[] {
  return all.flatMap((known): Match[] => {
    const others = all.filter((each) => each !== known && each.parameter === known.parameter);
    const isOriginal = (at: DataDirectory): boolean => isSameDirectory(list(at), known.contents);
    const found = used
      .flat()
      .filter((at) => at.parameter === known.parameter)
      .filter(
        (at) =>
          isOriginal(at) ||
          at.path === known.path ||
          !others.some(({ contents }) => isSameDirectory(contents, list(at))),
      )
      .map((at) => ({ known, at, verdict: verdictOn(known, list(at)) }));
    const rank = ({ at, verdict }: (typeof found)[number]): number =>
      RANK.indexOf(verdict) * 4 + (isOriginal(at) ? 0 : 2) + (at.path === known.path ? 0 : 1);
    const best: Match = found.toSorted((a, b) => rank(a) - rank(b))[0] ?? { known, verdict: 'missing' };
    // Nothing is lost with an empty directory. But a running node may still fill its redo logs and metadata, and a missing one means a missing disk.
    const mayFill = /redo|meta/i.test(known.parameter) && !known.contents?.final;
    const isLeft = best.verdict !== 'same' && best.at?.path !== known.path;
    return isLeft && !known.contents?.files.length && !mayFill ? [] : [best];
  });
}

/** A sample from before the node stopped cannot vouch for a copy that has taken the original's place. */
export function requiringProof(match: Match, list: Listing): Match {
  const { known, at, verdict } = match;
  const was = known.contents;
  const now = at && list(at);
  if (verdict !== 'same' || !known.essential || !was || was.final || !now?.files.length) return match;
  const isComparable = isSameDirectory(list(known), was);
  return isComparable || likenessOf(was, now) !== 'other'
    ? match
    : { ...match, verdict: 'stale', isUnproven: true };
}

/** Tells a volume that the node has written to from one that was only put in the place of the lost one. */
function wasWritten({ contents: now }: DataDirectory, { contents: was, lostAt = 0 }: DataDirectory): boolean {
  if (!now || !was) return true;
  const isAllNew = was.files.length > 0 && now.files.every(([, , modified]) => modified > newest(was));
  return isAllNew || newest(now) > lostAt;
}

/** The process that uses the directories. Whatever it lacks now, it has lacked `since` this time on its host. */
interface Running {
  isSameProcess: boolean;
  since: number;
}

/** Returns the directories that a node starts with: those that were recognised, at their present paths. */
export function recognised(found: Match[], list: Listing): DataDirectory[] {
  return found.flatMap(({ at, verdict }) => {
    const now = at && verdict === 'same' && list(at);
    return at && now ? [seenAt(at, now, false)] : [];
  });
}

/**
 * Returns the directories of a running node. If it runs without data that it had, Deck keeps remembering that data,
 * so that going back to it counts as a repair. Of the new directories, only those with table data count then.
 */
export function learned(
  known: DataDirectory[],
  used: Candidates[],
  list: Listing,
  { isSameProcess, since }: Running,
): DataDirectory[] {
  const hasFiles = (dir: DataDirectory): boolean => Boolean(list(dir)?.files.length);
  const present = used.flatMap((candidates) => {
    const dir =
      candidates.find((each) => (each.only || each.optional) && hasFiles(each)) ??
      candidates.find((each) => !each.optional && list(each));
    const now = dir && list(dir);
    return dir && now ? [seenAt(dir, now, false)] : [];
  });
  const found = matches(known, used, list).map((each) => (isSameProcess ? requiringProof(each, list) : each));
  const lost = found
    .filter(({ verdict }) => verdict !== 'same')
    .map((each) => ({ lostAt: since, ...each.known }));
  if (!lost.some(({ essential }) => essential)) return present;
  const kept = [...lost, ...recognised(found, list)];
  const isNew = (dir: DataDirectory): boolean =>
    !kept.some((each) => isSameDirectory(each.contents, dir.contents)) &&
    lost.every((each) => each.path !== dir.path || wasWritten(dir, each));
  return [...kept, ...present.filter((dir) => holdsChunks(dir) && hasFiles(dir) && isNew(dir))];
}

/** Returns the volumes whose data a node had, and was last seen running without. */
export const lostVolumes = (directories: DataDirectory[]): DataDirectory[] =>
  directories.filter((dir) => holdsChunks(dir) && dir.lostAt !== undefined);
