import { entryChanges } from '@/lib/config/merge';
import { shownValue } from '@/lib/config/secret-values';
import { AppError } from '@/lib/errors';
import { documentOf } from '@/lib/revisions/documents';

const MOST_NAMED = 10;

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
  const { whoWrote } = await import('@/lib/revisions/known-texts');
  const by = await whoWrote(clusterId, key, now);
  const differences = entryChanges(documentOf(key, '').kind, now, wanted);
  const seen = differences
    .slice(0, MOST_NAMED)
    .map(({ name, before, after }) => `${name}: now ${shown(name, before)}, wanted ${shown(name, after)}`);
  const text = by
    ? {
        en: `Deck did not write your change to ${key} (${where}), because ${by.author} edited that file (revision ${by.revision}) after you reviewed your change.`,
        zh: `${key}（${where}）在审阅之后被 ${by.author} 通过修订 ${by.revision} 修改，未写入。`,
      }
    : {
        en: `${key} (${where}) was changed outside Deck after your review. Deck did not write your change to that file.`,
        zh: `${key}（${where}）在审阅之后被 Deck 之外的操作修改，未写入。`,
      };
  return new AppError('CONFIG-CHANGED', {
    ...text,
    ...(seen.length > 0 ? { seen: seen.join('\n') } : {}),
    remedy: {
      en: 'Review your edits again. Deck will merge them into the latest version of the config file, unless they conflict with the changes made outside Deck.',
      zh: '请重新审阅此次修改，Deck 会合并不冲突的部分。',
    },
  });
}
