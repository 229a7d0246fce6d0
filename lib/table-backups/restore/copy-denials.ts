// A temporary or kept table holds the rows of its original, so a user who may not read that may not read the copy.
import 'server-only';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { isAppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { accessEntries } from '@/lib/protocols/dolphindb/access-entries';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { storedPlan } from '@/lib/runs/stored-plan';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import { restoreTableRights, setRights } from './accounts';
import type { TableRight } from './args';
import { rightsAtRun } from './returning-access';

const deniesReading = ({ allowed, right }: TableRight): boolean => !allowed && right.endsWith('_READ');

/** A server that refuses the call must not prevent a restore, so that is only logged. */
async function onLeader<T>(
  ctx: ActionContext,
  work: (session: DdbSession) => Promise<T>,
): Promise<T | undefined> {
  const controllers = controllersOf(await resolveCluster(ctx.clusterId));
  try {
    return await onLeaderInRun(ctx, ctx.clusterId, controllers, work);
  } catch (error) {
    if (!isAppError(error) || error.code !== 'DDB-ERROR') throw error;
    const seen = error.detail.seen ?? '';
    const text = {
      en: `DolphinDB did not let Deck deny reading a temporary or kept table. ${seen}`,
      zh: `DolphinDB 未允许 Deck 为临时表或保留的表设置禁止读取。${seen}`,
    };
    ctx.log(text, 'err');
    return undefined;
  }
}

/** Returns the denials of reading that the cluster has now. */
export const presentDenials = async (ctx: ActionContext): Promise<TableRight[]> =>
  ((await onLeader(ctx, (session) => accessEntries(session))) ?? []).filter(deniesReading);

/** Adds those that the run sets later. No others may be used, because a table keeps them when it gets its final name. */
export async function restoreDenials(ctx: ActionContext): Promise<TableRight[]> {
  const run = await db().run.findUnique({ where: { id: ctx.runId }, select: { plan: true } });
  const steps = run ? stepsOf(storedPlan(run), restoreTableRights) : [];
  const planned = await Promise.all(steps.map(({ args }) => rightsAtRun(ctx, args)));
  return [...(await presentDenials(ctx)), ...planned.flat().filter(deniesReading)];
}

/** Adds those of the backup. A drill's database is in no catalog, so a catalog's denial becomes the database's. */
export async function drillDenials(ctx: ActionContext, saved: ManifestDatabase): Promise<TableRight[]> {
  const catalogs = (saved.catalogNames ?? []).map(({ catalog }) => catalog);
  return [...(await presentDenials(ctx)), ...(saved.rights ?? []).filter(deniesReading)].map((each) =>
    each.right === 'CATALOG_READ' && catalogs.includes(each.object)
      ? { ...each, right: 'DB_READ', object: saved.path }
      : each,
  );
}

/** Returns the denials on a table and its database as denials on its copy. */
export function denialsOn(copy: TableName, original: TableName, denials: TableRight[]): TableRight[] {
  const names = new Map([
    [`DB_READ ${original.database}`, copy.database],
    [`TABLE_READ ${original.database}/${original.name}`, `${copy.database}/${copy.name}`],
  ]);
  const renamed = denials.flatMap((each) => {
    const object = names.get(`${each.right} ${each.object}`);
    return object ? { ...each, object } : [];
  });
  return [...new Map(renamed.map((each) => [`${each.account} ${each.right}`, each])).values()];
}

/** Sets the denials before `create` fills a table, and again afterwards, in case the server needs the table first. */
export async function withDenials(
  ctx: ActionContext,
  denials: TableRight[],
  create: () => Promise<unknown>,
): Promise<void> {
  const deny = async (context: ActionContext) =>
    denials.length > 0 && onLeader(context, (session) => setRights(context, session, denials));
  await deny({ ...ctx, log: () => undefined });
  await create();
  await deny(ctx);
}
