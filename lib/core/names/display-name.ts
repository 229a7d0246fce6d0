import { z } from 'zod';
import { expecting } from '@/lib/core/input/rule';

/** Line breaks, other control characters, and those that reverse the text after them. */
const CONTROL = /[\p{Cc}\u2028-\u202E\u2066-\u2069]/u;

/** A name that a user gives to something. It appears in tables, logs and subjects, so it is one line. */
export const DisplayName = z
  .string()
  .trim()
  .max(60)
  .refine(
    (name) => !CONTROL.test(name),
    expecting(
      {
        en: 'a name on one line, without tabs or other control characters',
        zh: '不含换行符、制表符或其他控制字符的名称',
      },
      'trading-1',
    ),
  );
