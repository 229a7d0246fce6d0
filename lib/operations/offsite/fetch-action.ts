import 'server-only';
import { posix } from 'node:path';
import { z } from 'zod';
import { shell } from '@/lib/commands/quote';
import { db } from '@/lib/db/client';
import { briefly } from '@/lib/installations/remote';
import { summaryOf } from '@/lib/offsite/copies';
import { downloadPoint } from '@/lib/offsite/download';
import { HostStore } from '@/lib/offsite/host-store';
import { pointsDir } from '@/lib/offsite/layout';
import { withStore } from '@/lib/offsite/open-store';
import { readCopy } from '@/lib/offsite/read-copy';
import { targetById } from '@/lib/offsite/targets';
import { verifyFiles } from '@/lib/restore-points/files';
import { pointDir } from '@/lib/restore-points/layout';
import { PointId } from '@/lib/restore-points/manifest';
import type { Action } from '@/lib/runs/action';
import { auditStep, TargetArgs } from './shared';

const Args = z.object({
  target: TargetArgs,
  copy: z.object({ policyId: z.string(), pointId: PointId, manifestSha256: z.string() }),
  node: z.object({ hostId: z.string(), alias: z.string() }),
  root: z.string().startsWith('/'),
  /** The id of the new restore point. The original may still be known to Deck. */
  id: PointId,
  sizeBytes: z.number(),
});
type Args = z.infer<typeof Args>;

/** Named after the copy, so that a new run continues an abandoned download. */
const incomingDir = ({ root, copy }: Args, clusterId: string): string =>
  `${root}/incoming/${clusterId}-${copy.manifestSha256.slice(0, 16)}`;

export const downloadCopy: Action<Args> = {
  name: 'offsite-download',
  args: Args,
  describe: ({ root, id }) => ({
    commands: [
      shell`# Deck streams the files to ${root}/incoming, checks their SHA-256, and renames the directory to ${pointDir(root, id)}`,
    ],
  }),
  needs: ({ node, root, sizeBytes }) => [
    { hostId: node.hostId, writable: [root], space: [{ dir: root, bytes: sizeBytes }] },
  ],
  check: async (_ctx, { id }) => ((await db().restorePoint.count({ where: { id } })) > 0 ? 'done' : 'needed'),
  async apply(ctx, args) {
    const { copy, node, root, id } = args;
    const [incoming, path] = [incomingDir(args, ctx.clusterId), pointDir(root, id)];
    const [target, conn] = [await targetById(args.target.id), await ctx.connect(node.hostId)];
    // An earlier attempt may have stopped after the rename but before recording it.
    await conn.exec(shell`[ ! -e ${path} ] || mv -T ${path} ${incoming}`, briefly(ctx));
    const point = await withStore(target, ctx, async (store) => {
      const found = await readCopy(
        store,
        await store.list(pointsDir(copy.policyId)),
        copy,
        copy.manifestSha256,
      );
      const local = new HostStore(conn, incoming, ctx.signal, '022');
      await downloadPoint(store, found, local, (done, total) => ctx.progress(done, total, 'bytes'));
      return found;
    });
    await verifyFiles(conn, incoming, point.manifest, { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal });
    await conn.exec(
      shell`umask 022 && mkdir -p ${posix.dirname(path)} && mv -T ${incoming} ${path}`,
      briefly(ctx),
    );
    await db().$transaction(async (tx) => {
      const createdBy = await auditStep(tx, ctx, 'offsite-copy.fetch', {
        point: copy.pointId,
        target: target.name,
      });
      const summary = summaryOf(point);
      await tx.restorePoint.create({
        data: {
          ...{ ...summary, id, path, createdBy, clusterId: ctx.clusterId, runId: ctx.runId },
          ...{ hostId: node.hostId, nodeAlias: node.alias, newBytes: summary.sizeBytes },
        },
      });
    });
    ctx.log({
      en: `The downloaded off-site copy is now restore point ${id}. To restore from it, open Backups → Restore points.`,
      zh: `下载的异地副本已保存为恢复点 ${id}。如需从中恢复，请打开“备份 → 恢复点”。`,
    });
  },
};
