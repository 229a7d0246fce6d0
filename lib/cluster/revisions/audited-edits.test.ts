import { expect, test } from 'vitest';
import { differences } from '@/lib/core/changes/differences';
import { diffLines } from '@/lib/runs/diff';
import { auditedEdits } from './audited-edits';

function changesOf(...files: [key: string, before: string, after: string][]) {
  const { before, after } = auditedEdits(
    files.map(([key, was, is]) => ({ key, places: [], lines: diffLines(was, is) })),
  );
  return differences(before, after).map(({ field, before, after }) => [field.at(-1), before, after]);
}

test('each parameter has its values before and after, and a node’s own file names the node', () => {
  expect(
    changesOf(
      ['cluster.cfg', 'maxMemSize=7\nworkerNum=4\n', 'maxMemSize=8\ndataSync=1\n'],
      ['agent.cfg:agent1', 'workerNum=1\n', 'workerNum=2\n'],
    ),
  ).toEqual([
    ['maxMemSize', '7', '8'],
    ['workerNum', '4', null],
    ['workerNum (agent1)', '1', '2'],
    ['dataSync', null, '1'],
  ]);
});

test('a changed secret shows only that it changed', () => {
  const changes = changesOf([
    'cluster.cfg',
    'metricsToken=hush-1\nfeed=https://ann:hush-2@feed.example\n',
    'metricsToken=hush-3\nfeed=https://ann:hush-4@feed.example\n# password=hush-5\n',
  ]);
  expect(changes).toMatchObject([
    ['metricsToken', '***', { en: '*** (changed)' }],
    ['feed', 'https://ann:***@feed.example', { en: 'https://ann:***@feed.example (changed)' }],
  ]);
  expect(JSON.stringify(changes)).not.toContain('hush');
});

test('a huge change is cut short, and says how much is missing', () => {
  const text = Array.from({ length: 130 }, (_, at) => `p${at}=${'x'.repeat(5000)}\n`).join('');
  const changes = changesOf(['cluster.cfg', '', text]);
  expect(changes.at(-1)).toEqual(['unlistedChanges', null, 30]);
  expect(JSON.stringify(changes).length).toBeLessThan(40_000);
});
