// Packs, downsamples and deletes stored metrics. Each step is one small transaction, so the work resumes anywhere.
import 'server-only';
import { groupBy } from '@/lib/core/group-by';
import { db } from '@/lib/platform/db/client';
import { inSteps } from '@/lib/platform/db/in-steps';
import { statusSettings } from '@/lib/platform/settings/status';
import {
  addToBlocks,
  blockStart,
  HOURS,
  MINUTES,
  sampleOf,
  samplesIn,
  TEN_MINUTES,
  TIERS,
  type Tier,
} from './history-blocks';
import { thinned } from './series';

const NODES_AT_ONCE = 8;
const DELETED_AT_ONCE = 100;
const WEEK_S = 7 * 86_400;
/** An hour's last minute is stored a little after the hour. */
const SETTLE_S = 180;

interface Key {
  clusterId: string;
  alias: string;
  at: bigint;
}

/** The query for the oldest keys whose block ends by `before`. */
const oldest = (tier: Tier, before: number, take: number) =>
  ({
    where: { resolutionS: tier.resolutionS, at: { lt: blockStart(tier, before) } },
    orderBy: { at: 'asc' },
    select: { clusterId: true, alias: true, at: true },
    take,
  }) as const;

/** Returns a filter for the first key's cluster and block, with the other keys' nodes in that cluster. */
function batchOf(tier: Tier, keys: Key[]) {
  const [first] = keys;
  if (!first) return undefined;
  const { clusterId } = first;
  const start = blockStart(tier, first.at);
  return {
    clusterId,
    alias: { in: keys.filter((key) => key.clusterId === clusterId).map(({ alias }) => alias) },
    resolutionS: tier.resolutionS,
    at: { gte: start, lt: start + tier.spanS },
  };
}

async function packRows(tier: Tier, before: number): Promise<boolean> {
  const where = batchOf(tier, await db().nodeSample.findMany(oldest(tier, before, NODES_AT_ONCE)));
  if (!where) return false;
  const { clusterId, resolutionS, at } = where;
  await db().$transaction(async (tx) => {
    const rows = await tx.nodeSample.findMany({ where, select: { alias: true, at: true, figures: true } });
    const nodes = [...groupBy(rows, ({ alias }) => alias)];
    const samples = new Map(nodes.map(([alias, own]) => [alias, own.map(sampleOf)]));
    await addToBlocks(tx, { clusterId, resolutionS, at: at.gte }, samples);
    await tx.nodeSample.deleteMany({ where });
  });
  return true;
}

async function thinBlocks(fine: Tier, coarse: Tier, before: number): Promise<boolean> {
  const where = batchOf(fine, await db().metricBlock.findMany(oldest(fine, before, NODES_AT_ONCE)));
  if (!where) return false;
  const { resolutionS } = coarse;
  await db().$transaction(async (tx) => {
    const blocks = await tx.metricBlock.findMany({ where });
    const means = new Map(blocks.map((block) => [block.alias, thinned(samplesIn(block), resolutionS)]));
    await addToBlocks(
      tx,
      { clusterId: where.clusterId, resolutionS, at: blockStart(coarse, where.at.gte) },
      means,
    );
    await tx.metricBlock.deleteMany({ where });
  });
  return true;
}

async function deleteRows(tier: Tier, before: number): Promise<boolean> {
  const where = batchOf(tier, await db().nodeSample.findMany(oldest(tier, before, NODES_AT_ONCE)));
  if (where) await db().nodeSample.deleteMany({ where });
  return where !== undefined;
}

async function deleteBlocks(tier: Tier, before: number): Promise<boolean> {
  const where = batchOf(tier, await db().metricBlock.findMany(oldest(tier, before, DELETED_AT_ONCE)));
  if (where) await db().metricBlock.deleteMany({ where });
  return where !== undefined;
}

/** Applies the retention settings as of `now` (epoch seconds), until nothing is left to do or the signal aborts. With `isHeld`, it only packs, which loses nothing. */
export async function thinHistory(
  now = Date.now() / 1000,
  signal?: AbortSignal,
  isHeld = false,
): Promise<void> {
  const { minutesH, historyD } = statusSettings();
  const expired = now - historyD * 86_400;
  // Only earlier versions wrote ten-minute rows.
  const packing = [() => packRows(TEN_MINUTES, now), () => packRows(MINUTES, now - SETTLE_S)];
  // The order matters: a block must have all its samples before their mean is taken.
  const steps = [
    ...TIERS.flatMap((tier) => [() => deleteRows(tier, expired), () => deleteBlocks(tier, expired)]),
    ...packing,
    () => thinBlocks(MINUTES, TEN_MINUTES, now - minutesH * 3600),
    () => thinBlocks(TEN_MINUTES, HOURS, now - WEEK_S),
  ];
  for (const step of isHeld ? packing : steps) await inSteps(step, signal);
}
