// Which older copies of the accounts a plan puts in force, and which changes they undo.
import 'server-only';
import { recordSetupType } from '@/lib/cluster/rollout/node-change-args';
import { db } from '@/lib/platform/db/client';
import type { ActionContext, OlderAccounts } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { rewindPointOf } from '@/lib/safety/rewind/rewind-point';
import { rewinds, windowBefore } from '@/lib/safety/rewind/stop-window';
import {
  type Copy,
  type History,
  hasHistory,
  historyOf,
  isWithdrawn,
  type Undone,
  undoneBy,
} from './withdrawals';

/** Says when, and of which cluster, a restore point was taken. */
export type PointReader = (
  ctx: ActionContext,
  point: Extract<OlderAccounts, { from: 'point' }>['point'],
) => Promise<{ clusterId: string; takenAt: Date | undefined }>;

export interface Scope {
  ctx: ActionContext;
  plan: Plan;
  readPoint: PointReader;
  /** Returns the cluster's users before the copy is put in force. */
  usersBefore(): Promise<string[] | undefined>;
}

export const sourcesIn = (plan: Plan): OlderAccounts[] =>
  planSteps(plan).flatMap((step) => effectsOf(step).accounts);

async function startOf(runId: string | null | undefined): Promise<Date | undefined> {
  const run = runId ? await db().run.findUnique({ where: { id: runId }, select: { createdAt: true } }) : null;
  return run?.createdAt;
}

/** A backup is recorded only after its files were copied, so the start of its run counts. */
async function timeOfBackup(id: string, known: (Date | undefined)[] = []): Promise<Date | undefined> {
  const row = await db().backup.findUnique({ where: { id }, select: { runId: true, createdAt: true } });
  const times = [...known, row?.createdAt, await startOf(row?.runId)].filter((at) => at !== undefined);
  return times.toSorted((a, b) => a.getTime() - b.getTime())[0];
}

async function copiesOf({ ctx, plan, readPoint }: Scope): Promise<(Copy & { clusterId?: string })[]> {
  const now = (await startOf(ctx.runId)) ?? new Date();
  const copies: (Copy & { clusterId?: string })[] = [];
  const window = windowBefore(plan, rewinds);
  const target = window && (await rewindPointOf(ctx, plan, window));
  if (target?.metadata) {
    const undoes = stepsOf(plan, recordSetupType, { skipInvalid: true })[0]?.args.undoes;
    const known = [target.takenAt, target.origin === plan ? now : await startOf(undoes)];
    copies.push({ takenAt: await timeOfBackup(target.backupId, known) });
  }
  for (const source of sourcesIn(plan)) {
    if (source.from === 'metadata') copies.push({ takenAt: await timeOfBackup(source.id) });
    else if (source.from === 'export') copies.push({ takenAt: now, isExport: true });
    else copies.push({ ...(await readPoint(ctx, source.point)), isExport: true, onlyAdds: true });
  }
  return copies;
}

/** A move's review advises deleting a user on the target, in order to get the old server's. */
const isMove = async (clusterId: string, targetId: string): Promise<boolean> =>
  (await db().serverMove.count({ where: { clusterId, targetId } })) > 0;

/** Returns the accounts whose changes a plan undoes, by name, and the tokens that were revoked through Deck. */
export async function undoneIn(scope: Scope): Promise<{ accounts: Undone[]; tokens: History['tokens'] }> {
  const { clusterId } = scope.ctx;
  if (!(await hasHistory())) return { accounts: [], tokens: new Map() };
  const own = await historyOf(clusterId);
  const compare = async (copy: Copy, history: History): Promise<Undone[]> =>
    undoneBy(copy, history).length > 0
      ? undoneBy({ ...copy, before: await scope.usersBefore() }, history)
      : [];
  const all: Undone[] = [];
  for (const { clusterId: origin = clusterId, ...copy } of await copiesOf(scope)) {
    all.push(...(await compare(copy, origin === clusterId ? own : await historyOf(origin))));
    // Another cluster's copy knows nothing of what was withdrawn here, however long ago.
    if (origin !== clusterId && !(await isMove(origin, clusterId)))
      all.push(...(await compare({ ...copy, takenAt: undefined }, own)).filter(isWithdrawn));
  }
  const byName = new Map([...all, ...all.filter(isWithdrawn)].map((each) => [each.name, each]));
  return { accounts: [...byName.values()].sort((a, b) => a.name.localeCompare(b.name)), tokens: own.tokens };
}
