import { distinctFindings } from '@/lib/core/findings/merge-findings';
import type { Text } from '@/lib/core/text';
import 'server-only';
import { dropScan } from '@/lib/cluster/rollout/last-scan';
import { refusalOf } from '@/lib/core/errors/errors';
import type { ActionContext } from '@/lib/runs/action';
import type { Check, Hook, RunHooks } from '@/lib/runs/hooks';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';
import { checkRound, noteBeforeStart, noteBeforeStop, reviewRound } from './check';
import { forget } from './last-known';
import { type Round, roundsOf } from './rounds';
import { ROW_COUNTS, resultOf } from './store';

const RECORDED: Text = {
  en: 'Deck records the databases and chunks.',
  zh: 'Deck 记录现有的数据库和 chunk。',
};
const INTACT: Text = {
  en: 'The databases, chunks and changed settings are there.',
  zh: '数据库和 chunk 完整，配置变更已生效。',
};

const checkOf = (title: Text | null, task: (ctx: ActionContext) => unknown): Check => ({
  title,
  async run(ctx) {
    await task(ctx);
    return undefined;
  },
});

const startsNodes = ({ returned }: Round): boolean => returned.length > 0;

class DataHooks implements RunHooks {
  readonly after: Check | undefined;
  private readonly rounds: Round[];
  /** What has to happen before the first of some steps. */
  private readonly tasks: [PlanStep[], Check][] = [];

  constructor(plan: Plan, wasDone: (stepKey: string) => boolean) {
    this.rounds = roundsOf(plan);
    for (const round of this.rounds) {
      const stops = round.downtime?.steps ?? [];
      const hasStopped = stops.some((step) => wasDone(step.key) && effectsOf(step).stops.length > 0);
      if (!hasStopped) this.tasks.push([stops, checkOf(RECORDED, (ctx) => noteBeforeStop(ctx, round))]);
      if (!startsNodes(round)) continue;
      this.tasks.push([round.starts, checkOf(null, (ctx) => noteBeforeStart(ctx, round))]);
      this.tasks.push([round.next, checkOf(INTACT, (ctx) => checkRound(ctx, round))]);
    }
    const checked = this.rounds.filter(startsNodes);
    // Otherwise the end only reports what the earlier checks found.
    const title = checked.some(({ next }) => next.length === 0) ? INTACT : null;
    this.after = checked.length > 0 ? { title, run: (ctx) => this.atEnd(ctx, checked) } : undefined;
  }

  before(step: PlanStep): Check[] {
    const due = this.tasks.filter(([steps]) => steps.includes(step)).map(([, task]) => task);
    const { rewinds, joins, starts } = effectsOf(step);
    if (starts.length > 0) due.push(checkOf(null, dropScan));
    if (rewinds) due.push(checkOf(null, (ctx) => forget(ctx.clusterId)));
    // A new node may have the alias of one that was removed.
    if (joins.length > 0) due.push(checkOf(null, (ctx) => forget(ctx.clusterId, joins)));
    return due;
  }

  readonly atStop: NonNullable<RunHooks['atStop']> = () => [
    { title: null, run: async (ctx) => dropScan(ctx) },
  ];

  private async atEnd(ctx: ActionContext, checked: Round[]): ReturnType<Hook> {
    for (const round of checked) if (round.next.length === 0) await checkRound(ctx, round);
    const found = await Promise.all([...checked, ROW_COUNTS].map((each) => resultOf(ctx.runId, each)));
    const distinct = distinctFindings(found.flat());
    return distinct.length > 0 ? refusalOf(distinct) : undefined;
  }
}

/** After every start, checks that the nodes have their data and their changed settings. */
export const dataCheckRule: SafetyRule = {
  name: 'data-check',
  hooks: (plan, _hasBegun, wasDone) => new DataHooks(plan, wasDone),
  async review(ctx) {
    if (!ctx.runId) return [];
    const rounds = roundsOf(ctx.plan).filter(startsNodes);
    return (await Promise.all(rounds.map((round) => reviewRound(ctx, round)))).flat();
  },
};
