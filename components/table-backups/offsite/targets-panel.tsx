'use client';

import { Plus } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { ScanResult } from '@/lib/table-backups/offsite-storage/copies';
import type { TargetRow } from '@/lib/table-backups/offsite-storage/schemas';
import { TargetForm } from './target-form';
import type { TargetChoices } from './target-values';

interface Props extends TargetChoices {
  rows: TargetRow[];
}

const heads = [
  { en: 'Name', zh: '名称' },
  { en: 'Encryption', zh: '加密' },
  { en: 'Known copies', zh: '已知副本数' },
  { en: 'Actions', zh: '操作' },
];
const addLabel = { en: 'Add target', zh: '添加目标' };

export function TargetsPanel({ rows, ...choices }: Props) {
  const t = useT();
  const [editing, setEditing] = useState<{ row?: TargetRow }>();
  const [removing, setRemoving] = useState<TargetRow>();
  const [scanned, setScanned] = useState<{ row: TargetRow; result?: ScanResult }>();
  const scanning = useAction('scanOffsiteTarget', {
    done: (result) => setScanned((now) => now && { ...now, result }),
  });
  const startScan = (row: TargetRow) => {
    setScanned({ row });
    scanning.run({ targetId: row.id });
  };
  const usersOf = ({ clusterNames }: TargetRow) =>
    clusterNames ? clusterNames.join(', ') || '–' : t({ en: 'All clusters', zh: '所有集群' });
  const { shown, search, footer } = useShortList(rows, {
    search: {
      label: t({ en: 'Search targets', zh: '搜索目标' }),
      textOf: ({ name, address }) => `${name} ${address}`,
    },
  });
  const close = () => setEditing(undefined);
  const title = t({ en: 'Targets', zh: '目标' });
  const add = (
    <Button small kind="primary" onClick={() => setEditing({})}>
      <Plus aria-hidden className="size-4" />
      {t(addLabel)}
    </Button>
  );
  return (
    <div className="flex flex-col gap-3">
      {scanned?.result ? <ScanNotice name={scanned.row.name} {...scanned.result} /> : null}
      <ErrorNotice error={scanning.error} />
      <Panel
        title={title}
        actions={
          <>
            {search}
            {add}
          </>
        }
      >
        {rows.length === 0 ? (
          <EmptyState title={t({ en: 'No targets yet', zh: '还没有目标' })}>
            {t({
              en: 'A target holds copies of table backups outside the cluster, on S3-compatible storage or another host. Add one, and choose it in a backup policy or scan it for existing copies.',
              zh: '目标用于在集群之外保存库表备份的副本，可以是 S3 兼容存储或其他主机上的目录。添加后可在备份策略中选用，或扫描其中已有的副本。',
            })}
          </EmptyState>
        ) : (
          <Table stack label={title} heads={heads.map(t)}>
            {shown.map((row) => (
              <OpeningRow
                key={row.id}
                columns={heads.length}
                title={
                  <>
                    {row.name} <span className="font-mono text-sm text-muted">{row.address}</span>
                  </>
                }
                details={
                  <>
                    <p>{t({ en: 'Used by: ', zh: '可用集群：' }) + usersOf(row)}</p>
                    <p>
                      {t({ en: 'Rate limit: ', zh: '限速：' })}
                      {row.rateLimit ? `${row.rateLimit} MB/s` : t({ en: 'none', zh: '不限' })}
                    </p>
                  </>
                }
              >
                <Td label={t({ en: 'Encryption', zh: '加密' })}>
                  {row.isEncrypted ? 'age' : t({ en: 'None', zh: '不加密' })}
                </Td>
                <Td label={t({ en: 'Known copies', zh: '已知副本数' })}>{row.copies}</Td>
                <Td className="py-0.5!">
                  <div className="flex gap-2 max-lg:flex-wrap">
                    <Button
                      small
                      busy={scanning.busy && scanned?.row.id === row.id}
                      blocked={scanning.busy && t({ en: 'A scan is running.', zh: '正在扫描。' })}
                      onClick={() => startScan(row)}
                    >
                      {t({ en: 'Scan for copies', zh: '扫描副本' })}
                    </Button>
                    <Button small onClick={() => setEditing({ row })}>
                      {t({ en: 'Edit or test', zh: '编辑或测试' })}
                    </Button>
                    <Button small kind="danger" onClick={() => setRemoving(row)}>
                      {t({ en: 'Remove', zh: '删除' })}
                    </Button>
                  </div>
                </Td>
              </OpeningRow>
            ))}
          </Table>
        )}
        {footer}
      </Panel>
      <Dialog
        open={editing !== undefined}
        onClose={close}
        title={t(editing?.row ? { en: 'Edit target', zh: '编辑目标' } : addLabel)}
      >
        {editing ? (
          <TargetForm
            {...choices}
            row={rows.find(({ id }) => id === editing.row?.id) ?? editing.row}
            done={close}
          />
        ) : null}
      </Dialog>
      <RemoveDialog
        row={removing}
        remove={({ id }) => post('deleteOffsiteTarget', { targetId: id })}
        onClose={() => setRemoving(undefined)}
        title={{ en: 'Remove target', zh: '删除目标' }}
        success={{ en: 'Target removed.', zh: '目标已删除。' }}
      >
        <p>
          {t({
            en: `Deck will remove ${removing?.name} from its list of off-site targets. The files stored there are not deleted.`,
            zh: `Deck 将不再使用 ${removing?.name}，其中的文件不会被删除。`,
          })}
        </p>
      </RemoveDialog>
    </div>
  );
}

function ScanNotice({ name, found, unreadable }: ScanResult & { name: string }) {
  const t = useT();
  const next =
    found > 0
      ? {
          en: 'To restore from a copy, open a cluster that may use this target and go to Backups → Off-site.',
          zh: '如需恢复，请打开可使用该目标的集群的“备份 → 异地副本”。',
        }
      : {
          en: 'If you expected to find backup copies, check the prefix or directory that you entered for this off-site storage.',
          zh: '如果此处应有副本，请检查前缀或目录。',
        };
  return (
    <Notice
      kind={unreadable.length > 0 ? 'warning' : 'ok'}
      title={t({ en: `Copies found in ${name}: ${found}`, zh: `在 ${name} 中找到 ${found} 个副本` })}
    >
      {found > 0 || unreadable.length === 0 ? <p>{t(next)}</p> : null}
      {unreadable.map(({ path, message, seen }) => (
        <p key={path} className="break-all">
          <span className="font-mono text-sm">{path}</span> {t(message)}{' '}
          <span className="font-mono text-sm text-muted">{seen}</span>
        </p>
      ))}
    </Notice>
  );
}
