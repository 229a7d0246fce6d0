import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { WHOLE } from '@/lib/monitoring/status/cluster-totals';
import { history } from '@/lib/monitoring/status/history';
import { metricNames } from '@/lib/monitoring/status/wire';

const HOUR_MS = 3_600_000;
/** Epoch milliseconds, up to the last moment that a Date can hold. */
const Moment = z.coerce.number().min(0).max(8.64e15).optional();
const Query = OfCluster.extend({
  alias: z.string().max(200).default(WHOLE),
  metrics: z
    .string()
    .transform((list) => list.split(','))
    .pipe(z.array(z.enum(metricNames)).min(1).max(metricNames.length)),
  from: Moment,
  to: Moment,
});

/** Metrics history of one node (`alias`) or the cluster. `from` and `to` are epoch milliseconds; the default is the last hour. */
export const GET = defineRoute('viewer', Query, ({ to = Date.now(), from = to - HOUR_MS, ...query }) =>
  history({ ...query, from, to }),
);
