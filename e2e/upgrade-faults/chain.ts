import type { Role } from '@/lib/core/topology/spec';
import { type Cell, isLasting, type Outcome } from './cells.ts';
import type { Deck, RunSnapshot, UpgradeSnapshot } from './deck.ts';
import { type Injected, inject, locationOf, startNodesOf } from './injections.ts';

/** How long the simulated administrator leaves a fault in place while the run neither progresses nor stops. */
const TIMEOUT_MS = 60_000;
const REST_MS = 30_000;
/** Longer than any stage takes on a busy machine. */
const SETTLE_MS = 240_000;

const WAYS = {
  retry: 'retried',
  continue: 'continued',
  'roll-back': 'rolled-back',
  'retry-rollback': 'retried',
} as const;
type Choice = keyof typeof WAYS;
/** The method name of each choice in Deck's process. */
const METHODS = {
  retry: 'retry',
  continue: 'continue',
  'roll-back': 'rollBackAccepting',
  'retry-rollback': 'retry',
} as const;

/** How an upgrade continued after a fault. The caller measures and adds `seconds`. */
type Way = Omit<Outcome, 'seconds'>;

const stopOf = ({ stage, moment, fault }: Cell) => {
  const host = locationOf[fault];
  return { stage, moment, ...(host && { host }) };
};

/** Waits until a run is held or has finished, and returns it if finished. Throws on timeout. */
export async function endOf(deck: Deck, runId?: string): Promise<RunSnapshot | undefined> {
  const end = await deck.settled(SETTLE_MS, runId);
  if (end === 'waits') throw new Error(`the run has not ended after ${SETTLE_MS} ms`);
  return end;
}

/** One upgrade in progress, hit by a series of faults. */
export class Chain {
  private stages: string[] = [];

  constructor(private readonly deck: Deck) {}

  /** Sets a breakpoint at a cell's moment. Call it before the run starts or while it is held. */
  async aim(cell: Cell): Promise<void> {
    const already = this.deck.heldAt?.stage === cell.stage && cell.moment === 'before';
    if (already) return;
    await this.deck.arm([stopOf(cell)]);
    if (this.deck.heldAt) await this.deck.go();
  }

  /** Waits for that breakpoint. Returns the run if it finishes first. */
  reached(): Promise<RunSnapshot | undefined> {
    return endOf(this.deck);
  }

  /** Recovers from the delayed effect of an earlier cell's fault: the run failed before the next breakpoint. */
  async aftermath(cell: Cell, { seconds }: Outcome, run: RunSnapshot): Promise<Outcome> {
    const began = Date.now();
    const way = await this.recovered(cell, run);
    return { ...way, seconds: seconds + Math.round((Date.now() - began) / 1000) };
  }

  /** Injects the fault of a reached cell and reports how the upgrade gets past the stage. */
  async suffer(cell: Cell): Promise<Outcome> {
    this.stages = (await this.deck.ask<UpgradeSnapshot>('snapshot')).run.stages.map(({ key }) => key);
    const began = Date.now();
    const injected = await inject(cell.fault, this.deck);
    const way: Way = injected ? await this.passed(cell, injected) : { way: 'none' };
    const seconds = Math.round((Date.now() - began) / 100) / 10;
    if (injected?.lost && this.deck.heldAt) await startNodesOf(injected.lost, this.rolesLeft(cell));
    return { ...way, seconds };
  }

  /** Roles that still run after this stage of an upgrade without a fault, until the old version is stopped. */
  private rolesLeft({ stage }: Cell): Role[] {
    const ends: Partial<Record<Role, string>> = {
      datanode: 'stop-nodes',
      agent: 'stop-agents',
      controller: 'stop-controllers',
    };
    const before = (other: string) => this.stages.indexOf(stage) < this.stages.indexOf(other);
    return (Object.keys(ends) as Role[]).filter((role) => before(ends[role] ?? ''));
  }

  private async holdNext({ stage }: Cell): Promise<void> {
    const next = this.stages[this.stages.indexOf(stage) + 1];
    await this.deck.arm(next ? [{ stage: next, moment: 'before' }] : []);
  }

  private async passed(cell: Cell, injected: Injected): Promise<Way> {
    const { deck } = this;
    if (cell.fault === 'deck') {
      await injected.undo();
      return this.recovered(cell);
    }
    // a later stage needs the lost nodes, so let the run continue until it gets there
    if (isLasting(this.stages, cell)) await deck.arm([]);
    else await this.holdNext(cell);
    await deck.go();
    const end = await deck.settled(TIMEOUT_MS);
    await injected.undo();
    if (end === undefined) return { way: 'untouched' };
    if (end === 'waits') return this.waited(cell);
    return end.status === 'succeeded' ? { way: 'untouched' } : this.recovered(cell, end);
  }

  /** Called once the fault has cleared. Cancels a run that is still waiting for lost nodes. */
  private async waited(cell: Cell): Promise<Way> {
    const after = await this.deck.settled(REST_MS);
    if (after === undefined) return { way: 'untouched', waited: true };
    if (after !== 'waits' && after.status === 'succeeded') return { way: 'untouched', waited: true };
    if (after !== 'waits') return { ...(await this.recovered(cell, after)), waited: true };
    await this.deck.ask('cancel');
    const run = await endOf(this.deck);
    return { ...(await this.recovered(cell, run && { ...run, code: 'cancelled' })), waited: true };
  }

  /** Tries the upgrade page's recovery options in turn until the upgrade is past the stage. */
  private async recovered(cell: Cell, end?: RunSnapshot): Promise<Way> {
    const before = await this.deck.ask<UpgradeSnapshot>('snapshot');
    const { code = '', failedIn } = end ?? before.run;
    const stopped = { code, ...(failedIn && failedIn !== cell.stage && { at: failedIn }) };
    const notes: string[] = [];
    for (let tries = 0; tries < 3; tries++) {
      const { state, offers } = await this.deck.ask<UpgradeSnapshot>('snapshot');
      if (state === (cell.goal === 'back' ? 'rolled-back' : 'verify-needed'))
        return { way: 'untouched', ...stopped };
      const choice = this.choose(cell, offers, tries);
      if (!choice) break;
      if (cell.goal !== 'back' && choice === 'roll-back') await this.deck.arm([]);
      else await this.holdNext(cell);
      const refused = await this.deck.ask(METHODS[choice]).then(
        () => undefined,
        (error: Error) => error.message,
      );
      const run = refused ? undefined : await endOf(this.deck);
      const note = notes.length > 0 && { note: notes.join('\n') };
      const way = cell.goal === 'back' && choice === 'roll-back' ? 'continued' : WAYS[choice];
      if (!refused && (!run || run.status === 'succeeded')) return { way, ...stopped, ...note };
      notes.push(`${choice}: ${refused ?? `${run?.code} in ${run?.failedIn}: ${run?.seen}`}`);
    }
    return { way: 'no-way-on', ...stopped, note: notes.join('\n') };
  }

  /** Resuming does not repeat completed starts, so lost nodes need a new plan. */
  private choose(cell: Cell, offers: string[], tries: number): Choice | undefined {
    const [again, replan]: [Choice, Choice] =
      cell.goal === 'back' ? ['retry-rollback', 'roll-back'] : ['retry', 'continue'];
    const order: Choice[] = isLasting(this.stages, cell)
      ? [replan, again, 'roll-back']
      : [again, replan, 'roll-back'];
    const open = order.filter((choice) => offers.includes(choice));
    return open[Math.min(tries, open.length - 1)];
  }
}
