// Loses a host permanently while a rolling upgrade replaces its binaries, then recovers through the pages. See README.md.
import assert from 'node:assert/strict';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { fault } from '../support/hosts.ts';
import { endOf } from './chain.ts';
import type { UpgradeSnapshot } from './deck.ts';
import { verifyUpgraded } from './verify.ts';
import { World } from './world.ts';

const report = (...words: unknown[]) => console.log(new Date().toISOString().slice(11, 19), ...words);
const world = await World.make({});
const { deck } = world;

/** Performs a button's action. Returns how its run ended, or why it was rejected. */
async function press(what: 'retry' | 'continue' | 'rollBackAccepting' | 'end' | 'leaveHost', host = '') {
  const began = await deck.ask<string | null>(what, host).catch((error: Error) => error);
  const run = began instanceof Error ? undefined : await endOf(deck, began ?? undefined);
  const outcome = began instanceof Error ? began.message : [run?.status, run?.code, run?.failedIn].join(' ');
  const { state, offers } = await deck.ask<UpgradeSnapshot>('snapshot');
  report(what, outcome, run?.seen ?? '', '| upgrade:', state, offers.join(' '));
  return outcome.trim();
}

try {
  await deck.arm([{ stage: 'note-before', moment: 'before' }]);
  await world.begin('beginRolling');
  await endOf(deck);
  const { run } = await deck.ask<UpgradeSnapshot>('snapshot');
  const order = run.stages.flatMap(({ key }) => (key.startsWith('gate@') ? [key.slice(5)] : []));
  const nodes = await deck.ask<NodeSpec[]>('nodes');
  const hasController = (host: string) =>
    nodes.some((node) => node.host === host && node.role === 'controller');
  const lost = order.slice(1, -1).find(hasController) ?? '';
  await deck.arm([{ stage: `replace-programs@${lost}`, moment: 'in' }]);
  await deck.go();
  await endOf(deck);
  await fault(lost, 'poweroff');
  await deck.go();
  const end = await endOf(deck);
  report(`${lost} of ${order.join(' ')} is lost:`, end?.status, end?.code, end?.failedIn);
  for (const what of ['retry', 'continue', 'rollBackAccepting'] as const)
    assert.notEqual(await press(what), 'succeeded');
  assert.equal(await press('end'), 'succeeded');
  const left = await press('leaveHost', lost);
  assert.match(left, /^succeeded/);
  await world.begin();
  const again = await endOf(deck);
  report('upgraded again:', again?.status, again?.code, again?.failedIn, again?.seen ?? '');
  await verifyUpgraded(deck, world.next ?? '');
  report(`every node that is left runs ${world.next}, every row is there`);
} finally {
  await deck.remove();
}
process.exit(0);
