import { basename } from 'node:path/posix';
import { DeleteBackupArgs, ForgetBackupArgs } from '@/lib/cluster/backup-files/args';
import { readManifest } from '@/lib/cluster/backup-files/files';
import { run, runLong } from '@/lib/cluster/installations/on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Action } from '@/lib/runs/action';
import { backupStore } from './backup-store';

/** Deletes the files of a backup on one host; a directory that is not this backup is left alone. */
export const deleteBackup = hostAction<DeleteBackupArgs>({
  name: 'delete-backup',
  impact: 'change',
  args: DeleteBackupArgs,
  describe: ({ place }) => ({ commands: [shell`mv -T ${place} ${place}.part && rm -rf ${place}.part`] }),
  async check(ctx, { place }) {
    const isThere = `[ -e ${quote(place)} ] || [ -e ${quote(`${place}.part`)} ]`;
    const said = await run(ctx, `${requireVisible(quote(place))}; ${isThere} || echo gone`, `check ${place}`);
    return said.includes('gone') ? 'done' : 'needed';
  },
  async apply(ctx, { id, place }) {
    const found = await readManifest(ctx, place);
    // If the manifest is missing or damaged, only the name identifies the backup.
    if (basename(place) !== id || (found && found.manifest.id !== id))
      throw new AppError('BACKUP-OTHER', {
        en: `${place} on ${ctx.conn.address} does not contain the backup that you chose, so nothing was deleted.`,
        zh: `${ctx.conn.address} 上的 ${place} 中没有您选择的备份，因此未删除任何文件。`,
      });
    const from = quote(place);
    const half = quote(`${place}.part`);
    // Rename first, so that a partly deleted directory does not have the name of a backup.
    const command = `[ ! -e ${from} ] || { rm -rf ${half} && mv -T ${from} ${half}; } && rm -rf ${half}`;
    await runLong(ctx, command, `delete ${place}`);
    ctx.log({ en: `${place}: deleted`, zh: `${place}：已删除` });
  },
});

/** Removes a backup from the list once its files are deleted. */
export const forgetBackup: Action<ForgetBackupArgs> = {
  name: 'forget-backup',
  impact: 'change',
  args: ForgetBackupArgs,
  describe: ({ id }) => ({ commands: [shell`# remove backup ${id} from the list`] }),
  async check(_ctx, { id }) {
    return (await backupStore().isRecorded(id)) ? 'needed' : 'done';
  },
  async apply(ctx, { id }) {
    await backupStore().forget(id, ctx.runId);
  },
};
