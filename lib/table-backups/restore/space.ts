import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import type { Placement } from '@/lib/core/topology/replicas';
import { holdsData } from '@/lib/core/topology/roles';
import type { ClusterNode } from '@/lib/protocols/dolphindb/perf';

/** Partitions differ in size, so a node may get more than its even share. */
const SKEW = 1.2;

/** The volumes of a running data node, as the leader reports them. */
export interface NodeDisk {
  alias: string;
  host: string;
  freeBytes: number;
  capacityBytes: number;
}

/** What a restore adds to the cluster, without replicas. */
export interface Load {
  bytes: number;
  /** Of the largest partition, which one node must hold whole. */
  largestBytes: number;
}

/** The temporary copy of the backup files, and the disk that gets it. */
export interface Copy {
  host: string;
  freeBytes: number;
  bytes: number;
}

/** Leaves out nodes that do not report their disks. */
export const disksOf = (perf: ClusterNode[]): NodeDisk[] =>
  perf
    .filter(({ role, online, diskCapacity }) => holdsData({ role }) && online && Number(diskCapacity) > 0)
    .map(({ alias, host, diskFreeSpace, diskCapacity }) => ({
      alias,
      host,
      freeBytes: Number(diskFreeSpace ?? 0),
      capacityBytes: Number(diskCapacity),
    }));

/** Deck leaves this much to the live tables. */
export const reserveOf = ({ capacityBytes }: NodeDisk): number =>
  Math.min(5 * 2 ** 30, Math.round(capacityBytes * 0.05));

type Located = { host: string; freeBytes: number };

/** The leader does not name devices. Two readings of one disk differ only by the writes in between. */
export const isSameDisk = (a: Located, b: Located): boolean =>
  a.host === b.host && Math.abs(a.freeBytes - b.freeBytes) <= 0.02 * Math.max(a.freeBytes, b.freeBytes);

function shareOf(alias: string, disks: NodeDisk[], placements: Placement[], load: Load): number {
  const holders = ({ groups }: Placement) => groups.flat().map((each) => each.alias);
  const placement = placements.find((each) => holders(each).includes(alias));
  if (!placement) return 0;
  const running = holders(placement).filter((each) => disks.some((disk) => disk.alias === each));
  const even = (load.bytes * placement.copies) / running.length;
  return Math.ceil(Math.min(load.bytes, Math.max(load.largestBytes, even * SKEW)));
}

/** Returns an error for each data node's disk that lacks room for its share and the reserve. Pure. */
export function spaceFindings(
  disks: NodeDisk[],
  placements: Placement[],
  load: Load,
  copy?: Copy,
): Finding[] {
  return disks.flatMap((disk) => {
    const sharing = disks.filter((each) => isSameDisk(each, disk));
    const needed =
      sharing.reduce((sum, { alias }) => sum + shareOf(alias, disks, placements, load), 0) +
      (copy && isSameDisk(copy, disk) ? copy.bytes : 0);
    if (needed + reserveOf(disk) <= disk.freeBytes) return [];
    const { alias, host } = disk;
    const [need, reserve, free] = [needed, reserveOf(disk), disk.freeBytes].map((each) => formatBytes(each));
    return finding.error('RESTORE-SPACE', {
      en: `The disk of ${alias} on ${host} has ${free} free. The restore needs about ${need} there, and Deck leaves ${reserve} for writes to live tables.`,
      zh: `${host} 上 ${alias} 的磁盘仅剩 ${free}。恢复约需占用 ${need}，Deck 还要为在用表的写入预留 ${reserve}。`,
      alias,
      remedy: {
        en: 'Free up space on that node’s disk, or select fewer tables or partitions. If Deck’s temporary directory is on the same disk, choose another one under “Data node and temporary directory”.',
        zh: '请释放该节点的磁盘空间，或缩小恢复范围。若 Deck 的临时目录位于同一块磁盘，可在“数据节点与临时目录”中改用其他目录。',
      },
    });
  });
}
