import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { AppError } from '@/lib/core/errors';
import { show } from '@/lib/core/show';
import type { Locale } from '@/lib/core/text';
import { passwordRules } from '@/lib/identity/auth/password-rules';
import { updateUser } from '@/lib/identity/auth/update-user';
import { db } from '@/lib/platform/db/client';
import { lockDirectory } from '@/server/database/lock.mjs';
import { migrate } from '@/server/start.mjs';
import { existingDataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { UsageError } from './usage-error';

/** Reads the password from a pipe, or asks for it twice without echo. */
async function readPassword(locale: Locale): Promise<string> {
  if (!process.stdin.isTTY) return (await text(process.stdin)).replace(/\r?\n$/, '');
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  const terminal = createInterface({ input: process.stdin, output, terminal: true });
  terminal.on('SIGINT', () => process.exit(130));
  const answers: string[] = [];
  for (const prompt of [
    { en: 'New password: ', zh: '新密码：' },
    { en: 'Again: ', zh: '再次输入：' },
  ]) {
    process.stderr.write(prompt[locale]);
    answers.push(await terminal.question(''));
    process.stderr.write('\n');
  }
  terminal.close();
  if (answers[0] === answers[1]) return answers[0] as string;
  throw new AppError('PASSWORD-MISMATCH', { en: 'The passwords differ.', zh: '两次输入的密码不一致。' });
}

/** Sets a user's password and enables the account, for when no administrator can sign in. */
export async function resetPassword({ argument: name, flags, locale }: Invocation): Promise<number> {
  if (name === undefined) throw new UsageError('usage: deck reset-password USER < file-with-the-password');
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  if (!migrate(appDir, { ...process.env, DECK_DATA: dataDir })) return 1;
  lockDirectory(dataDir);
  const user = await db().user.findUnique({ where: { username: name.toLowerCase() } });
  if (!user) throw new UsageError(`There is no user ${show(name)}.`);
  const password = await readPassword(locale);
  const { min, max } = passwordRules;
  if (password.length < min || password.length > max)
    throw new AppError('PASSWORD-LENGTH', {
      en: `The password must be ${min} to ${max} characters long.`,
      zh: `密码长度须为 ${min} 到 ${max} 个字符。`,
    });
  await updateUser({ id: user.id, password, disabled: false }, { userName: 'reset-password (command line)' });
  const done = {
    en: `${name} has a new password and is signed out everywhere.`,
    zh: `已重置 ${name} 的密码，其所有会话均已退出。`,
  };
  console.log(done[locale]);
  return 0;
}
