import 'server-only';
import { randomBytes } from 'node:crypto';
import {
  checkCompatibility,
  storedRehearsal,
  storedReport,
  updateRehearsal,
} from '@/lib/cluster/compatibility/check';
import {
  type CheckResult,
  describeFailure,
  failuresFor,
  failuresOf,
  type Reason,
} from '@/lib/cluster/compatibility/rehearsal';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { oneLine } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { type Engine, engines } from '@/lib/protocols/dolphindb/scratch-tables';
import type { Action, ActionContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { onRestoreNode } from '@/lib/table-backups/restore/source';
import { mountFindings } from '@/lib/table-backups/restore-points/mounted';
import { RehearseArgs } from './args';
import { Checklist } from './checklist';
import { removeScratch, scratchDirIn, withLock } from './clean-up';
import { checkEngine } from './engine-checks';
import { couldNotRun, failedFinding, reasonOf, tooSlow } from './errors';
import { checkOddValues } from './odd-values';

/** Shorter than the step's deadline, so that a backup still runs after a rehearsal that hangs. */
const LIMIT_MS = 20 * MINUTE;

const enginesOf = (server: string): Engine[] =>
  (Object.keys(engines) as Engine[]).filter((engine) => hasArrived(server, engines[engine].since));

async function runChecks(step: ActionContext, args: RehearseArgs, signal: AbortSignal): Promise<void> {
  const { clusterId, runId } = step;
  const { node } = args;
  const cluster = await resolveCluster(clusterId);
  await requireAllDataNodes(storageOf(cluster));
  if (!(await storedReport(clusterId))) await checkCompatibility(clusterId);
  await removeScratch(clusterId);
  const server = (await onRestoreNode(clusterId, node, (session) => version(session))).number;
  const dir = scratchDirIn(args.directory, clusterId);
  await updateRehearsal(clusterId, { scratch: { hostId: node.hostId, dir } });
  // The messages of the inner steps would read as if they were about the user's tables.
  const ctx: ActionContext = { ...step, signal, log: () => undefined, progress: () => undefined };
  const tag = randomBytes(4).toString('hex');
  const checks: CheckResult[] = [];
  for (const engine of enginesOf(server)) {
    step.log({ en: `Rehearsing with the ${engine} engine.`, zh: `正在预演 ${engine} 引擎。` });
    const list = new Checklist({ ctx, cluster, node, dir }, tag, engine);
    await checkEngine(list, engine);
    const [backup] = list.results;
    // Every server has this engine, so something else is in the way.
    if (engine === 'OLAP' && backup?.state === 'unavailable' && backup.reason)
      throw new AppError(backup.reason.code, { ...backup.reason.text, seen: backup.reason.seen });
    if (engine === 'OLAP' && backup?.state === 'passed')
      await list.check('odd-values', () => checkOddValues(list));
    checks.push(...list.results);
  }
  const result = { at: new Date().toISOString(), version: server, runId, checks };
  await updateRehearsal(clusterId, { result, incomplete: undefined });
}

/** Stores the outcome. Returns the reason if the rehearsal could not run. */
async function rehearseNow(ctx: ActionContext, args: RehearseArgs): Promise<Reason | undefined> {
  const limit = AbortSignal.timeout(LIMIT_MS);
  try {
    await runChecks(ctx, args, AbortSignal.any([ctx.signal, limit]));
    return undefined;
  } catch (error) {
    ctx.signal.throwIfAborted();
    const reason = reasonOf(limit.aborted ? tooSlow() : error);
    // An earlier result for this version still holds.
    if ((await storedRehearsal(ctx.clusterId))?.result?.version !== args.version)
      await updateRehearsal(ctx.clusterId, {
        incomplete: { at: new Date().toISOString(), runId: ctx.runId, reason },
      });
    return reason;
  } finally {
    await removeScratch(ctx.clusterId).catch(() =>
      ctx.log({
        en: 'Deck could not remove the rehearsal’s scratch data. It tries again every few minutes.',
        zh: 'Deck 未能删除预演的临时数据，之后每隔几分钟会重试一次。',
      }),
    );
  }
}

/** Runs Deck's backup and restore procedures on scratch databases. It fails only if the rest of the run must not happen. */
export const rehearseAction: Action<RehearseArgs> = {
  name: 'rehearse',
  impact: 'routine',
  args: RehearseArgs,
  describe: ({ node, directory, version: server }) => ({
    commands: [
      `# ${oneLine(`on ${node.alias}, for ${enginesOf(server).join(', ')}: create dfs://deck_rehearsal_… with a few rows`)}`,
      `# ${oneLine(`back up to ${directory}/deck-rehearsal-…, restore, and compare all values`)}`,
      '# drop the scratch databases and delete that directory',
    ],
  }),
  preflight: (ctx, { node, directory }) => mountFindings(ctx, node, scratchDirIn(directory, ctx.clusterId)),
  async check({ clusterId }, args) {
    const rehearsal = await storedRehearsal(clusterId);
    const isCurrent = !args.requested && rehearsal?.result?.version === args.version;
    return isCurrent && failuresFor(rehearsal, args.restores).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const obstacle = await withLock(ctx.clusterId, () => rehearseNow(ctx, args));
    const rehearsal = await storedRehearsal(ctx.clusterId);
    if (obstacle) {
      const error = couldNotRun(obstacle);
      if (args.requested || args.restores.some(({ into }) => into !== 'new-database')) throw error;
      ctx.log(error.text, 'err');
    } else if (failuresOf(rehearsal).length === 0)
      ctx.log({ en: 'The rehearsal passed.', zh: '预演已通过。' });
    else for (const failure of failuresOf(rehearsal)) ctx.log(describeFailure(failure), 'err');
    const blocking = args.requested ? failuresOf(rehearsal) : failuresFor(rehearsal, args.restores);
    if (blocking.length > 0) throw refusalOf(blocking.map(failedFinding));
  },
};
