import { describe, expect, it } from 'vitest';
import type { ConfigDocument, CurrentDocument } from '@/lib/core/config/document';
import { documentOf } from './documents';
import { restoredTexts, revertDocuments } from './revert';

const document = (key: 'cluster.cfg' | 'cluster.nodes', text: string): ConfigDocument => ({
  key,
  kind: key,
  text,
});
const now = (key: 'cluster.cfg' | 'cluster.nodes', text: string): CurrentDocument => ({
  ...document(key, text),
  source: 'group',
  hash: `hash of ${text}`,
});
const [one, two, three] = ['1', '2', '3'].map((n) => `10.0.0.8${n}:8802:datanode${n},datanode\n`);

describe('reverting to a revision', () => {
  it('returns only the config files that differ, with their current hash', () => {
    const earlier = [document('cluster.cfg', 'workerNum=2\n'), document('cluster.nodes', `${one}${two}`)];
    expect(
      revertDocuments(earlier, [now('cluster.cfg', 'workerNum=4\n'), now('cluster.nodes', `${one}${two}`)]),
    ).toEqual([{ key: 'cluster.cfg', text: 'workerNum=2\n', baseHash: 'hash of workerNum=4\n' }]);
  });

  it('returns no config change when the revision has a different set of nodes', () => {
    const earlier = [document('cluster.cfg', 'workerNum=2\n'), document('cluster.nodes', `${one}${two}`)];
    const present = [now('cluster.cfg', 'workerNum=4\n'), now('cluster.nodes', `${one}${two}${three}`)];
    expect(revertDocuments(earlier, present)).toBeUndefined();
  });

  it('ignores differences in the order of nodes', () => {
    const earlier = [document('cluster.nodes', `${one}${two}`)];
    expect(revertDocuments(earlier, [now('cluster.nodes', `${two}${one}`)])).toEqual([]);
  });
});

it('a rollback records the files that went back, without their hand edits', () => {
  const files = (agent: string, shared: string): ConfigDocument[] => [
    documentOf('agent.cfg:agent1', agent),
    documentOf('cluster.cfg', shared),
  ];
  const earlier = files('workerNum=1\n', 'workerNum=1\n');
  const last = files('workerNum=2\n', 'workerNum=2\n');
  const live = files('workerNum=1\nmyOwn=1\n', 'workerNum=2\nmyOwn=1\n');
  expect([...restoredTexts(earlier, last, live)]).toEqual([['agent.cfg:agent1', 'workerNum=1\n']]);
  expect(restoredTexts(earlier, last, last).size).toBe(0);
});
