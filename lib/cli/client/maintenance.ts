import { setTimeout as sleep } from 'node:timers/promises';
import type { HostReview } from '@/lib/api/requests/host-maintenance';
import type { DryRun } from '@/lib/api/requests/operation-schemas';
import type { HostOutcome } from '@/lib/change-control/host-maintenance';
import { ENVIRONMENTS, withEnvironment } from '@/lib/core/names/cluster-environment';
import { byNodeAddress } from '@/lib/core/names/host-label';
import type { Direction } from '@/lib/operations/maintenance/scope';
import { UsageError } from '../usage-error';
import { obtainConsent, refusal } from './ask';
import { missingFlags } from './consent';
import type { ClientCommand, Context } from './context';
import { EXIT, Failure } from './failure';
import { followStart, type Outcome } from './follow';
import { postStart } from './interrupt';
import { basisOf, endsWithReview, previewSteps, printReview, startOptions } from './start';

/** Blockers that pass by themselves, such as a backup that waited for the previous host. */
const PASSING = ['RUN-ACTIVE', 'MAINTENANCE-HOST-DOWN'];
const PATIENCE_S = 1800;

async function idOf(host: string, { api, out }: Context): Promise<string> {
  const all = await api.list<{ id: string; name: string; address: string; nodeAddress?: string | null }>(
    '/hosts',
  );
  if (!out.json) out.hosts = byNodeAddress(all);
  const named = all.filter(({ id, name }) => id === host || name === host);
  const [found, other] =
    named.length > 0 ? named : all.filter((each) => [each.address, each.nodeAddress].includes(host));
  if (!found || other)
    throw new UsageError({
      en: `give the name of one host: ${all.map(({ name }) => name).join(', ')}`,
      zh: `请指定一台主机的名称：${all.map(({ name }) => name).join('、')}`,
    });
  return found.id;
}

async function reviewed(path: string, request: object, { api, out, flags }: Context): Promise<HostReview> {
  const deadline = performance.now() + Number(flags.timeout ?? PATIENCE_S) * 1000;
  for (let told = ''; ; await sleep(5000)) {
    const review = await api.query<HostReview>(`${path}/review`, {
      ...request,
      startAt: flags['start-at'],
      dryRun: flags['dry-run'],
    });
    const cause = review.clusters
      .flatMap((each) => each.review.findings)
      .find(({ rule }) => PASSING.includes(rule));
    if (!cause || !flags.wait || flags['dry-run'] || performance.now() >= deadline) return review;
    if (told !== cause.rule)
      out.progress({ en: `Waiting. ${cause.message.en}`, zh: `正在等待。${cause.message.zh}` });
    told = cause.rule;
  }
}

interface Request {
  direction: Direction;
  reason: string | undefined;
  hours: number | undefined;
}

/** Prints the steps of each cluster's run. */
function previewAll({ clusters }: HostReview, dryRuns: DryRun[], context: Context): Outcome[] {
  return clusters.map(({ name, review }, at) => {
    if (clusters.length > 1) context.out.line(withEnvironment(name, review.environment));
    return previewSteps({ review, dryRun: dryRuns[at] }, context);
  });
}

async function change(
  host: string,
  request: Request,
  context: Context,
  earlier: Outcome[] = [],
): Promise<number> {
  const { api, out, flags } = context;
  const path = `/hosts/${host}/maintenance`;
  const { dryRuns = [], ...review } = await reviewed(path, request, context);
  for (const { clusterId } of review.clusters) api.touched.add(clusterId);
  const early = endsWithReview(context) ? previewAll(review, dryRuns, context) : undefined;
  for (const each of review.clusters) {
    out.subject.cluster = each.name;
    printReview(each.review, context);
  }
  if (review.clusters.length > 1) out.subject.cluster = undefined;
  const findings = review.clusters.flatMap((each) => each.review.findings);
  // Production is the first of the list, so a host that also serves it is asked about as production.
  const environment = ENVIRONMENTS.find((one) =>
    review.clusters.some((each) => each.review.environment === one),
  );
  const asked = { word: review.word, findings, environment };
  const missing = review.blocked ? undefined : missingFlags(asked, flags);
  if (flags['dry-run']) {
    const shown = early ?? previewAll(review, dryRuns, context);
    if (missing) out.progress(missing);
    out.result({ review, dryRuns: shown.map(({ dryRun }) => dryRun ?? null) });
    return shown.find(({ exitCode }) => exitCode !== EXIT.ok)?.exitCode ?? EXIT.ok;
  }
  const body = {
    ...request,
    consent: await obtainConsent(asked, context),
    ...basisOf(review, flags),
    ...startOptions(flags),
  };
  const posted = await postStart<{ clusters: HostOutcome }>(context, path, body).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    // A schedule started its run just after the review.
    if (error.problem.code === 'RUN-ACTIVE' && flags.wait && !review.blocked) return undefined;
    throw missing && !flags.interactive ? refusal(error, asked, flags) : error;
  });
  if (!posted) return change(host, request, context, earlier);
  const outcomes = [...earlier];
  for (const { clusterId, started } of posted.clusters)
    if (started) outcomes.push(await followStart(started, clusterId, context));
  const exitCode = outcomes.find((each) => each.exitCode !== EXIT.ok)?.exitCode ?? EXIT.ok;
  const held = posted.clusters.flatMap(({ name, started }) => (started ? [] : name)).join(', ');
  if (held && exitCode === EXIT.ok) return change(host, request, context, outcomes);
  if (held)
    out.line({
      en: `Still running on the host: ${held}. Repeat this command after the approval.`,
      zh: `${held} 仍在该主机上运行。请在审批通过后再次执行此命令。`,
    });
  if (outcomes.length === 0) out.line({ en: 'Nothing to do.', zh: '无需任何操作。' });
  out.result({ clusters: outcomes.map(({ exitCode: _, ...result }) => result) });
  return exitCode;
}

/** Enters or leaves maintenance in every cluster on a host. */
export const maintenance =
  (direction: Direction): ClientCommand =>
  async (host, context) => {
    const { hours, reason } = context.flags;
    if (hours !== undefined && !(Number(hours) > 0 && Number(hours) <= 720))
      throw new UsageError({
        en: '--hours must be a number above 0 and at most 720',
        zh: '--hours 须大于 0 且不超过 720',
      });
    return change(
      await idOf(host, context),
      { direction, reason, hours: hours ? Number(hours) : undefined },
      context,
    );
  };
