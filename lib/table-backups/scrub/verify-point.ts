import 'server-only';
import { z } from 'zod';
import { formatBytes } from '@/lib/core/format/units';
import { counted } from '@/lib/core/text';
import type { Operation } from '@/lib/operations/operation';
import { harmless } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { clusterStage } from '@/lib/runs/steps';
import { repairFromCopies } from '@/lib/table-backups/offsite-storage/repair-points';
import { EXAMINE_MS, examine, placeOf } from '@/lib/table-backups/restore-points/examine';
import { damagedPoint, PointId } from '@/lib/table-backups/restore-points/manifest';
import { getPoint, type Point } from '@/lib/table-backups/restore-points/store';
import { POINT_NOTE } from '@/lib/table-backups/restore-points/words';

const Args = z.object({ pointId: PointId, path: z.string(), hostId: z.string() });

export const verifyPointAction: Action<z.infer<typeof Args>> = {
  name: 'verify-restore-point',
  impact: 'routine',
  pausableAfterMs: 0,
  args: Args,
  describe: ({ path }) => ({
    commands: [
      `# in ${JSON.stringify(path)}: sha256sum -c, with the hashes of files.tsv`,
      '# replace each bad file for which the working copy, another restore point or the off-site copy has the right content',
    ],
  }),
  needs: ({ hostId }) => [{ hostId, programs: ['find', 'awk', 'sha256sum'] }],
  async apply(ctx, { pointId, hostId }) {
    const place = placeOf(await getPoint(ctx.clusterId, pointId));
    const conn = await ctx.connect(hostId);
    const checkedAt = new Date();
    const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
    const { readBytes, repaired, bad, unusable } = await examine(
      conn,
      place,
      { pointId, repair: true },
      options,
    );
    // Marks the other restore points that share the bad files.
    if (bad.size > 0) await examine(conn, place, {}, options);
    const fetched = await repairFromCopies(conn, place, options);
    if (!unusable.has(pointId))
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
