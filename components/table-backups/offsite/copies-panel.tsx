'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { NamedOptions, SelectField } from '@/components/ui/field';
import { lazily } from '@/components/ui/lazily';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { CopyRow, OffsiteView } from '@/lib/table-backups/offsite-storage/view';
import { CopyCondition, CopyDetails } from './copy-condition';

const CopyDialog = lazily(async () => ({ default: (await import('./copy-dialog')).CopyDialog }));
const FetchDialog = lazily(async () => ({ default: (await import('./fetch-dialog')).FetchDialog }));

interface Props {
  clusterId: string;
  view: OffsiteView;
  targets: { id: string; name: string }[];
  mayOperate: boolean;
  /** Further buttons for the header. */
  children: ReactNode;
}

function SourceField({
  clusterId,
  view: { sources, sourceId },
}: Pick<Props, 'clusterId' | 'view'>): ReactNode {
  const t = useT();
  const router = useRouter();
  return (
    <div className="max-w-md p-4">
      <SelectField
        label={t({ en: 'Copies of cluster', zh: '副本来源集群' })}
        value={sourceId}
        onChange={(e) => router.replace(`?${new URLSearchParams({ source: e.target.value })}`)}
      >
        <NamedOptions
          of={sources.map(({ id, name }) => ({
            id,
            name:
              id === clusterId
                ? t({ en: `${name} (this cluster)`, zh: `${name}（本集群）` })
                : `${name} (${id.slice(-6)})`,
          }))}
        />
      </SelectField>
    </div>
  );
}

export function CopiesPanel({ clusterId, view, targets, mayOperate, children }: Props) {
  const t = useT();
  const [copying, setCopying] = useState<{ pointId: string; targetId: string }>();
  const [fetching, setFetching] = useState<CopyRow>();
  const { sources, copies, points } = view;
  const when = useWhen();
  const list = useShortList(copies, {
    size: 10,
    search: {
      label: t({ en: 'Search copies', zh: '搜索异地副本' }),
      textOf: (row) =>
        [when.time(new Date(row.takenAt)), row.policyName, row.target.name, ...row.databases].join(' '),
    },
  });
  const heads = [
    { en: 'Backup time', zh: '备份时间' },
    { en: 'Contents', zh: '内容' },
    { en: 'Target', zh: '目标' },
    { en: 'State', zh: '状态' },
    ...(mayOperate ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  const title = t({ en: 'Off-site copies', zh: '异地副本' });
  const copy = mayOperate && targets.length > 0 && (
    <Button
      small
      kind="primary"
      blocked={points.length === 0 && t({ en: 'Take a table backup first.', zh: '请先进行一次库表备份。' })}
      onClick={() => setCopying({ pointId: points[0]?.id ?? '', targetId: targets[0]?.id ?? '' })}
    >
      {t({ en: 'Copy a restore point…', zh: '复制恢复点…' })}
    </Button>
  );
  return (
    <Panel
      title={title}
      actions={
        <>
          {list.search}
          {children}
          {copy}
        </>
      }
    >
      {sources.some(({ id }) => id !== clusterId) ? <SourceField clusterId={clusterId} view={view} /> : null}
      {copies.length === 0 ? (
        <EmptyState title={t({ en: 'No off-site copies yet', zh: '还没有异地副本' })}>
          {t({
            en: 'To copy each new restore point to remote storage, choose an off-site target in a backup policy. To find copies made by another Deck installation, an administrator can open Administration → Off-site targets and scan the target.',
            zh: '在备份策略中选择异地存储目标后，Deck 会将每个新恢复点复制过去。如需查找其他 Deck 创建的副本，请由管理员在“系统管理 → 异地存储目标”中扫描该目标。',
          })}
        </EmptyState>
      ) : (
        <Table stack wide label={title} heads={heads.map(t)}>
          {list.shown.map((row) => (
            <OpeningRow
              key={row.id}
              columns={heads.length}
              before={<Td>{when.time(new Date(row.takenAt))}</Td>}
              title={<span className="font-mono text-sm">{row.databases.join(', ') || row.policyName}</span>}
              details={
                <>
                  <CopyDetails copy={row} />
                  {mayOperate && points.some(({ id }) => id === row.pointId) ? (
                    <Button
                      small
                      className="self-start"
                      onClick={() => setCopying({ pointId: row.pointId, targetId: row.target.id })}
                    >
                      {t({ en: 'Verify…', zh: '校验…' })}
                    </Button>
                  ) : null}
                </>
              }
            >
              <Td>{row.target.name}</Td>
              <Td>
                <CopyCondition copy={row} />
              </Td>
              {mayOperate ? (
                <Td>
                  <Button small onClick={() => setFetching(row)}>
                    {t({ en: 'Fetch…', zh: '取回…' })}
                  </Button>
                </Td>
              ) : null}
            </OpeningRow>
          ))}
        </Table>
      )}
      {list.footer}
      {copying ? (
        <CopyDialog
          clusterId={clusterId}
          points={points}
          targets={targets}
          initial={copying}
          onClose={() => setCopying(undefined)}
        />
      ) : null}
      {fetching ? (
        <FetchDialog
          clusterId={clusterId}
          copy={fetching}
          dataNodes={view.dataNodes}
          directory={view.directory}
          onClose={() => setFetching(undefined)}
        />
      ) : null}
    </Panel>
  );
}
