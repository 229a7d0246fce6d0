import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { OpenSite } from '@/lib/protocols/dolphindb/leader';
import { ping } from '@/lib/protocols/dolphindb/nodes';
import { usualDelayMs } from '@/lib/protocols/dolphindb/reply-times';
import { SILENT_TIMES } from '@/lib/state/node/evaluate';
import type { CallSeen, PortSeen } from '@/lib/state/node/observations';
import { HeldSessions } from './held-sessions';
import type { NamedAddress } from './ports';
import { HUNG_MS, timeSilence } from './silence';

const OPEN_MS = 3000;
/** How many suspect nodes get a new connection per round. */
const MOST_SUSPECTS = 32;
/** A halted process keeps its port, so it is called again until it responds. */
const RECONNECT_MS = 500;
const FAILED_AGAIN_MS = 2000;
const AGAIN_MS = 5000;
const VALID_MS = 12_000;
/** How many non-suspect nodes are called per round, in rotation. */
const ROTATION_SIZE = 2;
/** DolphinDB logs every new connection, so a non-suspect node is called no more often than this. */
const TURN_MS = 30_000;
/** In a larger cluster, a call to every node in every round would cost too much. */
export const MAX_HELD = 64;

/** The result of one call. */
export type Answer = Pick<CallSeen, 'result' | 'who'>;

export const ANSWERS: Answer = { result: 'answers' };

/** Returns what a call's error reveals about the node. A time-out reveals nothing. */
export function answerOf(error: unknown): Answer | undefined {
  if (isDdbError(error, 'DDB-OTHER-NODE')) return { result: 'other', who: error.text };
  return undefined;
}

/** Returns whether one more bad sample would make a node count as failed. It must not come right after the last. */
export const awaitsRepeat = (
  ports: ReadonlyMap<string, PortSeen>,
  calls: ReadonlyMap<string, CallSeen>,
): boolean =>
  [...ports.values(), ...calls.values()].some(
    ({ result, times }) => (result === 'silent' || result === 'fails') && times < SILENT_TIMES,
  );

/** Detects hung nodes with small calls: to suspect nodes, to a few others in turn, and on the sessions kept from those calls. */
export class CallWatch {
  readonly seen = new Map<string, CallSeen>();
  /** When each node last had its turn, as `performance.now()`. */
  private readonly turnAt = new Map<string, number>();
  private readonly held = new HeldSessions();
  /** Each ends the wait for a node's reply. */
  private readonly waiting = new Map<string, () => void>();
  private closed = false;

  /** `open` verifies the node's identity. */
  constructor(private readonly open: OpenSite) {}

  /** Records a call result, which may come from another source. */
  note(alias: string, answer: Answer, at = Date.now()): void {
    const before = this.seen.get(alias);
    this.seen.set(alias, { ...answer, at, times: before?.result === answer.result ? before.times + 1 : 1 });
  }

  /** Makes one call, on the node's kept session if it has one. */
  private async ping(node: NamedAddress, site: string): Promise<Answer | 'again'> {
    const session = this.held.get(node.alias);
    try {
      if (session) await ping(session, { timeoutMs: HUNG_MS });
      else this.held.offer(node.alias, await this.open(node, OPEN_MS + 2 * usualDelayMs(site)));
      return ANSWERS;
    } catch (error) {
      if (!isDdbError(error)) throw error;
      if (session) this.held.release(node.alias);
      if (session || error.code === 'DDB-TIMEOUT') return 'again';
      return answerOf(error) ?? { result: error.code === 'DDB-NOT-READY' ? 'not-ready' : 'fails' };
    }
  }

  /** Waits until the node replies or its port closes, and records how long it has been silent. */
  private async ask(node: NamedAddress, isSuspect: boolean, changed: (alias: string) => void): Promise<void> {
    const { alias } = node;
    const site = `${node.host}:${node.port}`;
    const record = (answer: Answer): void => {
      // The first response of a node that the leader reports online changes nothing.
      const assumed = this.seen.get(alias)?.result ?? (isSuspect ? undefined : 'answers');
      this.note(alias, answer);
      if (assumed !== answer.result) changed(alias);
    };
    const stop = timeSilence(site, (result) => record({ result }));
    this.waiting.set(alias, stop);
    const isWanted = (): boolean => this.waiting.get(alias) === stop;
    try {
      while (isWanted()) {
        const answer = await this.ping(node, site);
        if (!isWanted()) return;
        if (answer !== 'again') return record(answer);
        await sleep(RECONNECT_MS, undefined, { ref: false });
      }
    } finally {
      if (isWanted()) this.endWait(alias);
    }
  }

  private endWait(alias: string): void {
    this.waiting.get(alias)?.();
    this.waiting.delete(alias);
  }

  /** Closes the open sessions permanently. */
  close(): void {
    this.closed = true;
    for (const alias of this.waiting.keys()) this.endWait(alias);
    this.held.keepFor([]);
  }

  /** Drops results that are too old or predate a change of the port's state. */
  expire(ports: ReadonlyMap<string, PortSeen>, now = Date.now()): void {
    for (const alias of this.waiting.keys()) {
      const port = ports.get(alias);
      if (port?.result === 'accepts' || (port?.result === 'silent' && port.times < SILENT_TIMES)) continue;
      // Silence across a cut in the network says nothing about the node.
      this.endWait(alias);
      this.held.release(alias);
    }
    for (const [alias, { at, result }] of this.seen) {
      const port = ports.get(alias);
      // Failures must add up, however far apart the rounds are.
      const isOld = Math.abs(now - at) > VALID_MS && result !== 'fails';
      if (isOld || (port && (port.result !== 'accepts' || at < port.since))) this.seen.delete(alias);
    }
  }

  /**
   * Calls the nodes that are due. `suspect` is true for nodes that the leader does not report online. While the
   * cluster is `watched`, a node that has responded is called in every round, on the same session. Rounds may
   * overlap: each leaves out the nodes that have yet to reply. Never throws on network errors.
   */
  async round(
    nodes: NamedAddress[],
    suspect: (alias: string) => boolean,
    changed: (alias: string) => void,
    watched: boolean,
  ): Promise<void> {
    if (this.closed) return;
    this.held.keepFor(watched && nodes.length <= MAX_HELD ? nodes : []);
    const idle = nodes.filter(({ alias }) => !this.waiting.has(alias));
    const kept = idle.filter(({ alias }) => this.held.get(alias));
    const others = idle.filter(({ alias }) => !this.held.get(alias));
    await Promise.all(
      [...kept, ...this.due(others, suspect)].map((node) => this.ask(node, suspect(node.alias), changed)),
    );
  }

  private due(nodes: NamedAddress[], suspect: (alias: string) => boolean): NamedAddress[] {
    const now = Date.now();
    const first = nodes.filter(({ alias }) => {
      const seen = this.seen.get(alias);
      if (seen?.result === 'not-ready') return suspect(alias);
      if (seen?.result === 'fails' && suspect(alias))
        return seen.times < 2 || Math.abs(now - seen.at) >= FAILED_AGAIN_MS;
      return suspect(alias) && (!seen || Math.abs(now - seen.at) >= AGAIN_MS);
    });
    const urgent = new Set(first);
    const latest = performance.now() - TURN_MS;
    const due = nodes
      .map((node) => ({ node, at: this.turnAt.get(node.alias) ?? -TURN_MS }))
      .filter(({ node, at }) => at <= latest && !urgent.has(node))
      .sort((a, b) => a.at - b.at)
      .slice(0, ROTATION_SIZE)
      .map(({ node }) => node);
    for (const { alias } of due) this.turnAt.set(alias, performance.now());
    return [...first.slice(0, MOST_SUSPECTS), ...due];
  }
}
