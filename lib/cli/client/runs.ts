import type { Run } from '@/lib/api/requests/run-schemas';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { waitSentence } from '@/lib/runs/wait-words';
import { UsageError } from '../usage-error';
import type { ClientCommand } from './context';
import { EXIT, Failure } from './failure';
import { finish, followRun, followStart, resumeHint } from './follow';
import { resumeRun } from './start';

const pathOf = (id: string): string => `/runs/${encodeURIComponent(id)}`;

export const wait: ClientCommand = async (id, context) => finish(await followRun(id, context), context);

export const resume: ClientCommand = async (id, context) => {
  const { clusterId } = await context.api.get<Run>(pathOf(id));
  const started = await resumeRun(id, context);
  return finish(await followStart(started, clusterId, context), context);
};

export const pause: ClientCommand = async (id, context) => {
  const run = await context.api.post<Run>(`${pathOf(id)}/pause`);
  context.out.line({
    en: `Run ${id} will pause at the next point where pausing is safe.`,
    zh: `任务 ${id} 将在下一个安全点暂停。`,
  });
  return finish({ run, exitCode: EXIT.ok }, context);
};

export const cancel: ClientCommand = async (id, context) => {
  const run = await context.api.post<Run>(`${pathOf(id)}/cancel`).catch(async (error: unknown) => {
    if (!(error instanceof Failure && error.problem.code === 'RUN-NOT-ACTIVE')) throw error;
    if (!(await context.api.get<Run>(pathOf(id))).canAbandon) throw error;
    const remedy = {
      en: `To give it up, so that Deck no longer lists it as open: ${deckCommand.run('abandon', id)}`,
      zh: `如需放弃该任务，使其不再列为未完成事项：${deckCommand.run('abandon', id)}`,
    };
    throw new Failure(error.problem, error.exitCode, false, { ...error.problem, remedy });
  });
  context.out.line({ en: `Run ${id} is being cancelled.`, zh: `正在取消任务 ${id}。` });
  return finish({ run, exitCode: EXIT.ok }, context);
};

export const abandon: ClientCommand = async (id, context) => {
  const run = await context.api.post<Run>(`${pathOf(id)}/abandon`);
  context.out.line({ en: `Run ${id} is abandoned.`, zh: `已放弃任务 ${id}。` });
  return finish({ run, exitCode: EXIT.ok }, context);
};

export const skipWait: ClientCommand = async (id, context) => {
  const { api, flags, out } = context;
  const [waitId, ...others] = flags.accept ?? [];
  if (!waitId || others.length > 0 || !flags.confirm)
    throw new UsageError({
      en: `Name one wait with --accept and the cluster with --confirm. To see the waits and their risks: ${deckCommand.run('wait', id)}`,
      zh: `请用 --accept 指定一个等待项，并用 --confirm 指定集群。查看等待项及其风险：${deckCommand.run('wait', id)}`,
    });
  const run = await api.post<Run>(`${pathOf(id)}/skip-wait`, { waitId, word: flags.confirm });
  const skipped = run.waits?.find((each) => each.id === waitId && each.state === 'skipped');
  if (skipped) out.line(waitSentence(skipped));
  if (run.canResume) out.line(resumeHint(run));
  return finish({ run, exitCode: EXIT.ok }, context);
};
