import 'server-only';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import type { Action, ActionContext } from '@/lib/runs/action';
import { stepLeftOut } from '@/lib/runs/left-out';
import { readWhole } from '@/lib/table-backups/restore-points/files';
import { backupDirOf, MANIFEST_FILE, pointDir } from '@/lib/table-backups/restore-points/layout';
import { type LeftOut, parseManifest } from '@/lib/table-backups/restore-points/manifest';
import { type DatabaseArgs, NewRestorePoint, stagingDir } from './args';
import { onBackupHost, writeOnBackupHost } from './disk';
import { partial } from './errors';
import { partsOf } from './stage-files';

/** Faults of one database. Any other, such as a full disk or a stopped node, would hit the next database too. */
const OWN_FAULTS = [
  'TABLE-BACKUP-INCOMPLETE',
  'TABLE-BACKUP-CHANGING',
  'TABLE-BACKUP-NO-REPLICA',
  'SERVER-JOB-FAILED',
  'DDB-ERROR',
  'DDB-NO-PRIVILEGE',
];

/** The file in which a step records why it left a database out. */
export const leftOutFile = (target: NewRestorePoint, database: string): string =>
  `${partsOf(target, database)}.failed`;

/**
 * Runs one step for a database, unless an earlier step left it out. If the database fails, it is left out and the
 * run continues with the others. The last one that remains fails the step, so that the run can be resumed.
 */
export async function orLeaveOut(
  ctx: ActionContext,
  args: DatabaseArgs,
  work: () => Promise<void>,
): Promise<void> {
  const { database, databaseCount = 1 } = args;
  if (databaseCount === 1) return work();
  const file = leftOutFile(args, database);
  const list = shell`for f in ${stagingDir(args)}/parts/*.failed; do [ ! -f "$f" ] || echo "$f"; done`;
  const failed = (await onBackupHost(ctx, args, 'list failed databases', list)).split('\n').filter(Boolean);
  const name = { en: database, zh: database };
  if (failed.includes(file)) throw stepLeftOut(name);
  try {
    await work();
  } catch (error) {
    const isOwn = isAppError(error) && OWN_FAULTS.includes(error.code) && !ctx.signal.aborted;
    if (!isOwn || failed.length + 1 >= databaseCount) throw error;
    const { code, text, detail } = error;
    const remove = shell`rm -rf ${backupDirOf(stagingDir(args), database)} ${partsOf(args, database)}.*`;
    await onBackupHost(ctx, args, 'remove a partial copy', remove);
    const leftOut: LeftOut = { path: database, code, seen: (detail.seen ?? text.en).slice(0, 1000) };
    await writeOnBackupHost(ctx, args, file, JSON.stringify(leftOut));
    throw stepLeftOut(name, [`${code}: ${text.en}`, detail.seen].filter(Boolean).join('\n'));
  }
}

/** Fails the run if its restore point lacks a database. That raises the alert, and keeps retention from deleting the database's last backups. */
export const requireComplete: Action<NewRestorePoint> = {
  name: 'table-backup-complete',
  impact: 'disruptive',
  args: NewRestorePoint,
  describe: () => ({ commands: [`# Deck checks that ${MANIFEST_FILE} has every database`] }),
  async apply(ctx, { node, root, pointId }) {
    const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
    const file = `${pointDir(root, pointId)}/${MANIFEST_FILE}`;
    const { leftOut = [] } = parseManifest(
      (await readWhole(await ctx.connect(node.hostId), file, options)).toString('utf8'),
    );
    if (leftOut.length > 0) throw partial(leftOut);
  },
};
