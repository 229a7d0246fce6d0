import 'server-only';
import { posix } from 'node:path';
import pMap from 'p-map';
import { measureParts, totalBytes } from '@/lib/cluster/backup-files/measure';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { canBeOwn, nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { CarryNodeArgs } from '@/lib/cluster/rollout/node-change-args';
import { holderOf, type MoveLink } from '@/lib/cluster/storage/links';
import { nearestExisting } from '@/lib/core/commands/directories';
import { freeKilobytesAndMount, parseFreeBytesOrZero } from '@/lib/core/commands/disk-space';
import { quote } from '@/lib/core/commands/quote';
import type { ConfigDocument } from '@/lib/core/config/document';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { movedNodes, type NodeChange } from '@/lib/core/topology/change-nodes';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { dedicatedUserOf } from '@/lib/inventory/hosts/dedicated-user';
import { linksFor } from '@/lib/operations/disks/restore-links';
import { clusterCfgOf, keptBy } from '@/lib/operations/metadata-backup/items';
import { disksOf, disksToMount } from './move-disks';
import { fileFindings } from './move-file-findings';
import { clashes } from './move-link-findings';
import { followMoveLinks, mountsIn } from './move-links';
import { type Handed, handedOf } from './transfer-directories';

const WEIGH_MS = 60_000;
/** Each holds a channel of the connection that the review's other checks and Health share. */
const WALKS_AT_ONCE = 4;

/** A node that moves to another host with its directories. */
export interface Move {
  alias: string;
  from: ResolvedInstallation;
  to: ResolvedInstallation;
  paths: string[];
  /** The paths that symbolic links in the node's directories lead to. */
  linked?: { link: string; to: string }[];
  /** The links of earlier directory moves that lie outside `paths`, and so are not copied. */
  oldPaths?: MoveLink[];
  /** What stays on the old host, and which installations the new host has after the move. */
  around?: { installations: string[]; others: string[]; onTarget: string[] };
  /** The paths that are mount points or symbolic links on either host. */
  mounts?: string[];
  disks?: CarryNodeArgs['disks'];
  /** Absent until the data is measured. */
  bytes?: number;
}

/** Returns the nodes that move, with their directories. `after` is the cluster after the change. */
export function movesOf(
  {
    cluster,
    nodeChange,
    documents,
  }: { cluster: ResolvedCluster; nodeChange: NodeChange; documents: ConfigDocument[] },
  after: ResolvedCluster,
  links: MoveLink[] = [],
): Move[] {
  const paths = { ha: cluster.spec.ha, documents };
  const clusterCfg = clusterCfgOf(cluster.installations, paths);
  const of = (all: ResolvedInstallation[], alias: string) =>
    all.find((at) => nodesIn(at).some((node) => node.alias === alias));
  return movedNodes(cluster.spec, nodeChange).flatMap(({ to: { alias } }) => {
    const from = of(cluster.installations, alias);
    const to = of(after.installations, alias);
    if (!from || !to) return [];
    const beside = cluster.installations.filter(({ hostId }) => hostId === from.hostId);
    const around = {
      installations: beside.flatMap((at) => [pathsOf(at).programs, pathsOf(at).log]),
      others: beside.flatMap((at) =>
        nodesIn(at).flatMap((node) =>
          node.alias === alias ? [] : keptBy(at, node.alias, paths, clusterCfg),
        ),
      ),
      onTarget: after.installations.flatMap(({ hostId, dir }) => (hostId === to.hostId ? [dir] : [])),
    };
    const own = keptBy(from, alias, paths, clusterCfg);
    const oldPaths = linksFor(links, nodesIn(to), documents).filter(
      (link) => link.alias === alias && !own.some((path) => isWithin(link.named, path)),
    );
    return [{ alias, from, to, paths: own, around, ...(oldPaths.length > 0 && { oldPaths }) }];
  });
}

/** A node refers to its data by absolute paths, and a directory is handed over by a rename. */
function pathFindings({ alias, from, to, paths }: Move): Finding[] {
  const was = pathsOf(from);
  const is = pathsOf(to);
  if (was.data !== is.data)
    return [
      finding.error('SETUP-MOVE-PATH', {
        en: `${alias} cannot be moved, because its data path must be the same on both hosts. The node uses ${was.data}, but nodes on ${to.address} use ${is.data}`,
        zh: `${alias} 的数据位于 ${was.data}，而 ${to.address} 上的节点使用 ${is.data}：迁移前后的路径必须一致`,
        alias,
        host: to.address,
      }),
    ];
  return paths
    .filter((path) => isWithin(was.programs, path) || isWithin(was.data, path))
    .map((path) =>
      finding.error('SETUP-MOVE-SHARED', {
        en: `${alias} cannot be moved, because its directory ${path} also holds files that do not belong to this node`,
        zh: `${path} 并非 ${alias} 独占的目录，无法迁移该节点`,
        alias,
        host: from.address,
        seen: path,
      }),
    );
}

/** A directory is first copied to a temporary name next to its final path, unless only its content moves. */
const writtenFor = ({ path, byContent }: Handed): string => (byContent ? path : posix.dirname(path));

/** Prints, for each directory, the free kilobytes at its destination, the file system, and whether the user can create it there. */
const roomFor = (each: Handed) =>
  [
    `${nearestExisting(quote(writtenFor(each)), 'directory')}; [ -w "$d" ] && w=open || w="closed $d"`,
    `r=$(${freeKilobytesAndMount('"$d"')}); [ -z "$r" ] || printf '%s\\t%s\\t%s\\n' "$r" "$w" "$(id -un)"`,
  ].join('\n');

/** A mount point on either host is handed over separately. Mounts deeper inside it cannot be. */
function withMounts(move: Move, mounted: string[]): { move: Move; deep: string[] } {
  // Containers mount the directories outside their installation, and do not start without them.
  const bound = move.paths.filter((path) => move.from.project && !isWithin(path, move.from.dir));
  const within = [...mounted, ...bound].filter((path) => move.paths.some((own) => isWithin(path, own)));
  const near = (path: string) => move.paths.some((own) => own === path || own === posix.dirname(path));
  const mounts = [...new Set(within.filter(near))];
  const paths = [...new Set([...move.paths, ...mounts])];
  const deep = within.filter((path) => !near(path));
  return { move: { ...move, paths, ...(mounts.length > 0 && { mounts }) }, deep };
}

/** The data to write to one file system of a host. */
interface Disk {
  host: string;
  disk: string;
  need: number;
  free: number;
}

interface Weighed {
  move: Move;
  findings: Finding[];
  disks: Disk[];
}

/** Returns the blocker for a directory that `user` cannot create, because `closed` is not writable. */
export function closedDirectory(
  { alias, to, around }: Move,
  each: Handed,
  user: string,
  closed: string,
): Finding {
  const needed = writtenFor(each);
  // Deck installs only into an empty directory, so nothing may be created inside one that is still to come.
  const dir = around?.onTarget.find((top) => isWithin(needed, top) && isWithin(top, closed)) ?? needed;
  const command = `install -d -o ${quote(user)} ${quote(dir)}`;
  return finding.error('SETUP-MOVE-CLOSED', {
    en: `Node ${alias} needs the directory ${each.path} on ${to.address}, but the user ${user} cannot write to ${closed}, which is part of that path`,
    zh: `${alias} 需要 ${to.address} 上的目录 ${each.path}，但用户 ${user} 对 ${closed} 没有写权限`,
    alias,
    host: to.address,
    seen: each.path,
    remedy: canBeOwn(dir)
      ? {
          en: `Run as root on ${to.address}: ${command}`,
          zh: `请在 ${to.address} 上以 root 执行：${command}`,
        }
      : {
          en: `On ${to.address}, mount a file system at ${each.path} and make ${user} its owner.`,
          zh: `请在 ${to.address} 上将文件系统挂载到 ${each.path}，并将其属主设为 ${user}。`,
        },
  });
}

/** Adds the directories behind the node's links, and finds the mount points and links among all of them. */
function locate(asked: Move): Promise<{ move: Move; deep: string[]; findings: Finding[] }> {
  const { alias, from, to, around: { installations = [], others = [] } = {} } = asked;
  return withHost(from.hostId, (here) =>
    withHost(to.hostId, async (there) => {
      const source = { conn: here };
      const target = { conn: there };
      const node = { alias, home: `${pathsOf(from).data}/${alias}`, paths: asked.paths };
      const { targets, roots, findings } = await followMoveLinks({
        ...node,
        installations,
        others,
        source,
        target,
      });
      const paths = [...asked.paths, ...targets.map(({ to }) => to)];
      const mounted = await Promise.all([source, target].map((remote) => mountsIn(remote, paths)));
      const move = { ...asked, paths, ...(targets.length > 0 && { linked: targets }) };
      // A dedicated user owns its data directories, but may not rename them in their parents.
      const given = (await dedicatedUserOf(asked.from.hostId))
        ? asked.paths.filter((path) => !isWithin(path, asked.from.dir))
        : [];
      const { move: whole, deep } = withMounts(move, [...mounted.flat(), ...roots, ...given]);
      const dirs = [...whole.paths, ...(asked.oldPaths ?? []).map(holderOf)];
      const disks = { from: await disksOf(source, dirs), to: await disksOf(target, dirs) };
      const unmounted = await disksToMount(target, dirs);
      return { move: { ...whole, disks }, deep, findings: [...findings, ...unmounted] };
    }),
  );
}

async function weighOne(asked: Move): Promise<Weighed> {
  const { alias, from, to } = asked;
  const on = async (hostId: string, command: string) => {
    const options = { timeoutMs: WEIGH_MS, untilStalled: true, label: `size of ${alias}` };
    return (await withHost(hostId, (conn) => conn.exec(command, options))).stdout.trim().split('\n');
  };
  const { move, deep, findings } = await locate(asked);
  const handed = handedOf(move);
  const measures = await withHost(from.hostId, (conn) => measureParts({ conn }, handed));
  const files = fileFindings(alias, from.address, measures);
  const rooms = (await on(to.hostId, handed.map(roomFor).join('\n'))).map((line) => line.split('\t'));
  const closed = handed.flatMap((each, at) => {
    const [, , may = '', user = ''] = rooms[at] ?? [];
    return may.startsWith('closed ') ? [closedDirectory(move, each, user, may.slice(7))] : [];
  });
  return {
    move: { ...move, bytes: totalBytes(measures) },
    disks: rooms.map(([kilobytes, disk = ''], at) => ({
      host: to.address,
      disk,
      need: measures[at]?.bytes ?? 0,
      free: parseFreeBytesOrZero(kilobytes),
    })),
    findings: [
      ...findings,
      ...deep.map((path) =>
        finding.error('SETUP-MOVE-MOUNT', {
          en: `Deck cannot move ${path}, because it is a mount point inside a data directory of ${alias}. Mount the file system on the data directory itself, not on one of its subdirectories`,
          zh: `${path} 是 ${alias} 数据目录内部的挂载点，Deck 无法迁移。请将文件系统挂载到数据目录本身，而不是它的子目录`,
          alias,
          seen: path,
        }),
      ),
      ...closed,
      ...files,
    ],
  };
}

/** Several nodes may move to the same file system. */
function spaceFindings(disks: Disk[]): Finding[] {
  const sums = new Map<string, Disk>();
  for (const each of disks) {
    const key = `${each.host} ${each.disk}`;
    sums.set(key, { ...each, need: each.need + (sums.get(key)?.need ?? 0) });
  }
  return [...sums.values()]
    .filter(({ need, free }) => need > free)
    .map(({ host, disk, need, free }) =>
      finding.error('SETUP-MOVE-SPACE', {
        en: `Deck needs to copy ${formatBytes(need)} to ${disk} on ${host}, but only ${formatBytes(free)} is free`,
        zh: `需向 ${host} 的 ${disk} 复制 ${formatBytes(need)} 数据，但仅剩 ${formatBytes(free)}`,
        host,
        seen: disk,
      }),
    );
}

/** Measures the data of each move and checks that it fits on the target host. */
export async function weigh(moves: Move[]): Promise<{ moves: Move[]; findings: Finding[] }> {
  const checks = await pMap(
    moves,
    async (move): Promise<Weighed> => {
      const findings = pathFindings(move);
      if (findings.length > 0) return { move, findings, disks: [] };
      return weighOne(move).catch((caught: unknown) => ({
        move,
        findings: [{ ...findingOf(caught), alias: move.alias }],
        disks: [],
      }));
    },
    { concurrency: WALKS_AT_ONCE },
  );
  return {
    moves: checks.map(({ move }) => move),
    findings: [
      ...checks.flatMap(({ findings }) => findings),
      ...clashes(checks.map(({ move }) => move)),
      ...spaceFindings(checks.flatMap(({ disks }) => disks)),
    ],
  };
}
