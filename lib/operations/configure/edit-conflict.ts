import { documentOf } from '@/lib/cluster/revisions/documents';
import { entryChanges } from '@/lib/core/config/merge';
import { shownValue } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';

const MAX_NAMED = 10;

const shown = (name: string, value: string | undefined) =>
  value === undefined ? '(none)' : shownValue(name, value);

/**
 * Returns CONFIG-CHANGED for a config file that matches neither the change's base nor its target. Includes the
 * differences and, if known, who changed it.
 */
export async function editConflict(
  clusterId: string,
  key: string,
  where: string,
  now: string,
  wanted: string,
): Promise<AppError> {
  const { whoWrote } = await import('@/lib/cluster/revisions/known-texts');
  const by = await whoWrote(clusterId, key, now);
  const differences = entryChanges(documentOf(key, '').kind, now, wanted);
  const seen = differences
    .slice(0, MAX_NAMED)
    .map(({ name, before, after }) => `${name}: now ${shown(name, before)}, wanted ${shown(name, after)}`);
  const text = by
    ? {
        en: `Deck did not write your change to ${key} (${where}), because ${by.author} edited that file (revision ${by.revision}) after you reviewed your change.`,
        zh: `在您预览之后，${by.author} 修改了 ${key}（${where}，修订 ${by.revision}），因此 Deck 未写入您的修改。`,
      }
    : {
        en: `${key} (${where}) was changed outside Deck after your review. Deck did not write your change to that file.`,
        zh: `在您预览之后，${key}（${where}）在 Deck 之外被改动，因此 Deck 未将您的修改写入该文件。`,
      };
  return new AppError('CONFIG-CHANGED', {
    ...text,
    ...(seen.length > 0 ? { seen: seen.join('\n') } : {}),
    remedy: {
      en: 'Review your edits again. Deck will merge them into the latest version of the config file, unless they conflict with the newer changes.',
      zh: '请重新预览您的修改。如无冲突，Deck 会将其合并到最新的配置文件中。',
    },
  });
}
