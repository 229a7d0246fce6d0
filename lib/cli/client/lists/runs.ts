import type { Run, RunSummary } from '@/lib/api/requests/run-schemas';
import { actorName } from '@/lib/core/format/actor-name';
import { formatDuration } from '@/lib/core/format/units';
import { durationOf } from '@/lib/runs/duration';
import { leftOutName, runNames, stepNames, warningName } from '@/lib/runs/status-names';
import type { ClientCommand } from '../context';
import { EXIT } from '../failure';
import { connectHint, droppedLines, resumeHint } from '../follow';
import { learnHostNames } from '../host-names';
import { openWaits } from '../waits';
import { CLUSTER, type Column, listCommand, rowsOf, STATE, timeOf } from './list';

const duration: Column<Pick<Run, 'startedAt' | 'endedAt' | 'stoppedMs'>> = [
  { en: 'TOOK', zh: '耗时' },
  (each) => each.startedAt && each.endedAt && formatDuration(durationOf(each)),
];

const columns: Column<RunSummary>[] = [
  ['ID', ({ id }) => id],
  [CLUSTER, ({ clusterName }) => clusterName],
  [STATE, ({ status, warning }) => (warning ? warningName : runNames[status])],
  [{ en: 'STEPS', zh: '步骤' }, ({ done, total }) => `${done}/${total}`],
  [{ en: 'CREATED', zh: '发起时间' }, ({ createdAt }) => timeOf(createdAt)],
  [{ en: 'OPERATION', zh: '操作' }, ({ title }) => title],
];

const details: Column<Run>[] = [
  ...columns,
  [{ en: 'BY', zh: '发起人' }, ({ requestedBy }) => actorName(requestedBy)],
  duration,
];

const stepColumns: Column<Run['stages'][number]['steps'][number]>[] = [
  [STATE, ({ status, error }) => (status === 'skipped' && error ? leftOutName : stepNames[status])],
  [{ en: 'HOST', zh: '主机' }, ({ host }) => host],
  duration,
  [{ en: 'STEP', zh: '步骤' }, ({ title }) => title],
];

export const runs: ClientCommand = listCommand<RunSummary>({
  key: 'runs',
  limit: 50,
  read: ({ api, cluster, most }) => api.list('/runs', { clusterId: cluster?.id }, most),
  columns,
  empty: {
    en: 'There are no runs yet. Each deployment, restart, upgrade or backup is a run.',
    zh: '暂无任务。每次部署、重启、升级或备份都是一个任务。',
  },
  hint: { en: 'To see the steps of one: deck runs show ID', zh: '查看任务的步骤：deck runs show ID' },
});

/** Shows a run as it is now. Unlike `runs wait`, it succeeds even if the run has failed. */
export const showRun: ClientCommand = async (id, context) => {
  const { api, out } = context;
  const run = await api.get<Run>(`/runs/${encodeURIComponent(id)}`);
  const steps = run.stages.flatMap((stage) => stage.steps);
  out.table(details.map(([heading, cell]) => [heading, cell(run) || '-']));
  out.line('');
  await learnHostNames(context);
  out.table(
    rowsOf(
      stepColumns,
      steps.map((step) => ({ ...step, host: step.host && out.host(step.host) })),
    ),
  );
  const problems = [run.error, run.warning, ...steps.map(({ error }) => error)].flatMap((each) =>
    each ? out.describe(each) : [],
  );
  for (const problem of new Set(problems)) out.line(`\n${problem}`);
  for (const line of openWaits(run)) out.line(line);
  if (run.changes) out.line(run.changes);
  for (const line of droppedLines(run)) out.line(line);
  if (run.addressesChanged) out.line(connectHint(run));
  if (run.canResume) out.line(resumeHint(run));
  out.result({ run });
  return EXIT.ok;
};
