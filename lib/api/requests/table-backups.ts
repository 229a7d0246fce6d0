import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { db } from '@/lib/platform/db/client';
import { pinPoint } from '@/lib/table-backups/policies/policies';
import { PinReason } from '@/lib/table-backups/policies/policy-input';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { OFFSITE_STATES } from '@/lib/table-backups/policies/tables';
import { VERDICTS } from '@/lib/table-backups/policies/verdict';
import { restoreChoices } from '@/lib/table-backups/restore/choices';
import { keptTables } from '@/lib/table-backups/restore/list-kept';
import { CONDITIONS, detailedCondition } from '@/lib/table-backups/restore-points/evidence';
import { hasDropPin, pinReason } from '@/lib/table-backups/restore-points/pin-note';
import { getPoint, type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { olderThanCursor, Paging, pageList, pageOf, toPage } from '../paging';
import { request } from '../request';
import { MAY_BE_REQUESTED, named, Text, Time } from '../schemas';

const RestorePoint = named(
  'RestorePoint',
  z.object({
    id: z.string(),
    policyId: z.string().nullable(),
    runId: z.string().nullable(),
    status: z
      .string()
      .describe(
        'verified, unverified, damaged or deleting. See `condition` for whether it is still verified.',
      ),
    condition: z
      .enum(CONDITIONS)
      .describe(
        '`unverified`: Deck could not verify the backup when it took it, or has not yet read its files in this location. `expired`: some files have not been read for 30 days; this says nothing about retention. `unreachable`: its host or disk does not respond, its disk is not mounted, or Deck may not read its directory.',
      ),
    checkedAt: Time.optional().describe('Every file has been read since then.'),
    damagedDatabases: z.array(z.string()).describe('The databases that cannot be restored from it.'),
    takenAt: Time,
    createdBy: z.string(),
    nodeAlias: z.string(),
    path: z.string(),
    serverVersion: z.string(),
    sizeBytes: z.number(),
    pinned: z
      .boolean()
      .describe('True if the restore point is pinned, so the retention policy does not delete it.'),
    pinReason: Text.optional().describe('Why it is pinned.'),
    pinnedAt: Time.optional(),
    pinnedForDrop: z
      .boolean()
      .describe('True if it is pinned because it holds dropped data. Only an administrator can unpin it.'),
    drilled: z.boolean().describe('True if every database in the restore point has passed a restore drill.'),
    databases: z.array(
      z.object({
        path: z.string(),
        tables: z.array(z.object({ name: z.string(), partitions: z.number(), rows: z.number() })),
      }),
    ),
  }),
);
export type RestorePoint = z.infer<typeof RestorePoint>;

const Protection = z.object({
  path: z.string(),
  exists: z
    .boolean()
    .describe('False if the database is no longer in the cluster and exists only in backups.'),
  uncovered: z.array(z.string()).describe('The tables that no enabled backup policy covers.'),
  verdict: z.enum(VERDICTS).describe('The state of its worst table. Only `backed-up` and `tested` are good.'),
  notBackedUp: z.array(z.string()).describe('The covered tables that no restore point has.'),
  damaged: z.array(z.string()).describe('The tables whose newest restore point is damaged.'),
  offsite: z.enum(OFFSITE_STATES).optional().describe('The worst off-site copy of its tables.'),
  verifiedAt: Time.optional(),
  lastBackupAt: Time.optional(),
  lastDrillAt: Time.optional(),
  backupDueAt: Time.optional().describe(
    'When the next scheduled backup is due. A time in the past means that the backup has not finished yet.',
  ),
});

const Drill = z.object({
  id: z.string(),
  restorePointId: z.string().nullable(),
  runId: z.string().nullable(),
  databases: z.array(z.string()),
  status: z.string().describe('running, passed or failed.'),
  startedAt: Time,
  endedAt: Time.optional(),
});

const iso = (at: Date | number | null | undefined) => (at ? new Date(at).toISOString() : undefined);

const pointView = (point: Point) => ({
  ...point,
  condition: detailedCondition({ ...point, checkedAt: point.checkedAt.getTime() }, Date.now()),
  checkedAt: iso(point.checkedAt.getTime()),
  damagedDatabases:
    point.damage && !point.isUnmounted
      ? (point.damage.databases ?? point.databases.map(({ path }) => path))
      : [],
  pinReason: pinReason(point),
  pinnedAt: iso(point.pinned ? point.pinNote?.at : undefined),
  pinnedForDrop: hasDropPin(point),
  takenAt: point.takenAt.toISOString(),
  sizeBytes: Number(point.sizeBytes),
});

const list = { method: 'GET', tag: 'Backups', role: 'viewer', input: Paging } as const;

export const tableBackups = {
  listRestorePoints: request({
    ...list,
    path: '/clusters/{clusterId}/restore-points',
    summary: 'List restore points, newest first',
    output: pageOf(RestorePoint),
    async run({ clusterId, ...paging }) {
      const points = (await pointsOf({ clusterId })).map(pointView);
      return pageList(points, paging, ({ takenAt, id }) => `${takenAt} ${id}`, 'desc');
    },
  }),
  pinRestorePoint: request({
    method: 'POST',
    exempt: 'request',
    path: '/clusters/{clusterId}/restore-points/{pointId}/pin',
    tag: 'Backups',
    summary: 'Pin or unpin a restore point',
    description: MAY_BE_REQUESTED,
    role: 'operator',
    audit: 'restore-point.pin',
    input: z.object({
      pinned: z.boolean(),
      reason: PinReason.describe('Why you pin it. Every list shows it.'),
    }),
    output: RestorePoint,
    async run({ clusterId, pointId, pinned, reason }, actor) {
      await pinPoint(clusterId, pointId, pinned, actor, reason);
      return pointView(await getPoint(clusterId, pointId));
    },
  }),
  listProtection: request({
    ...list,
    path: '/clusters/{clusterId}/protection',
    summary: 'List databases with their last backup and last restore drill',
    output: pageOf(Protection),
    async run({ clusterId, ...paging }) {
      const { databases } = await protectionOf(clusterId);
      const views = databases.map((each) => ({
        ...each,
        verifiedAt: iso(each.verifiedAt),
        lastBackupAt: iso(each.lastBackupAt),
        lastDrillAt: iso(each.lastDrillAt),
        backupDueAt: iso(each.backupDueAt),
      }));
      return pageList(views, paging, ({ path }) => path);
    },
  }),
  listRestoreDrills: request({
    ...list,
    path: '/clusters/{clusterId}/restore-drills',
    summary: 'List restore drills, newest first',
    output: pageOf(Drill),
    async run({ clusterId, ...paging }) {
      const drills = await db().restoreDrill.findMany({
        where: { clusterId, ...olderThanCursor(paging, 'startedAt') },
        omit: { report: true },
        orderBy: [{ startedAt: 'desc' }, { id: 'desc' }],
        take: paging.limit + 1,
      });
      const views = drills.map((drill) => ({
        ...drill,
        databases: drill.databases as string[],
        startedAt: drill.startedAt.toISOString(),
        endedAt: iso(drill.endedAt),
      }));
      return toPage(views, paging, ({ startedAt, id }) => [startedAt, id]);
    },
  }),
  getKeptTables: request({
    method: 'GET',
    path: '/clusters/{clusterId}/kept-tables',
    tag: 'Backups',
    summary: 'Read the tables that restores have kept or left behind',
    description: 'The `drop-kept-table` operation drops one.',
    subjects: ['data'],
    role: 'viewer',
    output: z.object({
      tables: z.array(
        z.object({
          database: z.string(),
          name: z.string(),
          bytes: z.number().optional(),
          keptAt: z.string().optional(),
        }),
      ),
      problem: Text.optional().describe('Why the tables could not be listed.'),
    }),
    run: ({ clusterId }) => keptTables(clusterId),
  }),
  /** The contents of a restore point, and the clusters that it can be restored into. */
  getRestoreChoices: request({
    method: 'GET',
    role: 'operator',
    input: OfCluster.extend({ pointId: z.string().max(64) }),
    run: ({ clusterId, pointId }, { access }) => restoreChoices(access, clusterId, pointId),
  }),
};
