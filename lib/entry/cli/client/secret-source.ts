import { homedir } from 'node:os';
import path from 'node:path';
import { z } from 'zod';
import { isSystemError } from '@/lib/core/system-errors';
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

/**
 * Returns a secret, without a file's final newline. Throws a `UsageError` that starts with `label`. The error omits
 * a name that may be the secret itself, put there by mistake.
 */
export async function readSecret(source: SecretSource, label: string, baseDir = '.'): Promise<string> {
  if ('env' in source) {
    const value = process.env[source.env];
    if (value) return value;
    const name = /^[A-Z_][A-Z\d_]*$/.test(source.env) ? ` ${source.env}` : '';
    throw new UsageError(`${label}: the environment variable${name} is not set, or is empty`);
  }
  const { text } = await readDecoded(pathFrom(baseDir, source.file)).catch((error: NodeJS.ErrnoException) => {
    const why = isSystemError(error, 'missing')
      ? 'does not exist'
      : `cannot be read (${error.code ?? 'not text'})`;
    throw new UsageError(`${label}: the file ${why}`);
  });
  const value = text.replace(/[\r\n]+$/, '');
  if (value === '') throw new UsageError(`${label}: the file is empty`);
  return value;
}
