import { setTimeout as sleep } from 'node:timers/promises';
import type { DryRun, Review } from '@/lib/api/requests/operation-schemas';
import type { Run } from '@/lib/api/requests/run-schemas';
import type { RequestSummary, Started } from '@/lib/change-control/schemas';
import { stateNames } from '@/lib/change-control/state-names';
import { NEW_ADDRESSES } from '@/lib/core/clients/words';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { formatProgress, timeLeft } from '@/lib/core/format/progress';
import type { Text } from '@/lib/core/text';
import { needsRollback } from '@/lib/state/upgrade-advice';
import type { Context } from './context';
import { EXIT } from './failure';
import { learnHostNames } from './host-names';
import { deadlineOf, explainingInterrupt, requestStays, runContinues } from './interrupt';
import { openWaits, waitNews } from './waits';

/** The pause between reads is a share of the time waited, so that it adds little to a short run. */
const PAUSE = { share: 0.05, leastMs: 100, mostMs: 1000 };
const PROGRESS_MS = 15_000;

/** How far a start got. All but `exitCode` is the JSON result. */
export interface Outcome {
  exitCode: number;
  run?: Run;
  request?: RequestSummary;
  review?: Review;
  dryRun?: DryRun;
}

/** Reads `path` until `isOver` or the deadline, and returns the last value. */
async function poll<T>(
  path: string,
  { api }: Context,
  deadline: number,
  isOver: (value: T) => boolean,
): Promise<T> {
  api.retries.outlastOutages(deadline);
  const began = performance.now();
  const pauseMs = (): number =>
    Math.min(PAUSE.mostMs, PAUSE.leastMs + PAUSE.share * (performance.now() - began));
  for (; ; await sleep(pauseMs())) {
    const value = await api.get<T>(path);
    if (isOver(value) || performance.now() >= deadline) return value;
  }
}

const endings: Partial<Record<Run['status'], Text>> = {
  succeeded: { en: 'succeeded', zh: '已完成' },
  failed: { en: 'failed', zh: '失败' },
  cancelled: { en: 'was cancelled', zh: '已取消' },
  interrupted: { en: 'was interrupted', zh: '被中断' },
  paused: { en: 'is paused', zh: '已暂停' },
};

const withWarning: Text = { en: 'succeeded with a warning', zh: '已完成，有警告' };

function resumeWay({ id, resumeObstacle }: Run): Text {
  const command = deckCommand.resume(id);
  return resumeObstacle
    ? {
        en: `You cannot resume it now. ${resumeObstacle.text.en}`,
        zh: `当前无法继续。${resumeObstacle.text.zh}`,
      }
    : {
        en: `To resume it: ${command}`,
        zh: `如需继续：${command}`,
      };
}

export function resumeHint(run: Run): Text {
  if (run.kind !== 'upgrade' || !needsRollback(run.error?.code)) return resumeWay(run);
  const command = deckCommand.onCluster('rollback', run.clusterName);
  return { en: `To roll back: ${command}`, zh: `如需回退：${command}` };
}

/** Says where a drop's partitions are, and how to restore exactly those. */
export function droppedLines({ dropped, clusterName }: Run): Text[] {
  if (!dropped) return [];
  const commandFor = ({ pointId, database, table, partitions }: (typeof dropped.restores)[number]): string =>
    deckCommand.operation(
      { operation: 'table-restore', input: { pointId, database, table, partitions } },
      clusterName,
    );
  const exact = dropped.restores.map((offer) => ({
    en: `To restore those of ${offer.table}: ${commandFor(offer)}`,
    zh: `如需恢复 ${offer.table} 的这些分区：${commandFor(offer)}`,
  }));
  const older = dropped.older.map((offer) => ({
    en: `To restore the copy of ${offer.table} that may be older: ${commandFor(offer)}`,
    zh: `如需恢复 ${offer.table} 可能较旧的副本：${commandFor(offer)}`,
  }));
  return [dropped.text, ...exact, ...older];
}

export function connectHint({ clusterName }: Run): Text {
  const command = deckCommand.onCluster('connect', clusterName);
  return { en: `${NEW_ADDRESSES.en} To see them: ${command}`, zh: `${NEW_ADDRESSES.zh}如需查看：${command}` };
}

/** Returns the function that prints how far the long steps have come, at intervals. */
function progressPrinter({ out }: Context): (run: Run) => void {
  const due = new Map<string, number>();
  return ({ stages }) => {
    const now = performance.now();
    for (const { key, title, host, progress } of stages.flatMap(({ steps }) => steps)) {
      if (!progress || now < (due.get(key) ?? 0)) continue;
      const left = progress.remainingMs ? ` · ${out.t(timeLeft(progress.remainingMs))}` : '';
      if (due.has(key)) out.progress(`  ${out.step(title, host)}  ${formatProgress(progress)}${left}`);
      due.set(key, now + PROGRESS_MS);
    }
  };
}

/** Returns the function that prints what is new at each poll of a run. */
export type StepPrinter = (context: Context) => (run: Run) => void;

const finishedSteps: StepPrinter = ({ out }) => {
  const printed = new Set<string>();
  return ({ stages, total }) => {
    for (const { key, status, title, host } of stages.flatMap(({ steps }) => steps)) {
      if (printed.has(key) || (status !== 'succeeded' && status !== 'skipped')) continue;
      printed.add(key);
      out.progress(`[${printed.size}/${total}] ${out.step(title, host)}`);
    }
  };
};

/** Prints a run's progress, and then how it ended. */
export async function followRun(
  id: string,
  context: Context,
  deadline = deadlineOf(context),
  printer = finishedSteps,
): Promise<Outcome> {
  const { out } = context;
  context.started?.add(id);
  const printSteps = printer(context);
  const news = waitNews();
  const printProgress = progressPrinter(context);
  let latest: Run | undefined;
  const isOver = (now: Run): boolean => {
    latest = now;
    printSteps(now);
    printProgress(now);
    for (const line of news(now)) out.progress(line);
    return !now.active;
  };
  const run = await explainingInterrupt(
    context,
    () => runContinues(id, latest),
    () =>
      learnHostNames(context).then(() => poll(`/runs/${encodeURIComponent(id)}`, context, deadline, isOver)),
  );
  const problem = run.error ?? run.warning;
  if (problem) out.problem(problem);
  for (const line of openWaits(run)) out.progress(line);
  if (run.warning) context.onWarning?.();
  const ending = run.status === 'succeeded' && run.warning ? withWarning : endings[run.status];
  const { en, zh } = ending ?? { en: 'is still in progress', zh: '仍在执行' };
  out.line({ en: `Run ${id} ${en}.`, zh: `任务 ${id} ${zh}。` });
  if (run.changes) out.line(run.changes);
  for (const line of droppedLines(run)) out.line(line);
  if (run.addressesChanged) out.line(connectHint(run));
  if (run.canResume) out.line(resumeHint(run));
  if (run.active || run.status === 'paused') return { run, exitCode: EXIT.unfinished };
  return { run, exitCode: run.status === 'succeeded' ? EXIT.ok : EXIT.problem };
}

const isOpen = ({ state }: RequestSummary): boolean => state === 'pending' || state === 'scheduled';

function describe({ id, state, startAt, comment }: RequestSummary): Text {
  if (state === 'pending')
    return {
      en: `Request ${id} is waiting for a second user to approve it.`,
      zh: `申请 ${id} 正在等待他人审批。`,
    };
  if (state === 'scheduled')
    return { en: `Request ${id} will start at ${startAt}.`, zh: `申请 ${id} 将于 ${startAt} 开始。` };
  return {
    en: `Request ${id} will not run (${state}). ${comment}`,
    zh: `申请 ${id} 不会执行（${stateNames[state].zh}）。${comment}`,
  };
}

/** Reports the result of a start. With --wait it waits for approval and for the run. With `follow` it waits for a run that has started. */
export async function followStart(
  started: Started,
  clusterId: string,
  context: Context,
  follow = context.flags.wait,
  printer = finishedSteps,
): Promise<Outcome> {
  const { out, flags } = context;
  const deadline = deadlineOf(context);
  let runId = started.state === 'started' ? started.runId : '';
  if (started.state === 'waiting') {
    const path = `/clusters/${clusterId}/requests/${started.requestId}`;
    context.started?.add(started.requestId);
    let shown = '';
    const isOver = (now: RequestSummary): boolean => {
      if (flags.wait && isOpen(now) && shown !== now.state) out.progress(describe(now));
      shown = now.state;
      return !flags.wait || !isOpen(now);
    };
    const request = await explainingInterrupt(
      context,
      () => requestStays(started.requestId, clusterId),
      () => poll(path, context, deadline, isOver),
    );
    if (request.state === 'applied') return { request, exitCode: EXIT.ok };
    if (!request.runId) {
      if (request.error) out.problem(request.error);
      out.line(describe(request));
      return { request, exitCode: isOpen(request) ? EXIT.unfinished : EXIT.rejected };
    }
    runId = request.runId;
  }
  context.started?.add(runId);
  const report = async (): Promise<Outcome> => {
    out.progress({ en: `Run ${runId} has started.`, zh: `任务 ${runId} 已开始。` });
    if (follow) return followRun(runId, context, deadline, printer);
    out.line(runId);
    return { run: await context.api.get<Run>(`/runs/${runId}`), exitCode: EXIT.ok };
  };
  return explainingInterrupt(context, () => runContinues(runId), report);
}

/** Prints an outcome for --json and returns its exit code. */
export function finish({ exitCode, ...result }: Outcome, { out }: Context): number {
  out.result(result);
  return exitCode;
}
