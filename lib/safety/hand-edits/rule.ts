// No run overwrites a hand edit of a config file unless someone has accepted that (docs/adr/014-config-files.md).
import 'server-only';
import { editSentences, overwriteFindings } from '@/lib/cluster/revisions/hand-edits';
import { keepInRevision, noteOverwritten } from '@/lib/cluster/revisions/overwritten';
import type { Finding } from '@/lib/core/findings/finding';
import type { ActionContext } from '@/lib/runs/action';
import type { Check, RunHooksFactory } from '@/lib/runs/hooks';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { requireAccepted, type SafetyRule } from '@/lib/runs/rules';
import { takesDown } from '../rewind/stop-window';
import { mayOverwrite, type Overwrite, overwritesOf } from './find';

const findingsOf = (all: Overwrite[]): Finding[] =>
  overwriteFindings(all.flatMap(({ edit, isRewound }) => (isRewound ? [] : edit)));

/** A take-over's first revision already holds the files that its run has yet to write. */
const applies = (plan: Plan): boolean => plan.kind !== 'take-over' && planSteps(plan).some(mayOverwrite);

async function keep({ runId }: Pick<ActionContext, 'runId'>): Promise<undefined> {
  await keepInRevision(runId);
}

/** Looks again before the first stop, while halting costs nothing, and before the first write. */
const hooks: RunHooksFactory = (plan, _hasBegun, wasDone) => {
  if (!applies(plan)) return undefined;
  const pending = planSteps(plan).filter(({ key }) => !wasDone(key));
  let looked: Promise<Overwrite[]> | undefined;
  const look = async (ctx: ActionContext): Promise<Overwrite[]> => {
    const found = await overwritesOf(ctx, pending);
    await requireAccepted(ctx.runId, findingsOf(found));
    return found;
  };
  const note = async (ctx: ActionContext): Promise<undefined> => {
    // With the controllers stopped, Deck can tell less about their copies than it could before.
    const found = [...((await looked) ?? []), ...(await look(ctx))];
    const edits = [...new Map(found.map(({ edit }) => [JSON.stringify(edit), edit])).values()];
    await noteOverwritten(ctx.runId, edits);
    for (const { en, zh } of editSentences(edits))
      ctx.log({ en: `This run overwrites a hand edit. ${en}`, zh: `本任务会覆盖一处手工修改。${zh}` }, 'err');
  };
  const title = {
    en: 'No hand edit is overwritten unless you accepted it.',
    zh: '不会覆盖未经确认的手工修改。',
  };
  const atWrite: Check = { title, run: note };
  const atStop: Check = {
    title,
    async run(ctx): Promise<undefined> {
      looked = look(ctx);
      await looked;
    },
  };
  const firstWrite = pending.findIndex(mayOverwrite);
  return {
    before(step: PlanStep) {
      if (mayOverwrite(step)) return [atWrite];
      if (!takesDown(step)) return [];
      return firstWrite >= 0 && pending.indexOf(step) > firstWrite ? [atWrite] : [atStop];
    },
    after: { title: null, run: keep },
    afterHalt: keep,
  };
};

export const handEditsRule: SafetyRule = {
  name: 'hand-edits',
  review: async (ctx) => (applies(ctx.plan) ? findingsOf(await overwritesOf(ctx, ctx.pending)) : []),
  hooks,
};
