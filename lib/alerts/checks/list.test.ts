import { expect, test, vi } from 'vitest';
import { alertKinds, checks } from './list';

// The deck command loads the list too, so importing it must not load any of these.
vi.mock('server-only', () => Promise.reject(new Error('A check imports server code')));
vi.mock('dolphindb', () => Promise.reject(new Error('A check imports the DolphinDB client')));
vi.mock('ssh2', () => Promise.reject(new Error('A check imports SSH')));

test.each(alertKinds)('%s has one judgement, and a threshold within its range', (kind) => {
  const {
    judge,
    judgeDeck,
    limit,
    standard: { threshold },
  } = checks[kind];
  expect([judge, judgeDeck].filter(Boolean)).toHaveLength(1);
  expect(threshold).toBe(limit ? Math.min(limit.max, Math.max(limit.min, threshold ?? 0)) : null);
});
