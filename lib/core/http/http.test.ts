import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { findingOf, toAppError } from '@/lib/core/errors/errors';
import { expecting } from '@/lib/core/input/rule';
import { captureUnexpected, logger } from '@/lib/core/logger';
import { publicError } from './http';

test('each rejected field says what to enter, in both languages', () => {
  const schema = z.object({
    port: z.number().int().min(1).max(65535),
    name: z.string(),
    password: z.string().min(10),
    at: z.string().regex(/^\d/, expecting({ en: 'a time', zh: '时间' }, '09:30')),
  });
  const { code, fields, seen } = publicError(
    schema.safeParse({ port: 70000, password: 'hunter2', at: 'x' }).error,
  );
  expect(code).toBe('INVALID');
  expect(fields).toEqual({
    port: { en: 'Enter a whole number from 1 to 65535.', zh: '请输入 1 到 65535 之间的整数。' },
    name: { en: 'Enter a value.', zh: '请填写此项。' },
    password: { en: 'Enter at least 10 characters.', zh: '请输入至少 10 个字符。' },
    at: { en: 'Enter a time, such as 09:30.', zh: '请输入时间，例如 09:30。' },
  });
  expect(seen).toContain('password: Enter at least 10 characters.');
  expect(seen).not.toContain('hunter2');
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
