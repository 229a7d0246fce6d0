import 'server-only';
import { z } from 'zod';
import { db } from '@/lib/db/client';
import { isAppError } from '@/lib/errors';
import { formatBytes } from '@/lib/format/units';
import { recordCopy } from '@/lib/offsite/copies';
import { HostStore } from '@/lib/offsite/host-store';
import { filesDir } from '@/lib/offsite/layout';
import { withStore } from '@/lib/offsite/open-store';
import { pruneCopies } from '@/lib/offsite/prune';
import { readLocalPoint } from '@/lib/offsite/read-copy';
import { expiryFor } from '@/lib/offsite/retention';
import { targetById } from '@/lib/offsite/targets';
import { uploadPoint } from '@/lib/offsite/upload';
import { PointId } from '@/lib/restore-points/manifest';
import { getPoint, policiesOf } from '@/lib/restore-points/store';
import type { Action } from '@/lib/runs/action';
import { auditStep, TargetArgs } from './shared';

const UploadArgs = z.object({
  target: TargetArgs,
  pointId: PointId,
  hostId: z.string(),
  verifyAll: z.boolean(),
});

export const uploadCopy: Action<z.infer<typeof UploadArgs>> = {
  name: 'offsite-upload',
  args: UploadArgs,
  describe: ({ pointId }) => ({
    commands: [
      `# Deck uploads the files of restore point ${pointId} that are not yet off-site, reads them back, and then writes the manifest`,
    ],
  }),
  async apply(ctx, { target: { id: targetId }, pointId, hostId, verifyAll }) {
    const [target, row] = [await targetById(targetId), await getPoint(ctx.clusterId, pointId)];
    const local = new HostStore(await ctx.connect(hostId), row.path, ctx.signal);
    const point = await readLocalPoint(local, row.manifestSha256);
    const onProgress = (done: number, total: number): void => ctx.progress(done, total, 'bytes');
    const { sentBytes, repairedFiles } = await withStore(target, ctx, (store) =>
      uploadPoint(local, point, store, { verifyAll, onProgress }),
    );
    await db().$transaction(async (tx) => {
      await recordCopy(tx, targetId, point);
      await auditStep(tx, ctx, 'offsite-copy.create', { point: pointId, target: target.name });
    });
    const [sent, size] = [formatBytes(sentBytes), formatBytes(row.sizeBytes)];
    ctx.log({
      en: `Deck verified the off-site copy in ${target.name}. Total size: ${size}. Uploaded in this run: ${sent}.`,
      zh: `${target.name} 中的异地副本已通过校验。共 ${size}，本次上传 ${sent}。`,
    });
    if (repairedFiles > 0)
      ctx.log(
        {
          en: `Deck replaced ${repairedFiles} damaged ${repairedFiles === 1 ? 'file' : 'files'} in the off-site storage.`,
          zh: `已替换异地存储中 ${repairedFiles} 个损坏的文件。`,
        },
        'err',
      );
  },
};

const PruneArgs = z.object({ target: TargetArgs, policyId: z.string(), pointId: PointId });

export const pruneTarget: Action<z.infer<typeof PruneArgs>> = {
  name: 'offsite-prune',
  args: PruneArgs,
  describe: () => ({
    commands: ['# Deck deletes expired off-site copies. Files shared with a remaining copy are kept'],
  }),
  async apply(ctx, { target: { id: targetId }, policyId, pointId }) {
    const policy = (await policiesOf(ctx.clusterId)).find(({ id }) => id === policyId);
    if (!policy) return;
    const target = await targetById(targetId);
    const expiredOf = await expiryFor(policy, targetId, new Date());
    try {
      const { kept, removed, freedBytes, unreadable } = await withStore(target, ctx, async (store) => {
        const pruned = await pruneCopies(store, policyId, (ids) =>
          expiredOf(ids).filter((id) => id !== pointId),
        );
        await store.abortUploads?.(filesDir(policyId)).catch(() => undefined);
        return pruned;
      });
      await db().$transaction(async (tx) => {
        await tx.offsiteCopy.deleteMany({ where: { targetId, policyId, pointId: { notIn: kept } } });
        for (const point of removed)
          await auditStep(tx, ctx, 'offsite-copy.delete', { point, target: target.name });
      });
      ctx.log({
        en: `Off-site copies kept: ${kept.length}. Off-site copies deleted: ${removed.length}. Space freed: ${formatBytes(freedBytes)}.`,
        zh: `已保留 ${kept.length} 个异地副本，删除 ${removed.length} 个，释放空间 ${formatBytes(freedBytes)}。`,
      });
      if (unreadable) {
        const en = `Deck freed no off-site space, because the backup copy ${unreadable} is unreadable. Copies share files, so Deck cannot tell which files are safe to delete. Verify that copy, or delete its manifest file from the off-site storage.`;
        ctx.log(
          {
            en,
            zh: `无法读取副本 ${unreadable}。副本之间共用文件，Deck 无法判断哪些文件可以删除，因此未释放空间。请校验该副本，或删除其清单文件。`,
          },
          'err',
        );
      }
    } catch (error) {
      // Keys that may not delete are a common protection against ransomware, and the copy itself has succeeded.
      if (!isAppError(error) || error.code !== 'OFFSITE-DENIED') throw error;
      ctx.log(
        {
          en: 'Deck did not remove expired off-site copies, because its access key for the off-site storage has no permission to delete files.',
          zh: 'Deck 访问异地存储所用的 Access Key 没有删除权限，因此未删除过期的异地副本。',
        },
        'err',
      );
    }
  },
};
