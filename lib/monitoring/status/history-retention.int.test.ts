// @needs hosts=0
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import { db } from '@/lib/platform/db/client';
import { insertSamples } from '@/lib/platform/db/insert-samples';
import { StatusSettings, saveStatusSettings } from '@/lib/platform/settings/status';
import { noisySamples } from '@/lib/testing/noisy-metrics';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { history } from './history';
import { storedSamples } from './history-blocks';
import * as codec from './history-codec';
import { thinHistory } from './history-retention';

const HOUR = 3600;
const DAY = 86_400;
const NOW = 30_000 * DAY;
let clusterId = '';

withDatabase();
beforeEach(async () => {
  await db().cluster.deleteMany();
  clusterId = await newCluster();
});

const store = (from: number, to: number, resolutionS: number, alias = 'd1') =>
  insertSamples(
    db(),
    noisySamples(from, to, resolutionS).map((each) => ({ ...each, clusterId, alias, resolutionS })),
  );
const read = async (alias = 'd1') =>
  (await storedSamples({ clusterId, aliases: [alias] }, [...metricNames], 0, NOW + DAY)).byAlias.get(alias) ??
  [];

test('rows of an earlier version read the same before, during and after a conversion that fails once', async () => {
  const aliases = [...'abcdefghi', ''];
  for (const alias of aliases) {
    await store(NOW - DAY - HOUR, NOW - DAY, 600, alias);
    await store(NOW - HOUR - 300, NOW - HOUR + 300, 60, alias);
  }
  const all = () => Promise.all(aliases.map((alias) => read(alias)));
  const before = await all();
  expect(before.flat()).toHaveLength(160);

  const { encodeBlock } = codec;
  const spy = vi.spyOn(codec, 'encodeBlock').mockImplementation((...args) => {
    if (spy.mock.calls.length === 12) throw new Error('interrupted');
    return encodeBlock(...args);
  });
  onTestFinished(() => spy.mockRestore());
  await expect(thinHistory(NOW)).rejects.toThrow('interrupted');
  expect(await db().metricBlock.count()).toBe(10);
  expect(await all()).toEqual(before);

  await thinHistory(NOW + 600);
  expect(await db().nodeSample.count()).toBe(0);
  expect(await all()).toEqual(before);
});

test('a late sample joins its block', async () => {
  await store(NOW - 600, NOW, 60);
  await thinHistory(NOW + HOUR);
  await store(NOW - 660, NOW - 540, 60);
  const before = await read();
  expect(before).toHaveLength(11);
  await thinHistory(NOW + HOUR);
  expect(await read()).toEqual(before);
});

test('a damaged block costs only its own hour, and does not stop downsampling', async () => {
  await store(NOW - 3 * HOUR, NOW, 60);
  const before = await read();
  await thinHistory(NOW + HOUR);
  await db().metricBlock.updateMany({ where: { at: NOW - 2 * HOUR }, data: { content: new Uint8Array(9) } });
  expect(await read()).toEqual(before.toSpliced(60, 60));
  await thinHistory(NOW + 8 * DAY);
  expect((await read()).map(({ at }) => (NOW - at) / HOUR)).toEqual([2.5, 0.5]);
});

test('a chart across all three resolutions shows the coarsest throughout, with no false gap', async () => {
  await store(NOW - 9 * DAY, NOW - 2 * HOUR, 600);
  await store(NOW - 2 * HOUR, NOW, 60);
  await thinHistory(NOW);
  expect(await read()).toHaveLength(48 + 166 * 6 + 120);
  const range = { from: (NOW - 90 * DAY) * 1000, to: NOW * 1000 };
  const { at, values } = await history({ clusterId, alias: 'd1', metrics: ['cpuUsage'], ...range });
  expect(at).toHaveLength(9 * 24);
  expect(new Set(at.slice(1).map((time, index) => time - at[index]))).toEqual(new Set([HOUR * 1000]));
  expect(values.cpuUsage).not.toContain(null);
});

test('saved retention settings apply to rows and blocks', async () => {
  const save = (value: object) => saveStatusSettings(StatusSettings.parse(value), { userName: 'anna' });
  onTestFinished(() => save({}));
  await store(NOW - 9 * DAY, NOW - 9 * DAY + HOUR, 600);
  await thinHistory(NOW);
  await save({ historyD: 7, minutesH: 72 });
  for (const days of [8, 4, 2]) await store(NOW - days * DAY, NOW - days * DAY + HOUR, 60);
  await thinHistory(NOW);
  expect(await read()).toHaveLength(6 + 60);
});
