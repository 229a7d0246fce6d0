import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { findingOf, toAppError } from '@/lib/core/errors';
import { captureUnexpected, logger } from '@/lib/core/logger';
import { publicError } from './http';

test('field errors are translated into Chinese, and custom messages are kept', () => {
  const schema = z.object({
    port: z.number().max(65535),
    name: z.string(),
    at: z.string().regex(/^\d/, 'Own.'),
  });
  const { fields } = publicError(schema.safeParse({ port: 70000, at: 'x' }).error);
  expect(fields?.port?.zh).toMatch(/\p{Script=Han}.*65535/u);
  expect(fields?.port?.en).toMatch(/^Too big/);
  expect(fields?.name?.zh).toBe('该值无效。');
  expect(fields?.at).toEqual({ en: 'Own.', zh: 'Own.' });
});

function watchLog() {
  // An earlier test file in this process may have reset it.
  captureUnexpected();
  const spy = vi.spyOn(logger(), 'error').mockImplementation(() => {});
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.map(([entry]) => entry);
}

test.each<[string, (error: unknown) => string]>([
  ['an error', (error) => toAppError(error).code],
  ['a finding', (error) => findingOf(error).rule],
  ['a response', (error) => publicError(error).code],
  ['an error and then a response', (error) => publicError(toAppError(error)).code],
])('an unexpected error that is shown as %s has exactly one log entry with its code', (name, show) => {
  const entries = watchLog();
  const err = new Error(name);
  const code = show(err);
  expect(code).toMatch(/^UNEXPECTED-\w+$/);
  expect(show(err)).toBe(code);
  expect(entries()).toEqual([{ err, code }]);
});

test('an unreachable database is logged, but invalid input and a client that left are not', () => {
  const entries = watchLog();
  const err = Object.assign(new Error('refused'), { code: 'DATABASE-UNREACHABLE' });
  publicError(err);
  publicError(z.string().safeParse(1).error);
  publicError(Object.assign(new Error('aborted'), { code: 'ECONNRESET' }));
  expect(entries()).toEqual([{ err, code: err.code }]);
});
