import { expect, test } from 'vitest';
import { publicError } from '@/lib/core/http/http';
import { DisplayName } from './display-name';

test.each(['a\nb', 'a\rb', 'a\tb', 'a\u001b[2J', 'a\u2028b', 'a\u202Eb'])(
  'rejects %j in both languages',
  (name) => {
    expect(publicError(DisplayName.min(1).safeParse(name).error).fields).toEqual({
      '': { en: expect.stringContaining('control characters'), zh: expect.stringContaining('控制字符') },
    });
  },
);

test.each(['行情　集群 (A)', 'ops 👩‍💻', 'from a file\n'])('accepts %j', (name) => {
  expect(DisplayName.parse(name)).toBe(name.trim());
});
