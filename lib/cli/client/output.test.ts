import { expect, test } from 'vitest';
import { z } from 'zod';
import { publicError } from '@/lib/core/http/http';
import { Moment } from '@/lib/core/input/dates';
import { aligned, Output } from './output';

test('a rejected input is explained in the user’s language, under the flag or field that gave it', () => {
  const schema = z.object({ startAt: Moment, batchSize: z.int().min(1).max(50) });
  const problem = publicError(schema.safeParse({ startAt: 'tonight', batchSize: 0 }).error);
  const out = new Output(false, 'zh', { flags: ['start-at', 'set'], fields: ['batchSize'] });
  expect(out.describe(problem).split('\n  ').slice(1)).toEqual([
    '--start-at：请输入带时区偏移的日期和时间，例如 2026.01.31T09:30:00+08:00。',
    'batchSize：请输入 1 到 50 之间的整数。',
  ]);
});

test('the messages of fields are printed, unless they repeat the error', () => {
  const text = { en: 'Not saved.', zh: '未保存。' };
  const fields = { name: text, cron: { en: 'Too often.', zh: '过于频繁。' } };
  const out = new Output(false, 'en');
  expect(out.describe({ code: 'INVALID', text, fields })).toBe('Not saved. (INVALID)\n  cron: Too often.');
  expect(out.describe({ code: 'INVALID', text, fields: { name: text } })).toBe('Not saved. (INVALID)');
});

test('a step names its host, and a host without a name goes by its address', () => {
  const out = new Output(false, 'en');
  out.hosts = [{ name: 'shared-box', address: '10.0.0.81' }];
  const step = (en: string, host?: string): string => out.step({ en, zh: en }, host);
  expect(step('Stop', '10.0.0.81')).toBe('Stop (shared-box)');
  expect(step('Reach 10.0.0.81:8900', '10.0.0.81')).toBe('Reach 10.0.0.81:8900 (shared-box)');
  expect(step('Stop', '10.0.0.82')).toBe('Stop (10.0.0.82)');
  expect(step('Stop on 10.0.0.82', '10.0.0.82')).toBe('Stop on 10.0.0.82');
  expect(step('Stop')).toBe('Stop');
});

test('columns line up after Chinese, Korean, emoji and combining marks', () => {
  const rows = ['节点，', '노드', '✅', 'e\u0301'].map((name) => [name, 'x']);
  expect(aligned(rows)).toEqual(['节点，  x', '노드    x', '✅      x', 'e\u0301       x']);
});
