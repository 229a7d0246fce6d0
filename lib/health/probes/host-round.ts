// Runs what a round asks of a host in as few commands as possible, usually one.
import 'server-only';
import pMap from 'p-map';
import { hostOf, querying, runCheck } from '@/lib/cluster/installations/remote';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import type { ActionContext } from '@/lib/runs/action';

const HOSTS_AT_ONCE = 10;
const COMMAND_MS = 40_000;
/** Linux limits one argument to 128 KB, and quoting adds to it. */
const MOST_BYTES = 60_000;
const LABEL = 'probe the host';
const END = '@end-of-answer';

/** A quick, read-only shell command. */
export interface Question {
  hostId: string;
  command: string;
  /** It is about the permissions of the user that Deck works as, so root must not answer it. */
  asUser?: boolean;
}

export interface HostWatch extends Question {
  read?(output: string): Promise<unknown>;
  /** Those with an alias concern that node's next start, and the others the backups. */
  findings?(output: string): Finding[];
  /** Called instead of them if the host does not respond. */
  unanswered?(): Promise<unknown>;
}

export interface Answers {
  /** Absent if the host did not respond. */
  outputs: Map<Question, string>;
  /** By host id. */
  errors: Map<string, AppError>;
}

export async function askHosts(ctx: ActionContext, questions: Question[]): Promise<Answers> {
  const answers: Answers = { outputs: new Map(), errors: new Map() };
  const ask = async ([hostId, own]: [string, Question[]]): Promise<void> => {
    let bytes = 0;
    const batches = groupBy(own, ({ command, asUser }) => {
      bytes += command.length;
      return `${Boolean(asUser)} ${Math.floor(bytes / MOST_BYTES)}`;
    });
    try {
      for (const batch of batches.values()) {
        const command = batch
          .map((each) => `(:\n${each.command}\n) 2>/dev/null; printf '\\n${END}\\n'`)
          .join('\n');
        const host = await hostOf(ctx, hostId);
        const output = batch[0]?.asUser
          ? (await host.conn.exec(command, { ...querying(ctx, LABEL), timeoutMs: COMMAND_MS })).stdout
          : await runCheck(host, command, LABEL, COMMAND_MS);
        const parts = output.split(END);
        for (const [at, each] of batch.entries()) answers.outputs.set(each, parts[at]?.trim() ?? '');
      }
    } catch (error) {
      if (!isAppError(error)) throw error;
      answers.errors.set(hostId, error);
    }
  };
  await pMap(
    groupBy(questions, ({ hostId }) => hostId),
    ask,
    { concurrency: HOSTS_AT_ONCE },
  );
  return answers;
}
