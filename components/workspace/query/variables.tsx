'use client';

import { useRequest } from '@/components/form/use-request';
import { Table, Td } from '@/components/ui/table';
import { bytes } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';

/** The variables of a session. It is mounted again after each script. */
export function Variables({ clusterId, shellId }: { clusterId: string; shellId: string }) {
  const t = useT();
  const { data = [] } = useRequest('listShellVariables', { clusterId, shellId }, { retry: 0, staleTime: 0 });
  if (data.length === 0) return null;
  const heads = [
    { en: 'Name', zh: '名称' },
    { en: 'Form', zh: '数据形式' },
    { en: 'Type', zh: '类型' },
    { en: 'Rows', zh: '行数' },
    { en: 'Memory', zh: '内存' },
  ];
  return (
    <details className="border-line border-t px-3 py-2">
      <summary>{t({ en: `Variables (${data.length})`, zh: `变量（${data.length}）` })}</summary>
      <Table label={t({ en: 'Variables', zh: '变量' })} heads={heads.map(t)}>
        {data.map(({ name, form, type, rows, memory }) => (
          <tr key={name} className="font-mono text-sm">
            <Td>{name}</Td>
            <Td>{form}</Td>
            <Td>{type}</Td>
            <Td>{rows}</Td>
            <Td>{String(bytes(memory)?.short ?? '')}</Td>
          </tr>
        ))}
      </Table>
    </details>
  );
}
