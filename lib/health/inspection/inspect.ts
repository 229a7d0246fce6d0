import 'server-only';
import { dequal } from 'dequal';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { budgeted, isPausing } from '@/lib/protocols/dolphindb/scan-budget';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { CHECKS, type Check } from './checks';
import { gatherFacts, gatherPassword, gatherPermissions, type InspectionFacts } from './gather-facts';
import { olderLicences } from './licences';
import { withEarlier } from './outcome';
import { PASSWORD_CHECK } from './password-expiry';
import { PERMISSIONS_CHECK } from './permissions';
import type { InspectedCheck, Outcome, SourceResult } from './types';

const inTurn = () => singleton('inspection-turns', keyedMutex);

const RETRY_FOR_MS = 3_600_000;

/** An inspection that has gaps. */
interface Unfinished {
  facts: InspectionFacts;
  beganAt: number;
  triedAt: number;
}

const unfinished = () => singleton('unfinished-inspections', () => new Map<string, Unfinished>());

/** Its gaps are retried until the next whole inspection is due. */
function retried(clusterId: string): Unfinished | undefined {
  const last = unfinished().get(clusterId);
  const isRecent = last && Math.abs(Date.now() - last.beganAt) < RETRY_FOR_MS;
  return isRecent || isPausing(clusterId, 'inspection') ? last : undefined;
}

/** Whether an old or incomplete result may be renewed. The wait between retries doubles, unless the cluster `hasChanged`. */
export function inspectionDue(clusterId: string, hasChanged: boolean): boolean {
  const last = retried(clusterId);
  if (!last) return !isPausing(clusterId, 'inspection');
  return hasChanged || Date.now() - last.triedAt >= last.triedAt - last.beganAt;
}

/** Returns undefined if the cluster has never been inspected. */
export async function storedInspection(clusterId: string): Promise<InspectedCheck[] | undefined> {
  const row = await db().inspection.findUnique({ where: { clusterId } });
  return row ? (row.report as unknown as InspectedCheck[]) : undefined;
}

function outcomeOf(check: Check, facts: InspectionFacts): Outcome {
  try {
    return check.run(facts);
  } catch (error) {
    return { findings: [], gaps: [{ source: '', why: toAppError(error).text }] };
  }
}

async function store(
  clusterId: string,
  checks: InspectedCheck[],
  licences?: SourceResult<string>[],
): Promise<void> {
  const report = JSON.parse(JSON.stringify(checks));
  await db().$transaction(async (tx) => {
    if ((await tx.cluster.count({ where: { id: clusterId } })) === 0) return;
    // A retry often finds the same gaps, and each write renders the open pages again.
    if (!dequal(report, (await tx.inspection.findUnique({ where: { clusterId } }))?.report))
      await tx.inspection.upsert({ where: { clusterId }, create: { clusterId, report }, update: { report } });
    if (!licences) return;
    // The licence alerts judge these, together with the leader's.
    const earlier = (await probeNote(clusterId, 'licences', tx)) ?? [];
    const older = olderLicences(licences, earlier);
    if (!dequal(older, earlier)) await saveProbeNote(clusterId, 'licences', older, tx);
  });
}

/** Runs the read-only checks and stores the result. What cannot be read in time is stored as not checked. */
export function inspectCluster(clusterId: string, { onlyGaps = false } = {}): Promise<void> {
  return inTurn()(clusterId, async () => {
    const earlier = (await storedInspection(clusterId)) ?? [];
    const last = onlyGaps ? retried(clusterId) : undefined;
    const beganAt = last?.beganAt ?? Date.now();
    const checkedAt = new Date(beganAt).toISOString();
    const gather = (): Promise<InspectionFacts> => sharingSessions(() => gatherFacts(clusterId, last?.facts));
    const facts = await budgeted(clusterId, 'inspection', gather, { partial: Boolean(last) });
    const wanted = CHECKS.filter(({ clusterOnly }) => !(clusterOnly && facts.standalone));
    const checks = wanted.map((check): InspectedCheck => {
      const { id, title, page } = check;
      const before = earlier.find((each) => each.id === id);
      return { id, title, page, checkedAt, ...withEarlier(outcomeOf(check, facts), before) };
    });
    if (checks.some(({ notChecked }) => notChecked))
      unfinished().set(clusterId, { facts, beganAt, triedAt: Date.now() });
    else unfinished().delete(clusterId);
    const licences = facts.nodes.map(({ licence }) => licence);
    await store(clusterId, checks, licences);
  });
}

/** Repeats one check, if it has a finding that a fix may have solved. */
function reinspect(clusterId: string, id: string, run: () => Promise<Outcome>): Promise<void> {
  return inTurn()(clusterId, async () => {
    const checks = (await storedInspection(clusterId)) ?? [];
    const before = checks.find((check) => check.id === id);
    if (!before?.findings.length) return;
    const after = { ...before, notChecked: undefined, ...withEarlier(await run(), before) };
    await store(
      clusterId,
      checks.map((check) => (check === before ? after : check)),
    );
  });
}

export const reinspectPassword = (clusterId: string): Promise<void> =>
  reinspect(clusterId, PASSWORD_CHECK.id, async () =>
    PASSWORD_CHECK.run({ password: await gatherPassword(clusterId) }),
  );

export const reinspectPermissions = (clusterId: string): Promise<void> =>
  reinspect(clusterId, PERMISSIONS_CHECK.id, async () => {
    const permissions = await gatherPermissions(clusterId);
    // A retry of other gaps would bring the old reading back.
    const last = unfinished().get(clusterId);
    if (last) last.facts.permissions = permissions;
    return PERMISSIONS_CHECK.run({ permissions });
  });
