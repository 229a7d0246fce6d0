'use client';

import { useState } from 'react';
import { shownError, useCheck } from '@/components/form/use-request';
import {
  AddVolumeDialog,
  BalanceDialog,
  MoveDirectoryDialog,
  type OnNode,
} from '@/components/operations/configure/disk-forms';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FindingList } from '@/components/ui/finding-list';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { MoveShown } from '@/lib/operations/disks/move-facts';

type Task = 'add' | 'balance' | 'finalize' | MoveShown['directories'][number];

const heads = [
  { en: 'Parameter', zh: '参数' },
  { en: 'Directory', zh: '目录' },
  { en: 'Actions', zh: '操作' },
];

/** Lists a node's directories, and leads to the operations on them. */
export default function DisksDialog({ clusterId, alias, onClose }: OnNode) {
  const t = useT();
  const [task, setTask] = useState<Task>();
  // The review of a move lists the directories even without a destination.
  const listing = { kind: 'move-directory', input: { clusterId, alias, to: '' } } as const;
  const { data: review, error, isFetching } = useCheck('reviewOperation', listing);
  const common = { clusterId, alias, onClose: () => setTask(undefined) };
  if (task === 'add') return <AddVolumeDialog {...common} />;
  if (task === 'balance') return <BalanceDialog {...common} />;
  if (task === 'finalize')
    return (
      <OperationDialog
        danger
        kind="move-directory-finalize"
        input={{ clusterId, alias }}
        title={t({ en: `Finalize the moves of ${alias}`, zh: `确认完成 ${alias} 的目录迁移` })}
        verb={{ en: 'Delete the old copies', zh: '删除旧数据' }}
        onClose={common.onClose}
      />
    );
  if (task) return <MoveDirectoryDialog {...common} parameter={task.parameter} from={task.path} />;
  const shown = review?.shown as MoveShown | undefined;
  const volumes = shown?.directories.filter(({ parameter }) => parameter === 'volumes').length ?? 0;
  const title = t({ en: `Disks of ${alias}`, zh: `${alias} 的磁盘` });
  return (
    <Dialog open wide title={title} onClose={onClose}>
      <div className="flex flex-col gap-3">
        <ErrorNotice error={error ? shownError(error) : undefined} />
        {isFetching ? <Spinner label={t({ en: 'Checking the host…', zh: '正在查询主机…' })} /> : null}
        {review && !shown ? <FindingList findings={review.findings} /> : null}
        {shown?.open ? (
          <Notice
            kind="info"
            title={t({ en: 'Old copies still take up space', zh: '迁移留下的旧数据仍占用空间' })}
          >
            <Button small onClick={() => setTask('finalize')}>
              {t({ en: 'Finalize…', zh: '确认完成…' })}
            </Button>
          </Notice>
        ) : null}
        {shown ? (
          <Table label={title} heads={heads.map(t)}>
            {shown.directories.map((dir) => (
              <tr key={`${dir.parameter} ${dir.path}`}>
                <Td>{dir.parameter}</Td>
                <Td className="break-all font-mono text-sm">{dir.path}</Td>
                <Td>
                  <Button small onClick={() => setTask(dir)}>
                    {t({ en: 'Move…', zh: '迁移…' })}
                  </Button>
                </Td>
              </tr>
            ))}
          </Table>
        ) : null}
        {volumes > 0 ? (
          <div className="flex flex-wrap gap-2">
            <a className={buttonClass()} href={`/clusters/${clusterId}/data#free-space`}>
              {t({ en: 'Free up space', zh: '释放空间' })}
            </a>
            <Button onClick={() => setTask('add')}>{t({ en: 'Add a volume…', zh: '添加数据卷…' })}</Button>
            {volumes > 1 ? (
              <Button onClick={() => setTask('balance')}>
                {t({ en: 'Even out the volumes…', zh: '均衡数据卷…' })}
              </Button>
            ) : null}
          </div>
        ) : null}
      </div>
    </Dialog>
  );
}
