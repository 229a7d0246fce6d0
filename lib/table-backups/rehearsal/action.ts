import 'server-only';
import { randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import {
  checkCompatibility,
  storedRehearsal,
  storedReport,
  updateRehearsal,
} from '@/lib/cluster/compatibility/check';
import {
  type Check,
  describeFailure,
  failuresFor,
  failuresOf,
  type Reason,
  type RehearsalResult,
} from '@/lib/cluster/compatibility/rehearsal';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { oneLine } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { repliesLate } from '@/lib/protocols/dolphindb/reply-times';
import type { Engine } from '@/lib/protocols/dolphindb/scratch-tables';
import type { Action, ActionContext } from '@/lib/runs/action';
import { openFindings } from '@/lib/runs/rules';
import { MINUTE } from '@/lib/runs/steps';
import { stopScope } from '@/lib/runs/stop';
import { onRestoreNode } from '@/lib/table-backups/restore/source';
import { mountFindings } from '@/lib/table-backups/restore-points/mounted';
import { RehearseArgs } from './args';
import { Branches } from './branches';
import { Checklist } from './checklist';
import { removeScratch, scratchDirIn, withLock } from './clean-up';
import { checkEngine } from './engine-checks';
import { dueEngines, enginesInUse, rehearsable } from './engines';
import { blockingFinding, couldNotRun, failedFinding, reasonOf, tooSlow } from './errors';
import { checkOddValues } from './odd-values';

/** Shorter than the step's deadline, so that a backup still runs after a rehearsal that hangs. */
const LIMIT_MS = 20 * MINUTE;
/** How often `advance` is called for each engine, and at most for the checks that they share. */
const ENGINE_STEPS = 18;
const SHARED_STEPS = 10;

const restoredEngines = ({ restores }: RehearseArgs): string[] => restores.map(({ engine }) => engine);

/** Returns the engines to rehearse now, and the stored result that theirs is added to. */
async function scopeOf(
  clusterId: string,
  args: RehearseArgs,
  server: string,
): Promise<{ due: Set<Engine>; earlier: RehearsalResult | undefined }> {
  const stored = (await storedRehearsal(clusterId))?.result;
  const earlier = !args.requested && stored?.version === server ? stored : undefined;
  const used =
    args.restores.length > 0
      ? restoredEngines(args)
      : await onRestoreNode(clusterId, args.node, enginesInUse);
  // A resumed run tries again what stopped it.
  const failed = failuresFor({ result: earlier }, args.restores).map(({ engine }) => engine);
  return { due: new Set([...dueEngines(earlier, used, server), ...rehearsable(failed, server)]), earlier };
}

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
  const sites = [node, ...controllersOf(cluster)].map(({ address, port }) => `${address}:${port}`);
  const branches = new Branches(() => sites.some(repliesLate));
  // The messages of the inner steps would read as if they were about the user's tables.
  const ctx: ActionContext = {
    ...step,
    signal: AbortSignal.any([signal, branches.signal]),
    log: () => undefined,
    progress: () => undefined,
    runWait: undefined,
  };
  setMaxListeners(0, ctx.signal);
  const tag = randomBytes(4).toString('hex');
  const { due, earlier } = await scopeOf(clusterId, args, server);
  const checks = earlier?.checks.filter(({ engine }) => !due.has(engine as Engine)) ?? [];
  const claimed = new Set(checks.map(({ check }) => check));
  const claim = (name: Check): boolean => !claimed.has(name) && Boolean(claimed.add(name));
  const sharedSteps = claimed.has('odd-values') && claimed.has('scheme') ? 0 : SHARED_STEPS;
  let done = 0;
  const advance = (): void => step.progress(done++, due.size * ENGINE_STEPS + sharedSteps, 'steps');
  const lists: Checklist[] = [];
  const newList = (engine: Engine): Checklist => {
    const list = new Checklist({ ctx, cluster, node, dir, branches, advance }, tag, engine);
    lists.push(list);
    return list;
  };
  const onBackedUp = async (): Promise<void> => {
    if (!claim('odd-values')) return;
    const odd = newList('OLAP');
    await odd.beside('odd-values', () => checkOddValues(odd));
  };
  const rehearse = async (engine: Engine): Promise<void> => {
    step.log({ en: `Rehearsing with the ${engine} engine.`, zh: `正在预演 ${engine} 引擎。` });
    const list = newList(engine);
    const isFirst = claim('backup');
    await checkEngine(list, engine, { onBackedUp, claimScheme: () => claim('scheme') });
    const [backup] = list.results;
    if (backup?.state !== 'unavailable' || !backup.reason) return;
    // Every server has OLAP. If it rejects that too, something else is in the way.
    if (engine === 'OLAP')
      throw new AppError(backup.reason.code, { ...backup.reason.text, seen: backup.reason.seen });
    if (!isFirst || due.has('OLAP')) return;
    due.add('OLAP');
    await rehearse('OLAP');
  };
  advance();
  await branches.run(async () => {
    for (const engine of [...due]) await branches.start(() => rehearse(engine));
  });
  checks.push(...lists.flatMap(({ results }) => results));
  const before = earlier ? earlier.engines : [];
  const engines = before && [...new Set([...before, ...due])];
  const result = { at: new Date().toISOString(), version: server, runId, engines, checks };
  await updateRehearsal(clusterId, { result, incomplete: undefined });
}

/** Stores the outcome. Returns the reason if the rehearsal could not run. */
async function rehearseNow(ctx: ActionContext, args: RehearseArgs): Promise<Reason | undefined> {
  const limit = stopScope(ctx.signal, LIMIT_MS);
  try {
    await limit.run(() => runChecks(ctx, args, limit.signal)).finally(limit.end);
    return undefined;
  } catch (error) {
    ctx.signal.throwIfAborted();
    const reason = reasonOf(limit.signal.aborted ? tooSlow() : error);
    // An earlier result for this version still holds, unless the run needed another engine.
    const earlier = (await storedRehearsal(ctx.clusterId))?.result;
    if (earlier?.version !== args.version || (earlier.engines && !args.requested))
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
  impact: 'disruptive',
  args: RehearseArgs,
  describe: ({ node, directory }) => ({
    commands: [
      `# ${oneLine(`on ${node.alias}, for each storage engine in use: create dfs://deck_rehearsal_… with a few rows`)}`,
      `# ${oneLine(`back up to ${directory}/deck-rehearsal-…, restore, and compare all values`)}`,
      '# drop the scratch databases and delete that directory',
    ],
  }),
  preflight: (ctx, { node, directory }) => mountFindings(ctx, node, scratchDirIn(directory, ctx.clusterId)),
  async check({ clusterId }, args) {
    const rehearsal = await storedRehearsal(clusterId);
    if (args.requested || rehearsal?.result?.version !== args.version) return 'needed';
    // Only the server knows which engines a backup meets.
    if (args.restores.length === 0 && rehearsal.result.engines) return 'needed';
    const due = dueEngines(rehearsal.result, restoredEngines(args), args.version);
    return due.length + failuresFor(rehearsal, args.restores).length === 0 ? 'done' : 'needed';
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
    const against = blockingFinding(blocking);
    if (against && (await openFindings(ctx.runId, [against])).length > 0)
      throw refusalOf(blocking.map(failedFinding));
  },
};
