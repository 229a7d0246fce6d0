'use client';

import { useId, useState } from 'react';
import { TextField } from '@/components/ui/field';
import { FoldRow } from '@/components/ui/fold-row';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import { rights } from '@/lib/workspace/accounts/rights';
import { tableAccess, tableOperations } from '@/lib/workspace/accounts/table-access';
import type { ClusterAccounts } from '@/lib/workspace/accounts/types';
import { useObjects } from './add-right';
import { Verdict } from './rights-of';

/** Each account's permissions on one table, and the group that grants them. */
export function AccessPanel({
  clusterId,
  accounts,
  groups,
  schemas,
}: ClusterAccounts & { clusterId: string }) {
  const t = useT();
  const list = useId();
  const tables = useObjects(clusterId)?.table;
  const [table, setTable] = useState('');
  const isMissing = tables !== undefined && !tables.unread && !tables.names.includes(table);
  const heads = [
    { en: 'Account', zh: '账户' },
    ...tableOperations.map((operation) => rights[`TABLE_${operation}`].text),
  ];
  const title = t({ en: 'Access by table', zh: '按数据表查看权限' });
  return (
    <Panel>
      <FoldRow title={title}>
        <TextField
          className="max-w-2xl px-4 py-3"
          label={{ en: 'Table', zh: '数据表' }}
          help={{
            en: 'The access shown is based on the permissions of each account and its groups. The creator of a database may have more permissions than are shown here.',
            zh: '依据各账户及其用户组的权限得出；数据库的创建者可能拥有更多权限。',
          }}
          mono
          list={list}
          placeholder="dfs://database/table"
          value={table}
          onChange={(e) => setTable(e.target.value)}
        />
        <datalist id={list}>
          {tables?.names.map((path) => (
            <option key={path} value={path} />
          ))}
        </datalist>
        {table && isMissing ? (
          <p className="px-4 pb-3 text-muted">
            {t({ en: 'The cluster has no DFS table with this path.', zh: '集群中没有该路径的分布式表。' })}
          </p>
        ) : table ? (
          <Table label={title} heads={heads.map(t)}>
            {accounts.map((account) => (
              <tr key={account.name}>
                <Td>{account.name}</Td>
                {tableOperations.map((operation) => {
                  const found = tableAccess(account, { groups, schemas }, operation, table);
                  if (found === 'unknown')
                    return (
                      <Td key={operation} className="text-muted">
                        {t({ en: 'depends on catalog permissions', zh: '取决于 catalog 权限' })}
                      </Td>
                    );
                  return (
                    <Td key={operation} className="text-muted">
                      {found ? <Verdict allowed={found.allowed} /> : t({ en: 'not granted', zh: '未授权' })}
                      {found && found.from !== account.name
                        ? t({ en: ` via ${found.from}`, zh: ` 来自 ${found.from}` })
                        : null}
                    </Td>
                  );
                })}
              </tr>
            ))}
          </Table>
        ) : null}
      </FoldRow>
    </Panel>
  );
}
