import { expect, test } from 'vitest';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { problemsOf } from './problems';

test('nodes that stopped for the same reason at different times each show their own time', () => {
  const times = { dn1: 1_000_000, dn2: 1_004_000, dn3: 1_600_000 };
  const why = { en: 'Shut down.', zh: '已关闭。' };
  const problems = problemsOf(
    Object.keys(times).map(
      (alias) => ({ alias, role: 'datanode', host: 'h', port: 1, health: 'stopped' }) as NodeStatus,
    ),
    Object.entries(times).map(([alias, at]) => ({ alias, at, why, died: false, lines: [] })),
  );
  expect(problems.map(({ nodes, outage }) => [nodes.map(({ alias }) => alias), outage?.at])).toEqual([
    [['dn1', 'dn2'], 1_000_000],
    [['dn3'], 1_600_000],
  ]);
});
