// Every wait for a node's start or stop goes through here, so that its limit counts from the node's last progress.
import type { NodeArgs } from '@/lib/cluster/records/node';
import { progressReporter, watchBacklog } from '@/lib/core/async/progress';
import { isAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import { hostOf, runCheck } from '../remote';
import { deadlineOf, poll } from '../wait';
import { activityCommand, type Phase, parseActivity } from './activity';
import type { LogMark } from './log-range';
import { processOf } from './processes';

/** A quick start or stop is over before the first sample. */
const FIRST_MS = 5000;
const SAMPLE_MS = 10_000;
const TOLD_AGAIN_MS = 30_000;
/** A node that ignores its stop and keeps writing would otherwise be awaited for ever. */
export const LONGEST_MS = 12 * 3_600_000;

function progressLine({ alias }: NodeArgs, phase: Phase, replayed: number, left: number): Text {
  const parts: Text[] = [
    phase === 'start'
      ? { en: `${alias} is recovering its data`, zh: `${alias} 正在恢复数据` }
      : { en: `${alias} is flushing its data to disk`, zh: `${alias} 正在将数据刷入磁盘` },
  ];
  if (replayed > 0)
    parts.push({ en: `Recovery steps seen: ${replayed}`, zh: `已观察到 ${replayed} 个恢复步骤` });
  if (left > 0) parts.push({ en: `Transactions left: ${left}`, zh: `剩余 ${left} 个事务` });
  return { en: parts.map(({ en }) => en).join('. '), zh: parts.map(({ zh }) => zh).join('，') };
}

class NodeProgress {
  private readonly pids = new Set<number>();
  private readonly positions = new Set<string>();
  private readonly noteLeft = watchBacklog();
  private mark: LogMark | undefined;
  private replayed = 0;
  private toldAt = -Infinity;

  constructor(
    private readonly node: NodeArgs,
    private readonly phase: Phase,
  ) {}

  async sample(ctx: ActionContext, knownPid?: number): Promise<void> {
    const { node, phase, mark } = this;
    const host = await hostOf(ctx, node.hostId);
    const pid = knownPid ?? (await processOf(host, node))?.pid;
    // A node that keeps crashing replays the same log each time.
    if (pid === undefined || this.pids.add(pid).size > 2) return;
    const now = parseActivity(
      await runCheck(host, activityCommand(node, pid, phase, mark), 'check progress'),
    );
    const hasMoved = mark !== undefined && now.positions.some((each) => !this.positions.has(each));
    for (const each of now.positions) this.positions.add(each);
    this.mark = now.logMark;
    this.replayed += now.replayLines;
    if (!this.noteLeft(now.transactionsLeft) && !hasMoved) return;
    progressReporter()();
    if (performance.now() - this.toldAt < TOLD_AGAIN_MS) return;
    this.toldAt = performance.now();
    ctx.log(progressLine(node, phase, this.replayed, now.transactionsLeft));
  }
}

interface NodeWait {
  phase: Phase;
  /** The nodes that are still awaited. */
  nodes: () => NodeArgs[];
  /** For a single node, whose process may no longer be identified once it has closed its port. */
  pid?: number | undefined;
  /** The longest time without progress, if that is less than the step's. */
  withinMs?: number;
  everyMs?: number;
}

/** Like `poll`, but its limit and the step's start again whenever a node's replay or flush advances. Logs that progress. */
export async function pollNodes<T>(
  ctx: ActionContext,
  { phase, nodes, pid, withinMs = Infinity, everyMs }: NodeWait,
  ask: () => Promise<T | undefined>,
): Promise<T | undefined> {
  const began = performance.now();
  const watched = new Map<string, NodeProgress>();
  let sampleAt = began + FIRST_MS;
  const sample = async (node: NodeArgs): Promise<void> => {
    if (!holdsData(node) && !holdsMetadata(node)) return;
    const progress = watched.get(node.alias) ?? new NodeProgress(node, phase);
    watched.set(node.alias, progress);
    // A host that cannot be asked shows no progress. The wait itself decides whether that is a failure.
    await progress.sample(ctx, pid).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
    });
  };
  const askAndSample = async (): Promise<T | undefined> => {
    const found = await ask();
    if (found !== undefined || performance.now() < sampleAt || sampleAt > began + LONGEST_MS) return found;
    await Promise.all(nodes().map(sample));
    sampleAt = performance.now() + SAMPLE_MS;
    return undefined;
  };
  // Whatever the step has waited for so far is over, and must not shorten this wait.
  progressReporter()();
  return poll(ctx, Math.min(deadlineOf(ctx), began + withinMs), askAndSample, everyMs);
}

export const startOf = (...nodes: NodeArgs[]): NodeWait => ({ phase: 'start', nodes: () => nodes });

export const stopOf = (node: NodeArgs, pid?: number): NodeWait => ({
  phase: 'stop',
  nodes: () => [node],
  pid,
});

/** Runs a command that returns only once a node has exited. Cancels it and returns false if the stop stalls. */
export async function awaitStopCommand(
  ctx: HostContext,
  wait: NodeWait,
  command: (ctx: HostContext) => Promise<void>,
): Promise<boolean> {
  const stalled = new AbortController();
  const signal = AbortSignal.any([ctx.signal, stalled.signal]);
  const running = command({ ...ctx, signal, step: { ...ctx.step, timeoutMs: 2 * LONGEST_MS } });
  let hasEnded: true | undefined;
  const end = (): void => {
    hasEnded = true;
  };
  running.then(end, end);
  try {
    if (!(await pollNodes(ctx, { ...wait, everyMs: 100 }, async () => hasEnded))) return false;
    await running;
    return true;
  } finally {
    stalled.abort();
  }
}
