'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { DialogButton, useCloseDialog } from '@/components/ui/dialog-button';
import { NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { Notice } from '@/components/ui/notice';
import type { ResultOf } from '@/lib/api/requests';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';

type FoundPoints = ResultOf<'findRestorePoints'>;

interface Props {
  clusterId: string;
  hosts: { id: string; name: string }[];
  /** The directory to suggest. */
  usual: string;
}

function Result({ added, known, moved, problems, more }: FoundPoints) {
  const t = useT();
  return (
    <Notice kind={added + moved.length > 0 && problems.length === 0 && !more ? 'ok' : 'warning'}>
      <p>
        {t({
          en: `Restore points added to Deck: ${added}. Restore points that Deck already had: ${known}.`,
          zh: `新增 ${added} 个恢复点，另有 ${known} 个已在列表中。`,
        })}
      </p>
      {[...groupBy(moved, ({ cluster }) => cluster.id)].map(([id, points]) => (
        <p key={id}>
          <a className="underline" href={`/clusters/${id}/backups/points`}>
            {t({
              en: `Restore points of ${points[0]?.cluster.name} that Deck now reads from this directory: ${points.length}.`,
              zh: `${points[0]?.cluster.name} 的 ${points.length} 个恢复点已改为从该目录读取。`,
            })}
          </a>
        </p>
      ))}
      {more ? (
        <p>
          {t({
            en: 'This directory has more restore points than Deck can add in one search. Search again to add the rest.',
            zh: '该目录中的恢复点较多，无法一次全部添加。请再次查找以添加其余恢复点。',
          })}
        </p>
      ) : null}
      {problems.map(({ path, message, remedy, seen }) => (
        <div key={path + seen} className="mt-2 space-y-1 wrap-anywhere">
          <p className="font-mono font-medium">{path}</p>
          <p>{t(message)}</p>
          {seen ? <p className="whitespace-pre-wrap font-mono text-xs">{seen}</p> : null}
          {remedy ? <p>{t(remedy)}</p> : null}
        </div>
      ))}
    </Notice>
  );
}

function SearchForm({ clusterId, hosts, usual }: Props) {
  const t = useT();
  const [found, setFound] = useState<FoundPoints>();
  const form = useRequestForm('findRestorePoints', {
    values: { clusterId, hostId: hosts[0]?.id ?? '', directory: usual },
    done: setFound,
    failed: () => setFound(undefined),
  });
  return (
    <ActionForm form={form} verb={{ en: 'Search', zh: '查找' }} onClose={useCloseDialog()}>
      <p className="text-muted">
        {t({
          en: 'Search for restore points that are missing from the list, for example after you reinstall Deck. Deck keeps any restore points that it finds until you delete them. If a backup disk has moved here, Deck records the new location of its restore points.',
          zh: '查找列表中缺少的恢复点，例如在重新安装 Deck 或重新接管集群之后。找到的恢复点会一直保留，直到手动删除。若备份磁盘已移至此处，Deck 会记录其中恢复点的新位置。',
        })}
      </p>
      <SelectField {...form.field('hostId')} label={{ en: 'Host', zh: '主机' }}>
        <NamedOptions of={hosts} />
      </SelectField>
      <TextField
        {...form.field('directory')}
        mono
        required
        label={{ en: 'Backup directory to search', zh: '要查找的备份目录' }}
      />
      {found && !form.busy ? <Result {...found} /> : null}
    </ActionForm>
  );
}

/** Adds restore points that another Deck made, or that were copied to a host by hand. */
export function FindPoints(props: Props) {
  const t = useT();
  return (
    <DialogButton
      small
      label={t({ en: 'Find on a host…', zh: '在主机上查找…' })}
      title={t({ en: 'Find restore points on a host', zh: '在主机上查找恢复点' })}
    >
      <SearchForm {...props} />
    </DialogButton>
  );
}
