// Injects faults into upgrades in a sandbox, in batches, and writes a report. `main.ts write` only writes the report.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { hosts } from '../support/hosts.ts';
import { type Cell, faults, missing, moments, type Outcome } from './cells.ts';
import { Chain, endOf } from './chain.ts';
import type { Deck, UpgradeSnapshot } from './deck.ts';
import { Store } from './results.ts';
import { reportOf } from './table.ts';
import { verifyMetadata, verifyUpgraded } from './verify.ts';
import { World } from './world.ts';

const WORK = process.env.FAULTS_WORK ?? path.resolve('node_modules/.cache/upgrade-faults');
const BUDGET_MS = Number(process.env.FAULTS_SECONDS ?? 300) * 1000;
const only = (process.env.FAULTS_ONLY ?? '').split(',').filter(Boolean);
const document = path.resolve('test-results/upgrade-faults.md');

const store = new Store(path.join(WORK, 'results.json'));
const { kept } = store;
const end = Date.now() + BUDGET_MS;
const late = () => Date.now() > end;
const report = (text: string) => console.log(`${new Date().toISOString().slice(11, 19)} ${text}`);

function write(): void {
  mkdirSync(path.dirname(document), { recursive: true });
  writeFileSync(document, reportOf(kept));
}

/** Lets the run finish. Throws unless it succeeds. */
async function toTheEnd(deck: Deck, runId?: string): Promise<void> {
  await deck.arm([]);
  if (deck.heldAt) await deck.go();
  const run = await endOf(deck, runId);
  if (run?.status !== 'succeeded') throw new Error(`the run ${run?.status}: ${run?.code} ${run?.seen}`);
}

/** A fault at the very end may have left nodes down. If so, starts the cluster before verifying it. */
async function proveStarted(deck: Deck, version: string): Promise<void> {
  await verifyUpgraded(deck, version, 20_000).catch(async () => {
    await toTheEnd(deck, await deck.ask<string>('start'));
    await verifyUpgraded(deck, version);
  });
}

/** Verifies the upgrade and finalizes it. */
async function finished(world: World): Promise<void> {
  const { deck, next = '' } = world;
  await proveStarted(deck, next);
  await toTheEnd(deck, await deck.ask<string>('finalize'));
  world.upgraded();
}

/** Runs an upgrade without faults, to record its stages and the number of remote calls per step. */
async function plain(world: World): Promise<void> {
  const { deck } = world;
  kept.versions = [world.version, world.next ?? ''];
  kept.hosts = hosts.length;
  await world.begin();
  await toTheEnd(deck);
  kept.stages = (await deck.ask<UpgradeSnapshot>('snapshot')).run.stages.map(({ key }) => key);
  kept.calls = await deck.ask('calls');
  await finished(world);
  store.save();
  report(`without a fault: ${kept.stages.join(' ')}`);
}

/** Runs an upgrade without faults and leaves it waiting to be finalized. */
async function upgraded(world: World): Promise<void> {
  await world.begin();
  await toTheEnd(world.deck);
}

/** Runs a rollback without faults, to record its stages. */
async function plainBack(world: World): Promise<void> {
  const { deck } = world;
  await upgraded(world);
  await rollBack(deck);
  await toTheEnd(deck);
  kept.backStages = (await deck.ask<UpgradeSnapshot>('snapshot')).run.stages.map(({ key }) => key);
  kept.calls = await deck.ask('calls');
  await verifyUpgraded(deck, world.version);
  store.save();
  report(`a rollback without a fault: ${kept.backStages.join(' ')}`);
}

/** Advances the run to a cell. If the previous fault only takes effect now, updates that fault's outcome. Returns false if the upgrade is over. */
async function arrived(faulty: Chain, cell: Cell, done: [Cell, Outcome][]): Promise<boolean> {
  const run = await faulty.reached();
  if (!run) return true;
  const last = done.at(-1);
  if (!last || run.status === 'succeeded') return false;
  last[1] = await faulty.aftermath(last[0], last[1], run);
  report(`… ${last[0].stage}: ${JSON.stringify(last[1])}`);
  if (last[1].way === 'no-way-on' || last[1].way === 'rolled-back') return false;
  await faulty.aim(cell);
  return (await faulty.reached()) === undefined;
}

/**
 * Runs one upgrade through as many cells of one fault and moment as it reaches. No result counts until the final
 * state is verified.
 */
async function chain(world: World, cells: Cell[]): Promise<void> {
  const { deck } = world;
  const faulty = new Chain(deck);
  const back = cells[0]?.goal === 'back';
  const done: [Cell, Outcome][] = [];
  for (const [at, cell] of cells.entries()) {
    if (late()) break;
    if (at === 0 && back) await upgraded(world);
    await faulty.aim(cell);
    if (at === 0) await (back ? rollBack(deck) : world.begin());
    if (!(await arrived(faulty, cell, done))) break;
    const outcome = await faulty.suffer(cell);
    report(`${cell.fault} ${cell.moment} ${cell.stage}: ${JSON.stringify(outcome)}`);
    done.push([cell, outcome]);
    if (outcome.way === 'no-way-on' || outcome.way === 'rolled-back') break;
  }
  const { state } = await deck.ask<UpgradeSnapshot>('snapshot');
  if (done.at(-1)?.[1].way === 'no-way-on') {
    for (const each of done) store.note(...each);
    throw new Error(`no way on, the upgrade is ${state}`);
  }
  if (back && state !== 'rolled-back') await toTheEnd(deck);
  if (back || state === 'rolled-back') await proveStarted(deck, world.version);
  else {
    if (state !== 'verify-needed') await toTheEnd(deck);
    await finished(world);
  }
  if (done.length === 0) throw new Error('no stage was reached');
  for (const each of done) store.note(...each);
}

/**
 * Rolls back the newest upgrade, accepting the loss of new data if necessary. Returns the message if the first
 * attempt was rejected.
 */
async function rollBack(deck: Deck): Promise<string | undefined> {
  try {
    await deck.ask('rollBack');
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    if (!message.includes('ROLLBACK-NEW-DATA')) throw error;
    await deck.ask('rollBackAccepting');
    return message;
  }
}

/** Kills Deck in one stage of an upgrade, then rolls back. Compares the metadata before the first start. */
async function rolledBack(world: World, cell: Cell): Promise<void> {
  const { deck } = world;
  const faulty = new Chain(deck);
  await faulty.aim(cell);
  await world.begin();
  if (await faulty.reached()) throw new Error(`${cell.stage} was not reached`);
  const began = Date.now();
  await deck.kill9();
  await deck.start();
  const { backupId } = await deck.ask<UpgradeSnapshot>('snapshot');
  await deck.arm([{ stage: 'controllers', moment: 'before' }]);
  const refused = await rollBack(deck);
  const held = (await endOf(deck)) === undefined;
  const restores = (await deck.ask<UpgradeSnapshot>('snapshot')).run.stages.some(
    ({ key }) => key === 'restore',
  );
  if (restores && !held) throw new Error('the rollback was over before its first start');
  if (restores) await verifyMetadata(backupId);
  await toTheEnd(deck);
  await verifyUpgraded(deck, world.version);
  const seconds = Math.round((Date.now() - began) / 100) / 10;
  const outcome: Outcome = {
    way: 'rolled-back',
    ...(restores && { metadata: true }),
    ...(refused && { note: refused }),
    seconds,
  };
  report(`rolled back after ${cell.stage}: ${JSON.stringify(outcome)}`);
  store.note(cell, outcome);
}

/** True if this word is selected, or if no word of its group is. */
function wanted(word: string, group: readonly string[]): boolean {
  return only.includes(word) || !group.some((each) => only.includes(each));
}

const goals = ['finish', 'roll-back', 'back'] as const;

function nextCells(): Cell[] {
  const { stages, backStages, results } = kept;
  if (wanted('finish', goals))
    for (const moment of moments.filter((each) => wanted(each, moments)))
      for (const fault of faults.filter((each) => wanted(each, faults))) {
        const cells = missing(stages, results, { goal: 'finish', fault, moment });
        if (cells.length > 0) return cells;
      }
  const back = missing(stages, results, { goal: 'roll-back', fault: 'deck', moment: 'in' });
  if (wanted('roll-back', goals) && back.length > 0) return back;
  const during = faults.filter((each) => wanted('back', goals) && wanted(each, faults));
  const rollbacks = during.map((fault) =>
    missing(backStages, results, { goal: 'back', fault, moment: 'in' }),
  );
  return rollbacks.find((cells) => cells.length > 0) ?? [];
}

async function piece(world: World): Promise<void> {
  if (kept.stages.length === 0 && (wanted('finish', goals) || wanted('roll-back', goals))) await plain(world);
  if (kept.backStages.length === 0 && wanted('back', goals)) await plainBack(world);
  for (let cells = nextCells(); cells.length > 0 && !late() && world.next; cells = nextCells()) {
    const [first] = cells;
    if (first?.goal === 'roll-back') await rolledBack(world, first);
    else await chain(world, cells);
    write();
  }
}

if (process.argv[2] !== 'write') {
  const world = await World.make(kept.calls);
  report('deployed');
  try {
    await piece(world);
  } finally {
    await world.deck.remove();
  }
}
write();
process.exit(0);
