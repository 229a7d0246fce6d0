import 'server-only';
import { z } from 'zod';
import { isAppError, refusalOf } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import { counted } from '@/lib/core/text';
import type { Operation } from '@/lib/operations/operation';
import { harmless } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import type { Action, ActionContext } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { clusterStage } from '@/lib/runs/steps';
import { diskOf } from '@/lib/table-backups/backup/disk';
import { full } from '@/lib/table-backups/offsite-storage/errors';
import { HostStore } from '@/lib/table-backups/offsite-storage/host-store';
import {
  copiesOfPoint,
  downloadFiles,
  repairFromCopies,
} from '@/lib/table-backups/offsite-storage/repair-points';
import { totalBytes } from '@/lib/table-backups/offsite-storage/store';
import { directoryOf } from '@/lib/table-backups/restore-points/directory';
import { EXAMINE_MS, examine, placeOf } from '@/lib/table-backups/restore-points/examine';
import { directoryFindings } from '@/lib/table-backups/restore-points/identity';
import { damagedPoint, type PointFile, PointId } from '@/lib/table-backups/restore-points/manifest';
import { getPoint, type Point } from '@/lib/table-backups/restore-points/store';
import { POINT_NOTE } from '@/lib/table-backups/restore-points/words';

const Args = z.object({ pointId: PointId, path: z.string(), hostId: z.string() });

/** Makes a restore point that is still damaged again from its off-site copies, in its own place. Returns whether it did. */
async function remake(ctx: ActionContext, id: string): Promise<boolean> {
  const point = await getPoint(ctx.clusterId, id);
  if (!point.damage || point.damage.lasting) return false;
  const conn = await ctx.connect(point.hostId);
  const local = new HostStore(conn, point.path, ctx.signal, '022');
  const ifTheyFit = async (files: PointFile[]): Promise<PointFile[]> => {
    const present = await local.list('.');
    const bytes = totalBytes(files.filter(({ path, bytes }) => present.get(path) !== bytes));
    const { freeBytes, reserveBytes } = await diskOf(conn, point.path, ctx.signal);
    if (freeBytes >= bytes + reserveBytes) return files;
    const seen = `free ${formatBytes(freeBytes)}, needed ${formatBytes(bytes + reserveBytes)}`;
    throw full(`${conn.address}:${point.path}`, seen);
  };
  for (const copy of await copiesOfPoint(point)) {
    try {
      await downloadFiles(copy, local, ctx.signal, ifTheyFit);
    } catch (error) {
      if (!isAppError(error) || error.code === 'OFFSITE-FULL' || ctx.signal.aborted) throw error;
      const { en, zh } = error.text;
      ctx.log({ en: `Deck could not use an off-site copy. ${en}`, zh: `无法使用异地副本。${zh}` }, 'err');
      continue;
    }
    const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
    await examine(conn, placeOf(point), { pointId: id, repair: true }, options);
    if ((await getPoint(ctx.clusterId, id)).damage) continue;
    ctx.log({
      en: 'Deck made the restore point again from its off-site copy.',
      zh: '已从异地副本重建该恢复点。',
    });
    return true;
  }
  return false;
}

export const verifyPointAction: Action<z.infer<typeof Args>> = {
  name: 'verify-restore-point',
  impact: 'routine',
  pausableAfterMs: 0,
  args: Args,
  describe: ({ path }) => ({
    commands: [
      `# in ${JSON.stringify(path)}: sha256sum -c, with the hashes of files.tsv`,
      '# replace each bad file for which the working copy, another restore point or the off-site copy has the right content',
      '# download what is still missing from an off-site copy',
    ],
  }),
  needs: ({ hostId }) => [{ hostId, programs: ['find', 'awk', 'sha256sum'] }],
  async apply(ctx, { pointId, hostId }) {
    const place = placeOf(await getPoint(ctx.clusterId, pointId));
    const conn = await ctx.connect(hostId);
    const checkedAt = new Date();
    const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
    const { readBytes, repaired, bad, unusable, notFound } = await examine(
      conn,
      place,
      { pointId, repair: true },
      options,
    );
    if (notFound.has(pointId)) {
      // Nothing may be written to an empty mount point.
      const at = directoryOf(await getPoint(ctx.clusterId, pointId));
      const changed = await directoryFindings(conn, at, { signal: ctx.signal });
      if (changed.length > 0) throw refusalOf(changed);
    }
    // Marks the other restore points that share the bad files.
    if (bad.size > 0) await examine(conn, place, {}, options);
    const fetched = await repairFromCopies(conn, place, options);
    const isRemade = await remake(ctx, pointId);
    if (isRemade || !unusable.has(pointId))
      await db().restorePoint.updateMany({ where: { id: pointId }, data: { checkedAt } });
    ctx.log({
      en: `Read ${formatBytes(readBytes)} and repaired ${counted(repaired + fetched, 'file')}.`,
      zh: `已读取 ${formatBytes(readBytes)}，修复了 ${repaired + fetched} 个文件。`,
    });
    const { damage } = await getPoint(ctx.clusterId, pointId);
    if (damage) throw damagedPoint(damage.seen);
  },
};

const Input = z.object({ clusterId: z.string().max(64), pointId: z.string().max(64) });

/** Reads every file of a restore point, and repairs what it can. */
export const verifyPoint: Operation<z.infer<typeof Input>, Point> = {
  kind: 'verify-restore-point',
  policy: {
    effect: 'none',
    resumeAfter: ['none', 'start-stop'],
  },
  help: {
    summary: {
      en: 'Read every file of a restore point and repair bad ones',
      zh: '读取恢复点的全部文件并修复损坏的文件',
    },
    notes: POINT_NOTE,
  },
  example: { pointId: 'POINT_ID' },
  outcome: {
    changes: {
      en: 'Deck reads the restore point’s files, and repairs damaged ones where it can.',
      zh: 'Deck 读取恢复点的文件，并尽可能修复损坏的文件。',
    },
    back: harmless,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The restore point matches its hashes.', zh: '恢复点的哈希一致。' },
    links: [to.points],
  },
  family: 'none',
  actions: [verifyPointAction],
  input: Input,
  title: ({ input: { pointId } }) => ({ en: `Verify restore point ${pointId}`, zh: `校验恢复点 ${pointId}` }),
  gatherFacts: ({ id }, { pointId }) => getPoint(id, pointId),
  validate: () => [],
  plan: ({ facts: { id: pointId, path, hostId } }) => [
    clusterStage(
      verifyPointAction,
      { en: 'Read every file and repair bad ones', zh: '读取全部文件并修复损坏的文件' },
      { pointId, path, hostId },
      EXAMINE_MS,
    ),
  ],
};
