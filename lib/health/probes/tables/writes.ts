// The write probe. Its database lasts only for a moment, so that no metadata backup, rollback or move depends on its chunks.
import 'server-only';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { openUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { ProbeOutcome } from '@/lib/monitoring/probes/results';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { WRITE_PROBE } from '@/lib/protocols/dolphindb/dfs-path';
import { fromServerText, isDdbError } from '@/lib/protocols/dolphindb/errors';
import {
  createProbeTable,
  dropProbeTable,
  PROBE_TABLE,
  readProbeRows,
  someTablets,
  writeProbeRow,
} from '@/lib/protocols/dolphindb/table-probes';
import { type ActiveRun, activeRuns } from '@/lib/runs/active-runs';
import { interruptibleFrom } from '@/lib/runs/pause-points';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { failureOf } from '@/lib/safety/data-check/read-tables';
import { isFrozen } from '@/lib/table-backups/policies/waiting';
import { anySession, beforeRetry, isFailure, onEach, type Reader } from './readers';

/** The controller chooses where a partition goes, so Deck adds some until every node has one. */
const MOST_PASSES = 8;
const NOTHING: ProbeOutcome = { problems: [], gaps: [] };

const gap = (why: Text): ProbeOutcome => ({ problems: [], gaps: [{ subject: WRITE_PROBE, why }] });

/** Whether a run is in work that goes on for a while, with all nodes up. A gate may open for a stop at any moment. */
function isCopying({ plan, steps }: ActiveRun): boolean {
  if (!plan || interruptibleFrom(plan, steps) === undefined) return false;
  const running = steps.flatMap(({ key, status }) => (status === 'running' ? key : []));
  return planSteps(plan).every((step) => !running.includes(step.key) || !effectsOf(step).gates);
}

async function awaited(clusterId: string, shouldWork: boolean): Promise<Text | undefined> {
  if (!shouldWork) return { en: 'enough data nodes are ready', zh: '足够的数据节点就绪' };
  if (await isFrozen(clusterId)) return { en: 'the freeze ends', zh: '冻结结束' };
  if (await openUpgradeOf(clusterId))
    return { en: 'the upgrade is finalized or rolled back', zh: '升级确认完成或回退' };
  if (await isHeld('clean-up', clusterId))
    return {
      en: 'this cluster is confirmed on the “Review after restore” page',
      zh: '管理员于“恢复后确认”页确认该集群',
    };
  return (await activeRuns(clusterId)).every(isCopying) ? undefined : { en: 'the run ends', zh: '任务结束' };
}

/** Writes through every node, and returns those that stored nothing. */
async function write(readers: Reader[]): Promise<string[]> {
  const first = anySession(readers);
  await dropProbeTable(first);
  await createProbeTable(first, readers.length * MOST_PASSES);
  const unreached = new Set(readers);
  let rows = 0;
  for (let pass = 0; pass < MOST_PASSES && unreached.size > 0; pass++) {
    for (const { session } of readers) await writeProbeRow(session, rows++);
    for (const reader of unreached)
      if ((await someTablets(reader.session, PROBE_TABLE)).length > 0) unreached.delete(reader);
  }
  const read = await readProbeRows(first);
  if (read !== rows) throw fromServerText(`${read} of ${rows} written rows`, []);
  return [...unreached].map(({ alias }) => alias);
}

/** If this fails, the next round begins with it. */
async function remove(readers: Reader[]): Promise<AppError | undefined> {
  const open = readers.filter(({ session }) => session.open).slice(0, 1);
  return (await onEach(open, ({ session }) => dropProbeTable(session)))[0]?.error;
}

async function attempt(readers: Reader[]): Promise<ProbeOutcome> {
  let mayBeWriting = false;
  try {
    const unreached = await write(readers);
    if (unreached.length === 0) return NOTHING;
    return gap({
      en: `The controller placed none of the write probe’s partitions on ${unreached.join(', ')}.`,
      zh: `控制节点未将写入探测的任何分区分配到 ${unreached.join('、')}。`,
    });
  } catch (error) {
    mayBeWriting = isDdbError(error, 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-CANCELLED');
    if (!isAppError(error)) throw error;
    if (!isFailure(error)) return gap(error.text);
    const message = {
      en: 'Deck could not write test rows and read them back.',
      zh: 'Deck 无法写入并读回测试数据。',
    };
    const { subject, seen } = failureOf(WRITE_PROBE, error);
    return { problems: [{ rule: 'write-failed' satisfies AlertKind, subject, message, seen }], gaps: [] };
  } finally {
    // Dropping a database during a write can hang the cluster.
    if (!mayBeWriting) await remove(readers);
  }
}

export async function probeWrites(
  clusterId: string,
  readers: Reader[],
  { shouldWork, lacksNodes }: { shouldWork: boolean; lacksNodes: boolean },
): Promise<ProbeOutcome> {
  const setting = await probeNote(clusterId, 'writes');
  if (!setting) return NOTHING;
  const until = await awaited(clusterId, shouldWork);
  if (!setting.enabled) {
    const error = until ? undefined : await remove(readers);
    return error ? gap(error.text) : NOTHING;
  }
  if (until)
    return gap({ en: `The write probe waits until ${until.en}.`, zh: `写入探测将在${until.zh}后继续。` });
  const tryOnce = async (): Promise<ProbeOutcome> => {
    // A database left from an earlier round may have chunks on the missing node, which says nothing about writes.
    const error = lacksNodes ? await remove(readers) : undefined;
    return error ? gap(error.text) : attempt(readers);
  };
  const outcome = await tryOnce();
  if (outcome.problems.length === 0) return outcome;
  await beforeRetry();
  return tryOnce();
}
