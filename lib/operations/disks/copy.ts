// Brings Deck's copy of a directory up to date, in passes (docs/adr/067-live-copy.md).
import { linesOf, longRunning } from '@/lib/cluster/installations/remote';
import type { Move, Piece } from '@/lib/cluster/storage/move';
import { refusalOf } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import type { HostContext } from '@/lib/runs/action';
import { type Pass, passCommand } from './copy-commands';
import { copyFailed, notCopyable } from './findings';

/** A node that writes as fast as Deck copies must still get its turn to stop. */
const LIVE_PASSES = 5;
const EXAMPLES = 10;

interface Outcome {
  /** What the pass had to copy or compare. */
  paths: number;
  bytes: number;
  verified: number;
  /** Examples of files whose copy differs although their ctime has not changed. */
  differs: string[];
  /** Examples of other paths that were not verified. */
  missed: string[];
  obstacle: string[];
  hasRsync: boolean;
  hasReliableCtime: boolean;
  errors: string[];
}

/** Returns the reader of a pass's output. Each byte counts half when it is copied, and half when it is compared. */
function reader(ctx: HostContext, outcome: Outcome): (line: string) => void {
  let kept = 0;
  let compared = 0;
  const show = (copied: number): void =>
    ctx.progress(Math.round((Math.min(copied, outcome.bytes) + compared) / 2), outcome.bytes, 'bytes');
  return (line) => {
    const [word = '', ...rest] = line.trimStart().split(' ');
    const [paths = 0, bytes = 0, present = 0] = rest.map(Number);
    if (word === 'tool') outcome.hasRsync = rest[0] === 'rsync';
    else if (word === 'ctime') outcome.hasReliableCtime = true;
    else if (word === 'due') {
      outcome.paths = paths;
      outcome.bytes = bytes;
      kept = present;
    } else if (word === 'verified') {
      outcome.verified += paths;
      compared += bytes;
      show(outcome.bytes);
    } else if (word === 'differs' || word === 'missed' || word === 'obstacle') {
      if (outcome[word].length < EXAMPLES) outcome[word].push(rest.join(' '));
    } else if (/^\d+$/.test(word)) show(kept + Number(word));
  };
}

async function runPass(ctx: HostContext, { id, node }: Move, piece: Piece, pass: Pass): Promise<Outcome> {
  const outcome: Outcome = {
    paths: Number.NaN,
    bytes: 0,
    verified: 0,
    differs: [],
    missed: [],
    obstacle: [],
    hasRsync: false,
    hasReliableCtime: false,
    errors: [],
  };
  const read = reader(ctx, outcome);
  const { exitCode, stderr } = await ctx.conn.exec(passCommand(id, piece, pass), {
    ...longRunning(ctx, `copy ${piece.from}`),
    check: false,
    onLine: (stream, line) => stream === 'out' && read(line),
  });
  outcome.errors = linesOf(stderr).slice(-EXAMPLES);
  const { paths, bytes, verified, obstacle, errors } = outcome;
  if (exitCode !== 0)
    throw copyFailed(node, piece.to, errors.join('\n') || `exit code ${exitCode}`, pass !== 'live');
  if (obstacle.length > 0) throw refusalOf([notCopyable(node, piece.from, obstacle.join('\n'))]);
  ctx.log({
    en: `${piece.from} → ${piece.to}: ${paths} paths to copy or compare (${formatBytes(bytes)}), ${verified} verified`,
    zh: `${piece.from} → ${piece.to}：需复制或比对 ${paths} 个路径（${formatBytes(bytes)}），已校验 ${verified} 个`,
  });
  if (outcome.differs.length > 0) ctx.log(errors.join('\n'), 'err');
  return outcome;
}

/** Copies while the node runs, and catches up for as long as each pass halves the work. Throws DISK-COPY. */
export async function copyLive(ctx: HostContext, move: Move, piece: Piece): Promise<void> {
  let last = await runPass(ctx, move, piece, 'live');
  for (let count = 1; count < LIVE_PASSES && last.paths > 0; count++) {
    const next = await runPass(ctx, move, piece, 'live');
    const damaged = next.hasReliableCtime ? next.differs.filter((path) => last.differs.includes(path)) : [];
    if (damaged.length > 0)
      throw copyFailed(move.node, piece.to, [...damaged, ...next.errors].join('\n'), false);
    if (next.bytes >= last.bytes / 2 && next.differs.length === 0) return;
    last = next;
  }
}

/** Makes the copy equal to the directory of a stopped node. Throws DISK-COPY. */
export async function completeCopy(ctx: HostContext, move: Move, piece: Piece): Promise<void> {
  const isComplete = ({ paths, verified }: Outcome): boolean => verified === paths;
  let last = await runPass(ctx, move, piece, 'final');
  if (!isComplete(last) && last.hasRsync) last = await runPass(ctx, move, piece, 'repair');
  if (!isComplete(last))
    throw copyFailed(move.node, piece.to, [...last.differs, ...last.missed, ...last.errors].join('\n'), true);
}
