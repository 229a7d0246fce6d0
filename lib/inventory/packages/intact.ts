import { stat } from 'node:fs/promises';
import { isAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { withZip } from './zip-entries';

const verdicts = () => singleton('intact-zips', () => new Map<string, Promise<void>>());

/** Throws PACKAGE-… unless every file of a zip matches its checksum. That takes seconds, so an unchanged zip is read once. */
export async function requireIntact(path: string): Promise<void> {
  const { ino, size, mtimeNs } = await stat(path, { bigint: true });
  const key = `${ino} ${size} ${mtimeNs}`;
  const verdict = verdicts().get(key) ?? withZip(path, ({ verify }) => verify());
  verdicts().set(key, verdict);
  await verdict.catch((error: unknown) => {
    verdicts().delete(key);
    throw error;
  });
}

/** Returns what is wrong with a stored zip. A missing file is not damaged. */
export const damageOf = (path: string): Promise<string | undefined> =>
  requireIntact(path).then(
    () => undefined,
    (error: unknown) => (isAppError(error) ? (error.detail.seen ?? error.code) : undefined),
  );
