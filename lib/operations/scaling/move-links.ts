import { posix } from 'node:path';
import {
  type Link,
  listAllLinks,
  namedBy,
  type Remote,
  realPaths,
  rowsOf,
} from '@/lib/cluster/backup-files/list-links';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { canBeOwn } from '@/lib/cluster/records/layout';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { mountTable } from './move-disks';
import * as blocked from './move-link-findings';
import { NOT_OWN } from './transfer-directories';

/** A moving node, as far as its symbolic links are concerned. */
export interface LinkedMove {
  alias: string;
  home: string;
  paths: readonly string[];
  /** Directories of the installations and of other nodes on the old host, which a link's target must not contain. */
  installations: readonly string[];
  others: readonly string[];
  source: Remote;
  target: Remote;
}

export interface FollowedMove {
  /** Directories behind links. They move like the node's own directories, and the links move unchanged. */
  targets: { link: string; to: string }[];
  /** Directories that are themselves links on either host. Only their content moves. */
  roots: string[];
  findings: Finding[];
}

/** A directory that moves, and its resolved path on the old host. */
interface Moving {
  path: string;
  real: string;
  /** The link that leads to it, unless it is one of the node's own directories. */
  link?: string;
}

const DATA =
  /^(storage|raft|dfsMeta|sysmgmt|log|CHUNKS|CHUNK_METADATA|batchJobs|.*(redo|persist|stream).*)$/i;

/** Anything else in a home directory, such as `modules`, may be shared, so Deck must not rename or delete its target. */
const isNodeData = ({ alias, home }: LinkedMove, link: string, real: string): boolean =>
  posix.dirname(link) !== home || DATA.test(posix.basename(link)) || real.split('/').includes(alias);

const print = async (remote: Remote, command: string): Promise<string> =>
  (await rowsOf(remote, [command])).flat().join('\t');

/** True if the new host has the same file, or a directory with the same names and sizes. */
async function isOnBoth({ source, target }: LinkedMove, path: string): Promise<boolean> {
  const command = [
    `p=${quote(path)}; [ -e "$p" ] || exit 0; [ -d "$p" ] || { sha256sum < "$p"; exit; }`,
    `files=$(find -L "$p" -type f -printf '%P %s\\n') && sorted=$(printf %s "$files" | LC_ALL=C sort) || exit`,
    'printf %s "$sorted" | sha256sum',
  ].join('\n');
  const [here, there] = await Promise.all([print(source, command), print(target, command)]);
  return here !== '' && here === there;
}

/** True if the directory overlaps another node's on the old host, or contains anything else that is in use. */
async function isShared(move: LinkedMove, moving: Moving[], real: string): Promise<boolean> {
  const parts = move.others.map((path) => ({ path, except: NOT_OWN }));
  const others = await listAllLinks(move.source, parts);
  const used = [...moving, ...others, ...others.flatMap(({ links }) => links)].map((each) => each.real);
  const installations = await realPaths(move.source, move.installations);
  return (
    [...used, ...installations].some((each) => isWithin(each, real)) ||
    others.some((each) => isWithin(real, each.real))
  );
}

async function isInUse({ target }: LinkedMove, path: string): Promise<boolean> {
  const names = NOT_OWN.map((pattern) => `! -name ${quote(pattern)}`).join(' ');
  const first = `find "$p"/ -mindepth 1 -maxdepth 1 ${names} -print -quit 2>&1`;
  return (await print(target, `p=${quote(path)}; [ ! -e "$p" ] || ${first}`)) !== '';
}

/** Returns the path under which the link's target must exist on the new host. */
async function destinationOf(move: LinkedMove, moving: Moving[], named: string, link: Link): Promise<string> {
  const plain = posix.resolve(named);
  const [real] = await realPaths(move.source, [plain]);
  if (real === link.real && moving.some(({ path }) => isWithin(plain, path))) return plain;
  const holder = moving.find((each) => isWithin(link.real, each.real));
  if (holder) return `${holder.path}${link.real.slice(holder.real.length)}`;
  return real === link.real ? plain : link.real;
}

/** Adds the link's target to `moving` if it must move too, or returns why the link would break. */
async function follow(move: LinkedMove, moving: Moving[], dir: string, link: Link): Promise<Finding[]> {
  const path = `${dir}/${link.path}`;
  const named = namedBy(path, link.target);
  const to = await destinationOf(move, moving, named, link);
  const about = {
    alias: move.alias,
    link: path,
    to,
    from: move.source.conn.address,
    host: move.target.conn.address,
  };
  const [leads, should] = await realPaths(move.target, [named, to]);
  if (leads !== should) return [blocked.leadsElsewhere(about)];
  if (moving.some((each) => isWithin(to, each.path))) return [];
  if (link.leadsTo !== 'directory' || !isNodeData(move, path, link.real))
    return (await isOnBoth(move, to)) ? [] : [blocked.notCopied(about)];
  if (!canBeOwn(to) || (await isShared(move, moving, link.real))) return [blocked.shared(about)];
  if (await isInUse(move, to)) return [blocked.inUse(about)];
  moving.push({ path: to, real: link.real, link: path });
  return [];
}

/** Prints `link` if the path is a link to something, or the dangling link that keeps it from being created. */
const rootCommand = (path: string): string =>
  `p=${quote(path)}; d=$p; while [ ! -e "$d" ] && [ ! -L "$d" ]; do d=$(dirname "$d"); done
if [ ! -e "$d" ]; then printf 'dangling\\t%s\\t%s\\n' "$d" "$(readlink -m "$d")"; elif [ -L "$p" ]; then echo link; else echo plain; fi`;

/** Finds what must move with a node so that each of its symbolic links works on the new host. Read-only. */
export async function followMoveLinks(move: LinkedMove): Promise<FollowedMove> {
  const { alias, paths, source, target } = move;
  const reals = await realPaths(source, paths);
  const moving = paths.map((path, at): Moving => ({ path, real: reals[at] ?? path }));
  const roots: string[] = [];
  const findings: Finding[] = [];
  // The loop also visits the directories that it adds.
  for (const { path } of moving) {
    const [{ rootLink, links = [] } = {}] = await listAllLinks(source, [{ path, except: NOT_OWN }]);
    const [[state, link = '', to = ''] = []] = await rowsOf(target, [rootCommand(path)]);
    if (state === 'dangling') findings.push(blocked.dangling({ alias, link, to, host: target.conn.address }));
    if (rootLink || state === 'link') roots.push(path);
    const live = links.filter(({ leadsTo }) => leadsTo !== 'nothing' && leadsTo !== 'other');
    for (const each of live.sort((a, b) => a.real.length - b.real.length))
      findings.push(...(await follow(move, moving, path, each)));
  }
  return { targets: moving.flatMap(({ link, path }) => (link ? [{ link, to: path }] : [])), roots, findings };
}

/** Returns a host's mount points at or below these directories, under the directories' own names even if links lead there. */
export async function mountsIn(remote: Remote, paths: readonly string[]): Promise<string[]> {
  const reals = await realPaths(remote, paths);
  const mounted = (await mountTable(remote, paths)).map(({ point }) => point);
  return paths.flatMap((path, at) => {
    const real = reals[at] ?? path;
    return mounted.flatMap((each) => (isWithin(each, real) ? [`${path}${each.slice(real.length)}`] : []));
  });
}
