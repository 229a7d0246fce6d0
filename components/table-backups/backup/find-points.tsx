'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import type { ResultOf } from '@/lib/entry/api/requests';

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

/** Adds restore points that another Deck made, or that were copied to a host by hand. */
export function FindPoints({ clusterId, hosts, usual }: Props) {
  const t = useT();
  const [open, setOpen] = useState(false);
  const [hostId, setHostId] = useState(hosts[0]?.id ?? '');
  const [directory, setDirectory] = useState(usual);
  const [found, setFound] = useState<FoundPoints>();
  const { run, busy, error } = useAction('findRestorePoints', {
    done: setFound,
    failed: () => setFound(undefined),
  });
  const close = () => {
    setOpen(false);
    setFound(undefined);
  };
  return (
    <>
      <Button small onClick={() => setOpen(true)}>
        {t({ en: 'Find on a host…', zh: '在主机上查找…' })}
      </Button>
      <Dialog
        open={open}
        onClose={close}
        title={t({ en: 'Find restore points on a host', zh: '在主机上查找恢复点' })}
      >
        <Form onSubmit={() => run({ clusterId, hostId, directory })}>
          <p className="text-muted">
            {t({
              en: 'Search for restore points that are missing from the list, for example after you reinstall Deck. Deck keeps any restore points that it finds until you delete them. If a backup disk has moved here, Deck records the new location of its restore points.',
              zh: '查找列表中缺少的恢复点，例如在重新安装 Deck 或重新接管集群之后。找到的恢复点会一直保留，直到手动删除。若备份磁盘已移至此处，Deck 会记录其中恢复点的新位置。',
            })}
          </p>
          <SelectField
            label={t({ en: 'Host', zh: '主机' })}
            value={hostId}
            onChange={(event) => setHostId(event.target.value)}
          >
            <NamedOptions of={hosts} />
          </SelectField>
          <TextField
            field="directory"
            mono
            required
            label={t({ en: 'Backup directory to search', zh: '要查找的备份目录' })}
            value={directory}
            onChange={(event) => setDirectory(event.target.value)}
          />
          {found && !busy ? <Result {...found} /> : null}
          <DialogFooter onClose={close} error={error}>
            <Button type="submit" kind="primary" busy={busy}>
              {t({ en: 'Search', zh: '查找' })}
            </Button>
          </DialogFooter>
        </Form>
      </Dialog>
    </>
  );
}
