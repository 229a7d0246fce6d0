'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { Fold } from '@/components/ui/fold';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import type { ComparedItem } from '@/lib/table-backups/move/types';

const kinds: Record<ComparedItem['kind'], Text> = {
  table: { en: 'Table', zh: '表' },
  user: { en: 'User', zh: '用户' },
  group: { en: 'Group', zh: '组' },
  'function-view': { en: 'Function view', zh: '函数视图' },
};

const states: Record<ComparedItem['state'], Text & { tone: Tone }> = {
  missing: { en: 'not in the cluster', zh: '集群中缺失', tone: 'failed' },
  different: { en: 'differs', zh: '不一致', tone: 'failed' },
  written: { en: 'written since the backup started', zh: '备份开始后有写入', tone: 'failed' },
  dropped: { en: 'dropped since the backup', zh: '备份后已删除', tone: 'attention' },
  unread: { en: 'not verified', zh: '未能核实', tone: 'attention' },
  same: { en: 'matches', zh: '一致', tone: 'running' },
};

function Side({ rows, only = [] }: { rows: number | undefined; only: string[] | undefined }) {
  const t = useT();
  const lines = <div className="whitespace-pre-line font-mono text-sm">{only.join('\n')}</div>;
  return (
    <Td>
      {rows === undefined ? null : t({ en: counted(rows, 'row'), zh: `${rows} 行` })}
      {only.length > 1 ? (
        <Fold title={t({ en: `${only.length} only here`, zh: `${only.length} 项仅在此端` })}>{lines}</Fold>
      ) : (
        lines
      )}
    </Td>
  );
}

export function ComparedItems({ items, isFresh }: { items: ComparedItem[]; isFresh: boolean }) {
  const t = useT();
  const list = useShortList(items, { size: 6 });
  if (items.length === 0) return null;
  return (
    <>
      <Table
        label={t({ en: 'Comparison', zh: '比对结果' })}
        heads={[
          t({ en: 'Type', zh: '类型' }),
          t({ en: 'Name', zh: '名称' }),
          t({ en: 'This server', zh: '单节点' }),
          t({ en: 'Cluster', zh: '集群' }),
          t({ en: 'Result', zh: '结果' }),
        ]}
      >
        {list.shown.map(({ kind, name, state, ...item }) => (
          <tr key={`${kind} ${name}`}>
            <Td>{t(kinds[kind])}</Td>
            <Td className="font-mono text-sm">{name}</Td>
            <Side rows={item.sourceRows} only={item.onlySource} />
            <Side rows={item.targetRows} only={item.onlyTarget} />
            <Td>
              <Badge tone={state === 'same' && !isFresh ? 'plain' : states[state].tone}>
                {t(states[state])}
              </Badge>
            </Td>
          </tr>
        ))}
      </Table>
      {list.footer}
    </>
  );
}
