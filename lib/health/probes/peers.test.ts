import { expect, test } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { blockedPaths, peerGaps, peerProblems, peerQuestions } from './peers';

test('a failed name lookup is named, and a test that did not run is a gap', () => {
  const questions = peerQuestions(
    ['a', 'b'].map(
      (address) => ({ address, hostId: address, alias: address, port: 1, role: 'controller' }) as NodeArgs,
    ),
  );
  const printed = ['reach a:1 ok connected\nreach b:1 unresolved name not found', ''];
  const answers = {
    outputs: new Map(questions.map((each, at) => [each, printed[at] ?? ''])),
    errors: new Map(),
  };
  expect(peerProblems(blockedPaths(questions, answers))).toMatchObject([
    { seen: 'a → b (b:1): a cannot resolve the name b', remedy: { en: expect.stringContaining('DNS') } },
  ]);
  expect(peerGaps(questions, answers)).toMatchObject([{ subject: 'b' }]);
});
