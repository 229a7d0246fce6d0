import 'server-only';
import pMap from 'p-map';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { OpenSite } from '@/lib/protocols/dolphindb/leader';
import type { CallSeen, PortSeen } from './decide';
import { HeldSessions } from './held-sessions';
import type { NamedAddress } from './ports';

const CALL_MS = 1500;
const PARALLEL = 8;
/** A halted process keeps its port, so it is called again until it responds. */
const SILENT_AGAIN_MS = 2000;
const AGAIN_MS = 5000;
const VALID_MS = 12_000;
/** How many non-suspect nodes are called per round, in rotation. */
const ROTATION_SIZE = 2;
/** DolphinDB logs every new connection, so a non-suspect node is called no more often than this. */
const TURN_MS = 30_000;
/** In a larger cluster, a call to every node in every round would cost too much. */
const MAX_HELD = 64;

/** The result of one call. */
export type Answer = Pick<CallSeen, 'result' | 'who'>;

export const ANSWERS: Answer = { result: 'answers' };

/** Returns what a call's error reveals about the node. Undefined if the error does not identify it. */
export function answerOf(error: unknown): Answer | undefined {
  if (isDdbError(error, 'DDB-TIMEOUT')) return { result: 'silent' };
  if (isDdbError(error, 'DDB-OTHER-NODE')) return { result: 'other', who: error.text };
  return undefined;
}

/** Detects hung nodes with small calls: to suspect nodes, to a few others in turn, and on the sessions kept from those calls. */
export class CallWatch {
  readonly seen = new Map<string, CallSeen>();
  /** When each node last had its turn, as `performance.now()`. */
  private readonly turnAt = new Map<string, number>();
  private readonly held = new HeldSessions();
  private busy = false;
  private closed = false;

  /** `open` verifies the node's identity. */
  constructor(private readonly open: OpenSite) {}

  /** Records a call result, which may come from another source. */
  note(alias: string, answer: Answer, at = Date.now()): void {
    const before = this.seen.get(alias);
    this.seen.set(alias, { ...answer, at, times: before?.result === answer.result ? before.times + 1 : 1 });
  }

  private async ask(node: NamedAddress): Promise<Answer | undefined> {
    try {
      this.held.offer(node.alias, await this.open(node, CALL_MS));
      return ANSWERS;
    } catch (error) {
      if (!isDdbError(error)) throw error;
      return answerOf(error) ?? (error.code === 'DDB-NOT-READY' ? undefined : { result: 'fails' });
    }
  }

  /** Closes the open sessions permanently. */
  close(): void {
    this.closed = true;
    this.held.keepFor([]);
  }

  /** Drops results that are too old or predate a change of the port's state. */
  expire(ports: ReadonlyMap<string, PortSeen>, now = Date.now()): void {
    for (const [alias, { at, result }] of this.seen) {
      const port = ports.get(alias);
      // Failures must add up, however far apart the rounds are.
      const isOld = now - at > VALID_MS && result !== 'fails';
      if (isOld || (port && (port.result !== 'accepts' || at < port.since))) this.seen.delete(alias);
    }
  }

  /**
   * Calls the nodes that are due. `suspect` is true for nodes that the leader does not report online. While the
   * cluster is `watched`, a node that has responded is called in every round, on the same session. Never throws on
   * network errors.
   */
  async round(
    nodes: NamedAddress[],
    suspect: (alias: string) => boolean,
    changed: () => void,
    watched: boolean,
  ): Promise<void> {
    this.held.keepFor(watched && !this.closed && nodes.length <= MAX_HELD ? nodes : []);
    const others = nodes.filter(({ alias }) => !this.held.has(alias));
    const pings = this.held.ping(CALL_MS, (alias, answered) => {
      this.note(alias, answered ? ANSWERS : { result: 'silent' });
      if (!answered) changed();
    });
    await Promise.all([pings, this.askInRotation(others, suspect, changed)]);
  }

  private async askInRotation(
    nodes: NamedAddress[],
    suspect: (alias: string) => boolean,
    changed: () => void,
  ): Promise<void> {
    if (this.busy || nodes.length === 0) return;
    this.busy = true;
    try {
      await pMap(
        this.due(nodes, suspect),
        async (node) => {
          const answer = await this.ask(node);
          const before = this.seen.get(node.alias);
          if (answer) this.note(node.alias, answer);
          else this.seen.delete(node.alias);
          // The first response of a node that the leader reports online changes nothing.
          const assumed = before?.result ?? (suspect(node.alias) ? undefined : 'answers');
          if (assumed !== answer?.result || answer?.result === 'silent') changed();
        },
        { concurrency: PARALLEL },
      );
    } finally {
      this.busy = false;
    }
  }

  private due(nodes: NamedAddress[], suspect: (alias: string) => boolean): NamedAddress[] {
    const now = Date.now();
    const first = nodes.filter(({ alias }) => {
      const seen = this.seen.get(alias);
      if (seen?.result === 'silent' || (seen?.result === 'fails' && suspect(alias)))
        return seen.times < 2 || now - seen.at >= SILENT_AGAIN_MS;
      return suspect(alias) && (!seen || now - seen.at >= AGAIN_MS);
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
    return [...first.slice(0, 4 * PARALLEL), ...due];
  }
}
