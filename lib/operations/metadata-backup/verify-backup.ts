import { VerifyBackupArgs } from '@/lib/cluster/backup-files/args';
import { backupGone, damaged } from '@/lib/cluster/backup-files/errors';
import {
  copy,
  copyOf,
  isUntouched,
  readManifest,
  requireSpace,
  wrongCopies,
} from '@/lib/cluster/backup-files/files';
import type { BackupManifest } from '@/lib/cluster/backup-files/manifest';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { findingOf, toAppError } from '@/lib/core/errors';
import { sha256 } from '@/lib/core/sha256';
import type { HostContext } from '@/lib/runs/action';
import { backupStore } from './backup-store';
import { linksWithoutTargets } from './links-only';
import { BACKUP_PROGRAMS } from './preflight';
import { chosenParts } from './restore-backup';

/** Ends in `.part`, so that the next backup cleans up after an interrupted test restore. */
const scratchOf = (place: string) => `${place}.proof.part`;

/** Restores every part into a scratch directory, as a real restore would, and compares it there. */
async function prove(ctx: HostContext, place: string, { items }: BackupManifest): Promise<string[]> {
  const scratch = scratchOf(place);
  const remove = () =>
    ctx.conn.exec(`rm -rf ${quote(scratch)}`, {
      timeoutMs: ctx.step.timeoutMs,
      untilStalled: true,
      label: 'remove the scratch directory',
    });
  await remove();
  try {
    await requireSpace(
      ctx,
      scratch,
      items.flatMap(({ entries }) => entries),
    );
    for (const item of items)
      if (item.present) await copy(ctx, { path: copyOf(place, item) }, `${scratch}/${item.key}`);
    return await wrongCopies(ctx, items, ({ key }) => `${scratch}/${key}`);
  } finally {
    await remove();
  }
}

async function inspect(ctx: HostContext, args: VerifyBackupArgs): Promise<string[]> {
  const found = await readManifest(ctx, args.place);
  if (!found || found.manifest.id !== args.id) throw backupGone(ctx.conn.address, args.place);
  const { manifest, text } = found;
  const hash = sha256(text);
  // A manifest that has changed cannot be trusted.
  if (hash !== (args.manifestSha256 ?? hash)) return [`manifest.json: SHA-256 ${hash}`];
  for (const link of manifest.items.flatMap(linksWithoutTargets).slice(0, 20))
    ctx.log({
      en: `${link}: this backup holds only the link, not its target`,
      zh: `${link}：该备份只含链接本身，不含其指向的内容`,
    });
  if (args.fits) chosenParts(manifest, args.fits, ctx.conn.address);
  const wrong = await wrongCopies(ctx, manifest.items, (item) => copyOf(args.place, item));
  if (wrong.length > 0 || args.how === 'hashes') return wrong;
  return prove(ctx, args.place, manifest);
}

/** Rechecks the hashes of a backup. A test restore also checks the files restored into a scratch directory. */
export const verifyBackup = hostAction<VerifyBackupArgs>({
  name: 'verify-backup',
  impact: 'routine',
  expires: true,
  args: VerifyBackupArgs,
  needs: ({ how }) => [{ programs: how === 'proof' ? BACKUP_PROGRAMS : ['find', 'xargs', 'sha256sum'] }],
  async preflight(base, { place, fits }) {
    if (!fits) return [];
    const ctx = await hostOf(base);
    const found = await readManifest(ctx, place);
    try {
      if (found) chosenParts(found.manifest, fits, ctx.conn.address);
      return [];
    } catch (error) {
      return [{ ...findingOf(error), host: ctx.conn.address }];
    }
  },
  describe: ({ place, how }) => ({
    commands: [
      shell`# compare SHA-256 of every file in ${place}/files with ${place}/manifest.json`,
      ...(how === 'proof' ? [shell`# copy it to ${scratchOf(place)}, compare there, remove it`] : []),
    ],
  }),
  async apply(ctx, args) {
    const { id, place, how } = args;
    if (await isUntouched(ctx, args))
      return ctx.log({
        en: 'this host was not upgraded, so it has no backup to verify',
        zh: '该主机未升级，没有需要校验的备份',
      });
    const note = (wrong: string[]) =>
      backupStore().noteVerification(
        id,
        ctx.runId,
        { path: place, address: ctx.conn.address, ok: wrong.length === 0, wrong: wrong.slice(0, 20) },
        how,
      );
    const wrong = await inspect(ctx, args).catch(async (error: unknown) => {
      const { code, text } = toAppError(error);
      if (code === 'BACKUP-GONE') await note([text.en]);
      throw error;
    });
    await note(wrong);
    if (wrong.length > 0) throw damaged(ctx.conn.address, place, wrong);
    ctx.log({ en: `${place}: all files match the manifest`, zh: `${place}：所有文件与清单一致` });
  },
});
