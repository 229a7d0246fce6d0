import type { Partition } from './partitions';

/** A data node that takes part in a rebalance. */
export interface BalanceNode {
  alias: string;
  host: string;
  zone?: string | undefined;
  /** Replicas move only between nodes of one pool: a zone with its own replication factor, or the whole cluster. */
  pool: string;
  /** Nodes that may share a disk have the same name here. */
  disk: string;
  /** Bytes that its disk can still accept. */
  room: number;
}

/** Moves one node's replicas of a partition to another node. */
export interface Move {
  from: string;
  to: string;
  ids: string[];
  bytes: number;
}

export interface Balance {
  /** Least recently written first. They are safe in any order, and so is any subset. */
  moves: Move[];
  /** Bytes on each node, in the order of the input. */
  before: number[];
  after: number[];
}

/** Planning stops when the fullest node holds at most this many times the bytes of the emptiest. */
const GOAL = 1.05;
const MAX_PASSES = 12;
/** Exchanges compare all pairs of pieces, and only matter when there are few. */
const MAX_EXCHANGED = 3000;
const MAX_EXCHANGES = 200;

interface Bin extends BalanceNode {
  load: number;
  space: { left: number };
}

/** One node's replicas of one partition. */
interface Piece {
  origin: Bin;
  at: Bin;
  ids: string[];
  bytes: number;
  /** The other pieces with a replica of one of its chunks. */
  rivals: Piece[];
}

function piecesOf({ chunks }: Partition, bins: Map<string, Bin>): Piece[] {
  const pieces: Piece[] = [];
  for (const { id, holders, bytes } of chunks) {
    const own: Piece[] = [];
    holders.forEach((alias, at) => {
      const bin = bins.get(alias);
      if (!bin) return;
      let piece = pieces.find(({ origin }) => origin === bin);
      if (!piece) {
        piece = { origin: bin, at: bin, ids: [], bytes: 0, rivals: [] };
        pieces.push(piece);
      }
      piece.ids.push(id);
      piece.bytes += bytes[at] ?? 0;
      bin.load += bytes[at] ?? 0;
      own.push(piece);
    });
    for (const piece of own)
      for (const other of own) if (other !== piece && !piece.rivals.includes(other)) piece.rivals.push(other);
  }
  return pieces;
}

type Place = Pick<BalanceNode, 'alias' | 'host' | 'zone'>;

/** Returns whether a move brings a replica to the node, host or zone of another replica. That would weaken every reliability level. */
export const crowds = (from: Place, to: Place, other: Place): boolean =>
  to.alias === other.alias ||
  (to.host === other.host && to.host !== from.host) ||
  (to.zone === other.zone && to.zone !== from.zone);

/** A rival counts both where it is and where it will be, so that the order of moves does not matter. */
function fits({ origin, rivals, bytes, at }: Piece, to: Bin): boolean {
  if (to === origin) return true;
  const freed = at !== origin && at.space === to.space ? bytes : 0;
  if (bytes > to.space.left + freed) return false;
  return !rivals.some((rival) => crowds(origin, to, rival.origin) || crowds(origin, to, rival.at));
}

/** Space that a source frees is not counted, because its move may come last. */
function assign(piece: Piece, to: Bin): void {
  piece.at.load -= piece.bytes;
  if (piece.at !== piece.origin) piece.at.space.left += piece.bytes;
  piece.at = to;
  to.load += piece.bytes;
  if (to !== piece.origin) to.space.left -= piece.bytes;
}

/** Offers each piece to the emptiest node that can take it and that `wants` it. Returns whether any moved. */
function pass(pieces: Piece[], bins: Bin[], wants: (piece: Piece, to: Bin) => boolean): boolean {
  let moved = false;
  for (const piece of pieces) {
    let best: Bin | undefined;
    for (const bin of bins)
      if (bin.load < (best ?? piece.at).load && wants(piece, bin) && fits(piece, bin)) best = bin;
    if (!best) continue;
    assign(piece, best);
    moved = true;
  }
  return moved;
}

/** Exchanges the two pieces that narrow the gap between two nodes most. Returns whether there were any. */
function exchange(pieces: Piece[], full: Bin, empty: Bin): boolean {
  const gap = full.load - empty.load;
  const returned = pieces.filter((piece) => piece.at === empty && fits(piece, full));
  let best: { out: Piece; back: Piece } | undefined;
  let left = gap * 0.9;
  for (const out of pieces.filter((piece) => piece.at === full && fits(piece, empty)))
    for (const back of returned) {
      const after = Math.abs(gap - 2 * (out.bytes - back.bytes));
      const hasRoom = full.space !== empty.space || out.bytes + back.bytes <= full.space.left;
      if (after < left && hasRoom && !out.rivals.includes(back)) [best, left] = [{ out, back }, after];
    }
  if (!best) return false;
  assign(best.out, empty);
  assign(best.back, full);
  return true;
}

function balancePool(pieces: Piece[], bins: Bin[]): void {
  const byLoad = () => bins.toSorted((a, b) => b.load - a.load);
  const isEven = () => (byLoad()[0]?.load ?? 0) <= GOAL * (byLoad().at(-1)?.load ?? 0);
  if (isEven()) return;
  const mean = bins.reduce((sum, { load }) => sum + load, 0) / bins.length;
  const slack = (mean * (GOAL - 1)) / 5;
  // Large pieces go first, while there is room for them. The small ones then fill the gaps, oldest first.
  const isLarge = ({ bytes }: Piece) => bytes > 2 * slack;
  const ordered = [
    ...pieces.filter(isLarge).sort((a, b) => b.bytes - a.bytes),
    ...pieces.filter((piece) => !isLarge(piece)),
  ];
  pass(
    ordered,
    bins,
    ({ at, bytes }, to) =>
      at.load > mean && to.load < mean && at.load - bytes >= mean - slack && to.load + bytes <= mean + slack,
  );
  // The mean can be out of reach, because of placement, disk space or very large partitions. Then any move that narrows a gap helps.
  const narrows = ({ at, bytes }: Piece, to: Bin) => at.load - to.load > Math.max(bytes, 2 * slack);
  const settle = () => {
    for (let round = 0; round < MAX_PASSES && !isEven() && pass(ordered, bins, narrows); round++);
  };
  settle();
  if (pieces.length > MAX_EXCHANGED) return;
  for (let round = 0; round < MAX_EXCHANGES && !isEven(); round++) {
    const sorted = byLoad();
    const fullest = sorted[0] as Bin;
    const emptiest = sorted.at(-1) as Bin;
    const pairs = [
      ...sorted.toReversed().map((bin) => [fullest, bin] as const),
      ...sorted.map((bin) => [bin, emptiest] as const),
    ];
    if (!pairs.some(([full, empty]) => full.load - empty.load > 2 * slack && exchange(pieces, full, empty)))
      return;
    settle();
  }
}

/** Plans the moves that even out the bytes on the nodes of each pool. Pure, and independent of the order of `partitions`. */
export function planBalance(partitions: Partition[], nodes: BalanceNode[]): Balance {
  const disks = new Map<string, Bin['space']>();
  const bins = nodes.map((node): Bin => {
    const space = disks.get(node.disk) ?? { left: node.room };
    space.left = Math.min(space.left, node.room);
    disks.set(node.disk, space);
    return {
      alias: node.alias,
      host: node.host,
      zone: node.zone,
      pool: node.pool,
      disk: node.disk,
      room: node.room,
      load: 0,
      space,
    };
  });
  const byAlias = new Map(bins.map((bin) => [bin.alias, bin]));
  const oldestFirst = partitions.toSorted((a, b) =>
    a.updated === b.updated ? (a.path < b.path ? -1 : 1) : a.updated < b.updated ? -1 : 1,
  );
  const pieces: Piece[] = [];
  for (const partition of oldestFirst)
    for (const piece of piecesOf(partition, byAlias))
      if (!partition.pinned && piece.bytes > 0) pieces.push(piece);
  const before = bins.map(({ load }) => load);
  for (const pool of new Set(bins.map((bin) => bin.pool)))
    balancePool(
      pieces.filter(({ origin }) => origin.pool === pool),
      bins.filter((bin) => bin.pool === pool),
    );
  const moves = pieces
    .filter(({ at, origin }) => at !== origin)
    .map(({ origin, at, ids, bytes }) => ({ from: origin.alias, to: at.alias, ids, bytes }));
  return { moves, before, after: bins.map(({ load }) => load) };
}
