// The one answer to "how will this node start next, and will it find its data?"
import 'server-only';
import { posix } from 'node:path';
import type { Settings } from '@/lib/cluster/backup-files/server-items';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataDirectory, DataRecord, FormerPath } from '@/lib/cluster/records/node-data';
import {
  type Candidates,
  directoriesOf,
  filesIn,
  isColdVolume,
  isVolume,
} from '@/lib/cluster/storage/directories';
import { RESTORE_LINKS } from '@/lib/cluster/storage/links';
import { beforeMoves } from '@/lib/cluster/storage/named-directories';
import { isLaunched } from '@/lib/core/topology/roles';
import type { HostContext } from '@/lib/runs/action';
import { effectsOf } from '@/lib/runs/registry';
import { type AffectedNode, isRefilled, putsOn } from './affected-nodes';
import { hiddenByMounts, nextContainer } from './containers/next-container';
import { placed } from './containers/state';
import { afterMoves, directoryAt, withStates } from './former-paths';
import { isSameDirectory } from './identity';
import type { Launch } from './launcher';
import { differenceCommand, errorsAbout, errorsIn, type Listing } from './listing';
import { nextLaunch } from './next-launch';
import { formerPathsOf, observe } from './observe';
import { type Match, matches, recognised, requiringProof } from './recognise';
import { type ConfigSource, effectiveSettings, type Sources } from './sources';
import { parseStartFiles, type StartFiles, startFilesCommand } from './start-files';

export { observe };

const COMPARE_MS = 60_000;

export interface NextStart extends AffectedNode, StartFiles {
  last: Launch;
  next: Launch;
  /** The user that it runs as or last ran as, if it would start as another. */
  otherUser?: string | undefined;
  /** The command that found the faults. */
  tests: string;
  config: ConfigSource[];
  settings: Settings;
  /** The directory of its certificate, if it will serve HTTPS. */
  keys: string | undefined;
  /** What Deck knows of the node, including what it has just seen. */
  record: DataRecord;
  /** The remembered directories that the node would not find as they were. */
  losses: Match[];
  /** The others, where the node would find them. */
  found: DataDirectory[];
  /** The former paths of those directories, as the node would find them. */
  formerPaths: FormerPath[];
  /** Those that the node needs, and that would not lead to their directory. */
  unlinked: FormerPath[];
  /** Why parts of the check could not be made, where nothing points to a hazard. */
  gaps: string[];
}

export const isOn = (value = ''): boolean => /^(1|true)$/i.test(value);

/** While the original is still there, a copy is compared with all of it instead of a sample. */
async function compared(remote: HostContext, match: Match, list: Listing): Promise<Match> {
  const { known, at, verdict } = match;
  const isOriginal = (dir: DataDirectory): boolean => isSameDirectory(list(dir), known.contents);
  if (!at || verdict !== 'same' || !isOriginal(known) || isOriginal(at)) return match;
  const differing = await runCheck(remote, differenceCommand(known, at), `compare ${at.path}`, COMPARE_MS);
  const unread = errorsIn(differing.split('\n').map((line) => line.split('\t')));
  return differing.trim() ? { ...match, verdict: 'stale', unread } : match;
}

/** A node without chunks loses nothing by returning to directories that have some. */
function returnsToData(known: DataDirectory[], used: Candidates[], list: Listing): boolean {
  const volumes = known.filter(isVolume);
  return (
    volumes.length > 0 &&
    volumes.every((dir) => dir.contents?.files.length === 0 && isSameDirectory(list(dir), dir.contents)) &&
    used.flat().some((dir) => isVolume(dir) && list(dir)?.files.length)
  );
}

/** Data and compute nodes use their agent's certificate, and its enableHTTPS unless they have their own. */
async function keysOf(
  sources: Sources,
  { node, changes }: AffectedNode,
  own: Settings,
): Promise<string | undefined> {
  const dirOf = ({ alias }: NodeArgs, { enableHTTPS, keyPath }: Settings) =>
    isOn(enableHTTPS) ? posix.resolve(pathsOf(node).data, keyPath || `${alias}/keys`) : undefined;
  if (isLaunched(node)) return dirOf(node, own);
  const agent = sources.cluster.installations.find(({ nodes }) =>
    nodes.some(({ alias }) => alias === node.alias),
  )?.agent;
  if (!agent) return undefined;
  // The agent's own check reports a file that cannot be read.
  const [file] = await sources.configOf(agent, changes).catch(() => []);
  const command = (await sources.processOf(agent))?.args ?? agent.start?.command ?? [];
  return dirOf(agent, { ...effectiveSettings(agent, file?.text, command), ...own });
}

/** The plan itself creates some links before the node starts. */
function isLinkedByPlan({ node, before = [] }: AffectedNode, { path, to }: FormerPath): boolean {
  const steps = before.filter(({ hostId }) => hostId === node.hostId);
  const moves = steps.flatMap((step) => effectsOf(step).moves);
  return (
    steps.some(({ action }) => action === RESTORE_LINKS) ||
    moves.some((move) => isWithin(path, move.from) || isWithin(path, move.to) || move.to === to)
  );
}

const gapsIn = (rows: string[][], used: Candidates[], { gap }: Launch): string[] => [
  ...used.flat().flatMap((dir) => (dir.container ? [] : errorsAbout(dir, rows))),
  ...rows.flatMap(([tag, reason = '']) => (tag === 'GAP' ? reason : [])),
  ...(gap ? [gap] : []),
];

/** Works out a node's next start, with the subject's changes applied. Changes nothing on the hosts. Throws SSH errors. */
export async function nextStart(sources: Sources, subject: AffectedNode): Promise<NextStart> {
  const { node, changes } = subject;
  const remote = await hostOf(sources.ctx, node.hostId);
  const [scan, config] = await Promise.all([sources.scan(node), sources.configOf(node, changes)]);
  if (config[0]?.unread) throw config[0].unread;
  const process = await sources.processOf(node);
  const stored = sources.recordOf(node);
  const container = await nextContainer(sources, subject);
  const launches = await nextLaunch(sources, subject, container);
  const { next } = launches;
  const settings = effectiveSettings(node, config[0]?.text, next.command);
  const place = (all: Candidates[]): Candidates[] => placed(all, container?.mounts, container?.kept);
  const directoriesWith = (values: Settings): Candidates[] => place(directoriesOf(node, values));
  const own = directoriesWith(settings);
  // Deck's copy may be out of date. The check is repeated once the controllers are up.
  const isGuess = config[0]?.from === 'stored';
  const named = isGuess && stored?.ran ? [...own, ...directoriesWith(stored.ran.settings)] : own;
  const used = beforeMoves(named, node.hostId, subject.before ?? []);
  // A move creates its destination itself, for the owner of the files.
  const staying = own.filter((candidates, at) => used[at]?.length === candidates.length);
  const written = (isGuess ? [] : staying).flatMap(([dir, other]) =>
    dir && !dir.container && (!other || !settings[dir.parameter]) && dir.parameter !== 'TDEKeyDir'
      ? [filesIn(dir)]
      : [],
  );
  const metadata = (stored?.directories ?? [])
    .filter((dir) => dir.essential && !isColdVolume(dir) && written.includes(dir.path))
    .flatMap(({ path, contents }) => contents?.files.map(([name]) => `${path}/${name}`) ?? [])
    .sort();
  const check = {
    node,
    ...launches,
    isWatched: subject.purpose === 'watch',
    process,
    written,
    metadata,
    spill: settings.tempResultsSpillDir,
    keys: await keysOf(sources, subject, settings),
  };
  const tests = startFilesCommand(check, scan);
  const former = await formerPathsOf(sources, node, own.flat());
  const volumes = (stored?.directories ?? [])
    .filter(isVolume)
    .map(({ path, mountedAt = path }) => directoryAt({ parameter: 'volumes', path: mountedAt }));
  const further = [...used, ...place([former.map(directoryAt), volumes])].flat();
  // The record keeps the node's answer for the run.
  const asksNode = !sources.ctx.runId && (subject.purpose !== 'watch' || 'if-due');
  const { record, list, rows } = await observe(sources, node, further, tests, asksNode);
  const puts = putsOn(node.hostId, changes);
  const refilled = used.flat().filter((dir) => isRefilled(dir, puts));
  // A stopped container cannot be listed, but it keeps its files.
  const inside = record.directories.filter(
    (dir) =>
      dir.container &&
      (container?.isEmptied ||
        used.flat().some((at) => at.path === dir.path && at.container?.id === dir.container?.id)),
  );
  const known = record.directories.filter(
    (dir) => !inside.includes(dir) && !refilled.some(({ parameter }) => parameter === dir.parameter),
  );
  const found = await Promise.all(matches(known, used, list).map((each) => compared(remote, each, list)));
  const isRepair = returnsToData(known, used, list);
  const losses = found
    .map((each) => requiringProof(each, list))
    .filter(({ verdict }) => verdict === 'missing' || (verdict === 'stale' && !isRepair))
    .map((each) => ({ unread: errorsAbout(each.at ?? each.known, rows), ...each }));
  const directories = recognised(found, list);
  const moved = afterMoves([...former, ...(record.formerPaths ?? [])], found, list);
  const formerPaths = withStates(moved, { directories, list, place });
  return {
    ...subject,
    ...parseStartFiles(rows),
    ...launches,
    tests,
    config,
    settings,
    keys: check.keys,
    record,
    losses: [...losses, ...hiddenByMounts(known, container)],
    found: [...directories, ...inside],
    formerPaths,
    unlinked: formerPaths.filter((each) => each.state === 'broken' && !isLinkedByPlan(subject, each)),
    gaps: [...gapsIn(rows, used, next), ...config.flatMap(({ gap }) => gap ?? [])],
  };
}
