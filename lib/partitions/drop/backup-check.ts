// A run may start or resume long after its review, so it looks for the restore points again.
import 'server-only';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Storage } from '@/lib/operations/replicas/health/snapshot';
import { notHeldOf } from '@/lib/partitions/loss/amounts';
import { notHeldWords } from '@/lib/partitions/loss/findings';
import { findHolders } from '@/lib/partitions/loss/holders';
import type { Holder } from '@/lib/partitions/loss/types';
import type { Tx } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { observation } from '@/lib/runs/observations';
import type { TableDrop } from './selection';

const EXPOSED = 'drop-without-backup';

/** Stores the ids of the chunks that the user chose to drop without a backup. */
export async function noteExposed(tx: Tx, runId: string, ids: string[]): Promise<void> {
  await tx.runObservation.create({ data: { runId, name: EXPOSED, value: ids } });
}

export const exposedIn = async (runId: string): Promise<Set<string>> =>
  new Set(await observation<string[]>(runId, EXPOSED));

/** Returns the restore points that hold what is left to drop, and a hazard for what has lost its backup since the review. */
export async function checkBackups(
  runId: string,
  storage: Storage,
  db: DatedDatabase,
  tables: TableDrop[],
  reading?: ActionContext,
): Promise<{ restorePoints: Holder[]; findings: Finding[] }> {
  const reviewed = new Map(tables.flatMap(({ chunks }) => chunks.map(({ id, version }) => [id, version])));
  const due = db.chunks.filter(({ id, version }) => reviewed.get(id) === version);
  const { restorePoints, exposed } = await findHolders(storage, db.database, due, reading);
  const known = await exposedIn(runId);
  const lost = exposed.filter(({ chunk }) => !known.has(chunk.id));
  if (lost.length === 0) return { restorePoints, findings: [] };
  const what = notHeldWords(notHeldOf(lost));
  const hazard = finding.warning('DROP-BACKUP-LOST', {
    en: `These partitions had a verified restore point at the review, but Deck can no longer find an intact one: ${what.en}.`,
    zh: `以下分区在检查时有已校验的恢复点，但 Deck 现在已找不到完好的恢复点：${what.zh}。`,
    accept: 'word',
    word: db.database,
    covers: lost.map(({ chunk }) => chunk.id),
    deletes: 'rows',
    remedy: {
      en: 'Back up the database on the Backups tab, then resume the run.',
      zh: '请在“备份”页备份该数据库，然后继续执行该任务。',
      targets: ['operation table-backup'],
    },
  });
  return { restorePoints, findings: [hazard] };
}
