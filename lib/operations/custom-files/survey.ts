import 'server-only';
import { posix } from 'node:path';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { isNoRoot } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import { quote } from '@/lib/core/commands/quote';
import { type CopyFilesArgs, destinationOf, isProtected, replaces, writableTest } from './copy-files';
import { ITEM_BYTES, type Item, isForeign, itemsOf } from './items';
import { type Entry, type FileSet, hashFiles, listSet, pathText, type Remote } from './listing';
import { HASHED_BYTES, type ShippedFiles } from './shipped';
import {
  type Arrival,
  CERTIFICATE,
  type Layout,
  ownPaths,
  programSources,
  type Wanted,
  wantedBy,
} from './sources';

export interface SurveyInput {
  target: ResolvedInstallation;
  /** The run will unpack it. */
  fresh: boolean;
  arrivals: Arrival[];
  before: Layout;
  after: Layout;
  /** Absent for a package that hosts download. */
  shipped?: ShippedFiles | undefined;
  remote(hostId: string): Remote;
}

/** What an installation will receive. Paths on other hosts start with their address. */
export interface Survey {
  hostId: string;
  address: string;
  args: CopyFilesArgs;
  copied: { path: string; files: number; bytes: number }[];
  /** `copied` also has the package's own files, because Deck has no zip to compare with. */
  isUncompared: boolean;
  /** Too large, another node's data, or unreadable. */
  leftOut: string[];
  /** Files that exist on the receiving host with different content. */
  kept: string[];
  /** Settings whose file does not exist on the source host. */
  missing: string[];
  /** Directories on the receiving host that Deck cannot write to. */
  closed: string[];
  /** A new node gets the HTTPS certificate of another one. */
  sharesCertificate: boolean;
}

async function kindsOf({ conn, ...options }: Remote, paths: string[]): Promise<Map<string, string>> {
  const test = 'if [ -f "$p" ]; then echo file; elif [ -d "$p" ]; then echo directory; else echo none; fi';
  const command = `for p in ${paths.map(quote).join(' ')}; do ${test}; done`;
  const lines = (await conn.exec(command, { ...options, label: 'find configured files' })).stdout.split('\n');
  return new Map(paths.map((path, at) => [path, lines[at] ?? 'none']));
}

async function locate(input: SurveyInput, wanted: Wanted[]) {
  const kinds = new Map<string, Map<string, string>>();
  for (const hostId of new Set(wanted.map(({ source }) => source.hostId))) {
    const own = wanted.filter(({ source }) => source.hostId === hostId);
    const paths = new Set(own.flatMap(({ places }) => places.map(({ from }) => from)));
    kinds.set(hostId, await kindsOf(input.remote(hostId), [...paths]));
  }
  return wanted.map((each) => {
    const counts = each.isGuess ? ['file'] : ['file', 'directory'];
    const kindOf = (path: string) => kinds.get(each.source.hostId)?.get(path) ?? 'none';
    return { ...each, place: each.places.find(({ from }) => counts.includes(kindOf(from))) };
  });
}

async function setsOf(input: SurveyInput) {
  const { target, arrivals, before, after } = input;
  const setFrom = (source: ResolvedInstallation, from: string, to: string): FileSet => ({
    hostId: source.hostId,
    address: source.address,
    from,
    to,
    skip: before.installations.flatMap((at) => (at.hostId === source.hostId ? ownPaths(at, before) : [])),
  });
  const whole = programSources(target, arrivals).map((source) => ({
    source,
    set: setFrom(source, pathsOf(source).programs, pathsOf(target).programs),
  }));
  const found = await locate(
    input,
    arrivals.flatMap((arrival) => wantedBy(target, arrival, before, after)),
  );
  const named = found.flatMap(({ source, place, ...wanted }) => {
    if (!place || place.isCarried || (source.hostId === target.hostId && place.from === place.to)) return [];
    const isCovered = whole.some(
      ({ set }) =>
        set.hostId === source.hostId &&
        isWithin(place.from, set.from) &&
        posix.join(set.to, posix.relative(set.from, place.from)) === place.to &&
        ![...set.skip, ...ownPaths(target, after)].some((path) => isWithin(place.from, path)),
    );
    const set = setFrom(source, posix.dirname(place.from), posix.dirname(place.to));
    return isCovered
      ? []
      : [{ source, wanted, to: place.to, set: { ...set, only: posix.basename(place.from) } }];
  });
  const isMoved = (alias: string) =>
    arrivals.some(({ node, model }) => node.alias === alias && model.alias === alias);
  const missing = found.filter(
    (each) => !(each.place || each.isDefault || each.isGuess || each.source.project),
  );
  return {
    sets: [...whole, ...named.filter(({ to }, at) => named.findIndex((each) => each.to === to) === at)],
    missing: [...new Set(missing.map(({ source, name, value }) => `${source.address}: ${name}=${value}`))],
    sharesCertificate: named.some(({ wanted }) => wanted.name === CERTIFICATE && !isMoved(wanted.alias)),
  };
}

async function canWrite({ conn, ...options }: Remote, dir: string): Promise<boolean> {
  if ((await conn.exec(writableTest(dir), { ...options, check: false })).exitCode === 0) return true;
  try {
    return (await conn.exec(writableTest(dir), { ...options, root: true, check: false })).exitCode === 0;
  } catch (error) {
    if (isNoRoot(error)) return false;
    throw error;
  }
}

/** Returns the files that the receiving installation lacks or has with other content, as far as a review can tell. */
async function differences(input: SurveyInput, args: CopyFilesArgs, set: FileSet, files: Entry[]) {
  const source = input.remote(set.hostId);
  if (!replaces(args, set)) {
    const found = await hashFiles(input.remote(input.target.hostId), set.to, files);
    const both = files.filter(({ path }) => found.has(path));
    const hashes = await hashFiles(source, set.from, both);
    const kept = both.filter(({ path }) => hashes.get(path) !== found.get(path));
    return { due: files.filter(({ path }) => !found.has(path)), kept };
  }
  const shipped = ({ path }: Entry) => (set.only ? undefined : input.shipped?.get(pathText(path)));
  const small = files.filter((each) => shipped(each)?.size === each.size && each.size <= HASHED_BYTES);
  const hashes = await hashFiles(source, set.from, small);
  const isShipped = (each: Entry) =>
    shipped(each)?.size === each.size && shipped(each)?.sha256 === hashes.get(each.path);
  return { due: files.filter((each) => !isShipped(each)), kept: [] };
}

async function surveySet(input: SurveyInput, result: Survey, source: ResolvedInstallation, set: FileSet) {
  const { args } = result;
  const { entries, cut } = await listSet(input.remote(set.hostId), set);
  const { work, config } = pathsOf(source);
  const group = (some: Entry[]) => itemsOf(set, some, [work, config]);
  const isLeft = (item: Item) => item.bytes > ITEM_BYTES || isForeign(item);
  const own = entries.filter((entry) => !isProtected(args, set, entry));
  const pathOf = (name: string) => posix.join(set.from, pathText(name));
  const left = [...cut.map(pathOf), ...group(own).flatMap((item) => (isLeft(item) ? [item.path] : []))];
  const rest = own.filter(({ path }) => !left.some((each) => isWithin(pathOf(path), each)));
  const unreadable = rest.flatMap(({ path, type }) => (type === 'unreadable' ? [pathOf(path)] : []));
  const files = rest.filter(({ type }) => type === 'file');
  const { due, kept } = await differences(input, args, set, files);
  result.leftOut.push(...new Set([...left, ...unreadable].map((path) => `${set.address}:${path}`)));
  result.kept.push(...kept.map((each) => destinationOf(set, each)));
  for (const { path, entries: some, bytes } of group(due)) {
    result.copied.push({ path: `${set.address}:${path}`, files: some.length, bytes });
    args.bytes += bytes;
  }
  result.isUncompared ||= !set.only && args.fresh && !input.shipped;
  // The run compares again, by hash, so it also finds what changes after the review.
  if (due.length > 0 || !set.only) args.sets.push({ ...set, skip: [...set.skip, ...left] });
  const dir = posix.join(set.to, set.only ?? '');
  if (due.length > 0 && !replaces(args, set) && !(await canWrite(input.remote(result.hostId), dir)))
    result.closed.push(dir);
}

/** Finds the files that the nodes arriving in an installation need beyond the package. Changes nothing; throws SSH errors. */
export async function survey(input: SurveyInput): Promise<Survey> {
  const { target, fresh, after } = input;
  const { sets, ...found } = await setsOf(input);
  const result: Survey = {
    ...found,
    hostId: target.hostId,
    address: target.address,
    args: { dir: target.dir, fresh, protect: ownPaths(target, after), sets: [], bytes: 0 },
    copied: [],
    isUncompared: false,
    leftOut: [],
    kept: [],
    closed: [],
  };
  for (const { source, set } of sets) await surveySet(input, result, source, set);
  return result;
}
