import { run, runLong } from '@/lib/cluster/installations/on-host';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { asideOf, Move, type Piece } from '@/lib/cluster/storage/move';
import { isAppError, refusalOf } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import type { HostContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { observe } from '@/lib/safety/next-start/next-start';
import * as commands from './commands';
import { completeCopy, copyLive } from './copy';
import { changedCommand, checkedFinalPass, passCommand } from './copy-commands';
import { afterFailedCopy, requireSameDisks, unmountedDisks } from './destination';
import { halfSwitched, ranMeanwhile } from './findings';
import { inspectFiles, occupants } from './inspect-files';
import { sourcesIn } from './storage';

/** A review must not wait for a walk through millions of files. */
const WALK_SECONDS = 10;

/** Returns the pieces that have come this far. */
export async function piecesAt(ctx: HostContext, move: Move, progress: commands.Progress): Promise<Piece[]> {
  const command = move.pieces.map((piece) => commands.progressCommand(move.id, piece)).join(' &&\n');
  const found = (await run(ctx, command, 'inspect the directories')).split('\n');
  return move.pieces.filter((_, at) => found[at] === progress);
}

/** Completes the searches that a review may have cut short. */
export const inspectMove = hostAction<Move>({
  name: 'inspect-directory',
  impact: 'routine',
  pausableAfterMs: 0,
  args: Move,
  describe: ({ id, pieces }) => ({ commands: pieces.map((piece) => commands.obstaclesCommand(id, piece)) }),
  async apply(ctx, move) {
    const against = (await inspectFiles(ctx, move, await piecesAt(ctx, move, 'unmoved'))).filter(forbids);
    if (against.length > 0) throw refusalOf(against);
  },
});

/** Copies and verifies while the node runs, which leaves only the changes for `moveFiles`. */
export const copyFiles = hostAction<Move>({
  name: 'copy-directory',
  impact: 'change',
  pausableAfterMs: 0,
  expires: true,
  args: Move,
  needs: () => [{ programs: ['rsync'] }],
  describe: ({ id, pieces }) => ({ commands: pieces.map((piece) => passCommand(id, piece, 'live')) }),
  async apply(ctx, move) {
    await requireSameDisks(ctx, move);
    for (const piece of await piecesAt(ctx, move, 'unmoved'))
      await copyLive(ctx, move, piece).catch(async (error: unknown) => {
        throw await afterFailedCopy(ctx, move, piece, error, false);
      });
  },
});

/** Throws unless the node stayed down and nothing wrote to the source. */
async function copyAll(ctx: HostContext, move: Move, pieces: Piece[]): Promise<void> {
  const { id, node } = move;
  for (const piece of pieces)
    await completeCopy(ctx, move, piece).catch(async (error: unknown) => {
      if (!isAppError(error) || error.code !== 'DISK-COPY') throw error;
      const reported = await afterFailedCopy(ctx, move, piece, error, true);
      throw (await processOf(ctx, node)) ? ranMeanwhile(node) : reported;
    });
  const against = await occupants(ctx, move, pieces);
  if (against.length > 0) throw refusalOf(against);
  const command = pieces.map((piece) => changedCommand(id, piece)).join('\n');
  const changed = await runLong(ctx, `set -e\n${command}`, 'list the files');
  if (changed || (await processOf(ctx, node))) throw ranMeanwhile(node);
}

/** Completes the copy and switches in one step, so that a resumed run always checks the copy again. */
export const moveFiles = hostAction<Move>({
  name: 'move-directory',
  impact: 'disruptive',
  isRepeatable: true,
  args: Move,
  effects: ({ pieces }) => ({ moves: pieces.map(({ named, to }) => ({ from: named, to })) }),
  needs: () => [{ programs: ['cmp', 'flock', 'stdbuf', 'timeout', 'xargs'] }],
  async preflight(ctx, move) {
    const remote = await hostOf(ctx);
    await requireSameDisks(remote, move);
    // The stored plans of earlier versions have no step that completes the searches.
    const isLastChance = ctx.runId && stepsOf(ctx.plan, inspectMove).length === 0;
    const pieces = await piecesAt(remote, move, 'unmoved');
    return inspectFiles(remote, move, pieces, isLastChance ? undefined : WALK_SECONDS);
  },
  async beforeResume(ctx, move) {
    // A host that does not respond is the business of the other checks.
    const remote = await hostOf(ctx).catch(() => undefined);
    if (!remote) return [];
    const gone = await unmountedDisks(remote, move);
    if (gone.length > 0) return gone;
    return (await inspectFiles(remote, move, await piecesAt(remote, move, 'unmoved'), WALK_SECONDS)).filter(
      forbids,
    );
  },
  describe: ({ id, pieces }) => ({
    commands: [
      ...pieces.map((piece) => checkedFinalPass(id, piece)),
      ...pieces.map((piece) => commands.switchCommand(id, piece)),
    ],
  }),
  async check(ctx, move) {
    // Without its disk, a half-switched directory looks moved.
    await requireSameDisks(ctx, move);
    return (await piecesAt(ctx, move, 'moved')).length === move.pieces.length ? 'done' : 'needed';
  },
  async apply(ctx, move) {
    const { id, node } = move;
    if (await processOf(ctx, node)) throw ranMeanwhile(node);
    await requireSameDisks(ctx, move);
    const begun = await piecesAt(ctx, move, 'switching');
    for (const piece of begun) {
      const seen = (await runLong(ctx, commands.writtenSinceCommand(id, piece), 'list the files')).trim();
      if (seen) throw halfSwitched(node, piece.from, commands.undoSwitchCommand(id, piece));
    }
    const fresh = await piecesAt(ctx, move, 'unmoved');
    if (fresh.length > 0) {
      // The check before the start then expects exactly the files that the node left.
      await observe(await sourcesIn(ctx), node);
      await copyAll(ctx, move, fresh);
    }
    const due = [...begun, ...fresh];
    const switches = due.map((piece) => commands.switchCommand(id, piece));
    await runLong(ctx, ["trap '' HUP TERM PIPE; set -e", ...switches].join('\n'), 'switch to the copy');
    for (const piece of due)
      ctx.log({
        en: `${piece.to} matches the original in every file. The old copy is in ${asideOf(id, piece)}`,
        zh: `${piece.to} 的所有文件均与原目录一致。旧数据保留在 ${asideOf(id, piece)}`,
      });
  },
});
