import { expect, onTestFinished, test } from 'vitest';
import { checkPartitions } from '@/lib/health/inspection/partitions';
import { keysToSend } from '@/lib/partitions/extend/add-partitions';
import { additionsOf, lastDay } from '@/lib/partitions/extend/extension';
import { parseObject } from '@/lib/protocols/dolphindb/client';
import { databaseScheme } from '@/lib/protocols/dolphindb/inspection';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { addPartitionsCall, timeLevels } from '@/lib/protocols/dolphindb/time-levels';
import { toValue } from '@/lib/protocols/dolphindb/values';
import { encode } from '../codec.ts';
import { FakeCluster } from './fake-cluster.ts';

async function databaseWith(scheme: string) {
  const cluster = new FakeCluster();
  onTestFinished(() => cluster.close());
  const script = cluster.session('datanode1');
  const run = async (source: string, options?: CallOptions) =>
    toValue(parseObject(encode(await script.run(source)), true), options?.page);
  await script.run(`database("dfs://d", ${scheme})`);
  async function findings(day: string, policy = 'skip') {
    const value = { ...(await databaseScheme({ run } as DdbSession, 'dfs://d')), now: Date.parse(day) };
    return checkPartitions([{ source: 'dfs://d', value }], [{ source: 'datanode1', value: policy }]).findings;
  }
  /** Extends the scheme by the default, and returns the calls. */
  async function extend(day: string): Promise<string> {
    const now = Date.parse(day);
    const { levels } = await timeLevels({ run } as DdbSession, 'dfs://d', {});
    const calls = additionsOf({ now, levels, addsValues: false }, lastDay(undefined, now)).map((each) => {
      const args = { ...each, database: 'dfs://d', reviewedState: each };
      return addPartitionsCall('dfs://d', each, keysToSend(args, levels));
    });
    for (const call of calls) await run(call);
    return calls.join();
  }
  return { run, findings, extend };
}

test.each([
  ['RANGE, [2025.01.01, 2026.01.01, 2027.01.01]', '2027-01-01', '[2027.01.01, 2028.01.01], 0'],
  ['RANGE, [2026.12.13, 2026.12.20]', '2026-12-20', '2026.12.20 + (0..54) * 7, 0'],
  ['RANGE, [2026.10M, 2027.01M]', '2027-01-01', '[2027.01M, 2027.04M, 2027.07M, 2027.10M, 2028.01M], 0'],
  [
    'RANGE, [2026.12.29T09:30:00, 2026.12.30T09:30:00]',
    '2026-12-30 09:30',
    '2026.12.30T09:30:00 + (0..364) * 86400, 0',
  ],
  ['RANGE, datehour([2026.12.30T03:00:00, 2026.12.30T09:00:00])', '2026-12-30 09:00', '(0..1455) * 6, 0'],
  ['VALUE, [2026.12M, 2026.11M]', '2027-01-01', '2027.11M, 2027.12M], 0'],
  [
    'COMPO, [database("", HASH, [INT, 4]), database("", RANGE, [2026.12M, 2027.01M])]',
    '2027-01-01',
    '2027.12M, 2028.01M], 1',
  ],
  [
    'COMPO, [database("", VALUE, 1990.01.01..2026.12.31), database("", RANGE, [0, 9])]',
    '2027-01-01',
    '2027.01.01 + (0..361), 0',
  ],
])('an extension ends the warning about %s', async (scheme, end, keys) => {
  const { findings, extend } = await databaseWith(scheme);
  expect(await findings('2026-12-01')).toEqual([]);
  const [found] = await findings('2026-12-28');
  expect(found?.message.en).toContain(`out on ${end}.`);
  expect(found?.remedy?.targets).toEqual(['operation extend-partitions database']);
  expect(await extend('2026-12-28')).toContain(keys);
  expect(await extend('2026-12-28')).toBe('');
  expect(await findings('2027-11-15')).toEqual([]);
});

test('an ended scheme is critical until it looks like an archive, unless values are added', async () => {
  const { findings } = await databaseWith('VALUE, [2026.01.01]');
  expect(await findings('2026-01-02')).toMatchObject([{ severity: 'error' }]);
  expect(await findings('2026-06-01')).toMatchObject([{ severity: 'warning' }]);
  expect(await findings('2026-01-02', 'add')).toEqual([]);
});

test('new ranges must start with the last bound', async () => {
  const { run } = await databaseWith('RANGE, [0, 10]');
  await expect(run('addRangePartitions(database("dfs://d"), [11, 20])')).rejects.toThrow('last bound');
});
