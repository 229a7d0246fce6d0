// Checks that a move's directories can be copied, and that the copy has room.
import { posix } from 'node:path';
import { run } from '@/lib/cluster/installations/on-host';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { longRunning, runCheck } from '@/lib/cluster/installations/remote';
import { type Move, type Piece, stagingOf } from '@/lib/cluster/storage/move';
import { parseSpace, statSpace } from '@/lib/core/commands/disk-space';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import type { HostContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import * as commands from './commands';
import { copyTime } from './copy-findings';
import * as say from './findings';

const TIMED_OUT = 124;

const usedOnDisk = async (ctx: HostContext, path: string): Promise<number> =>
  parseSpace(await run(ctx, `${statSpace(quote(path))} || true`, 'check the disk'))?.usedBytes ?? 0;

export async function occupants(ctx: HostContext, { id, node }: Move, pieces: Piece[]): Promise<Finding[]> {
  const found: Finding[] = [];
  for (const piece of pieces) {
    const seen = (await run(ctx, commands.occupantsCommand(id, piece), `inspect ${piece.to}`)).trim();
    if (seen) found.push(say.occupied(node, piece.to, seen));
  }
  return found;
}

interface Search {
  seen: string;
  isCutShort: boolean;
  error: string;
}

/** Without `stdbuf`, what a search has found would be lost when its time is up. */
async function search(ctx: HostContext, command: string, seconds?: number): Promise<Search> {
  const limited = seconds ? shell`timeout ${seconds} stdbuf -oL sh -c ${command}` : command;
  const options = { ...longRunning(ctx, 'inspect the files'), check: false };
  const { exitCode, stdout, stderr } = await ctx.conn.exec(limited, options);
  const isCutShort = exitCode === TIMED_OUT;
  const error = stderr.trim().slice(-1000) || (exitCode === 0 ? '' : `exit code ${exitCode}`);
  return { seen: stdout.trim(), isCutShort, error: isCutShort ? '' : error };
}

/** With `seconds`, each search through the files ends after that time, and a note says so. */
export async function inspectFiles(
  ctx: HostContext,
  move: Move,
  pieces: Piece[],
  seconds?: number,
): Promise<Finding[]> {
  const { id, node } = move;
  const found = await occupants(ctx, move, pieces);
  const space: { dir: string; bytes: number }[] = [];
  let limit = 0;
  for (const piece of pieces) {
    const command = commands.writersCommand(piece, pathsOf(node).binary);
    const writers = (await runCheck(ctx, command, 'find other writers', longRunning(ctx))).trim();
    if (writers) found.push(say.otherWriters(node, piece.from, writers));
    const obstacles = await search(ctx, commands.obstaclesCommand(id, piece), seconds);
    const links = await search(ctx, commands.linksCommand(piece), seconds);
    const size = await search(ctx, commands.sizeCommand(id, piece), seconds);
    const error = obstacles.error || links.error || size.error;
    if (links.seen) found.push(say.linkedAway(piece.from, links.seen));
    if (obstacles.seen) found.push(say.notCopyable(node, piece.from, obstacles.seen));
    else if (error) found.push(say.notInspected(node, piece.from, error));
    else if ([obstacles, links, size].some((each) => each.isCutShort))
      found.push(say.inspectedLater(piece.from));
    const bytes = size.isCutShort || size.error ? 0 : Math.max(0, Number(size.seen));
    if (size.isCutShort) limit += await usedOnDisk(ctx, piece.from);
    space.push({ dir: posix.dirname(stagingOf(id, piece)), bytes });
  }
  const writable = [...space.map(({ dir }) => dir), ...pieces.map(({ from }) => from)];
  const total = space.reduce((sum, { bytes }) => sum + bytes, limit);
  return [
    ...found,
    ...copyTime(node, total, limit > 0),
    ...(await unmetNeeds(ctx.conn, [{ space, writable }], ctx.signal)),
  ];
}
