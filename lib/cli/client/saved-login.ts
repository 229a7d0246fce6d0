import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { z } from 'zod';
import { isSystemError } from '@/lib/core/errors/system-errors';
import { UsageError } from '../usage-error';

export const TOKEN = /^deck_[\w-]+$/;

const SavedLogin = z.object({
  url: z.url({ protocol: /^https?$/ }),
  token: z.string().regex(TOKEN),
  ca: z.string().optional(),
});
type SavedLogin = z.infer<typeof SavedLogin>;

export function loginFile(): string {
  const base = process.env.XDG_CONFIG_HOME ?? '';
  return path.join(
    path.isAbsolute(base) ? base : path.join(homedir(), '.config'),
    'dolphindb-deck',
    'login.json',
  );
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (isSystemError(error, 'missing', 'not-directory')) return undefined;
  throw error;
}

/** Throws `UsageError` if the file exists but cannot be used. */
export async function readLogin(): Promise<SavedLogin | undefined> {
  const file = loginFile();
  try {
    const text = await readFile(file, 'utf8').catch(unlessMissing);
    return text === undefined ? undefined : SavedLogin.parse(JSON.parse(text));
  } catch (error) {
    // A parser's own message may quote the token.
    const { code } = error as NodeJS.ErrnoException;
    const fault = code ? `cannot be read (${code})` : 'is damaged';
    throw new UsageError({
      en: `${file}: the saved login ${fault}. Replace it with "deck login URL", or remove it with "deck logout".`,
      zh: `${file}：保存的登录信息${code ? `无法读取（${code}）` : '已损坏'}。请执行“deck login URL”重新保存，或执行“deck logout”删除。`,
    });
  }
}

/** Replaces the file in one step, so that it is never partial or readable by others. */
export async function saveLogin(login: SavedLogin): Promise<void> {
  const file = loginFile();
  const temporary = `${file}.${randomUUID()}`;
  await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
  try {
    await writeFile(temporary, `${JSON.stringify(login, null, 2)}\n`, {
      mode: 0o600,
      flag: 'wx',
      flush: true,
    });
    await rename(temporary, file);
  } finally {
    await rm(temporary, { force: true });
  }
}

/** Returns whether there was a saved login. */
export const removeLogin = async (): Promise<boolean> =>
  (await rm(loginFile()).then(() => true, unlessMissing)) ?? false;
