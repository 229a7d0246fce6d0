import { expect, test, vi } from 'vitest';
import { askingOnce, currentAnswers } from '@/lib/core/async/answers';
import { localContext } from '@/lib/testing/local-host';
import { checkStopped } from './stop-remnants';

// The review's answer is that nothing runs, but a node has come back since.
vi.mock('./running', () => ({ nodesStillToStop: async () => (currentAnswers() ? [] : [{}]) }));

test('the second look finds a node that has come back during a review', async () => {
  expect(await askingOnce(() => checkStopped(localContext(), []))).toBe('needed');
});
