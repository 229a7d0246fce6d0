import { deflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import { noisySamples } from '@/lib/testing/noisy-metrics';
import { decodeBlock, encodeBlock } from './history-codec';

const START = 2 ** 32;
const roundTrip = (values: (number | undefined)[]) =>
  decodeBlock(
    encodeBlock(
      values.map((cpuUsage, at) => ({ at, figures: { cpuUsage } })),
      0,
    ),
    0,
  ).map(({ figures }) => figures.cpuUsage);

test('noisy samples come back exactly, from about two bytes per value', () => {
  const samples = noisySamples(START, START + 3600, 60).toSpliced(7, 3);
  const content = encodeBlock(samples, START);
  expect(decodeBlock(content, START)).toEqual(samples);
  expect(content.length / samples.length / 28).toBeLessThan(2.2);
});

test('each metric has the same values when it is read alone', () => {
  const samples = noisySamples(START, START + 3600, 60);
  const content = encodeBlock(samples, START);
  for (const name of metricNames)
    expect(decodeBlock(content, START, [name])).toEqual(
      samples.map(({ at, figures }) => ({ at, figures: { [name]: figures[name] } })),
    );
});

test('zero, unknown, negative, tiny and huge values are kept apart', () => {
  const values = [0, undefined, -1, 1000, 999.9, 0.001, 1.234e-200, -9.223e18, 0, 1e308, 1e23];
  expect(roundTrip(values)).toEqual(values);
  expect(roundTrip([99_996, 1 / 3, Number.NaN, 1 / 0, 5e-324])).toEqual([
    1e5,
    0.3333,
    undefined,
    undefined,
    0,
  ]);
});

test('blocks of the first format stay readable', () => {
  const stored = deflateSync(Uint8Array.from([1, 2, 0, 60, 6, 150, 182, 199, 2, 4, 31, 1, 0]));
  expect(decodeBlock(stored, 3600)).toEqual([
    { at: 3600, figures: { cpuUsage: 12.5, queueDepth: 0 } },
    { at: 3660, figures: { cpuUsage: 12.51 } },
  ]);
  expect(decodeBlock(stored, 0, ['queueDepth'])[0].figures).toEqual({ queueDepth: 0 });
});

test('a changed or cut block is rejected', () => {
  const content = encodeBlock(noisySamples(0, 3600, 60), 0);
  expect(() => decodeBlock(content.with(900, content[900] ^ 1), 0)).toThrow();
  expect(() => decodeBlock(content.subarray(0, 900), 0)).toThrow();
});
