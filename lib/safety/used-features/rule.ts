import 'server-only';
import { restoreBackupType } from '@/lib/cluster/backup-files/args';
import { metadataKinds } from '@/lib/cluster/backup-files/kinds';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { isCannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { db } from '@/lib/platform/db/client';
import type { CatalogSchema } from '@/lib/protocols/dolphindb/accounts';
import type { ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Check, RunHooksFactory } from '@/lib/runs/hooks';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { requireAccepted, type SafetyRule } from '@/lib/runs/rules';
import { beforeStages } from '@/lib/safety/rewind/baseline';
import { takesDown } from '@/lib/safety/rewind/stop-window';
import { catalogsLost } from './catalogs';
import type { Intent } from './check';
import { familyOf, nodeChangeOf } from './families';
import { checksOf } from './table';
import { type Usage, usageOf } from './usage';

/** The run has passed the checks, with the catalog names that it saw then. */
const CHECKED = 'used-features';
type Checked = { catalogs: CatalogSchema[] };

async function keptMetadata(clusterId: string, plan: Plan): Promise<Intent['keepsMetadata']> {
  const steps =
    plan.kind === 'upgrade-rollback' ? stepsOf(plan, restoreBackupType, { skipInvalid: true }) : [];
  const [first] = steps;
  const isPutBack = steps.some(({ args }) => args.items.some(({ kind }) => metadataKinds.includes(kind)));
  if (!first || isPutBack) return undefined;
  const upgrade = await db().upgrade.findFirst({ where: { clusterId, backupId: first.args.id } });
  return upgrade ? { older: upgrade.fromVersion, newer: upgrade.toVersion } : undefined;
}

async function examine(
  ctx: ActionContext,
  plan: Plan,
  pending: PlanStep[],
): Promise<{ findings: Finding[]; usage?: Usage }> {
  const checks = checksOf(familyOf(plan));
  if (checks.length === 0) return { findings: [] };
  const cluster = await resolveCluster(ctx.clusterId);
  const stored = await db().cluster.findUnique({
    where: { id: cluster.id },
    select: { package: { select: { version: true } } },
  });
  const recorded = nodeChangeOf(plan);
  const intent: Intent = {
    spec: cluster.spec,
    steps: pending.map((step) => effectsOf(step)),
    change:
      recorded && recorded.undoes === undefined
        ? { ...recorded.wish, rehearsal: Boolean(recorded.rehearsal) }
        : undefined,
    version: stored?.package?.version,
    keepsMetadata: await keptMetadata(cluster.id, plan),
  };
  const usage = usageOf(ctx, cluster);
  return { findings: (await Promise.all(checks.map((check) => check(intent, usage)))).flat(), usage };
}

const catalogsKept: Check = {
  title: { en: 'No catalog is missing.', zh: 'catalog 均未丢失。' },
  async run(ctx) {
    const before = (await observation<Checked>(ctx.runId, CHECKED))?.catalogs ?? [];
    if (before.length === 0) return undefined;
    return catalogsLost(before, await usageOf(ctx, await resolveCluster(ctx.clusterId)).catalogs());
  },
};

/** Tokens and catalogs can appear while a run waits, so it looks again before its first stop. */
const hooks: RunHooksFactory = (plan, hasBegun) => {
  const family = familyOf(plan);
  const first = plan.stages.find(({ steps }) => steps.some(takesDown));
  if (!first || (family !== 'controllers' && family !== 'rollback')) return undefined;
  const change = nodeChangeOf(plan);
  const staysOnNew = change?.wish.ha === true && !change.rehearsal && change.undoes === undefined;
  const isAhead = !first.steps.some(({ key }) => hasBegun(key));
  const title = {
    en: 'The tokens, catalogs and other features in use allow the change.',
    zh: '正在使用的令牌、catalog 等功能不妨碍此次变更。',
  };
  return {
    ...beforeStages(isAhead ? [first] : [], title, async (ctx) => {
      const { findings, usage } = await examine(ctx, plan, planSteps(plan));
      await requireAccepted(ctx.runId, findings);
      const catalogs = staysOnNew && usage ? await usage.catalogs() : [];
      const checked: Checked = { catalogs: isCannotTell(catalogs) ? [] : catalogs };
      await saveObservation(ctx.runId, CHECKED, checked);
    }),
    after: staysOnNew ? catalogsKept : undefined,
  };
};

/** Applies the table of features to a run. */
export const usedFeaturesRule: SafetyRule = {
  name: 'used-features',
  async review(ctx) {
    // The controllers that were asked may be stopped or replaced by now.
    const hasStopped = planSteps(ctx.plan).some(
      (step) => takesDown(step) && !ctx.pending.some(({ key }) => key === step.key),
    );
    if (hasStopped && (await observation(ctx.runId, CHECKED))) return [];
    return (await examine(ctx, ctx.plan, ctx.pending)).findings;
  },
  hooks,
};
