import type { Text } from '@/lib/core/text';
import { storedNow } from '@/lib/platform/db/offline';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunError } from '@/lib/runs/view';
import { type Merge, update } from './merge';
import { byId, parsed, type Row, type Tables } from './tables';

const UNDER_WAY: unknown[] = [...activeStatuses, 'paused'];

/** Returns the runs that were under way, and the interrupted backups that their policy would resume. */
export function openRuns({ Run = [], BackupPolicy }: Tables): Row[] {
  const latest = byId(BackupPolicy, 'lastRunId');
  return Run.filter(
    ({ id, status }) => UNDER_WAY.includes(status) || (status === 'interrupted' && latest.has(id)),
  );
}

/** Names a run or a request, with its cluster. */
export function nameOf({ Cluster }: Tables, { id, title, clusterId }: Row): Text {
  const { en, zh } = title ? parsed<Text>(title) : { en: id, zh: id };
  const cluster = byId(Cluster).get(clusterId)?.name;
  return { en: `“${en}” on ${cluster} (${id})`, zh: `${cluster} 的“${zh}”（${id}）` };
}

const ENDED: RunError = {
  code: 'RUN-ENDED-SINCE',
  text: {
    en: 'This run ended or was cancelled after the backup from which Deck was restored. Its steps are shown as they were in that backup.',
    zh: 'Deck 已从备份恢复，该任务在备份之后已结束或被取消。这里显示的是备份时的步骤状态。',
  },
  remedy: {
    en: 'Check the cluster. If the change is still needed, start the operation again.',
    zh: '请检查集群。如仍需要该变更，请重新发起操作。',
  },
};

/** An earlier attempt, in a stale copy, says nothing about this one. */
const hasEnded = (run: Row, theirs: Row): boolean =>
  Number(theirs.attempt) >= Number(run.attempt) &&
  (Boolean(theirs.cancelRequestedAt) || ['succeeded', 'failed', 'cancelled'].includes(String(theirs.status)));

/** Cancels the runs that have ended since. Not even one that succeeded counts as such, because the backup lacks what it recorded. */
export async function carryRuns(merge: Merge): Promise<void> {
  const { sql, restored, replaced, ended, notes } = merge;
  const later = byId(replaced.Run);
  for (const run of openRuns(restored)) {
    const theirs = later.get(run.id);
    if (!(theirs ? hasEnded(run, theirs) : ended.has(run.id))) continue;
    const endedAt = theirs?.endedAt ?? storedNow();
    await update(merge, 'Run', run, {
      status: 'cancelled',
      endedAt,
      cancelRequestedAt: theirs?.cancelRequestedAt ?? endedAt,
      cancelRequestedBy: theirs?.cancelRequestedBy,
      error: JSON.stringify(ENDED),
    });
    await sql.run(
      "UPDATE RunStep SET status = 'cancelled', endedAt = ? WHERE runId = ? AND status IN ('pending', 'running')",
      [endedAt, run.id],
    );
    const { en, zh } = nameOf(restored, run);
    notes.push(
      theirs && !theirs.cancelRequestedAt
        ? {
            en: `The run ${en} has ended since, and will not continue.`,
            zh: `任务 ${zh}此后已结束，不会继续执行。`,
          }
        : { en: `The run ${en} stays cancelled.`, zh: `任务 ${zh}保持已取消状态。` },
    );
  }
}
