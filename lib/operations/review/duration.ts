// How long a plan will take, judged by the cluster's earlier runs. It stays out of the plan, so no approval depends on it.
import 'server-only';
import { span } from '@/lib/core/format/when';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';
import type { ExpectedDuration } from '@/lib/runs/outline-view';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { readablePlan } from '@/lib/runs/stored-plan';
import { WAIT_PREFIX } from '@/lib/runs/wait-store';
import type { RunKind } from '@/lib/state/operation-table';

const SEARCHED = 20;
const COMPARED = 5;

/** Runs of these kinds take similar times for the same steps. The others depend on the amount of users' data. */
const SIZED_BY_STEPS: string[] = [
  'start',
  'stop',
  'restart',
  'rolling-restart',
  'maintenance-enter',
  'maintenance-leave',
  'configure',
  'set-online',
  'rescan',
  'add-volume',
  'licence',
  'backup',
  'verify-backup',
  'restore',
  'rehearse',
  'test-readers',
  'services-install',
  'services-enable',
  'services-disable',
  'services-remove',
  'launch-commands',
  'install-plugin',
  'revert-plugin',
  'upgrade',
  'upgrade-rollback',
  'upgrade-finalize',
] satisfies RunKind[];

/** Equal for plans that take the same steps on as many nodes. */
const stepSignature = (plan: Plan): string =>
  planSteps(plan)
    .map((step) => `${step.action} ${effectsOf(step).stops.length} ${effectsOf(step).starts.length}`)
    .sort()
    .join();

/** Rounds up: to 5 seconds below two minutes, and to minutes below three hours. */
function rounded(ms: number): Text {
  const seconds = Math.max(5, Math.ceil(ms / 5000) * 5);
  if (seconds < 120) return { en: `${seconds} s`, zh: `${seconds} 秒` };
  const minutes = Math.ceil(seconds / 60);
  return minutes < 180 ? { en: `${minutes} min`, zh: `${minutes} 分钟` } : span((minutes + 59) * 60_000);
}

function describeDuration(sorted: number[], ms: number): Text {
  const { en, zh } = rounded(ms);
  const runs = sorted.length;
  if (runs === 1)
    return {
      en: `About ${en}, judging by one earlier run with the same steps on this cluster.`,
      zh: `约 ${zh}，依据是该集群此前一次步骤相同的任务。`,
    };
  const longest = rounded(Math.max(...sorted));
  const isEven = longest.en === en;
  return {
    en: `About ${en}, judging by the last ${runs} runs with the same steps on this cluster.${isEven ? '' : ` The slowest took ${longest.en}.`}`,
    zh: `约 ${zh}，依据是该集群最近 ${runs} 次步骤相同的任务。${isEven ? '' : `最慢的一次用时 ${longest.zh}。`}`,
  };
}

/** Returns the median time of the latest comparable runs, or undefined if there is none. */
export async function expectedDuration(clusterId: string, plan: Plan): Promise<ExpectedDuration | undefined> {
  if (plan.stages.length === 0 || !SIZED_BY_STEPS.includes(plan.kind)) return undefined;
  const earlier = await db().run.findMany({
    where: {
      clusterId,
      kind: plan.kind,
      status: 'succeeded',
      // A run that was resumed, or in which someone skipped a wait, has waited for a person.
      attempt: 1,
      observations: { none: { name: { startsWith: WAIT_PREFIX } } },
    },
    select: { plan: true, startedAt: true, endedAt: true },
    orderBy: newestFirst,
    take: SEARCHED,
  });
  const shape = stepSignature(plan);
  const sorted = earlier
    .flatMap(({ plan: stored, startedAt, endedAt }) => {
      const data = readablePlan({ plan: stored });
      const took = startedAt && endedAt ? +endedAt - +startedAt : -1;
      return took >= 0 && data && stepSignature(data) === shape ? took : [];
    })
    .slice(0, COMPARED)
    .sort((a, b) => a - b);

  const ms = sorted[Math.floor(sorted.length / 2)];
  if (ms === undefined) return undefined;
  return { ms, runs: sorted.length, text: describeDuration(sorted, ms) };
}
