import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import type { Context } from '../context';
import { EXIT, failure } from '../failure';
import type { Existing } from './compare';
import { requireMatching } from './verify';
import type { Wanted } from './wanted';

vi.mock('node:timers/promises', () => ({ setTimeout: vi.fn() }));

test('the command pauses before it asks again for an unknown status', async () => {
  const unknown = failure(new AppError('STATUS-UNKNOWN', { en: 'unknown', zh: 'unknown' }), EXIT.problem);
  const end = new Error('end');
  const get = vi.fn().mockRejectedValueOnce(unknown).mockRejectedValueOnce(unknown).mockRejectedValue(end);
  const cluster = { differences: [], drift: [] } as unknown as Existing;
  const context = { api: { get } } as unknown as Context;
  await expect(requireMatching({} as Wanted, cluster, true, context)).rejects.toBe(end);
  expect(sleep).toHaveBeenCalledTimes(2);
});
