import { VerifyBackupArgs } from '@/lib/cluster/backup-files/args';
import { backupGone, damaged, diskAway } from '@/lib/cluster/backup-files/errors';
import {
  copy,
  copyOf,
  isUntouched,
  readManifest,
  requireSpace,
  wrongCopies,
} from '@/lib/cluster/backup-files/files';
import type { BackupManifest } from '@/lib/cluster/backup-files/manifest';
import type { Verification } from '@/lib/cluster/backup-files/types';
import { tryLong } from '@/lib/cluster/installations/on-host';
import { hostAction, hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { HostContext } from '@/lib/runs/action';
import { backupStore } from './backup-store';
import { copyVerified } from './copy-backup';
import { linksWithoutTargets } from './links-only';
import { BACKUP_PROGRAMS } from './preflight';
import { chosenParts } from './restore-backup';
import { parseSight, sightCommand } from './sight';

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

async function wrongByHand(ctx: HostContext, place: string): Promise<string[]> {
  const sums = '[ -f SHA256SUMS ] && { [ ! -s SHA256SUMS ] || sha256sum -c --status SHA256SUMS; }';
  const tests = { SHA256SUMS: sums, 'restore.sh': '[ -s restore.sh ]' };
  const wrong: string[] = [];
  for (const [name, test] of Object.entries(tests))
    if ((await tryLong(ctx, `cd ${quote(place)} && ${test}`, `check ${name}`)).exitCode !== 0)
      wrong.push(`${name}: missing or changed`);
  return wrong;
}

type Found = Pick<Verification['places'][number], 'wrong' | 'isAbsent'> & { isGone?: true };

/** Throws BACKUP-DISK-AWAY, which is no evidence against the backup. */
async function inspect(ctx: HostContext, args: VerifyBackupArgs): Promise<Found> {
  const { place, dir, disk } = args;
  const found = await readManifest(ctx, place);
  if (!found || found.manifest.id !== args.id) {
    const at = { dir, path: place, disk };
    const doubt = parseSight(await runCheck(ctx, sightCommand([at]), `look for ${place}`)).doubt(at);
    if (doubt) throw diskAway(ctx.conn.address, place, doubt.seen);
    return { wrong: [backupGone(ctx.conn.address, place).text.en], isAbsent: true, isGone: true };
  }
  const { manifest, text } = found;
  const hash = sha256(text);
  // A manifest that has changed cannot be trusted.
  if (hash !== (args.manifestSha256 ?? hash)) return { wrong: [`manifest.json: SHA-256 ${hash}`] };
  for (const link of manifest.items.flatMap(linksWithoutTargets).slice(0, 20))
    ctx.log({
      en: `${link}: this backup holds only the link, not its target`,
      zh: `${link}：该备份只含链接本身，不含其指向的内容`,
    });
  if (args.fits) chosenParts(manifest, args.fits, ctx.conn.address);
  const wrong = await wrongCopies(ctx, manifest.items, (item) => copyOf(place, item));
  if (wrong.length > 0) {
    // The watch counts only files, so it cannot see a link or an empty directory return.
    const lacksFile = manifest.items.some(({ key, entries }) =>
      entries.some(({ type, path }) => type === 'file' && wrong.includes(`${key}/${path}: missing`)),
    );
    return { wrong, isAbsent: lacksFile && wrong.every((line) => line.endsWith(': missing')) };
  }
  const lacking = args.byHand ? await wrongByHand(ctx, place) : [];
  return { wrong: lacking.length > 0 || args.how === 'hashes' ? lacking : await prove(ctx, place, manifest) };
}

/** Returns whether it has replaced the backup. The twin's own step reports what is wrong with the twin. */
async function remake(ctx: HostContext, { twin, ...args }: VerifyBackupArgs): Promise<boolean> {
  const { hostId } = ctx.step;
  if (!twin || !hostId) return false;
  const source = await hostOf(ctx, twin.hostId)
    .then((remote) => inspect(remote, { ...args, dir: twin.dir, place: twin.path, how: 'hashes' }))
    .catch((error: unknown) => {
      if (!isAppError(error)) throw error;
    });
  if (source?.wrong.length !== 0) return false;
  await copyVerified(ctx, twin, { hostId, path: args.place });
  ctx.log({
    en: `${args.place}: was missing or damaged, and is copied again from ${twin.address}`,
    zh: `${args.place}：文件缺失或损坏，已从 ${twin.address} 重新复制`,
  });
  return true;
}

/**
 * Rechecks the hashes of a backup. A test restore also checks the files restored into a scratch directory.
 * It makes a bad backup again from its twin, if that is intact.
 */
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
  describe: ({ place, how, twin }) => ({
    commands: [
      shell`# compare SHA-256 of every file in ${place}/files with ${place}/manifest.json`,
      ...(how === 'proof' ? [shell`# copy it to ${scratchOf(place)}, compare there, remove it`] : []),
      ...(twin
        ? [shell`# if it is missing or damaged, copy it again from ${twin.path} on ${twin.address}`]
        : []),
    ],
  }),
  async apply(ctx, args) {
    const { id, place, how } = args;
    if (await isUntouched(ctx, args))
      return ctx.log({
        en: 'this host was not upgraded, so it has no backup to verify',
        zh: '该主机未升级，没有需要校验的备份',
      });
    const { address } = ctx.conn;
    const check = async (more?: { isRemade: true }): Promise<Found> => {
      const found = await inspect(ctx, args);
      const { wrong, isAbsent } = found;
      const result = { ok: wrong.length === 0, wrong: wrong.slice(0, 20), ...(isAbsent && { isAbsent }) };
      const at = { path: place, address, hostId: ctx.step.hostId };
      await backupStore().noteVerification(id, ctx.runId, { ...at, ...result, ...more }, how);
      return found;
    };
    let found = await check();
    if (found.wrong.length > 0 && (await remake(ctx, args))) found = await check({ isRemade: true });
    if (found.isGone) throw backupGone(address, place);
    if (found.wrong.length > 0) throw damaged(address, place, found.wrong);
    ctx.log({ en: `${place}: all files match the manifest`, zh: `${place}：所有文件与清单一致` });
  },
});
