// Keeps the record of where a node's data is. It only reads on the host.
import 'server-only';
import { askHostOnce } from '@/lib/cluster/backup-files/ask-host-once';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import {
  type DataDirectory,
  type DataRecord,
  type FormerPath,
  saveDataRecord,
} from '@/lib/cluster/records/node-data';
import { type Candidates, directoriesOf, isColdVolume } from '@/lib/cluster/storage/directories';
import { moveLinks } from '@/lib/cluster/storage/open-moves';
import { holdsData } from '@/lib/core/topology/roles';
import type { ChunkVolumes } from '@/lib/protocols/dolphindb/volumes';
import type { HostContext } from '@/lib/runs/action';
import { askVolumes, distinctVolumes, withAddedVolumes } from './added-volumes';
import { containerOf, placed } from './containers/state';
import {
  afterMoves,
  asReported,
  directoryAt,
  isListed,
  type NodeView,
  withMoveLinks,
  withStates,
} from './former-paths';
import { queueGuardLists } from './guard-list-job';
import { lastRun } from './last-run';
import { guardedIn } from './learn';
import { errorsAbout, type Listing, listingCommand, parseListing } from './listing';
import { learned, matches, refreshed } from './recognise';
import type { Sources } from './sources';

/** A cold volume is no former path of a volume, even while its disk is missing. */
function inColdVolume(
  node: NodeArgs,
  settings: Parameters<typeof directoriesOf>[1],
): (path: string) => boolean {
  const cold = directoriesOf(node, settings).flat().filter(isColdVolume);
  return (path) => cold.some((dir) => isWithin(path, dir.path));
}

/** Returns the recorded former paths, and those that Deck's moves to these directories have left. */
export async function formerPathsOf(
  sources: Sources,
  node: NodeArgs,
  directories: DataDirectory[],
): Promise<FormerPath[]> {
  if (!holdsData(node)) return [];
  const stored = sources.recordOf(node);
  const links = await sources.once('move links', () => moveLinks(sources.cluster.id));
  const own = links.filter(({ alias }) => alias === node.alias);
  const isCold = inColdVolume(node, stored?.ran?.settings ?? {});
  return withMoveLinks(stored?.formerPaths ?? [], own, directories).filter(({ path }) => !isCold(path));
}

/** Only a scan of all chunks proves that a large node no longer needs a path. Health scans once, when the path goes. */
async function confirmed(
  sources: Sources,
  node: NodeArgs,
  known: FormerPath[],
  { sample, view, isReview }: { sample: ChunkVolumes; view: NodeView; isReview: boolean },
): Promise<FormerPath[]> {
  const paths = withStates(asReported(known, sample, view), view);
  const wasBroken = ({ path }: FormerPath): boolean =>
    Boolean(
      sources.recordOf(node)?.formerPaths?.some((each) => each.path === path && each.state === 'broken'),
    );
  const mayBeUnused = (each: FormerPath): boolean =>
    each.parameter === 'volumes' &&
    each.state === 'broken' &&
    !isListed(each, sample) &&
    (isReview || !wasBroken(each));
  if (sample.isComplete || !paths.some(mayBeUnused)) return paths;
  const all = await askVolumes(sources.cluster.id, node, 'all');
  if (!all) return paths;
  // Further paths that the scan names have not been listed on the host.
  const listed = asReported(paths, all, view).filter((each) => paths.some(({ path }) => path === each.path));
  return withStates(listed, view);
}

/** Runs the commands as one. A review lists a node's directories once, although its checks add different tests. */
async function rowsFor(remote: HostContext, commands: string[], alias: string): Promise<string[][]> {
  const outputs = await askHostOnce(remote.conn, commands.filter(Boolean), String, async (some) => {
    // No file's name holds two slashes in a row.
    const command = `{\n${some.join("\nprintf '\\n//NEXT\\n'\n")}\ntrue\n} 2>/dev/null`;
    return (await runCheck(remote, command, `check the files of ${alias}`)).split('\n//NEXT\n');
  });
  return outputs
    .join('\n')
    .split('\n')
    .map((line) => line.split('\t'));
}

/**
 * Updates a node's record. The same command lists further directories and runs further tests. With `if-due`, the node
 * is asked for its chunks' paths only once after its start, and while it has former paths.
 */
export async function observe(
  sources: Sources,
  node: NodeArgs,
  further: DataDirectory[] = [],
  tests = '',
  asksNode: boolean | 'if-due' = false,
): Promise<{ record: DataRecord; list: Listing; rows: string[][]; used: Candidates[] }> {
  const { alias, hostId } = node;
  const clusterId = sources.cluster.id;
  const stored = sources.recordOf(node);
  const process = await sources.processOf(node);
  const { present, foreign } = (process && (await containerOf(sources, node))) ?? {};
  const place = (dirs: Candidates[]): Candidates[] => placed(dirs, present?.mounts, present);
  const started = process && !foreign ? await lastRun(sources, node, process) : undefined;
  const former = await formerPathsOf(sources, node, stored?.directories ?? []);
  const isReview = asksNode === true;
  const isDue = isReview || (asksNode && (former.length > 0 || stored?.asked !== started?.process));
  const sample =
    started && isDue && holdsData(node) ? await askVolumes(clusterId, node, 'sample') : undefined;
  const ran = started && sample ? withAddedVolumes(node, started, sample) : started;
  const used = ran ? place(directoriesOf(node, ran.settings)) : [];
  const reported = (sample?.paths ?? []).map((path) => directoryAt({ parameter: 'volumes', path }));
  const old = place([former.map(directoryAt), reported]);
  const all = [...used.flat(), ...further, ...old.flat(), ...(stored?.directories ?? [])];
  const rows = await rowsFor(await hostOf(sources.ctx, hostId), [listingCommand(all), tests], alias);
  const list = parseListing(all, rows);
  const readable: Listing = (dir) => (errorsAbout(dir, rows).length > 0 ? undefined : list(dir));
  const isSameProcess = ran !== undefined && ran.process === stored?.ran?.process;
  const known = refreshed(stored?.directories ?? [], readable, !process, isSameProcess);
  const record: DataRecord = { ...stored, alias, hostId, directories: known, formerPaths: former };
  if (ran) {
    const since = isSameProcess ? (await sources.scan(node)).now : ran.startedAt - 1;
    record.ran = { ...ran, user: process?.user };
    record.directories = distinctVolumes(learned(known, used, list, { isSameProcess, since }));
    const view = { directories: record.directories, list, place };
    const moved = afterMoves(former, matches(known, used, list), list);
    record.formerPaths = sample
      ? await confirmed(sources, node, moved, { sample, view, isReview })
      : withStates(moved, view);
    const isCold = inColdVolume(node, ran.settings);
    record.formerPaths = record.formerPaths.filter(({ path }) => !isCold(path));
    if (sample?.paths.length) record.asked = ran.process;
    // A node that crashes in the wrong image never opens its port.
    if (present && process?.ports.includes(node.port))
      record.image = { image: present.image, imageId: present.imageId };
  }
  if (ran || stored) await saveDataRecord(clusterId, record, stored);
  if (guardedIn([record]) !== guardedIn(stored ? [stored] : [])) queueGuardLists(clusterId);
  return { record, list, rows, used };
}
