// The one listing of a host's processes that all checks of a review share (docs/adr/073-host-queries.md).

import { currentAnswers } from '@/lib/core/async/answers';
import type { ExecResult } from '@/lib/protocols/ssh/types';
import { tableCommand } from '../launch/process-table';
import { type CheckContext, preferringRoot, querying } from '../remote';
import { hostProcessesCommand } from './process-scan';

type Ask = (command: string) => Promise<ExecResult>;

/** Asks as `runCheck` does. */
export const asCheck =
  (ctx: CheckContext, label: string): Ask =>
  (command) =>
    preferringRoot(ctx.conn).exec(command, querying(ctx, label));

/**
 * Returns the output of `parts`, followed by at least that of `listing`. That takes one command. A review asks for
 * each part by itself, so that other checks can share it, and for one listing that serves them all.
 */
export async function withListing(
  ask: Ask,
  parts: string[],
  listing = hostProcessesCommand(),
): Promise<string> {
  if (!currentAnswers()) return (await ask([...parts, listing, 'true'].join('\n'))).stdout;
  const answers = await Promise.all(parts.map((part) => ask(`${part}\ntrue`)));
  const { stdout, ageMs = 0 } = await ask(`${tableCommand(hostProcessesCommand())}\ntrue`);
  // The processes have aged since the host listed them.
  const aged = stdout.replace(/(?<=^UPTIME ).*$/m, (uptime) => String(Number(uptime) + ageMs / 1000));
  return [...answers.map((answer) => answer.stdout), aged].join('\n');
}
