import { homedir } from 'node:os';
import path from 'node:path';
import { z } from 'zod';
import { isSystemError } from '@/lib/core/errors/system-errors';
import { readDecoded } from '../read-files';
import { UsageError } from '../usage-error';

export const SecretSource = z.union([
  z.strictObject({ env: z.string().min(1).describe('The name of an environment variable.') }),
  z.strictObject({ file: z.string().min(1).describe('The path of a file.') }),
]);
export type SecretSource = z.infer<typeof SecretSource>;

/** Resolves a path that may start with `~/`. */
export const pathFrom = (baseDir: string, file: string): string =>
  file.startsWith('~/') ? path.join(homedir(), file.slice(2)) : path.resolve(baseDir, file);

const notText = (label: string): UsageError =>
  new UsageError({
    en: `${label}: the file is not text, or is UTF-16 without a byte order mark. Save it as UTF-8`,
    zh: `${label}：文件不是文本，或是不带 BOM 的 UTF-16。请另存为 UTF-8`,
  });

/**
 * Returns a secret, without a file's final newline. Throws a `UsageError` that starts with `label`. The error omits
 * a name that may be the secret itself, put there by mistake.
 */
export async function readSecret(source: SecretSource, label: string, baseDir = '.'): Promise<string> {
  if ('env' in source) {
    const value = process.env[source.env];
    if (value) return value;
    const name = /^[A-Z_][A-Z\d_]*$/.test(source.env) ? ` ${source.env}` : '';
    throw new UsageError({
      en: `${label}: the environment variable${name} is not set, or is empty`,
      zh: `${label}：环境变量${name} 未设置或为空`,
    });
  }
  const { text } = await readDecoded(pathFrom(baseDir, source.file)).catch((error: NodeJS.ErrnoException) => {
    if (error instanceof UsageError) throw notText(label);
    const why = isSystemError(error, 'missing')
      ? { en: 'does not exist', zh: '不存在' }
      : { en: `cannot be read (${error.code})`, zh: `无法读取（${error.code}）` };
    throw new UsageError({ en: `${label}: the file ${why.en}`, zh: `${label}：文件${why.zh}` });
  });
  if (text.includes('\0')) throw notText(label);
  const value = text.replace(/[\r\n]+$/, '');
  if (value === '') throw new UsageError({ en: `${label}: the file is empty`, zh: `${label}：文件为空` });
  return value;
}
