import 'server-only';
import pMap from 'p-map';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { toAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { targetFor } from '@/lib/inventory/hosts/target';
import type { ProcessSeen } from '@/lib/state/node/observations';
import { processesOn } from './process-facts';

const EVERY_MS = 5000;
const VALID_MS = 15_000;
const PARALLEL = 8;

/** Checks node processes over SSH when no controller responds, or a node is silent. */
export class ProcessWatch {
  readonly seen = new Map<string, ProcessSeen>();
  /** Hosts that could not be checked, by address. */
  readonly problems = new Map<string, Text>();
  private busy = false;
  /** Counts the calls of `forget`, so that a check that was under way is dropped too. */
  private epoch = 0;
  private startedAt = Number.NEGATIVE_INFINITY;

  /** Checks every host at most once in five seconds, calling `changed` after each. Never throws. */
  async round(
    nodes: NodeSpec[],
    locations: ReadonlyMap<string, NodeArgs>,
    changed: () => void,
  ): Promise<void> {
    if (nodes.length === 0 || this.busy || performance.now() - this.startedAt < EVERY_MS) return;
    this.busy = true;
    this.startedAt = performance.now();
    const resolved = nodes.flatMap(({ alias }) => locations.get(alias) ?? []);
    await pMap(
      groupBy(resolved, ({ hostId }) => hostId),
      async ([hostId, there]) => {
        const address = there[0].address;
        try {
          const { epoch } = this;
          const found = await processesOn(await targetFor(hostId), there);
          if (epoch === this.epoch) for (const [alias, seen] of found) this.seen.set(alias, seen);
          this.problems.delete(address);
        } catch (error) {
          for (const { alias } of there) this.seen.delete(alias);
          const { code, text } = toAppError(error);
          this.problems.set(address, {
            en: `Cannot list the processes on ${address}: ${text.en} (${code})`,
            zh: `无法查看 ${address} 上的进程：${text.zh}（${code}）`,
          });
        }
        changed();
      },
      { concurrency: PARALLEL },
    );
    this.busy = false;
  }

  /** Drops all results, and lets the next round start at once. */
  forget(): void {
    this.epoch++;
    this.seen.clear();
    this.startedAt = Number.NEGATIVE_INFINITY;
  }

  /** Drops expired results, and those that are no longer needed. */
  expire(isNeeded: (alias: string) => boolean, now = performance.now()): void {
    for (const [alias, { at }] of this.seen)
      if (!isNeeded(alias) || now - at > VALID_MS) this.seen.delete(alias);
  }
}
