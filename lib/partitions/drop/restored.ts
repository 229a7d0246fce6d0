// Which of a drop's partitions later runs have restored.
import 'server-only';
import { savedCopies, type Wanted } from '@/lib/partitions/loss/saved-copies';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { readablePlan } from '@/lib/runs/stored-plan';
import { restoreBeside } from '@/lib/table-backups/restore/load-tables';
import { replacePartitions } from '@/lib/table-backups/restore/partitions';
import { swapTables } from '@/lib/table-backups/restore/swap-tables';
import type { Point } from '@/lib/table-backups/restore-points/store';

const lenient = { skipInvalid: true };

/** Returns the dropped partitions that a restore has put back into their own table since. */
export async function restoredSince(
  { clusterId, database, since }: { clusterId: string; database: string; since: Date },
  dropped: Wanted[],
  points: Point[],
): Promise<Set<Wanted>> {
  const runs = await db().run.findMany({
    where: { clusterId, kind: 'table-restore', status: 'succeeded', endedAt: { gte: since } },
    select: { plan: true },
  });
  const plans = runs.flatMap((run) => readablePlan(run) ?? []);
  const named = new Set(
    plans
      .flatMap((plan) => stepsOf(plan, replacePartitions, lenient))
      .filter(({ args }) => args.target.database === database)
      .flatMap(({ args }) => args.partitions.map((partition) => `${args.target.name} ${partition}`)),
  );
  const restored = new Set(dropped.filter(({ table, partition }) => named.has(`${table} ${partition}`)));
  for (const plan of plans) {
    const loads = stepsOf(plan, restoreBeside, lenient).map(({ args }) => args);
    for (const { args } of stepsOf(plan, swapTables, lenient)) {
      const load = loads.find(({ target }) => target === database && target === args.target);
      const point = points.find(({ id }) => id === load?.point.id);
      if (!load || !point || load.database !== database) continue;
      // A whole table comes back with just the partitions that its restore point holds.
      const own = dropped.filter(({ table }) => args.tables.some(({ name }) => name === table));
      for (const each of (await savedCopies({ clusterId, database }, own, [point])).copies.keys())
        restored.add(each);
    }
  }
  return restored;
}
