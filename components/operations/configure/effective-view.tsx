'use client';

import { useState } from 'react';
import { Options } from '@/components/ui/field';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { isSecret, shownValue } from '@/lib/core/config/secret-values';
import { useT } from '@/lib/core/i18n/client';
import { effectiveRows } from '@/lib/core/topology/node-rows';
import { cellClass } from './parameter-input';

interface Props {
  text: string;
  aliases: string[];
  first: string | undefined;
}

/** Every effective value of one node, and the line that sets it. `first` is the node selected initially. */
export function EffectiveView({ text, aliases, first }: Props) {
  const t = useT();
  const [chosen, setChosen] = useState(first);
  const alias = chosen !== undefined && aliases.includes(chosen) ? chosen : aliases[0];
  if (alias === undefined)
    return (
      <p className="text-muted">
        {t({ en: 'There is no data or compute node.', zh: '没有数据节点或计算节点。' })}
      </p>
    );
  const shown = (name: string, value: string) => (isSecret(name) ? '•••' : shownValue(name, value));
  const heads = [
    t({ en: 'Name', zh: '名称' }),
    t({ en: 'Value', zh: '取值' }),
    t({ en: 'Source', zh: '来源' }),
    t({ en: 'Overridden lines', zh: '被覆盖的行' }),
  ];
  return (
    <Panel
      title={
        <label className="flex items-center gap-2">
          {t({ en: 'Node', zh: '节点' })}
          <select className={cellClass} value={alias} onChange={(event) => setChosen(event.target.value)}>
            <Options of={aliases} />
          </select>
        </label>
      }
    >
      <Table label={t({ en: `Effective values of ${alias}`, zh: `${alias} 的实际取值` })} heads={heads}>
        {effectiveRows(text, alias).map((row) => (
          <tr key={row.name}>
            <Td className="font-mono text-sm">{row.name}</Td>
            <Td className="break-all font-mono text-sm">{shown(row.name, row.value)}</Td>
            <Td className="text-sm">
              {t({ en: `line ${row.line}`, zh: `第 ${row.line} 行` })}{' '}
              <span className="break-all font-mono">{row.key}</span>
            </Td>
            <Td className="text-sm text-muted">
              {row.losers.map((loser) => (
                <span key={loser.line} className="block break-all">
                  {t({ en: `line ${loser.line}`, zh: `第 ${loser.line} 行` })}{' '}
                  <span className="font-mono">
                    {loser.key}={shown(row.name, loser.value)}
                  </span>
                </span>
              ))}
            </Td>
          </tr>
        ))}
      </Table>
    </Panel>
  );
}
