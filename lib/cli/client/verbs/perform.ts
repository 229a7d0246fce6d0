import type { Cluster } from '@/lib/api/requests/clusters';
import type { Review } from '@/lib/api/requests/operation-schemas';
import type { Kind } from '@/lib/registry/kinds';
import { UsageError } from '../../usage-error';
import { notConfirmed, refusal, requireUnblocked } from '../ask';
import type { ClientCommand, Context } from '../context';
import { finish, followStart, type Outcome } from '../follow';
import { postConfirmed, preview, printReview, requestReview } from '../start';
import { hostProgress } from './host-progress';

/** Makes a command that waits by default, and asks on a terminal. `words` are those after the cluster's name. */
export const verb =
  (act: (cluster: Cluster, words: string[], context: Context) => Promise<Outcome>): ClientCommand =>
  async (name, context) => {
    const { api, out, flags, args = [] } = context;
    const clash = (['wait', 'timeout', 'fail-on-warning'] as const).find((flag) => flags[flag]);
    if (flags['no-wait'] && clash)
      throw new UsageError({
        en: `--${clash} cannot be used with --no-wait`,
        zh: `--${clash} 不能与 --no-wait 同用`,
      });
    const interactive = flags.interactive || (process.stdin.isTTY && process.stderr.isTTY && !out.json);
    const own = { ...context, flags: { ...flags, interactive, wait: !flags['no-wait'] } };
    return finish(await act(await api.cluster(name), args.slice(1), own), own);
  };

function stopsCluster(kind: Kind, { summary }: Review): boolean {
  const running = summary?.nodes?.filter(({ before }) => before === 'running') ?? [];
  const leavesNone = running.length > 0 && running.every(({ after }) => after === 'down');
  return kind === 'upgrade-rollback' || summary?.impact === 'outage' || leavesNone;
}

/** Reviews, confirms and follows an operation. One that stops the cluster needs its name, even where the API does not. */
export async function perform(
  { id, name }: Cluster,
  kind: Kind,
  input: object,
  given: Context,
): Promise<Outcome> {
  const flags = { ...given.flags, yes: given.flags.yes || given.flags.confirm === name };
  const context = { ...given, flags };
  const path = `/clusters/${id}/operations/${kind}`;
  const { review: found, dryRun } = await requestReview(path, { input }, context);
  // A blocked review may have no summary to tell whether the cluster would stop.
  const needsName = !found.word && (found.blocked || stopsCluster(kind, found));
  const review = needsName && !found.blocked ? { ...found, word: name } : found;
  if (dryRun) return preview({ review, dryRun }, context);
  printReview(review, context);
  // The run that a repeated key has started blocks the review, and only Deck can replay that start.
  const mayReplay = flags['idempotency-key'] && found.blocked && !stopsCluster(kind, found);
  if (needsName && flags.confirm !== name && !flags.interactive && !mayReplay) {
    requireUnblocked(review);
    throw refusal(notConfirmed(undefined), review, flags);
  }
  const started = await postConfirmed(`${path}/start`, { input }, review, context);
  return followStart(started, id, context, flags.wait, hostProgress);
}
