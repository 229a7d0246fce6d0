'use client';

import { ArrowLeftRight } from 'lucide-react';
import { useRouter } from 'next/navigation';
import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { NamedOptions, SelectField } from '@/components/ui/field';
import { EmptyState } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { ClusterDifferences, type Compared, comparePath } from './cluster-differences';
import { useConfig } from './config-provider';

interface Props {
  clusters: Compared[];
  otherId: string | undefined;
  /** The open cluster takes the parameters, instead of giving them. */
  isTarget: boolean;
  /** The rows that were ticked on the other cluster's page. */
  brought: string[];
}

/** Compares the open cluster with another one. */
export function CompareClusters({ clusters, otherId, isTarget, brought }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const { clusterId } = useConfig();
  const own = clusters.find(({ id }) => id === clusterId);
  const others = clusters.filter((each) => each !== own);
  const other = others.find(({ id }) => id === otherId);
  const go = (id: string, takes: boolean): void =>
    router.replace(comparePath(clusterId, takes ? 'from' : 'to', id));
  if (!own || others.length === 0)
    return (
      <EmptyState title={t({ en: 'There is no other cluster to compare with', zh: '没有可对比的其他集群' })}>
        {t({
          en: 'Deploy or take over a second cluster, or ask an administrator for a role on one.',
          zh: '请部署或接管第二个集群，或请管理员授予您其他集群的角色。',
        })}
      </EmptyState>
    );
  const [source, target] = isTarget ? [other, own] : [own, other];
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap items-end gap-3">
        <SelectField
          className="w-64"
          label={{ en: 'Compare with', zh: '对比集群' }}
          value={other?.id ?? ''}
          onChange={(event) => go(event.target.value, isTarget)}
        >
          <option value="">{t({ en: 'Choose a cluster', zh: '请选择集群' })}</option>
          <NamedOptions of={others} />
        </SelectField>
        {other ? (
          <Button onClick={() => go(other.id, !isTarget)}>
            <ArrowLeftRight aria-hidden className="size-4" />
            {t({ en: 'Swap direction', zh: '交换方向' })}
          </Button>
        ) : null}
      </div>
      {source && target ? (
        <ClusterDifferences
          key={`${source.id} ${target.id}`}
          source={source}
          target={target}
          brought={brought}
        />
      ) : null}
    </div>
  );
}
