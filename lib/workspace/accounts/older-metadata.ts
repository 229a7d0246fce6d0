// Older metadata brings back older passwords, and DolphinDB gives no way to compare those. So Deck goes by its own records.
import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import type { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { type AccessEntry, accessEntries } from '@/lib/protocols/dolphindb/access-entries';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import type { ActionContext } from '@/lib/runs/action';
import type { Hook, RunHooks } from '@/lib/runs/hooks';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import type { SafetyRule } from '@/lib/runs/rules';
import { lastSnapshot } from '@/lib/safety/rewind/present';
import { maySignIn } from '@/lib/safety/rewind/rewind-point';
import { accessIn } from '@/lib/safety/rewind/snapshot';
import { rewinds, starts } from '@/lib/safety/rewind/stop-window';
import { ASK } from './change';
import { hasSource, type PointReader, type Returning, restoresAccounts, undoneIn } from './older-copies';
import { hasLeader, reviewOlderAccounts } from './older-review';
import { isOwing, noteOwed, owedNames, settle, settleEarlier } from './owed';
import { warningOf } from './withdraw-again';
import { hasHistory, historyOf, undoneBy } from './withdrawals';

const USERS_BEFORE = 'users-before-restore';
const ACCESS_BEFORE = 'access-before-restore';

async function returningIn(ctx: ActionContext, plan: Plan, readPoint: PointReader): Promise<Returning> {
  const { clusterId, runId } = ctx;
  // The leader's last report also shows what was recreated, granted or revoked outside Deck.
  const snapshot = await lastSnapshot(runId);
  const { users, revoked } = accessIn(snapshot);
  if (!(await hasHistory())) return { accounts: [], tokens: new Map(revoked), access: [] };
  const held = snapshot?.access ?? (await observation<AccessEntry[]>(runId, ACCESS_BEFORE));
  const present = {
    users: users ?? (await observation<string[]>(runId, USERS_BEFORE)),
    held: (await isOwing(clusterId, runId)) ? undefined : held,
  };
  const { accounts, tokens, access } = await undoneIn({ ctx, plan, readPoint, present });
  return { accounts, access, tokens: new Map([...revoked, ...tokens]) };
}

/** If no host says when the copy was taken, it may undo any change. */
async function allWithdrawn(clusterId: string): Promise<Returning> {
  const history = await historyOf(clusterId);
  return { accounts: undoneBy({}, history), tokens: history.tokens, access: history.access };
}

/** It adds to an earlier note, because a table restore moves the permissions of the tables that it replaces. */
async function notePresent({ clusterId, runId }: ActionContext): Promise<void> {
  const earlier = (await observation<AccessEntry[]>(runId, ACCESS_BEFORE)) ?? [];
  await onClusterLeader(clusterId, async (session) => {
    await saveObservation(runId, USERS_BEFORE, await userList(session));
    await saveObservation(runId, ACCESS_BEFORE, [...earlier, ...(await accessEntries(session, ASK))]);
  });
}

/** Returns when the last of these steps succeeded. */
async function inForceSince(runId: string, keys: string[]): Promise<Date | undefined> {
  const where = { runId, key: { in: keys }, status: 'succeeded' };
  const last = await db().runStep.findFirst({ where, orderBy: { endedAt: 'desc' } });
  return last ? (last.endedAt ?? new Date()) : undefined;
}

function hooksOf(
  plan: Plan,
  hasBegun: (key: string) => boolean,
  readPoint: PointReader,
): RunHooks | undefined {
  const steps = planSteps(plan).filter((step) => restoresAccounts(step) || hasSource(step, 'export'));
  if (steps.length === 0)
    return planSteps(plan).some(starts)
      ? { after: { title: null, run: async (ctx) => warningOf(await settleEarlier(ctx)) } }
      : undefined;
  const keys = steps.map(({ key }) => key);
  const rewinding = steps.filter(rewinds).map(({ key }) => key);
  const [first] = planSteps(plan);
  const addsUsers = steps.some((step) => hasSource(step, 'point'));
  const settleAll = async (ctx: ActionContext): Promise<AppError | undefined> => {
    const since = (await inForceSince(ctx.runId, keys)) ?? new Date();
    return warningOf([
      ...(await settle(ctx, ctx.runId, await returningIn(ctx, plan, readPoint), since)),
      ...(await settleEarlier(ctx, rewinding.length > 0)),
    ]);
  };
  return {
    before(step) {
      const isRestoring = keys.includes(step.key);
      if (!isRestoring && !(addsUsers && step.key === first?.key)) return [];
      const run: Hook = async (ctx) => {
        const isDue = addsUsers && !hasBegun(step.key) && (await hasHistory());
        // A recovery begins without a leader.
        if (isDue && (isRestoring ? hasSource(step, 'point') : await hasLeader(ctx.clusterId)))
          await notePresent(ctx);
        if (!isRestoring) return undefined;
        const returning = await returningIn(ctx, plan, readPoint).catch(() => allWithdrawn(ctx.clusterId));
        await noteOwed(ctx, returning, rewinding);
        return undefined;
      };
      return [{ title: null, run }];
    },
    after: {
      title: { en: 'Access that was withdrawn stays withdrawn.', zh: '已收回的访问权限不会恢复。' },
      run: settleAll,
    },
    // Nobody may resume the run, and its older accounts can be in force already.
    async afterFailure(ctx) {
      const isInForce = (await inForceSince(ctx.runId, keys)) && (await maySignIn(plan));
      return isInForce ? (await settleAll(ctx))?.text : undefined;
    },
    afterCancel: async ({ runId }) =>
      warningOf((await owedNames(runId)).map((name) => ({ name, why: 'the run was cancelled' }))),
  };
}

/** Keeps older accounts from bringing withdrawn access back. */
export const olderAccountsRule = (readPoint: PointReader): SafetyRule => ({
  name: 'older-accounts',
  review: (ctx) => reviewOlderAccounts(ctx, readPoint),
  hooks: (plan, hasBegun) => hooksOf(plan, hasBegun, readPoint),
});
