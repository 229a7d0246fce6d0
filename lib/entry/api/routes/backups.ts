import 'server-only';
import { z } from 'zod';
import { listBackups } from '@/lib/operations/metadata-backup/store';
import { Paging, pageNewest, pageOf } from '../paging';
import { type ApiRoute, route } from '../route';
import { Time } from '../schemas';
import { existingCluster } from './existing-cluster';

const Location = z.object({ address: z.string(), path: z.string() });

const Backup = z.object({
  id: z.string(),
  kind: z.string().describe('Why the backup was taken, such as manual, scheduled or upgrade.'),
  consistency: z
    .string()
    .describe(
      '`stopped` if the nodes were stopped during the backup. `quiet` if the backup was taken while the nodes were running.',
    ),
  version: z.string(),
  sizeBytes: z.number(),
  note: z.string(),
  createdAt: Time,
  createdBy: z.string(),
  runId: z.string().nullable(),
  places: z.array(Location.extend({ sizeBytes: z.number(), copy: Location.optional() })),
  verification: z
    .object({
      at: Time,
      how: z.enum(['hashes', 'proof']),
      places: z.array(Location.extend({ ok: z.boolean() })),
    })
    .nullable(),
});

const read = { method: 'GET', tag: 'Backups', role: 'viewer' } as const;

export const backupRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'listBackups',
    path: '/clusters/{clusterId}/backups',
    summary: 'List backups of metadata and configuration, newest first',
    query: Paging,
    response: pageOf(Backup),
    handle: async ({ params, query }) => pageNewest(await listBackups(await existingCluster(params)), query),
  }),
];
