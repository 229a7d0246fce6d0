'use client';

import type { ReactNode } from 'react';
import { Fold } from '@/components/ui/fold';
import { useHostName } from '@/components/ui/host-names';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import { shownValue } from '@/lib/core/config/secret-values';
import { useT } from '@/lib/core/i18n/client';
import { givenName } from '@/lib/core/names/host-label';
import { counted } from '@/lib/core/text';

interface Props {
  diffs: DocumentDiff[];
  fate: 'adopted' | 'overwritten';
}

/** The edits made outside Deck that a revision took over with its own change, or overwrote. */
export function RevisionHandEdits({ diffs, fate }: Props): ReactNode {
  const t = useT();
  const nameOf = useHostName();
  const edits = diffs.flatMap(({ key, [fate]: own = [] }) =>
    own.map((edit) => ({
      ...edit,
      key:
        'host' in edit && typeof edit.host === 'string'
          ? `${key} (${givenName({ address: edit.host, name: nameOf(edit.host) })})`
          : key,
    })),
  );
  if (edits.length === 0) return null;
  const count = counted(edits.length, 'hand edit');
  const title = t(
    fate === 'adopted'
      ? { en: `This revision also adopted ${count}`, zh: `此修订还采纳了 ${edits.length} 处手工修改` }
      : { en: `This revision overwrites ${count}`, zh: `此修订覆盖了 ${edits.length} 处手工修改` },
  );
  const heads = [
    t({ en: 'File', zh: '文件' }),
    t({ en: 'Parameter', zh: '参数' }),
    t({ en: 'Before', zh: '原值' }),
    t({ en: 'Edited to', zh: '手工改为' }),
  ];
  const value = (name: string, text: string | undefined): string =>
    text === undefined ? t({ en: 'not set', zh: '未设置' }) : shownValue(name, text);
  return (
    <Panel>
      <div className="px-4 py-2">
        <Fold title={title} open={edits.length <= 2}>
          <Table label={title} heads={heads} bodyClass="font-mono text-sm">
            {edits.map(({ key, name, before, after }) => (
              <tr key={`${key} ${name} ${after}`}>
                <Td>{key}</Td>
                <Td>{name}</Td>
                <Td className="wrap-anywhere">{value(name, before)}</Td>
                <Td className="wrap-anywhere">{value(name, after)}</Td>
              </tr>
            ))}
          </Table>
        </Fold>
      </div>
    </Panel>
  );
}
