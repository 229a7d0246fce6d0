'use client';

import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { ErrorNotice } from '@/components/ui/error-notice';
import { HostLabel } from '@/components/ui/host-names';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import type { DriftItem } from '@/lib/cluster/revisions/types';
import { isSecret, shownValue } from '@/lib/core/config/secret-values';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';

/** Entries that differ between the stored configuration, the Raft group and each host's file. */
export function DriftTable({ items }: { items: DriftItem[] }) {
  const t = useT();
  const withGroup = items.some((item) => item.group !== undefined);
  const { shown, footer } = useShortList(items, { size: 4 });
  const heads = [
    t({ en: 'Entry', zh: '条目' }),
    t({ en: 'Stored in Deck', zh: 'Deck 保存' }),
    ...(withGroup ? [t({ en: 'Raft group', zh: 'Raft 组' })] : []),
    t({ en: 'Files on the hosts', zh: '主机文件' }),
    '',
  ];
  return (
    <>
      <Table label={t({ en: 'Entries that differ', zh: '不一致的条目' })} heads={heads}>
        {shown.map((item) => (
          <Row key={item.name} item={item} withGroup={withGroup} />
        ))}
      </Table>
      {footer}
    </>
  );
}

function Row({ item, withGroup }: { item: DriftItem; withGroup: boolean }) {
  const t = useT();
  const when = useWhen();
  const { clusterId, mayEdit } = useConfig();
  const ignoring = useAction('ignoreDrift');
  const { key, name, stored, group, files, ignored } = item;
  const secret = isSecret(name);
  const value = (text: string | undefined) => (
    <span className={cx('wrap-anywhere', text !== stored && 'bg-attention-ground text-attention')}>
      {text === undefined ? (
        <span className="font-sans">{t({ en: 'not set', zh: '未设置' })}</span>
      ) : secret ? (
        '•••'
      ) : (
        shownValue(name, text) || '""'
      )}
    </span>
  );
  return (
    <tr>
      <Td className="wrap-break-word font-mono text-sm">{name}</Td>
      <Td className="font-mono text-sm">{value(stored)}</Td>
      {withGroup ? <Td className="font-mono text-sm">{value(group)}</Td> : null}
      <Td className="font-mono text-sm">
        {files.map((file) => (
          <span key={file.host} className="block">
            <span className="text-muted">
              <HostLabel address={file.host} />
            </span>{' '}
            {value(file.value)}
            {file.notInEffect ? (
              <span className="pl-2 font-sans text-xs text-muted">
                {t({ en: 'not in effect', zh: '未生效' })}
              </span>
            ) : null}
          </span>
        ))}
      </Td>
      <Td className="text-right">
        {ignored ? (
          <span className="pr-2 text-xs text-muted">
            {ignored.by}, {when.time(ignored.at)}
          </span>
        ) : null}
        {mayEdit ? (
          <Button
            small
            kind="quiet"
            busy={ignoring.busy}
            onClick={() => ignoring.run({ clusterId, items: [{ key, name }], ignored: !ignored })}
          >
            {ignored ? t({ en: 'Stop ignoring', zh: '恢复显示' }) : t({ en: 'Ignore', zh: '忽略' })}
            <span className="sr-only"> {name}</span>
          </Button>
        ) : null}
        <ErrorNotice error={ignoring.error} />
      </Td>
    </tr>
  );
}
