'use client';

import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import type { CoverageGaps } from '@/lib/alerts/channels/coverage';
import type { RuleTexts } from '@/lib/alerts/checks/present';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import type { Locale, Text } from '@/lib/core/text';
import { useRules } from './rule-texts';

const NAMED = 5;

function some(names: string[]): Text {
  const shown = names.slice(0, NAMED);
  const more = names.length - shown.length;
  return {
    en: shown.join(', ') + (more > 0 ? ` and ${more} more` : ''),
    zh: shown.join('、') + (more > 0 ? ` 等 ${names.length} 项` : ''),
  };
}

function linesOf({ hasChannel, uncovered, partly, isDeckUncovered }: CoverageGaps, kinds: RuleTexts): Text[] {
  if (!hasChannel)
    return [
      {
        en: 'Nobody will be told about alerts, because no channel is enabled.',
        zh: '没有已启用的通知渠道，告警不会通知任何人。',
      },
    ];
  const lines: Text[] = [];
  const names = some(uncovered);
  if (uncovered.length > 0)
    lines.push({
      en: `Nobody will be told about the alerts of these clusters: ${names.en}.`,
      zh: `以下集群的告警不会通知任何人：${names.zh}。`,
    });
  for (const same of groupBy(partly, ({ unsent }) => unsent.join()).values()) {
    const clusters = some(same.map(({ name }) => name));
    const rules = (locale: Locale) => some(same[0].unsent.map((kind) => kinds[kind].name[locale]))[locale];
    lines.push({
      en: `No channel receives these critical alerts of ${clusters.en}: ${rules('en')}.`,
      zh: `没有渠道接收 ${clusters.zh} 的以下严重告警：${rules('zh')}。`,
    });
  }
  if (isDeckUncovered)
    lines.push({ en: 'No channel receives alerts about Deck itself.', zh: '没有渠道接收 Deck 自身的告警。' });
  return lines;
}

/** Says which alerts reach no channel. `next` is what this user can do about it. */
export function CoverageNotice({ gaps, next }: { gaps: CoverageGaps; next?: 'edit' | 'ask' }): ReactNode {
  const t = useT();
  const kinds = useRules();
  const lines = linesOf(gaps, kinds);
  if (lines.length === 0) return null;
  return (
    <div className="mb-3">
      <Notice kind="warning">
        {lines.map((line) => (
          <p key={line.en}>{t(line)}</p>
        ))}
        {next === 'ask' ? (
          <p>
            {t({
              en: 'Ask an administrator of Deck to set up a channel.',
              zh: '请联系 Deck 管理员设置通知渠道。',
            })}
          </p>
        ) : null}
        {next === 'edit' ? (
          <p className="mt-2">
            <Link href="/alerts/channels" className={buttonClass('plain', true)}>
              {t({ en: 'Set up a channel', zh: '设置渠道' })}
            </Link>
          </p>
        ) : null}
      </Notice>
    </div>
  );
}
