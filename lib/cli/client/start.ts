import { randomUUID } from 'node:crypto';
import type { DryRun, Review } from '@/lib/api/requests/operation-schemas';
import type { Started, StartOptions } from '@/lib/change-control/schemas';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { forbids } from '@/lib/core/findings/finding';
import { byCause } from '@/lib/core/findings/merge-findings';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import { joinTexts, type Text } from '@/lib/core/text';
import { givesUpLines, waiveLine } from '../advice/waiver';
import { severityWords } from '../report';
import type { Flags } from '../usage';
import { askToContinue, obtainConsent, refusal } from './ask';
import { missingFlags, printSections } from './consent';
import type { Context } from './context';
import { diffText } from './diff-text';
import { EXIT, Failure } from './failure';
import { followStart, type Outcome } from './follow';
import { learnHostNames } from './host-names';
import { postStart } from './interrupt';

/** Without a key from the user, a random one still makes this process's own retries safe. */
export const idempotencyKey = (flags: Flags): string => flags['idempotency-key'] ?? randomUUID();

export const startOptions = (flags: Flags): StartOptions => ({
  startAt: flags['start-at'],
  overrideReason: flags['override-freeze'],
});

/** A question can stay open while another user saves settings, which its answer must not cover. */
export const basisOf = (review: Pick<Review, 'basis'> | undefined, flags: Flags): Pick<Review, 'basis'> =>
  flags.interactive ? { basis: review?.basis } : {};

function adviceOf({ accept, routine, remedy }: Review['findings'][number]): Text[] {
  // The user asked for exactly this, and the general advice on its code may not suit the cluster's layout.
  if (routine && accept === 'word') return [];
  if (remedy) return [remedy];
  return accept === 'answer'
    ? [{ en: 'Deck cannot verify this, so check it yourself.', zh: 'Deck 无法验证此项，请自行确认。' }]
    : [];
}

export function printFindings(findings: Review['findings'], { out }: Context): void {
  for (const cause of byCause(findings)) {
    const statements = cause.map(({ severity, rule, message, seen }) => {
      const evidence = seen ? `\n${seen.replace(/^/gm, '      ')}` : '';
      return `  ${severityWords[out.locale][severity]} ${rule}: ${out.t(message)}${evidence}`;
    });
    for (const statement of new Set(statements)) out.progress(statement);
    const [{ check }] = cause;
    const advice = [...new Set(cause.flatMap(adviceOf).map((each) => out.t(each)))];
    if (check) for (const line of givesUpLines(check)) out.progress(`    ${out.t(line)}`);
    for (const line of advice) out.progress(`    ${line}`);
    const { cluster } = out.subject;
    if (check && !advice.some((line) => line.includes(deckCommand.waive(cluster ?? 'CLUSTER', check))))
      out.progress(`    ${out.t(waiveLine(check, cluster))}`);
  }
}

export function printReview(review: Review, context: Context): void {
  const { out, printed = [] } = context;
  const findings = review.findings.filter(
    (each) =>
      each.accept ||
      forbids(each) ||
      !printed.some((line) => line.includes(`${each.rule}: ${out.t(each.message)}`)),
  );
  out.progress(withEnvironment(review.title, review.environment));
  printSections({ ...review, findings }, printFindings, context);
  if (review.needsApproval)
    out.progress({ en: '  A second user must approve this run.', zh: '  此任务须经他人审批。' });
}

/** On a terminal, what comes first scrolls away. So a dry run ends with its review there. */
export const endsWithReview = ({ flags, out }: Context): boolean =>
  Boolean(flags['dry-run'] && process.stdout.isTTY && !out.json);

/** A review, with its dry run if the command has --dry-run. */
export interface Reviewed {
  review: Review;
  dryRun?: DryRun | undefined;
}

/** Prints what each step would do, and the safety checks between the steps. */
export function previewSteps({ review, dryRun }: Reviewed, { out, flags }: Context): Outcome {
  if (review.blocked || !dryRun) return { review, exitCode: EXIT.rejected };
  const printChecks = (checks: Text[]): void => {
    if (checks.length > 0) out.line(`[check] ${out.t(checks.reduce(joinTexts))}`);
  };
  for (const { state, title, host, checks, commands, files, why } of dryRun.steps) {
    printChecks(checks);
    out.line(`[${state}] ${out.step(title, host)}${why ? `: ${out.t(why.text)}` : ''}`);
    const details = flags.verbose ? [...commands] : [];
    for (const file of files) {
      details.push(file.path);
      // A new file is all difference, and may be a whole script.
      if (flags.verbose || file.state === 'changed') details.push(diffText(file.lines));
    }
    for (const detail of details) out.line(detail.replace(/^/gm, '    '));
  }
  printChecks(dryRun.finalChecks);
  if (!flags.verbose && dryRun.steps.some(({ commands, files }) => commands.length + files.length > 0))
    out.line({
      en: 'To see the shell commands and the contents of new files, add --verbose.',
      zh: '如需查看 shell 命令和新文件的内容，请添加 --verbose。',
    });
  const refused = dryRun.steps.some(({ state }) => state === 'refused');
  return { review, dryRun, exitCode: refused ? EXIT.rejected : EXIT.ok };
}

/** Prints a dry run: its steps, its review, and the flags that a start would need. */
export function preview({ review, dryRun }: Reviewed, context: Context): Outcome {
  const isLast = endsWithReview(context) && !review.blocked;
  if (!isLast) printReview(review, context);
  const outcome = previewSteps({ review, dryRun }, context);
  if (isLast) {
    context.out.progress('');
    printReview(review, context);
  }
  const missing = !review.blocked && missingFlags(review, context.flags, isLast);
  if (missing) context.out.progress(missing);
  return outcome;
}

/** Asks once, because every review reads the hosts. */
export async function readReview(path: string, request: object, context: Context): Promise<Reviewed> {
  const { api, flags } = context;
  if (!flags['dry-run']) return { review: await api.query<Review>(`${path}/review`, request) };
  const { review, ...dryRun } = await api.query<DryRun & { review: Review }>(`${path}/dry-run`, {
    ...request,
    review: true,
  });
  await learnHostNames(context);
  return { review, dryRun };
}

const SLOW_REVIEW_MS = 3000;

/** Requests a review. If it is slow, a user at a terminal learns why. */
export async function requestReview(path: string, request: object, context: Context): Promise<Reviewed> {
  const { out, flags } = context;
  const timer = setTimeout(() => {
    if (process.stderr.isTTY && !out.json) out.progress({ en: 'Checking the hosts…', zh: '正在检查主机…' });
  }, SLOW_REVIEW_MS);
  try {
    return await readReview(path, { ...request, startAt: flags['start-at'] }, context);
  } finally {
    clearTimeout(timer);
  }
}

/** Reviews an operation and starts it with the confirmations in the flags. With --dry-run it starts nothing. */
export async function startOperation(
  { clusterId, name, input, follow }: { clusterId: string; name: string; input: object; follow?: true },
  context: Context,
): Promise<Outcome> {
  const { flags } = context;
  const path = `/clusters/${clusterId}/operations/${name}`;
  const { review, dryRun } = await requestReview(path, { input }, context);
  if (dryRun) return preview({ review, dryRun }, context);
  printReview(review, context);
  const started = await postConfirmed(`${path}/start`, { input }, review, context);
  return followStart(started, clusterId, context, follow ?? flags.wait);
}

/** Reviews the remaining steps of a run, and resumes it with the confirmations in the flags. */
export async function resumeRun(id: string, context: Context): Promise<Started> {
  const { flags } = context;
  const path = `/runs/${encodeURIComponent(id)}/resume`;
  // A run that this key has already resumed has no review, and Deck replays that resume.
  const found = await requestReview(path, {}, context).catch((error: unknown) => {
    if (flags['idempotency-key'] && error instanceof Failure && error.exitCode === EXIT.rejected)
      return undefined;
    throw error;
  });
  const review = found?.review;
  if (review) printReview(review, context);
  if (review?.findings.length) return postConfirmed(path, {}, review, context);
  await askToContinue(context, review?.environment);
  return postStart<Started>(
    context,
    path,
    { ...basisOf(review, flags), ...startOptions(flags) },
    idempotencyKey(flags),
  );
}

/** Posts even after a failed review: Deck audits the rejection, and replays a start that this key has already made. */
export async function postConfirmed(
  path: string,
  request: object,
  review: Review,
  context: Context,
): Promise<Started> {
  const { flags } = context;
  const body = {
    ...request,
    consent: await obtainConsent(review, context),
    ...basisOf(review, flags),
    ...startOptions(flags),
  };
  return postStart<Started>(context, path, body, idempotencyKey(flags)).catch((error: unknown) => {
    const missing = !flags.interactive && missingFlags(review, flags);
    if (!(error instanceof Failure) || review.blocked || !missing) throw error;
    const isUnconfirmed = review.findings.some(({ rule, accept }) => accept && rule === error.problem.code);
    throw isUnconfirmed ? refusal(error, review, flags) : error;
  });
}
