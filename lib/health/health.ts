import 'server-only';
import { setImmediate } from 'node:timers/promises';
import type { Access } from '@/lib/core/access/access';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { credible } from '@/lib/core/time/clock';
import { probeResults } from '@/lib/monitoring/probes/results';
import { statusHub } from '@/lib/monitoring/status/hub';
import { statusOf } from '@/lib/monitoring/status/status';
import { containerReport } from '@/lib/operations/container-repair/report';
import { db } from '@/lib/platform/db/client';
import { expiresIn, memoryInput, sharedValue } from '@/lib/platform/db/shared-value';
import { databaseFault } from '@/lib/platform/db/write-check';
import { pauseOf } from '@/lib/protocols/dolphindb/scan-budget';
import { assess, type Risk } from './assess';
import { attentionOf } from './attention';
import { type HealthFacts, readHealthFacts } from './facts';
import { backupFigure, configFigure, mixedVersions, replicaFigure } from './figures';
import { isCriticalRisk } from './groups';
import { liveState } from './live-state';
import { memoryOf } from './memory';
import type { Source } from './problem';
import { allSources } from './sources/all';
import type { Attention, Health, HealthSummary, Level } from './types';

/** Metrics and the clock change all the time. A verdict follows them after this long per listed cluster. */
const METRICS_MS = 1000;
const EXPIRES_MS = 3 * 60_000;

/** Returns the last results. A failed attempt takes precedence over an older result. */
export function sourcesOf(facts: HealthFacts): Source {
  const { problems, checks } = allSources(facts);
  for (const check of checks) {
    check.pauseMs = pauseOf(facts.clusterId, check.name);
    const failure = memoryOf(facts.clusterId).failures.get(check.name);
    if (failure && failure.at > credible(check.at)) check.gaps = [{ subject: '', why: failure.why }];
  }
  return { problems, checks };
}

const risksOf = sharedValue('accepted-risks', async (clusterId: string): Promise<Risk[]> => {
  const rows = await db().acceptedRisk.findMany({ where: { clusterId } });
  return rows.map(({ key, severity, subjects, reason, createdBy, endsAt }) => ({
    key,
    level: severity as Level,
    subjects: subjects as string[],
    reason,
    by: createdBy,
    endsAt: endsAt.getTime(),
  }));
});

/** Returns a cluster's problems and verdict, without contacting it. Throws NOT-FOUND. */
export async function healthOf(clusterId: string, now = Date.now(), access?: Access): Promise<Health> {
  const facts = await readHealthFacts(clusterId, now, access);
  const backup = backupFigure(facts.scene.facts.protection);
  const { answers, scene } = facts;
  const situation = { state: scene.state, answers };
  const health = assess(clusterId, sourcesOf(facts), await risksOf(clusterId), now, situation);
  const area = health.areas.find((each) => each.area === 'replicas');
  const replicas = replicaFigure(scene.state, scene.facts.replicas, area);
  const versions = mixedVersions(scene.state);
  const config = configFigure(scene.facts, facts.drift);
  return {
    ...health,
    clusterName: scene.state.name,
    answers,
    versions,
    figures: { replicas, backup, config },
  };
}

const warn =
  (clusterId: string) =>
  (err: unknown): undefined =>
    void logger().warn({ err, clusterId }, 'cannot assess health');

/** As `healthOf`, for callers that must work without a verdict too. */
export const healthIfKnown = (clusterId: string, access?: Access): Promise<Health | undefined> =>
  healthOf(clusterId, Date.now(), access).catch(warn(clusterId));

export interface Kept extends Pick<Health, 'entries' | 'answers'> {
  attention: Omit<Attention, 'incidents'>;
  summary: HealthSummary;
}

const liveStateOf = (clusterId: string): string => liveState(statusHub().summaries.get(clusterId));

/** It is made without a user's access, so it is fit for anyone who may see the cluster. */
const verdictOf = sharedValue('verdict', async (clusterId): Promise<Kept> => {
  memoryInput(() => liveStateOf(clusterId));
  memoryInput(() => probeResults(clusterId).readiness);
  memoryInput(() => probeResults(clusterId).tables);
  memoryInput(() => containerReport(clusterId).at);
  memoryInput(() => memoryOf(clusterId).checksEnded);
  memoryInput(() => databaseFault()?.code);
  expiresIn(EXPIRES_MS);
  const health = await healthOf(clusterId);
  const { verdict, current, risks, counts, at, versions, entries, answers } = health;
  return {
    attention: attentionOf(health, statusOf(clusterId)?.nodes ?? []),
    summary: {
      clusterId,
      verdict,
      current,
      risks,
      counts,
      versions,
      at,
      ...(entries.some(isCriticalRisk) && { hasCriticalRisk: true }),
    },
    entries,
    answers,
  };
});

/** Returns a cluster's verdict, from metrics that are at most this old. Undefined if it cannot be assessed. */
export async function keptHealth(id: string, maxAgeMs: number): Promise<Kept | undefined> {
  const began = Date.now();
  const last = await verdictOf(id).catch(warn(id));
  if (!last || began - credible(last.summary.at) < maxAgeMs) return last;
  verdictOf.forget(id);
  return verdictOf(id).catch(warn(id));
}

/** What lists last showed for each cluster, and its live state then. */
const listed = () => singleton('listed-verdicts', () => new Map<string, { kept?: Kept; live: string }>());

/** One write, such as an alert's delivery, can outdate a whole fleet's verdicts. Each stays until its turn comes. */
function lastListed(id: string, now: number): Kept | undefined {
  const { kept, live } = listed().get(id) ?? {};
  return kept && live === liveStateOf(id) && Math.abs(now - kept.summary.at) < EXPIRES_MS ? kept : undefined;
}

/** Returns recent results for a list of clusters. Those that there is no time for are left for the next call. */
export async function recentHealth(ids: string[], budgetMs: number): Promise<Kept[]> {
  const began = Date.now();
  const maxAgeMs = METRICS_MS * ids.length;
  const all = await Promise.all(
    ids.map(async (id) => {
      const live = liveStateOf(id);
      const current = await verdictOf.ifCurrent(id).catch(warn(id));
      return { id, live, isCurrent: current !== undefined, kept: current ?? lastListed(id, began) };
    }),
  );
  const ageOf = ({ kept }: (typeof all)[number]): number => began - credible(kept?.summary.at);
  const due = all.filter((each) => !each.isCurrent || ageOf(each) >= maxAgeMs);
  for (const each of due.sort((a, b) => Number(a.isCurrent) - Number(b.isCurrent) || ageOf(b) - ageOf(a))) {
    each.live = liveStateOf(each.id);
    each.kept = await keptHealth(each.id, maxAgeMs);
    if (Date.now() - began > budgetMs) break;
    await setImmediate();
  }
  for (const each of all) listed().set(each.id, each);
  return all.flatMap(({ kept }) => kept ?? []);
}
