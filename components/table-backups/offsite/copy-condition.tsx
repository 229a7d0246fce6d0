'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { CopyRow } from '@/lib/table-backups/offsite-storage/view';
import { type Damage, VERIFIED_DAYS } from '@/lib/table-backups/restore-points/evidence';

function badgeOf({ condition, checkedAt }: CopyRow): [Tone, Text] {
  if (condition === 'damaged') return ['failed', { en: 'damaged', zh: '已损坏' }];
  if (condition === 'unreachable') return ['attention', { en: 'unreachable', zh: '无法访问' }];
  if (condition === 'verified') return ['running', { en: 'verified', zh: '已校验' }];
  return [
    'attention',
    checkedAt ? { en: 'verification expired', zh: '校验已过期' } : { en: 'not verified yet', zh: '尚未校验' },
  ];
}

function affected({ databases }: Damage): Text {
  if (!databases) return { en: 'No database can be restored.', zh: '所有数据库均无法恢复。' };
  if (databases.length === 0)
    return { en: 'Users and permissions cannot be restored.', zh: '用户和权限无法恢复。' };
  return { en: `Cannot be restored: ${databases.join(', ')}`, zh: `无法恢复：${databases.join('、')}` };
}

/** When a copy was last read, and what is wrong with it. */
export function CopyCondition({ copy }: { copy: CopyRow }) {
  const t = useT();
  const when = useWhen();
  const { checkedAt, damage, condition } = copy;
  const [tone, word] = badgeOf(copy);
  const dates =
    checkedAt && [checkedAt, checkedAt + VERIFIED_DAYS * 86_400_000].map((at) => when.time(new Date(at)));
  return (
    <>
      <Badge tone={tone}>{t(word)}</Badge>
      {damage ? (
        <details className="text-[13px]">
          <summary className="cursor-pointer break-words">{t(affected(damage))}</summary>
          <p className="whitespace-pre-line break-all font-mono text-muted">{damage.seen}</p>
        </details>
      ) : null}
      {dates && !damage ? (
        <div className="whitespace-nowrap text-[13px] text-muted">
          <p>{t({ en: `Read ${dates[0]}`, zh: `读取于 ${dates[0]}` })}</p>
          {condition === 'verified' ? (
            <p>{t({ en: `Expires ${dates[1]}`, zh: `有效期至 ${dates[1]}` })}</p>
          ) : null}
        </div>
      ) : null}
    </>
  );
}
