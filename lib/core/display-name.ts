import { z } from 'zod';

/** Line breaks, other control characters, and those that reverse the text after them. */
const CONTROL = /[\p{Cc}\u2028-\u202E\u2066-\u2069]/u;

/** A name that a user gives to something. It appears in tables, logs and subjects, so it is one line. */
export const DisplayName = z
  .string()
  .trim()
  .max(60)
  .refine((name) => !CONTROL.test(name), {
    message: 'A name cannot contain line breaks, tabs or other control characters',
    params: { zh: '名称不能包含换行符、制表符或其他控制字符' },
  });
