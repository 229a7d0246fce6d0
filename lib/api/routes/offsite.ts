import 'server-only';
import { z } from 'zod';
import { wantedClusters } from '@/lib/access';
import { db } from '@/lib/db/client';
import { olderThanCursor, Paging, pageOf, toPage } from '../paging';
import { type ApiRoute, route } from '../route';
import { Time } from '../schemas';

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
});

export const offsiteRoutes: ApiRoute[] = [
  route({
    id: 'listOffsiteCopies',
    method: 'GET',
    path: '/offsite-copies',
    tag: 'Backups',
    summary: 'List off-site copies of restore points, newest first',
    role: 'viewer',
    on: 'any',
    query: Paging.extend({ sourceClusterId: z.string().max(500).optional() }),
    response: pageOf(OffsiteCopy),
    async handle({ query, actor }) {
      const rows = await db().offsiteCopy.findMany({
        where: {
          sourceClusterId: wantedClusters(actor.access, query.sourceClusterId),
          ...olderThanCursor(query, 'takenAt'),
        },
        omit: { databases: true },
        orderBy: [{ takenAt: 'desc' }, { id: 'desc' }],
        take: query.limit + 1,
      });
      const copies = rows.map((row) => ({
        ...row,
        sizeBytes: Number(row.sizeBytes),
        takenAt: row.takenAt.toISOString(),
      }));
      return toPage(copies, query, ({ takenAt, id }) => [takenAt, id]);
    },
  }),
];
