import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Text } from '@/lib/core/text';
import type { Context } from './context';
import { EXIT, Failure } from './failure';
import { isOutage } from './retries';

/** Returns when --timeout ends a wait that begins now. */
export const deadlineOf = ({ flags }: Context): number =>
  performance.now() + Number(flags.timeout ?? Infinity) * 1000;

function withAdvice({ problem }: Failure, lines: Text[], exitCode: number): Failure {
  const all = [...(problem.remedy ? [problem.remedy] : []), ...lines];
  const remedy = { en: all.map(({ en }) => en).join('\n'), zh: all.map(({ zh }) => zh).join('\n') };
  return new Failure({ ...problem, remedy }, exitCode);
}

/**
 * If Ctrl-C or an outage interrupts `work`, says what goes on in Deck. The innermost call speaks. `lostCode` replaces
 * the exit code of a lost connection.
 */
export async function explainingInterrupt<T>(
  { api, out }: Context,
  lines: () => Text[],
  work: () => Promise<T>,
  lostCode: number = EXIT.unfinished,
): Promise<T> {
  const onInterrupt = (): void => {
    for (const line of ['', ...lines()]) out.progress(line);
    // A shell ends its script only if the command dies of the signal.
    process.removeAllListeners('SIGINT');
    process.kill(process.pid, 'SIGINT');
    // The first process of a container survives it.
    process.exit(130);
  };
  process.prependListener('SIGINT', onInterrupt);
  try {
    return await work();
  } catch (error) {
    if (!isOutage(error) || !api.retries.hasAnswered) throw error;
    throw withAdvice(error, lines(), error.exitCode === EXIT.noAccess ? lostCode : error.exitCode);
  } finally {
    process.off('SIGINT', onInterrupt);
  }
}

export const runContinues = (id: string, { canPause = false, canCancel = true } = {}): Text[] => [
  { en: 'The run continues in Deck.', zh: '任务仍在 Deck 中继续执行。' },
  { en: `  To follow it: ${deckCommand.run('wait', id)}`, zh: `  如需跟踪：${deckCommand.run('wait', id)}` },
  ...(canPause
    ? [
        {
          en: `  To pause it: ${deckCommand.run('pause', id)}`,
          zh: `  如需暂停：${deckCommand.run('pause', id)}`,
        },
      ]
    : []),
  ...(canCancel
    ? [
        {
          en: `  To cancel it: ${deckCommand.run('cancel', id)}`,
          zh: `  如需取消：${deckCommand.run('cancel', id)}`,
        },
      ]
    : []),
];

export const requestStays = (id: string, clusterId: string): Text[] => [
  { en: 'The request stays open, and can still run.', zh: '申请仍然有效，之后仍可能执行。' },
  {
    en: `  To check on it: ${deckCommand.onCluster('requests list', clusterId)}`,
    zh: `  如需查看：${deckCommand.onCluster('requests list', clusterId)}`,
  },
  {
    en: `  To withdraw it: ${deckCommand.request('withdraw', id, clusterId)}`,
    zh: `  如需撤回：${deckCommand.request('withdraw', id, clusterId)}`,
  },
];

const MAY_START: Text = {
  en: 'Deck may still start the operation. To check: deck runs list',
  zh: 'Deck 仍可能启动该操作。如需确认：deck runs list',
};

/** Posts a request that starts a run. Deck checks the hosts before it responds, and goes on without the client. */
export function postStart<T>(context: Context, path: string, body: object, key?: string): Promise<T> {
  const { api } = context;
  api.retries.outlastOutages(deadlineOf(context));
  return explainingInterrupt(
    context,
    () => [MAY_START],
    () => api.post<T>(path, body, key),
    EXIT.noAccess,
  );
}
