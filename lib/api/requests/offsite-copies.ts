import 'server-only';
import { z } from 'zod';
import { wantedClusters } from '@/lib/core/access/access';
import { db } from '@/lib/platform/db/client';
import { evidenceOf } from '@/lib/table-backups/offsite-storage/damage';
import { troubledTargets } from '@/lib/table-backups/restore-points/directories';
import { CONDITIONS, conditionOf, detailedCondition } from '@/lib/table-backups/restore-points/evidence';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { pinReasons } from '@/lib/table-backups/restore-points/pins';
import { olderThanCursor, Paging, pageOf, toPage } from '../paging';
import { request } from '../request';
import { Text, Time } from '../schemas';

const OffsiteCopy = z.object({
  id: z.string(),
  targetId: z.string(),
  pointId: z.string(),
  sourceClusterId: z
    .string()
    .describe('The cluster that was backed up. It is not necessarily registered in this Deck installation.'),
  sourceName: z.string(),
  policyName: z.string(),
  serverVersion: z.string(),
  sizeBytes: z.number(),
  takenAt: Time,
  databases: z.array(z.string()),
  condition: z.enum(CONDITIONS).describe('As for a restore point.'),
  checkedAt: Time.optional().describe('Every file has been read back since then.'),
  damagedDatabases: z.array(z.string()),
  pinReason: Text.optional().describe('Set if its restore point is pinned, which keeps the copy too.'),
});

export const offsiteCopies = {
  listOffsiteCopies: request({
    method: 'GET',
    path: '/offsite-copies',
    tag: 'Backups',
    summary: 'List off-site copies of restore points, newest first',
    role: 'viewer',
    on: 'any',
    input: Paging.extend({ sourceClusterId: z.string().max(500).optional() }),
    output: pageOf(OffsiteCopy),
    async run(query, actor) {
      const rows = await db().offsiteCopy.findMany({
        where: {
          sourceClusterId: wantedClusters(actor.access, query.sourceClusterId),
          ...olderThanCursor(query, 'takenAt'),
        },
        orderBy: [{ takenAt: 'desc' }, { id: 'desc' }],
        take: query.limit + 1,
      });
      const now = Date.now();
      const troubled = await troubledTargets();
      const pins = await pinReasons(rows.map(({ pointId }) => pointId));
      const copies = rows.map((row) => {
        const databases = (row.databases as unknown as DatabaseSummary[]).map(({ path }) => path);
        const evidence = { ...evidenceOf(row), isUnreachable: troubled.has(row.targetId) };
        return {
          ...row,
          databases,
          pinReason: pins.get(`${row.sourceClusterId} ${row.pointId}`),
          condition: detailedCondition(evidence, now),
          sizeBytes: Number(row.sizeBytes),
          takenAt: row.takenAt.toISOString(),
          checkedAt: row.checkedAt?.toISOString(),
          damagedDatabases: databases.filter((path) => conditionOf(evidence, now, path) === 'damaged'),
        };
      });
      return toPage(copies, query, ({ takenAt, id }) => [takenAt, id]);
    },
  }),
};
