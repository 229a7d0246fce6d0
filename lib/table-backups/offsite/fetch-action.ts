import 'server-only';
import { posix } from 'node:path';
import { z } from 'zod';
import { briefly } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { messageAndRemedy } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import type { Action, ActionContext } from '@/lib/runs/action';
import { json } from '@/lib/runs/store';
import { CheckedFiles } from '@/lib/table-backups/offsite-storage/checked-files';
import { summaryOf } from '@/lib/table-backups/offsite-storage/copies';
import { damageFrom, recordingDamage, setCopyDamage } from '@/lib/table-backups/offsite-storage/damage';
import { downloadPoint, narrowPoint } from '@/lib/table-backups/offsite-storage/download';
import { archived, isUnreadable } from '@/lib/table-backups/offsite-storage/errors';
import { withFolder } from '@/lib/table-backups/offsite-storage/folder';
import { HostStore } from '@/lib/table-backups/offsite-storage/host-store';
import { pointsDir } from '@/lib/table-backups/offsite-storage/layout';
import { withStore } from '@/lib/table-backups/offsite-storage/open-store';
import { readCopy } from '@/lib/table-backups/offsite-storage/read-copy';
import type { Store } from '@/lib/table-backups/offsite-storage/store';
import { targetById } from '@/lib/table-backups/offsite-storage/targets';
import { damageOf } from '@/lib/table-backups/restore-points/damaged-files';
import { statusOf } from '@/lib/table-backups/restore-points/evidence';
import { verifyFiles } from '@/lib/table-backups/restore-points/files';
import { claimDirectory } from '@/lib/table-backups/restore-points/identity';
import { pointDir, SETTINGS_FILE } from '@/lib/table-backups/restore-points/layout';
import { damagedPoint, PointId } from '@/lib/table-backups/restore-points/manifest';
import { nodeDirectoriesOn, refuseReservedLinks } from './fetch-directory';
import { auditStep, TargetArgs } from './shared';

const Args = z.object({
  target: TargetArgs,
  copy: z.object({ policyId: z.string(), pointId: PointId, manifestSha256: z.string() }),
  node: z.object({ hostId: z.string(), alias: z.string() }),
  root: z.string().startsWith('/'),
  /** The id of the new restore point. The original may still be known to Deck. */
  id: PointId,
  sizeBytes: z.number(),
  databases: z.array(z.string()).optional(),
});
type Args = z.infer<typeof Args>;

/** Named after the copy, so that a new run continues an abandoned download. */
const incomingDir = ({ root, copy, databases }: Args, clusterId: string): string =>
  `${root}/incoming/${clusterId}-${copy.manifestSha256.slice(0, 16)}${databases ? `-${sha256([...databases].sort().join('\n')).slice(0, 8)}` : ''}`;

/** Downloads what can be read, and records what it saw on the copies. Throws if no database is intact. */
async function download(ctx: ActionContext, { target, copy, databases }: Args, store: Store, local: Store) {
  const folder = { targetId: target.id, policyId: copy.policyId };
  const where = { ...folder, pointId: copy.pointId };
  const reading = new CheckedFiles();
  const startedAt = new Date();
  const listing = await store.list(pointsDir(copy.policyId));
  const whole = await readCopy(store, listing, copy, copy.manifestSha256).catch(async (error: unknown) => {
    const row = await db().offsiteCopy.findFirst({ where });
    if (row && isUnreadable(error)) await setCopyDamage(row, damageOf([], { seen: error.detail.seen ?? '' }));
    throw error;
  });
  const point = narrowPoint(whole, databases);
  const bad = await recordingDamage(store, folder, reading, () =>
    downloadPoint(store, point, local, (done, total) => ctx.progress(done, total, 'bytes'), reading),
  );
  if (reading.covers(whole.files))
    await db().offsiteCopy.updateMany({ where, data: { checkedAt: startedAt } });
  const damage = damageFrom(point, bad, reading.bad);
  if (!damage) return { point, damage, startedAt };
  const cause = reading.sawArchive ? archived(damage.seen) : damagedPoint(damage.seen);
  const lost = damage.databases ?? [];
  if (lost.length === point.manifest.databases.length) throw cause;
  const names = lost.length > 0 ? lost : [SETTINGS_FILE];
  ctx.log(
    {
      en: `Deck could not read files of ${names.join(', ')}, so that part of the restore point is marked as damaged. Everything else can be restored.`,
      zh: `Deck 无法读取 ${names.join('、')} 的文件，恢复点的这一部分已标记为损坏。其余内容可以正常恢复。`,
    },
    'err',
  );
  ctx.log(damage.seen, 'err');
  if (reading.sawArchive) ctx.log(messageAndRemedy(cause), 'err');
  return { point, damage, startedAt };
}

export const downloadCopy: Action<Args> = {
  name: 'offsite-download',
  impact: 'change',
  pausableAfterMs: 0,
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
    const incoming = incomingDir(args, ctx.clusterId);
    const path = pointDir(root, id);
    const target = await targetById(args.target.id, ctx.clusterId);
    const conn = await ctx.connect(node.hostId);
    await refuseReservedLinks(
      { conn, signal: ctx.signal },
      [incoming, path],
      await nodeDirectoriesOn(node.hostId),
    );
    await claimDirectory(ctx, { hostId: node.hostId, directory: posix.dirname(root) });
    // An earlier attempt may have stopped after the rename but before recording it.
    await conn.exec(shell`[ ! -e ${path} ] || mv -T ${path} ${incoming}`, briefly(ctx));
    const local = new HostStore(conn, incoming, ctx.signal, '022');
    const { point, damage, startedAt } = await withFolder(
      { targetId: target.id, policyId: copy.policyId },
      () => withStore(target, ctx, (store) => download(ctx, args, store, local)),
    );
    // The host has also checked each file as it arrived.
    if (!damage)
      await verifyFiles(conn, incoming, point.manifest, {
        timeoutMs: ctx.step.timeoutMs,
        signal: ctx.signal,
      });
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
          ...summary,
          id,
          path,
          createdBy,
          clusterId: ctx.clusterId,
          runId: ctx.runId,
          hostId: node.hostId,
          nodeAlias: node.alias,
          newBytes: summary.sizeBytes,
          checkedAt: startedAt,
          status: statusOf(point.manifest.databases),
          ...(damage && { status: 'damaged', damage: json(damage) }),
        },
      });
    });
    ctx.log({
      en: `The downloaded off-site copy is now restore point ${id}. To restore from it, open Backups → Restore points.`,
      zh: `下载的异地副本已保存为恢复点 ${id}。如需从中恢复，请打开“备份 → 恢复点”。`,
    });
  },
};
