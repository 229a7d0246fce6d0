import type { Question } from '@/lib/core/findings/finding';
import { digestOf } from '@/lib/core/hashes/digest';
import type { RestoreFacts } from './facts';

/** Binds a confirmation to what a restore replaces. Newer rows void it only if they would be lost. */
export function replacedData(
  { point, targets }: RestoreFacts,
  isDiscarded: boolean | undefined,
): Pick<Question, 'covers' | 'deletes'> {
  const live = targets.filter(({ exists }) => exists);
  const names = live.flatMap(({ to, versions }) => [
    to,
    ...Object.entries(versions ?? {}).flatMap(([path, version]) =>
      version ? [[to, path, isDiscarded && version]] : [],
    ),
  ]);
  return {
    covers: [digestOf([point.id, ...names])],
    ...(isDiscarded && { deletes: 'rows' }),
  };
}
