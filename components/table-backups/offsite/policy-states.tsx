'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { OffsiteState } from '@/lib/table-backups/policies/offsite';

const heads = [
  { en: 'Policy', zh: '策略' },
  { en: 'Target', zh: '目标' },
  { en: 'Newest copy taken', zh: '最新副本的备份时间' },
  { en: 'State', zh: '状态' },
];

function badgeOf({ pendingPointId, copiedUpTo, condition, attempt, isSameHost }: OffsiteState): [Tone, Text] {
  if (condition === 'damaged') return ['failed', { en: 'newest copy damaged', zh: '最新副本已损坏' }];
  if (condition === 'unreachable' && !pendingPointId)
    return ['attention', { en: 'unreachable', zh: '无法访问' }];
  if ((condition === 'expired' || condition === 'unverified') && !pendingPointId)
    return ['attention', { en: 'newest copy not verified', zh: '最新副本待校验' }];
  if (isSameHost && !pendingPointId)
    return ['attention', { en: 'on the cluster’s own host', zh: '位于本集群主机' }];
  if (!pendingPointId)
    return copiedUpTo
      ? ['running', { en: 'up to date', zh: '已是最新' }]
      : ['plain', { en: 'no backup yet', zh: '尚无备份' }];
  if (attempt?.status === 'failed') return ['failed', { en: 'failed, will retry', zh: '失败，稍后重试' }];
  if (attempt?.status === 'cancelled') return ['attention', { en: 'cancelled', zh: '已取消' }];
  if (attempt?.status === 'paused') return ['attention', { en: 'paused', zh: '已暂停' }];
  return [
    'starting',
    attempt?.status === 'running' ? { en: 'copying', zh: '复制中' } : { en: 'waiting', zh: '等待中' },
  ];
}

/** Whether each policy's newest restore point has reached its target. */
export function PolicyStates({
  states,
  targets,
}: {
  states: OffsiteState[];
  targets: { id: string; name: string }[];
}) {
  const t = useT();
  const title = t({ en: 'Automatic copying', zh: '自动复制' });
  const list = useShortList(states, { size: 6 });
  return (
    <Panel title={title}>
      <Table label={title} heads={heads.map(t)}>
        {list.shown.map((state) => {
          const [tone, word] = badgeOf(state);
          const { runId, error } = state.attempt ?? {};
          return (
            <tr key={state.policyId}>
              <Td>{state.policyName}</Td>
              <Td>{targets.find(({ id }) => id === state.targetId)?.name ?? '–'}</Td>
              <Td>{state.copiedUpTo ? <Time at={state.copiedUpTo} /> : '–'}</Td>
              <Td className="max-w-xl">
                <Badge tone={tone}>{t(word)}</Badge>
                {runId ? (
                  <Link className="ml-2 text-accent hover:underline" href={`/runs/${runId}`}>
                    {t({ en: 'Open run', zh: '查看任务' })}
                  </Link>
                ) : null}
                {error ? (
                  <p className="line-clamp-2 text-sm" title={t(error)}>
                    {t(error)}
                  </p>
                ) : null}
              </Td>
            </tr>
          );
        })}
      </Table>
      {list.footer}
    </Panel>
  );
}
