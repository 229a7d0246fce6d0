// Older metadata brings back older passwords, and DolphinDB gives no way to compare those. So Deck goes by its own records.
import 'server-only';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { AppError } from '@/lib/core/errors';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import { db } from '@/lib/platform/db/client';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import type { ActionContext } from '@/lib/runs/action';
import type { RunHooks } from '@/lib/runs/hooks';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { RuleContext, SafetyRule } from '@/lib/runs/rules';
import { lastSnapshot } from '@/lib/safety/rewind/present';
import { maySignIn } from '@/lib/safety/rewind/rewind-point';
import { accessIn } from '@/lib/safety/rewind/snapshot';
import { rewinds, starts } from '@/lib/safety/rewind/stop-window';
import { type PointReader, sourcesIn, undoneIn } from './older-copies';
import { noteOwed, owedNames, type Returning, settle, settleEarlier } from './owed';
import { warningOf } from './withdraw-again';
import { hasHistory, historyOf, undoneBy } from './withdrawals';

const USERS_BEFORE = 'users-before-restore';

const hasSource = (step: PlanStep, ...kinds: string[]): boolean =>
  effectsOf(step).accounts.some(({ from }) => kinds.includes(from));
const restoresAccounts = (step: PlanStep): boolean => rewinds(step) || hasSource(step, 'metadata', 'point');
const usersOf = (clusterId: string): Promise<string[]> =>
  onClusterLeader(clusterId, (session) => userList(session));

async function usersNow({ clusterId, plan }: RuleContext): Promise<string[] | undefined> {
  if (sourcesIn(plan).some(({ from }) => from === 'metadata') || !(await maySignIn(plan))) return undefined;
  const { leader } = await askControllers(controllersOf(await resolveCluster(clusterId)));
  return leader ? usersOf(clusterId).catch(() => undefined) : undefined;
}

async function review(ctx: RuleContext, readPoint: PointReader): Promise<Finding[]> {
  const { plan, pending } = ctx;
  // A rehearsal returns to the accounts that it began with.
  const isRehearsal = planSteps(plan).some((step) => hasSource(step, 'export'));
  if (isRehearsal || !pending.some(restoresAccounts)) return [];
  const { accounts } = await undoneIn({ ctx, plan, readPoint, usersBefore: () => usersNow(ctx) });
  const listed = accounts.filter(({ isNewer }) => !isNewer);
  if (listed.length === 0) return [];
  // Deleted accounts are confirmed as RESTORE-ACCOUNTS, and other restores replace no working password.
  const covers = listed.flatMap(({ name, hadPasswordChange }) => (hadPasswordChange ? name : []));
  return [
    finding.warning('RESTORE-OLD-PASSWORDS', {
      en: 'The backup brings these accounts back with their old passwords. At the end of the run, Deck disables those that were disabled or deleted, so they can sign in until then. It deletes none, and leaves the others enabled.',
      zh: '以下账户将随备份恢复，其旧密码会重新生效。Deck 会在任务结束时停用其中已停用或已删除的账户，在此之前它们可以登录。Deck 不会删除任何账户，其余账户保持启用。',
      seen: listed.map(({ name, state }) => `${name}: ${state}`).join('\n'),
      ...(covers.length > 0 && pending.some(rewinds) && { covers, accept: 'read' as const }),
      remedy: {
        en: 'Afterwards, set a new password on the Data → Accounts page for each account that you still need. If the run does not finish, Deck disables the others once the cluster is back.',
        zh: '完成后请在“数据 → 账户”页为仍需使用的账户重设密码。若任务未能完成，Deck 会在集群恢复后停用其余账户。',
        targets: ['page accounts'],
      },
    }),
  ];
}

async function returningIn(ctx: ActionContext, plan: Plan, readPoint: PointReader): Promise<Returning> {
  // The leader's last report also shows what was recreated or revoked outside Deck.
  const { users, revoked } = accessIn(await lastSnapshot(ctx.runId));
  const usersBefore = async (): Promise<string[] | undefined> =>
    users ?? (await observation<string[]>(ctx.runId, USERS_BEFORE));
  // After a recovery, that list holds the older accounts already.
  const isRecovery = sourcesIn(plan).some(({ from }) => from === 'metadata');
  const scope = { ctx, plan, readPoint, usersBefore: isRecovery ? async () => undefined : usersBefore };
  const { accounts, tokens } = await undoneIn(scope);
  return { accounts, tokens: new Map([...revoked, ...tokens]) };
}

/** If no host says when the copy was taken, it may undo any change. */
async function allWithdrawn(clusterId: string): Promise<Returning> {
  const history = await historyOf(clusterId);
  return { accounts: undoneBy({}, history), tokens: history.tokens };
}

async function noteUsers({ clusterId, runId }: ActionContext): Promise<void> {
  if (await hasHistory()) await saveObservation(runId, USERS_BEFORE, await usersOf(clusterId));
}

function hooksOf(
  plan: Plan,
  hasBegun: (key: string) => boolean,
  readPoint: PointReader,
): RunHooks | undefined {
  const steps = planSteps(plan).filter((step) => restoresAccounts(step) || hasSource(step, 'export'));
  if (steps.length === 0)
    return planSteps(plan).some(starts)
      ? { after: async (ctx) => warningOf(await settleEarlier(ctx)) }
      : undefined;
  const keys = steps.map(({ key }) => key);
  const settleAll = async (ctx: ActionContext): Promise<AppError | undefined> =>
    warningOf([
      ...(await settle(ctx, ctx.runId, await returningIn(ctx, plan, readPoint))),
      ...(await settleEarlier(ctx)),
    ]);
  return {
    before(step) {
      if (!keys.includes(step.key)) return undefined;
      return async (ctx) => {
        if (hasSource(step, 'point') && !hasBegun(step.key)) await noteUsers(ctx);
        await noteOwed(ctx, await returningIn(ctx, plan, readPoint).catch(() => allWithdrawn(ctx.clusterId)));
        return undefined;
      };
    },
    after: settleAll,
    // Nobody may resume the run, and its older accounts can be in force already.
    async afterFailure(ctx) {
      const where = { runId: ctx.runId, key: { in: keys }, status: 'succeeded' };
      const isInForce = (await db().runStep.count({ where })) > 0 && (await maySignIn(plan));
      return isInForce ? (await settleAll(ctx))?.text : undefined;
    },
    afterCancel: async ({ runId }) =>
      warningOf((await owedNames(runId)).map((name) => ({ name, why: 'the run was cancelled' }))),
  };
}

/** Keeps older accounts from bringing withdrawn access back. */
export const olderAccountsRule = (readPoint: PointReader): SafetyRule => ({
  name: 'older-accounts',
  review: (ctx) => review(ctx, readPoint),
  hooks: (plan, hasBegun) => hooksOf(plan, hasBegun, readPoint),
});
