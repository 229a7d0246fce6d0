'use client';

import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { PolicyChoices, PolicyRow } from '@/lib/table-backups/policies/view';
import { PolicyLine } from './policy-line';

const PolicyDialog = lazily(() => import('./policy-dialog'));
const BackupDialog = lazily(() => import('./backup-dialog'));

interface Props {
  clusterId: string;
  policies: PolicyRow[];
  /** Absent for users who may not edit policies. */
  choices: PolicyChoices | undefined;
  mayOperate: boolean;
}

export function PoliciesPanel({ clusterId, policies, choices, mayOperate }: Props) {
  const t = useT();
  const [open, setOpen] = useState<{ dialog: 'edit' | 'backup' | 'delete'; row?: PolicyRow }>();
  const close = () => setOpen(undefined);
  const title = t({ en: 'Backup policies', zh: '备份策略' });
  const add = choices && (
    <Button kind="primary" small onClick={() => setOpen({ dialog: 'edit' })}>
      {t({ en: 'New policy…', zh: '新建策略…' })}
    </Button>
  );
  const list = useShortList(policies, { size: 8 });
  const heads = [
    { en: 'Policy', zh: '策略' },
    { en: 'Schedule', zh: '备份计划' },
    { en: 'Last backup', zh: '上次备份' },
    { en: 'Last drill', zh: '上次演练' },
    ...(mayOperate ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  const backUp = (row: PolicyRow): ReactNode => (
    <Button
      small
      blocked={row.backup?.state === 'running' && t({ en: 'A backup is running.', zh: '备份正在执行。' })}
      onClick={() => setOpen({ dialog: 'backup', row })}
    >
      {t({ en: 'Back up now…', zh: '立即备份…' })}
    </Button>
  );
  return (
    <Panel title={title} actions={add}>
      {policies.length === 0 ? (
        <EmptyState title={t({ en: 'Table data is not backed up', zh: '库表数据尚未备份' })}>
          {t({
            en: 'A backup policy sets which tables Deck backs up, when, and where the backups are stored. An administrator can create a policy with “New policy”.',
            zh: '备份策略规定备份哪些表、何时备份以及存放位置。管理员可通过“新建策略”创建。',
          })}
        </EmptyState>
      ) : (
        <Table stack wide label={t({ en: 'Policies', zh: '策略' })} heads={heads.map(t)}>
          {list.shown.map((row) => (
            <PolicyLine key={row.id} row={row} columns={heads.length} action={mayOperate && backUp(row)}>
              {choices ? (
                <div className="flex gap-1">
                  <Button small onClick={() => setOpen({ dialog: 'edit', row })}>
                    {t({ en: 'Edit…', zh: '编辑…' })}
                  </Button>
                  <Button small kind="danger" onClick={() => setOpen({ dialog: 'delete', row })}>
                    {t({ en: 'Delete…', zh: '删除…' })}
                  </Button>
                </div>
              ) : null}
            </PolicyLine>
          ))}
        </Table>
      )}
      {list.footer}
      {open?.dialog === 'edit' && choices ? (
        <PolicyDialog
          clusterId={clusterId}
          choices={choices}
          row={policies.find(({ id }) => id === open.row?.id) ?? open.row}
          onClose={close}
        />
      ) : null}
      {open?.dialog === 'backup' && open.row ? (
        <BackupDialog
          clusterId={clusterId}
          policyId={open.row.id}
          name={open.row.settings.name}
          onClose={close}
        />
      ) : null}
      <RemoveDialog
        row={open?.dialog === 'delete' ? open.row : undefined}
        remove={({ id }) => post('deleteBackupPolicy', { clusterId, policyId: id })}
        title={{
          en: `Delete policy ${open?.row?.settings.name}?`,
          zh: `删除策略 ${open?.row?.settings.name}？`,
        }}
        action={{ en: 'Delete', zh: '删除' }}
        success={{ en: 'Policy deleted', zh: '策略已删除' }}
        onClose={close}
      >
        {t({
          en: 'Deck will stop running this policy’s scheduled backups and drills. Its existing restore points remain available until you delete them.',
          zh: '该策略的定时备份和演练将停止。已有的恢复点会保留，直到手动删除。',
        })}
      </RemoveDialog>
    </Panel>
  );
}
