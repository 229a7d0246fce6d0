import { post, read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import type { ShownError } from '@/components/ui/error-notice';
import type { InputOf, ResultOf } from '@/lib/api/requests';
import type { DdbValue } from '@/lib/workspace/query/as-table';

/** The outcome of a script. */
export interface Ran {
  prints: string[];
  result?: DdbValue;
  /** The table variable to page through when the script itself returned nothing. */
  variable?: string;
  shellId?: string;
  durationMs: number;
  ranAt: number;
  error?: ShownError | undefined;
}

interface Shown {
  /** Number of result rows shown initially. */
  rows: number;
  variable?: string | undefined;
}

/** Returns a script's result or error. Never throws. */
async function outcomeOf(
  clusterId: string,
  asked: Promise<ResultOf<'runScript'>>,
  { rows, variable }: Shown,
): Promise<Ran> {
  const ranAt = Date.now();
  try {
    const { prints, durationMs, shellId, result } = await asked;
    const ran: Ran = { prints, durationMs, shellId, ranAt };
    if (variable && result?.form === 'void')
      return {
        ...ran,
        variable,
        result: await read('getResultPage', { clusterId, shellId, variable, offset: 0, limit: rows }),
      };
    if (result?.form !== 'table') return { ...ran, ...(result && { result }) };
    return { ...ran, result: { ...result, rows: result.rows.slice(0, rows) } };
  } catch (error) {
    return { prints: [], durationMs: Date.now() - ranAt, ranAt, error: shownError(error) };
  }
}

/** Runs a script and returns its outcome. Never throws. */
export const runScript = (
  clusterId: string,
  script: Omit<InputOf<'runScript'>, 'clusterId'>,
  shown: Shown,
): Promise<Ran> => outcomeOf(clusterId, post('runScript', { clusterId, ...script }), shown);

/** Waits for a shell's running script and returns the outcome of its last script. Returns undefined if the shell has closed. */
export async function lastRun(clusterId: string, shellId: string, shown: Shown): Promise<Ran | undefined> {
  const ran = await outcomeOf(clusterId, read('getScriptOutcome', { clusterId, shellId }), shown);
  return ran?.error?.code === 'SHELL-GONE' ? undefined : ran;
}
