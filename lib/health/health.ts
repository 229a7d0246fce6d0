import 'server-only';
import { setImmediate } from 'node:timers/promises';
import type { Access } from '@/lib/core/access';
import { logger } from '@/lib/core/logger';
import { statusHub } from '@/lib/monitoring/status/hub';
import { statusSummaries } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import { pauseOf } from '@/lib/protocols/dolphindb/scan-budget';
import { assess, type Risk } from './assess';
import { type HealthFacts, readHealthFacts } from './facts';
import { backupFigure, replicaFigure } from './figures';
import { liveState } from './live-state';
import { type Memory, memoryOf } from './memory';
import type { Source } from './problem';
import { allSources } from './sources/all';
import type { Health, HealthSummary, Level } from './types';

/** A verdict is reused for this long per listed cluster, which bounds the work for a fleet. */
const REUSE_MS = 1000;
const EXPIRES_MS = 3 * 60_000;
const BUDGET_MS = 300;

/** Returns the last results. A failed attempt takes precedence over an older result. */
export function sourcesOf(facts: HealthFacts): Source {
  const { problems, checks } = allSources(facts);
  for (const check of checks) {
    check.pauseMs = pauseOf(facts.clusterId, check.name);
    const failure = memoryOf(facts.clusterId).failures.get(check.name);
    if (failure && failure.at > (check.at ?? 0)) check.gaps = [{ subject: '', why: failure.why }];
  }
  return { problems, checks };
}

async function risksOf(clusterId: string): Promise<Risk[]> {
  const rows = await db().acceptedRisk.findMany({ where: { clusterId } });
  return rows.map(({ key, severity, subjects, reason, createdBy, endsAt }) => ({
    key,
    level: severity as Level,
    subjects: subjects as string[],
    reason,
    by: createdBy,
    endsAt: endsAt.getTime(),
  }));
}

/** Returns a cluster's problems and verdict, without contacting it. Throws NOT-FOUND. */
export async function healthOf(clusterId: string, now = Date.now(), access?: Access): Promise<Health> {
  const state = liveState(statusSummaries().find((each) => each.clusterId === clusterId));
  const facts = await readHealthFacts(clusterId, now, access);
  const backup = backupFigure(facts.scene.facts.protection);
  const { answers, scene } = facts;
  const situation = { state: scene.state, answers };
  const health = assess(clusterId, sourcesOf(facts), await risksOf(clusterId), now, situation);
  const { verdict, counts, entries } = health;
  memoryOf(clusterId).last = {
    summary: { clusterId, verdict, counts, backups: backup.verdict, at: now },
    entries,
    answers,
    state,
  };
  const area = health.areas.find((each) => each.area === 'replicas');
  const replicas = replicaFigure(scene.state, scene.facts.replicas, area);
  return { ...health, clusterName: scene.state.name, answers, figures: { replicas, backup } };
}

/** As `healthOf`, for callers that must work without a verdict too. */
export const healthIfKnown = (clusterId: string, access?: Access): Promise<Health | undefined> =>
  healthOf(clusterId, Date.now(), access).catch((err: unknown): undefined => {
    memoryOf(clusterId).last = undefined;
    logger().warn({ err, clusterId }, 'cannot assess health');
  });

type Kept = NonNullable<Memory['last']>;

/** Returns the last result, unless it is too old or the cluster's nodes, alerts or runs have changed. */
export function keptHealth(id: string, maxAgeMs = EXPIRES_MS): Kept | undefined {
  const { last } = memoryOf(id);
  const live = statusHub().summaries.get(id);
  const age = Date.now() - (last?.summary.at ?? 0);
  return last?.state === liveState(live) && age >= 0 && age < maxAgeMs ? last : undefined;
}

/** Returns recent results for a list of clusters. Those that there is no time for are left for the next call. */
export async function recentHealth(ids: string[], budgetMs: number): Promise<Kept[]> {
  const began = Date.now();
  const all = ids.map((id) => ({ id, last: keptHealth(id) }));
  const ageOf = ({ last }: (typeof all)[number]): number => began - (last?.summary.at ?? 0);
  for (const each of all.toSorted((a, b) => ageOf(b) - ageOf(a))) {
    if (ageOf(each) < REUSE_MS * all.length || Date.now() - began > budgetMs) break;
    await healthIfKnown(each.id);
    each.last = memoryOf(each.id).last;
    await setImmediate();
  }
  return all.flatMap(({ last }) => last ?? []);
}

/** Returns the verdicts of the clusters that a user sees, as far as a page can wait for them. */
export async function verdictsFor(access: Access, clusterId?: string): Promise<HealthSummary[]> {
  const ids = statusSummaries(access).flatMap(({ clusterId: id }) => ((clusterId ?? id) === id ? id : []));
  return (await recentHealth(ids, BUDGET_MS)).map(({ summary, answers: { service } }) => ({
    ...summary,
    answers: { service },
  }));
}
