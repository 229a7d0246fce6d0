import 'server-only';
import { z } from 'zod';
import { isAppError } from '@/lib/core/errors/errors';
import { databaseAges, timeDatabases } from '@/lib/partitions/ages/read';
import { TableRef } from '@/lib/workspace/data/types';
import { request } from '../request';
import { Text } from '../schemas';

const Size = z.object({
  partitions: z.number(),
  rows: z.number(),
  hotBytes: z.number().describe('The size of all replicas on ordinary volumes.'),
  coldBytes: z.number().describe('The size of all replicas in cold storage.'),
});

const missed = z
  .array(z.object({ node: z.string(), why: Text }))
  .describe('The data nodes that are down or did not respond. Sizes exclude their replicas.');

const Database = z.object({
  database: z.string(),
  retention: z
    .object({
      hours: z.number(),
      dimension: z.number().describe('The level of the partition scheme that gives the age, from 0.'),
      hoursToCold: z.number().optional().describe('The age at which partitions move to cold storage.'),
    })
    .optional()
    .describe('Absent if the database keeps its data for ever.'),
  until: z.string().optional().describe('The last day that has a partition in the scheme, as YYYY-MM-DD.'),
});

const Databases = z.object({
  databases: z
    .array(Database.extend({ bytes: z.number().optional().describe('The size of all replicas, if known.') }))
    .describe('The largest database comes first.'),
  unread: z.array(z.string()).describe('The databases whose partition scheme Deck could not read in time.'),
  missed,
});

const Months = Database.extend({
  today: z.string().describe('The date on the data node, as YYYY-MM-DD.'),
  months: z
    .array(Size.extend({ month: z.string().describe('The month, as YYYY-MM.') }))
    .describe('The oldest month comes first. A partition counts in the last month that it covers.'),
  undated: Size.describe('The partitions whose dates Deck cannot tell.'),
  doubt: Text.optional().describe('Why Deck refuses to drop partitions of this database.'),
  overdue: Size.extend({
    before: z.string().describe('Pass this date to the `drop-partitions` operation to delete this data.'),
    overlooked: Size.describe('The part that DolphinDB never deletes, because it looks only ten days back.'),
  })
    .optional()
    .describe('The data that is past its retention but still there.'),
  missed,
});

const Partitions = z.object({ table: z.string(), partitions: z.array(z.string()) });
const Offers = z.array(Partitions.extend({ pointId: z.string(), database: z.string() }));

export const Dropped = z
  .object({
    text: Text,
    restores: Offers.describe(
      'Each is an input of `table-restore`. Together they restore what restore points hold now.',
    ),
    older: Offers.describe(
      'The same for copies of partitions in `notHeld`, which may lack their last changes.',
    ),
    notHeld: z
      .array(Partitions)
      .describe('The partitions that no restore point is known to hold as they were.'),
  })
  .describe('Where the partitions are that a run of `drop-partitions` has dropped.');

const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;

export const timePartitions = {
  listTimePartitions: request({
    ...read,
    path: '/clusters/{clusterId}/time-partitions',
    summary: 'List the databases that are partitioned by time, with their size and retention',
    output: Databases,
    run: ({ clusterId }, { token }) =>
      timeDatabases(clusterId).catch((error: unknown) => {
        // The page itself says when no data node is running.
        if (token || !isAppError(error) || error.code !== 'DATA-NO-NODE') throw error;
        return { databases: [], unread: [], missed: [] };
      }),
  }),
  getDatabaseMonths: request({
    ...read,
    path: '/clusters/{clusterId}/time-partitions/months',
    summary: 'Get a database’s size by month, and the data that is past its retention',
    description:
      'Each request makes the leader and every data node list their partitions, so do not poll it.',
    input: z.object({ database: TableRef.shape.database.describe('The path, such as `dfs://trades`.') }),
    output: Months,
    run: ({ clusterId, database }) => databaseAges(clusterId, database),
  }),
};
