'use client';

import type { ReactNode } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { DetailList } from '@/components/ui/detail-list';
import { useWhen } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { CopyRow } from '@/lib/table-backups/offsite-storage/view';
import { type Damage, VERIFIED_DAYS } from '@/lib/table-backups/restore-points/evidence';
import { PinBadge } from './pin-badge';

function badgeOf({ condition, checkedAt }: CopyRow): [Tone, Text] {
  if (condition === 'damaged') return ['failed', { en: 'damaged', zh: '已损坏' }];
  if (condition === 'unreachable') return ['attention', { en: 'unreachable', zh: '无法访问' }];
  if (condition === 'unverified') return ['attention', { en: 'not verified', zh: '未校验' }];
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

/** A copy's state, and until when it counts as verified. */
export function CopyCondition({ copy }: { copy: CopyRow }): ReactNode {
  const t = useT();
  const when = useWhen();
  const { checkedAt, condition } = copy;
  const [tone, word] = badgeOf(copy);
  const until =
    checkedAt && condition === 'verified' && when.time(new Date(checkedAt + VERIFIED_DAYS * 86_400_000));
  return (
    <>
      <Badge tone={tone}>{t(word)}</Badge>{' '}
      {until ? (
        <span className="text-sm text-muted">{t({ en: `Expires ${until}`, zh: `有效期至 ${until}` })}</span>
      ) : null}
      <PinBadge reason={copy.pinReason} />
    </>
  );
}

export function CopyDetails({ copy }: { copy: CopyRow }): ReactNode {
  const t = useT();
  const when = useWhen();
  const { checkedAt, damage, hasSettings } = copy;
  return (
    <>
      {damage ? (
        <div>
          <p className="font-medium text-failed">{t(affected(damage))}</p>
          <p className="whitespace-pre-line break-all font-mono text-sm text-muted">{damage.seen}</p>
        </div>
      ) : null}
      <DetailList
        rows={[
          [{ en: 'Policy', zh: '策略' }, copy.policyName],
          [{ en: 'Restore point', zh: '恢复点' }, copy.pointId],
          [{ en: 'Size', zh: '大小' }, formatBytes(copy.sizeBytes)],
          [
            { en: 'Also holds', zh: '另含' },
            hasSettings && t({ en: 'Users and permissions', zh: '用户和权限' }),
          ],
          [{ en: 'Server version', zh: '服务器版本' }, copy.serverVersion],
          [
            { en: 'Last verified', zh: '上次校验' },
            copy.condition !== 'unverified' && checkedAt && when.time(new Date(checkedAt)),
          ],
        ]}
      />
    </>
  );
}
