import { expect, test } from 'vitest';
import { z } from 'zod';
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
