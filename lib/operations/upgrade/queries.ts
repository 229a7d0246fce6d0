import 'server-only';
import { openUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { noSuchCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { holdServices } from '@/lib/cluster/rollout/hold';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { compareVersions } from '@/lib/core/lint/version';
import { buildFits, versionName } from '@/lib/inventory/packages/name';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Prisma, Upgrade } from '@/lib/platform/db/generated/client';
import type { StoredState } from '@/lib/platform/db/upgrade-states';
import type { Action } from '@/lib/runs/action';
import { newestFirst, oldestFirst, type Position, since } from '@/lib/runs/order';
import { getRunView } from '@/lib/runs/queries';
import type { RunView, StageView } from '@/lib/runs/view';
import { needsRollback } from '@/lib/state/upgrade-advice';
import { replacePrograms } from './actions/replace-programs';
import { hostStates } from './host-states';
import { type KnownCluster, recommendMethod } from './recommend';
import type { OfUpgrade, UpgradeMethod } from './schemas';
import { isOpen, needsNewPlan, offersOf, START_STAGE_KEY, unavailableOffer, upgradeState } from './state';
import type { PackageChoice, UpgradePage, UpgradeView } from './view';

const newVersionOf = ({ toVersion: version, toVariant: variant }: Upgrade) =>
  versionName({ version, variant });

interface Runs {
  run?: RunView;
  rollback?: RunView;
}

async function runsOf({ runId, rollbackRunId }: Upgrade): Promise<Runs> {
  const read = (id: string) =>
    getRunView(id).catch((error: unknown) => {
      if (isAppError(error) && error.code === 'NOT-FOUND') return undefined;
      throw error;
    });
  const run = await read(runId);
  const rollback = rollbackRunId ? await read(rollbackRunId) : undefined;
  return { ...(run && { run }), ...(rollback && { rollback }) };
}

/** Returns the error of a rollback that started after the upgrade's last run. */
async function refusalOf({ run, rollback }: Runs): Promise<RunView['error']> {
  if (!run || !rollback?.error) return undefined;
  const where = { id: { in: [run.id, rollback.id] } };
  const last = await db().run.findFirst({ where, orderBy: newestFirst, select: { id: true } });
  return last?.id === rollback.id ? rollback.error : undefined;
}

const runsSince = (upgrade: Upgrade): Prisma.RunWhereInput => ({
  clusterId: upgrade.clusterId,
  kind: { in: ['upgrade', 'upgrade-rollback'] },
  ...since(upgrade),
});

/** Returns the stages of all runs of an upgrade and of its rollbacks, oldest first, or only of those `before`. */
export async function stagesOf(upgrade: Upgrade, before?: Position): Promise<StageView[][]> {
  const runs = await db().run.findMany({
    where: { ...runsSince(upgrade), NOT: before && since(before) },
    orderBy: oldestFirst,
    select: { id: true },
  });
  const views = await Promise.all(runs.map(({ id }) => getRunView(id)));
  return views.map(({ stages }) => stages);
}

/** Returns whether a run of this upgrade has started a step with this action on any host. */
export async function hasStartedAction(upgrade: Upgrade, action: Action<unknown>): Promise<boolean> {
  const where = { run: runsSince(upgrade), key: { startsWith: `${action.name}@` }, attempt: { gt: 0 } };
  return (await db().runStep.count({ where })) > 0;
}

async function viewOf(upgrade: Upgrade): Promise<UpgradeView> {
  const runs = await runsOf(upgrade);
  const state = upgradeState(upgrade.state as StoredState, runs.run?.status, runs.rollback?.status);
  const back = state === 'rolling-back' || state === 'rollback-failed' || state === 'rolled-back';
  const last = back ? runs.rollback : runs.run;
  const refused = await refusalOf(runs);
  const open = isOpen(state);
  const { id, runId, rollbackRunId, backupId, createdBy, endedAt, endedBy } = upgrade;
  const failed = state === 'failed' || state === 'rollback-failed';
  return {
    id,
    state,
    method: upgrade.method as UpgradeMethod,
    rolling: upgrade.method === 'rolling',
    // Services are held before a host's first node is stopped. Until then, a run has only done checks and staged
    // the package.
    untouched: open && !(await hasStartedAction(upgrade, holdServices)),
    replaced: open && (await hasStartedAction(upgrade, replacePrograms)),
    from: versionName({ version: upgrade.fromVersion, variant: upgrade.fromVariant }),
    to: newVersionOf(upgrade),
    runId,
    ...(rollbackRunId && { rollbackRunId }),
    backupId,
    createdAt: upgrade.createdAt.toISOString(),
    createdBy,
    ...(endedAt && { endedAt: endedAt.toISOString() }),
    ...(endedBy && { endedBy }),
    offers: open ? offersOf(state, last?.canResume === true && !needsNewPlan(last.error?.code)) : [],
    ...(state === 'failed' && needsRollback(last?.error?.code) && { needsRollback: true }),
    findings: open ? (upgrade.findings as unknown as Finding[]) : [],
    hosts: open ? hostStates(await stagesOf(upgrade)) : [],
    ...((failed || last?.status === 'paused') && last?.error && { error: last.error }),
    ...(!back && refused && { refused }),
  };
}

/** Returns an upgrade with its current state. Throws NOT-FOUND, or `unavailableOffer` if the action is unavailable. */
export async function getUpgrade(
  { clusterId, upgradeId }: OfUpgrade,
  offer?: Parameters<typeof unavailableOffer>[0],
): Promise<{ upgrade: Upgrade; view: UpgradeView }> {
  const upgrade = await db().upgrade.findFirst({ where: { id: upgradeId, clusterId } });
  if (!upgrade) throw new AppError('NOT-FOUND', { en: 'There is no such upgrade.', zh: '升级记录不存在。' });
  const view = await viewOf(upgrade);
  if (offer && !view.offers.includes(offer)) throw unavailableOffer(offer, view.state);
  return { upgrade, view };
}

/** Throws UPGRADE-OPEN while an earlier upgrade is still open. */
export async function requireNoneOpen(clusterId: string, tx: Pick<Tx, 'upgrade'> = db()): Promise<void> {
  const open = await openUpgradeOf(clusterId, tx);
  if (!open) return;
  throw new AppError('UPGRADE-OPEN', {
    en: `The upgrade to ${newVersionOf(open)} has not been finalized (made permanent) or rolled back.`,
    zh: `上一次升级（目标版本 ${newVersionOf(open)}）尚未确认完成，也未回退。`,
    remedy: {
      en: 'On the Maintenance → Upgrade page, either click “Finalize…” to make the earlier upgrade permanent, or click “Roll back…” to undo it. If neither is possible, click “Close upgrade without rollback…”, which changes nothing on the hosts.',
      zh: '请在“运维 → 升级”页点击“确认完成…”，或点击“回退…”，结束上一次升级。若两者都无法执行，请点击“强制结束…”，该操作不会改动主机。',
      targets: [
        'operation upgrade-finalize',
        'operation upgrade-rollback',
        'operation upgrade-end',
        'page upgrade',
      ],
    },
  });
}

/** Returns the error only if the new version was started, because an earlier failure is not the package's fault. */
async function failureOf(upgrade: Upgrade | undefined): Promise<RunView['error']> {
  const run = upgrade && (await runsOf(upgrade)).run;
  const wasStarted = run?.stages.some(
    ({ key, steps }) => START_STAGE_KEY.test(key) && steps.some(({ attempt }) => attempt > 0),
  );
  return wasStarted ? run?.error : undefined;
}

async function packageChoices(
  { version, variant }: { version: string; variant: string },
  containerized: boolean,
  known: KnownCluster,
  newestFirst: Upgrade[],
): Promise<PackageChoice[]> {
  const rows = await db().package.findMany({ where: { image: containerized } });
  const choices = rows
    .sort((a, b) => compareVersions(b.version, a.version))
    .map(async (row) => ({
      id: row.id,
      label: containerized ? row.fileName : versionName(row),
      source: row.source as 'upload' | 'download',
      fits: buildFits(variant, row) && compareVersions(row.version, version) > 0,
      advice: recommendMethod(known, version, row.version),
      failure: await failureOf(newestFirst.find(({ toPackageId }) => toPackageId === row.id)),
    }));
  return Promise.all(choices);
}

/** Returns the Upgrade page's initial data. Throws NOT-FOUND. */
export async function upgradePage(
  clusterId: string,
  observed: Omit<KnownCluster, 'spec'> = { nodes: [], lacksReplicas: false },
): Promise<UpgradePage> {
  const cluster = await db().cluster.findUnique({ where: { id: clusterId }, include: { package: true } });
  if (!cluster) throw noSuchCluster();
  const rows = await db().upgrade.findMany({
    where: { clusterId },
    orderBy: newestFirst,
    take: 50,
  });
  const views = await Promise.all(rows.map(viewOf));
  const open = views.find(({ state }) => isOpen(state));
  const { version = '', variant = '' } = cluster.package ?? {};
  const { spec, containerized = false } = await resolveCluster(clusterId);
  return {
    clusterId,
    current: versionName({ version, variant }),
    containerized,
    packages: await packageChoices({ version, variant }, containerized, { spec, ...observed }, rows),
    ...(open && { open }),
    past: views.filter(({ id }) => id !== open?.id),
  };
}
