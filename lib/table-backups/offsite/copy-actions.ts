import 'server-only';
import { z } from 'zod';
import { formatBytes } from '@/lib/core/format/units';
import { counted, type Text } from '@/lib/core/text';
import { clockHold } from '@/lib/inventory/hosts/clocks';
import { db } from '@/lib/platform/db/client';
import { deletionHeld, isHeld } from '@/lib/platform/settings/restore-hold';
import type { Action } from '@/lib/runs/action';
import { CheckedFiles } from '@/lib/table-backups/offsite-storage/checked-files';
import { recordCopy } from '@/lib/table-backups/offsite-storage/copies';
import {
  badFilesOf,
  copiesOf,
  findGoneFiles,
  isLost,
  markLostCopies,
  recordingDamage,
} from '@/lib/table-backups/offsite-storage/damage';
import { hasCode } from '@/lib/table-backups/offsite-storage/errors';
import { withFolder } from '@/lib/table-backups/offsite-storage/folder';
import { HostStore } from '@/lib/table-backups/offsite-storage/host-store';
import { filesDir } from '@/lib/table-backups/offsite-storage/layout';
import { withStore } from '@/lib/table-backups/offsite-storage/open-store';
import { type Pruned, pruneCopies } from '@/lib/table-backups/offsite-storage/prune';
import { readLocalPoint } from '@/lib/table-backups/offsite-storage/read-copy';
import { removalNotes } from '@/lib/table-backups/offsite-storage/removal-notes';
import { intactLocally } from '@/lib/table-backups/offsite-storage/repair';
import { expiryFor } from '@/lib/table-backups/offsite-storage/retention';
import type { Store } from '@/lib/table-backups/offsite-storage/store';
import { targetById } from '@/lib/table-backups/offsite-storage/targets';
import { uploadPoint } from '@/lib/table-backups/offsite-storage/upload';
import { noticingDamage } from '@/lib/table-backups/restore-points/examine';
import { claimDirectory, requireDirectory } from '@/lib/table-backups/restore-points/identity';
import { PointId } from '@/lib/table-backups/restore-points/manifest';
import { getPoint, pointsInUse, policiesOf } from '@/lib/table-backups/restore-points/store';
import { auditStep, TargetArgs } from './shared';

const UploadArgs = z.object({
  target: TargetArgs,
  pointId: PointId,
  hostId: z.string(),
  verifyAll: z.boolean(),
});

function notReread(checkedAt: Date | null): Text {
  const since = checkedAt?.toISOString().slice(0, 10);
  return {
    en: `The other files come from earlier copies, and Deck checked only that they exist. ${since ? `They were last read on ${since} or later.` : 'The daily scrub will read them.'}`,
    zh: `其余文件来自较早的副本，本次只确认了它们存在。${since ? `最近一次读取不早于 ${since}。` : '每日巡检将读取这些文件。'}`,
  };
}

const filesGone = (count: number): Text => ({
  en: `The off-site storage had lost ${counted(count, 'file')} of earlier copies. Deck uploaded again what this copy needs. Find out what deletes files there, such as a lifecycle rule.`,
  zh: `异地存储中丢失了较早副本的 ${count} 个文件。Deck 已重新上传本副本所需的文件。请查明删除文件的原因，例如生命周期规则。`,
});

const stillDamaged = (count: number): Text => ({
  en: `Other off-site copies that are damaged: ${count}. Verify them to repair them from their restore points.`,
  zh: `另有 ${count} 个异地副本已损坏。请校验这些副本，以便从其恢复点修复。`,
});

export const uploadCopy: Action<z.infer<typeof UploadArgs>> = {
  name: 'offsite-upload',
  impact: 'routine',
  pausableAfterMs: 0,
  args: UploadArgs,
  describe: ({ pointId }) => ({
    commands: [
      `# Deck uploads the files of restore point ${pointId} that are not yet off-site, reads them back, and then writes the manifest`,
    ],
  }),
  async apply(ctx, { target: { id: targetId }, pointId, hostId, verifyAll }) {
    const target = await targetById(targetId, ctx.clusterId);
    const row = await getPoint(ctx.clusterId, pointId);
    const local = new HostStore(await ctx.connect(hostId), row.path, ctx.signal);
    const point = await noticingDamage(pointId, () => readLocalPoint(local, row.manifestSha256));
    if (target.location.kind === 'host')
      await claimDirectory(ctx, target.location, { writerId: targetId, umask: '077' });
    const folder = { targetId, policyId: point.manifest.policy.id };
    const reading = new CheckedFiles();
    const onProgress = (done: number, total: number): void => ctx.progress(done, total, 'bytes');
    const upload = async (store: Store) => {
      const startedAt = new Date();
      const goneFiles = await findGoneFiles(store, folder, reading);
      const base = (await copiesOf(folder)).find((copy) => !isLost(copy));
      const options = { verifyAll: verifyAll || !base, basePointId: base?.pointId, reading, onProgress };
      const result = await uploadPoint(local, point, store, {
        ...options,
        suspects: await badFilesOf(folder),
      });
      // Files that were not read again are as old as the copy that they come from.
      const checkedAt = reading.covers(point.files) ? startedAt : (base?.checkedAt ?? null);
      await db().$transaction(async (tx) => {
        await recordCopy(tx, targetId, point, checkedAt);
        await auditStep(tx, ctx, 'offsite-copy.create', { point: pointId, target: target.name });
      });
      return { ...result, goneFiles, checkedAt };
    };
    const { sentBytes, repairedFiles, goneFiles, checkedAt } = await withFolder(folder, () =>
      withStore(target, ctx, (store) => recordingDamage(store, folder, reading, () => upload(store))),
    ).catch(async (error: unknown) => {
      // Only the source's files make an upload fail in this way.
      if (hasCode(error, 'RESTORE-POINT-DAMAGED')) {
        const unsent = point.files.filter(({ sha256 }) => !reading.good.has(sha256));
        await intactLocally(
          local,
          pointId,
          unsent.map((file) => ({ ...file, from: file.path })),
        );
      }
      throw error;
    });
    const [sent, read, size] = [sentBytes, reading.bytes, row.sizeBytes].map(formatBytes);
    ctx.log({
      en: `The off-site copy in ${target.name} is complete. Total size: ${size}. Uploaded in this run: ${sent}. Read back and verified: ${read}.`,
      zh: `${target.name} 中的异地副本已写入完毕。共 ${size}，本次上传 ${sent}，读回并校验 ${read}。`,
    });
    if (!reading.covers(point.files)) ctx.log(notReread(checkedAt));
    const damaged = (await copiesOf(folder)).filter(({ damage }) => damage !== null).length;
    if (goneFiles > 0) ctx.log(filesGone(goneFiles), 'err');
    if (damaged > 0) ctx.log(stillDamaged(damaged), 'err');
    if (repairedFiles > 0)
      ctx.log(
        {
          en: `Deck replaced ${repairedFiles} damaged ${repairedFiles === 1 ? 'file' : 'files'} in the off-site storage.`,
          zh: `已替换异地存储中 ${repairedFiles} 个损坏的文件。`,
        },
        'err',
      );
    if (reading.sawArchive)
      ctx.log(
        {
          en: 'The storage had moved files to an archive class, so Deck uploaded them again. Remove the lifecycle rule that archives them.',
          zh: '存储已将部分文件转为归档存储，Deck 已重新上传这些文件。请删除将其转为归档存储的生命周期规则。',
        },
        'err',
      );
  },
};

const PruneArgs = z.object({ target: TargetArgs, policyId: z.string(), pointId: PointId });

export const pruneTarget: Action<z.infer<typeof PruneArgs>> = {
  name: 'offsite-prune',
  impact: 'change',
  args: PruneArgs,
  describe: () => ({
    commands: ['# Deck deletes expired off-site copies. Files shared with a remaining copy are kept'],
  }),
  async apply(ctx, { target: { id: targetId }, policyId, pointId }) {
    const policy = (await policiesOf(ctx.clusterId)).find(({ id }) => id === policyId);
    if (!policy) return;
    if (await isHeld('retention', policyId)) return ctx.log(deletionHeld, 'err');
    const hold = await clockHold(ctx.clusterId);
    if (hold) return ctx.log(hold, 'err');
    const now = new Date();
    const target = await targetById(targetId, ctx.clusterId);
    if (target.location.kind === 'host') await requireDirectory(ctx, target.location);
    const folder = { targetId, policyId };
    const onRemoved = ({ removed }: Pruned): Promise<void> =>
      db().$transaction(async (tx) => {
        await tx.offsiteCopy.deleteMany({ where: { ...folder, pointId: { in: removed } } });
        for (const point of removed)
          await auditStep(tx, ctx, 'offsite-copy.delete', { point, target: target.name });
      });
    const { kept, removed, freedBytes, unreadable, ...storage } = await withFolder(folder, () =>
      withStore(target, ctx, async (store) => {
        // First, so that a good copy does not expire in favour of an unreadable one.
        await markLostCopies(store, folder);
        const expiredOf = await expiryFor(policy, targetId, now);
        const pointIds = (await copiesOf(folder)).map((copy) => copy.pointId);
        const beingFetched = await pointsInUse(pointIds, false);
        const leaving = (ids: string[]): string[] =>
          expiredOf(ids).filter((id) => id !== pointId && !beingFetched.has(id));
        const pruned = await pruneCopies(store, policyId, leaving, {
          pointIds,
          onRemoved,
          onProgress: (done, total) => ctx.progress(done, total, 'files'),
        });
        await store.abortUploads?.(filesDir(policyId)).catch(() => undefined);
        return pruned;
      }),
    );
    ctx.log({
      en: `Off-site copies kept: ${kept.length}. Off-site copies deleted: ${removed.length}. Space freed: ${formatBytes(freedBytes)}.`,
      zh: `已保留 ${kept.length} 个异地副本，删除 ${removed.length} 个，释放空间 ${formatBytes(freedBytes)}。`,
    });
    if (unreadable) {
      const en = `Deck freed no off-site space, because the backup copy ${unreadable} is unreadable. Copies share files, so Deck cannot tell which files are safe to delete. Verify that copy to repair it from its restore point. Otherwise the space is freed when the copy expires.`;
      ctx.log(
        {
          en,
          zh: `无法读取副本 ${unreadable}。副本之间共用文件，Deck 无法判断哪些文件可以删除，因此未释放空间。请校验该副本，以便从其恢复点修复；否则须等该副本过期后才会释放空间。`,
        },
        'err',
      );
    }
    for (const note of removalNotes(storage)) ctx.log(note, 'err');
  },
};
