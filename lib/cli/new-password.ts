import { text } from 'node:stream/consumers';
import { AppError } from '@/lib/core/errors/errors';
import type { Locale } from '@/lib/core/text';
import { guessable, isGuessable } from '@/lib/identity/auth/guessable';
import { passwordRules } from '@/lib/identity/auth/password-rules';
import { readSecret } from './client/secret-source';
import { askHidden } from './hidden-prompt';

/** Reads the password from a pipe, or asks for it twice without echo. */
export async function readPassword(locale: Locale): Promise<string> {
  if (!process.stdin.isTTY) return (await text(process.stdin)).replace(/\r?\n$/, '');
  const prompts = [
    { en: 'New password: ', zh: '新密码：' },
    { en: 'Again: ', zh: '再次输入：' },
  ];
  const answers = await askHidden(prompts.map((prompt) => prompt[locale]));
  if (answers[0] === answers[1]) return answers[0] as string;
  throw new AppError('PASSWORD-MISMATCH', { en: 'The passwords differ.', zh: '两次输入的密码不一致。' });
}

/** Returns a user's new password, from a file or standard input. Throws PASSWORD-LENGTH, PASSWORD-GUESSABLE and PASSWORD-MISMATCH. */
export async function newPassword(locale: Locale, file?: string): Promise<string> {
  const password = await (file ? readSecret({ file }, '--password-file') : readPassword(locale));
  const { min, max } = passwordRules;
  if (password.length < min || password.length > max)
    throw new AppError('PASSWORD-LENGTH', {
      en: `The password must be ${min} to ${max} characters long.`,
      zh: `密码长度须为 ${min} 到 ${max} 个字符。`,
    });
  if (isGuessable(password))
    throw new AppError('PASSWORD-GUESSABLE', {
      ...guessable,
      remedy: { en: 'Run the command again with another password.', zh: '请换一个密码，重新执行该命令。' },
    });
  return password;
}
