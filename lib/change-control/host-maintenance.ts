// One action on a host, carried out as one run for each of its clusters.
import 'server-only';
import { z } from 'zod';
import { fullAccess, roleOn } from '@/lib/core/access/access';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError, findingOf, refusalOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import { type ClusterOnHost, hostMaintenance } from '@/lib/operations/maintenance/host-state';
import { needsEveryCluster } from '@/lib/operations/maintenance/role';
import { MaintenanceTerms } from '@/lib/operations/maintenance/terms';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { activeError } from '@/lib/runs/conflict';
import { blockingRuns } from '@/lib/runs/transitions';
import type { PlanDryRun } from '@/lib/runs/view';
import { dryRunAfter } from './dry-run';
import { type ExaminedIntent, examineIntent, type Intent } from './intent';
import { jointBasis, requireBasis } from './review-basis';
import { Basis, Consent, type Started, StartOptions } from './schemas';
import { type ControlledReview, reviewSubject, start, termsOf } from './start';
import { startTimeOf } from './timing';

export const HostRequest = MaintenanceTerms.extend({
  hostId: z.string().max(64),
  direction: z.enum(['enter', 'leave']),
  startAt: StartOptions.shape.startAt,
});
export type HostRequest = z.infer<typeof HostRequest>;

export const HostStart = HostRequest.extend({
  ...StartOptions.shape,
  consent: Consent.default({ accepted: [] }),
  basis: Basis,
});
export type HostStart = z.infer<typeof HostStart>;

type Named = Pick<ClusterOnHost, 'clusterId' | 'name'>;

export interface HostReview {
  /** The host's name, if any cluster asks for a typed word. It stands for all of them. */
  word?: string | undefined;
  basis: string;
  /** Those that still need a run. */
  clusters: (Named & { review: ControlledReview })[];
  /** In the order of `clusters`, if they were asked for. */
  dryRuns?: PlanDryRun[];
}

/** A cluster without `started` keeps running until the others' requests are approved and the action is repeated. */
export type HostOutcome = (Named & { started?: Started | undefined })[];

interface Part extends Named {
  actor: Actor;
  intent: Intent;
  subject: ExaminedIntent;
  busy: Finding[];
}

async function busyFindings(clusterId: string, { direction, startAt }: HostRequest): Promise<Finding[]> {
  const lane = direction === 'leave' ? { in: ['exclusive', 'urgent'] } : blockingRuns.lane;
  if (startAt || (await db().run.count({ where: { clusterId, ...blockingRuns, lane } })) === 0) return [];
  return [findingOf(await activeError({ clusterId, kind: `maintenance-${direction}` }, undefined))];
}

async function examineHost(
  request: HostRequest,
  user: Actor,
): Promise<{ host: string; parts: Part[]; underway: HostOutcome }> {
  const { hostId, direction, hours, reason } = request;
  const access = user.access ?? fullAccess;
  const { name: host, clusters, mayChange } = await hostMaintenance(hostId, access);
  if (!mayChange) throw needsEveryCluster();
  const parts: Part[] = [];
  const underway: HostOutcome = [];
  for (const { clusterId, name, phase, underway: open } of clusters) {
    if (open?.direction === direction) {
      const { runId, requestId = '' } = open;
      underway.push({
        clusterId,
        name,
        started: runId ? { state: 'started', runId } : { state: 'waiting', requestId },
      });
    } else if (direction === 'enter' || phase !== 'in-service' || open?.runId) {
      const actor = user.access ? { ...user, role: roleOn(access, clusterId) } : user;
      const input = { clusterId, host: hostId, ...(direction === 'enter' && { hours, reason }) };
      const intent: Intent = { kind: `maintenance-${direction}`, input };
      const subject = await examineIntent(intent, actor);
      const onlyExtends = direction === 'enter' && subject.plan.stages.length === 1;
      if (!onlyExtends || hours !== undefined || open)
        parts.push({ clusterId, name, actor, intent, subject, busy: await busyFindings(clusterId, request) });
    }
  }
  return { host, parts, underway };
}

/** Reviews every cluster on a host. Changes nothing. */
export async function reviewHostMaintenance(
  request: HostRequest & { dryRun?: boolean | undefined },
  user: Actor,
): Promise<HostReview> {
  const { host, parts } = await examineHost(request, user);
  const clusters: HostReview['clusters'] = [];
  const dryRuns: PlanDryRun[] = [];
  for (const { clusterId, name, subject, actor, busy } of parts) {
    const review = await reviewSubject(subject, actor, startTimeOf(request.startAt));
    const shown = { ...review, findings: [...busy, ...review.findings], word: review.word && host };
    clusters.push({ clusterId, name, review: shown });
    if (request.dryRun) dryRuns.push(await dryRunAfter(shown, subject));
  }
  const basis = jointBasis(parts.map(({ subject }) => subject));
  const word = clusters.some(({ review }) => review.word) ? host : undefined;
  return { basis, word, clusters, ...(request.dryRun && { dryRuns }) };
}

async function startAll(request: HostStart, user: Actor): Promise<HostOutcome> {
  const { host, parts, underway } = await examineHost(request, user);
  if (!parts.some(({ subject, busy }) => [...busy, ...subject.review.findings].some(forbids)))
    requireBasis(jointBasis(parts.map(({ subject }) => subject)), request.basis);
  const isTyped = request.consent.word === host;
  const passed = [];
  for (const part of parts) {
    const { subject, actor, busy } = part;
    const { word, findings } = subject.review;
    if (busy.length > 0) throw refusalOf(busy);
    const consent = {
      ...request.consent,
      word: isTyped ? word : undefined,
      routine: request.consent.routine || isTyped,
    };
    if (word && !isTyped && !findings.some(forbids))
      throw new AppError('MAINTENANCE-CONFIRM', {
        en: `The review of ${part.name} needs the host’s name as its confirmation.`,
        zh: `${part.name} 的检查结果需要输入主机名称以确认。`,
        remedy: {
          en: `Read the review, then confirm with ${host}.`,
          zh: `请阅读检查结果，然后输入“${host}”确认。`,
        },
      });
    await subject.requireConsent(consent, actor);
    passed.push({ ...part, terms: await termsOf(subject, request, actor) });
  }
  const awaitsApproval =
    passed.some(({ terms }) => terms.needsApproval) ||
    underway.some(({ started }) => started?.state === 'waiting');
  const outcome = [...underway];
  for (const { clusterId, name, actor, intent, subject, terms } of passed) {
    // If the approver declines, no other cluster has stopped for nothing.
    const isHeld = awaitsApproval && !terms.needsApproval && !terms.startAt && request.direction === 'enter';
    outcome.push({
      clusterId,
      name,
      started: isHeld ? undefined : await start({ intent, subject }, request, actor),
    });
  }
  return outcome;
}

/**
 * Starts the runs once every cluster has passed its checks, and is safe to repeat. Requests take turns, or two hosts
 * could each win one of the clusters that they share.
 */
export const startHostMaintenance = (request: HostStart, user: Actor): Promise<HostOutcome> =>
  singleton('host-maintenance', keyedMutex)(request.direction, () => startAll(request, user));
