import { logOf } from '@/lib/cluster/installations/paths';
import { LONGEST_MS, pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { collectEvidence, startError } from '@/lib/cluster/installations/process/start-failure';
import {
  parseStartScripts,
  type StartScripts,
  showsReplay,
  startScriptsCommand,
} from '@/lib/cluster/installations/process/start-scripts';
import { type CheckContext, runCheck } from '@/lib/cluster/installations/remote';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { closeAfter } from '@/lib/core/async/closing';
import { isAppError } from '@/lib/core/errors/errors';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { redactError } from '@/lib/protocols/dolphindb/redact';
import { nodeTime, scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { HostContext, Saw, Wait } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { SKIPPED, skippable } from '@/lib/runs/wait';
import { isServing } from './in-service';

const ASK_MS = 3000;
/** A script may loop on purpose, so the wait ends, and the run reports the script as unfinished. */
const SCRIPTS_MS = 10 * MINUTE;
const SUSPECT_MS = 30_000;
/** After this long, a start without a replay is over, and its lines may have been deleted. */
const START_MS = 10 * MINUTE;
/** A controller's scheduler line is not documented for every version. */
const CONTROLLER_MS = 20_000;
/** From this age, Deck asks a node itself if its log does not show the end of its start. */
const UNLOGGED_MS = 20_000;

/** Returns the node's wall-clock time in ms. It may run in another time zone than its host's shell. */
async function wallClock(node: NodeArgs): Promise<number | undefined> {
  try {
    return await closeAfter(await openNode(node, ASK_MS, { willAsk: true }), (session) =>
      nodeTime(session, { timeoutMs: ASK_MS }),
    );
  } catch (error) {
    if (!isDdbError(error)) throw error;
    return undefined;
  }
}

export type NodeScripts = StartScripts & { ageMs: number };

/** Returns what the log says about the start of the node's process, or undefined if it has no process. */
export async function scriptsOf(ctx: CheckContext, node: NodeArgs): Promise<NodeScripts | undefined> {
  // Read the clock first, so that a slow reply makes the start look earlier and no log line is missed.
  const now = await wallClock(node);
  const process = await processOf(ctx, node);
  if (!process) return undefined;
  const { ageMs, startedAt } = process;
  const since = now ? new Date(now - ageMs - 500).toISOString().slice(0, 19).replace('T', ' ') : undefined;
  const command = startScriptsCommand(logOf(node), startedAt, since);
  const output = await runCheck(ctx, command, 'check the start-up scripts');
  const found = parseStartScripts(output);
  const startMs = showsReplay(output) ? LONGEST_MS : START_MS;
  const isOld = ageMs > (node.role === 'controller' ? CONTROLLER_MS : startMs);
  const state = found.state === 'loading' && !found.running && isOld ? 'unknown' : found.state;
  return {
    ...found,
    state,
    ageMs,
    suspect: found.suspect && redactError(found.suspect),
    errors: found.errors.map((text) => redactError(text)),
  };
}

/**
 * The scheduler starts after the start-up script, so a list of jobs proves that the script has ended, whatever the
 * log says.
 */
async function listsJobs({ clusterId, signal }: HostContext, node: NodeArgs): Promise<boolean> {
  try {
    if (!(await isServing(node, clusterId))) return false;
    const account = await sources().consoleAccount(clusterId, [node]);
    const options = { timeoutMs: ASK_MS, signal };
    return (await onNode(node, account, ASK_MS, (session) => scheduledJobs(session, options))) !== undefined;
  } catch (error) {
    if (!isAppError(error)) throw error;
    return false;
  }
}

const scriptsWait = ({ alias }: NodeArgs): Wait => ({
  name: `scripts ${alias}`,
  what: {
    en: `${alias} to run its start-up scripts and load its scheduled jobs`,
    zh: `${alias} 执行完启动脚本并加载定时作业`,
  },
  risk: {
    en: 'The node may still lack its stream tables, subscriptions or scheduled jobs when the run goes on, and may yet exit.',
    zh: '任务继续时，该节点的流表、订阅或定时作业可能尚未就绪，节点也仍可能退出。',
  },
});

type State = StartScripts['state'] | undefined;

function watchScripts(ctx: HostContext, node: NodeArgs, saw: Saw): Promise<State | 'gone'> {
  let logged: string | undefined;
  let cleanAt = performance.now();
  let hasJobs = false;
  return pollNodes(ctx, { ...startOf(node), withinMs: SCRIPTS_MS }, async (): Promise<State | 'gone'> => {
    const found = await scriptsOf(ctx, node);
    if (!found) return 'gone';
    const { running, state } = found;
    if (running && running !== logged)
      ctx.log({
        en: `${node.alias}: waiting for ${running} to finish`,
        zh: `${node.alias}：等待 ${running} 执行完毕`,
      });
    logged = running;
    if (!found.suspect) cleanAt = performance.now();
    if (state !== 'loading' || performance.now() - cleanAt >= SUSPECT_MS) return state;
    if (running) return undefined;
    // The log is read once more after the answer, because the post-start script follows the scheduler.
    if (hasJobs) return 'unknown';
    saw({
      en: `${logOf(node)} does not show “Job scheduler initialization completed” yet`,
      zh: `${logOf(node)} 中尚未出现“Job scheduler initialization completed”`,
    });
    hasJobs = found.ageMs > UNLOGGED_MS && (await listsJobs(ctx, node));
    return undefined;
  });
}

/** Waits until a node has loaded its start-up scripts and scheduled jobs. Returns the last state, `unknown` if the log did not end the wait, or undefined at the time limit. Throws if the node exits. */
export async function awaitScripts(ctx: HostContext, node: NodeArgs): Promise<State> {
  const end = await skippable(ctx, scriptsWait(node), (waiting, saw) => watchScripts(waiting, node, saw));
  if (end === 'gone') throw startError(node, 'gone', await collectEvidence(ctx, node));
  return end === SKIPPED ? 'unknown' : end;
}
