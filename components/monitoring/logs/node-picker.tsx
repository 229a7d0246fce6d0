'use client';

import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { Button } from '@/components/ui/button';
import { controlClass } from '@/components/ui/field';
import { useHostLabel } from '@/components/ui/host-names';
import { Menu } from '@/components/ui/menu';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { LogNode } from '@/lib/monitoring/logs/types';
import { maxNodes } from './log-query';
import { roleWords } from './words';

interface Props {
  nodes: LogNode[];
  chosen: string[];
  onChoose: (aliases: string[]) => void;
}

const roles = Object.keys(roleWords) as LogNode['role'][];

/** A button that shows the selected nodes and opens the node list. */
export function NodePicker({ nodes, chosen, onChoose }: Props) {
  const t = useT();
  const label =
    chosen.length === 0
      ? t({ en: 'Choose nodes', zh: '选择节点' })
      : chosen.length <= 3
        ? chosen.join(', ')
        : t({ en: counted(chosen.length, 'node'), zh: `${chosen.length} 个节点` });
  return (
    <Menu
      small={false}
      className="max-w-80"
      aria-label={t({ en: `Nodes: ${label}`, zh: `节点：${label}` })}
      label={
        <>
          <span className="truncate font-mono text-sm">{label}</span>
          <ChevronDown aria-hidden className="size-4 shrink-0" />
        </>
      }
    >
      <Choice nodes={nodes} chosen={chosen} onChoose={onChoose} />
    </Menu>
  );
}

function Choice({ nodes, chosen, onChoose }: Props) {
  const t = useT();
  const labelOf = useHostLabel();
  const [role, setRole] = useState<LogNode['role'] | ''>('');
  const [text, setText] = useState('');
  const fits = nodes.filter(
    (node) => (!role || node.role === role) && `${node.alias} ${labelOf(node.host)}`.includes(text.trim()),
  );
  const present = roles.filter((each) => nodes.some((node) => node.role === each));
  return (
    <fieldset className="flex flex-col gap-2">
      <legend className="sr-only">{t({ en: 'Nodes', zh: '节点' })}</legend>
      <input
        className={controlClass}
        placeholder={t({ en: 'Alias or host', zh: '别名或主机' })}
        aria-label={t({ en: 'Alias or host', zh: '别名或主机' })}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <div className="flex flex-wrap gap-1">
        {present.map((each) => (
          <Button
            key={each}
            small
            aria-pressed={role === each}
            kind={role === each ? 'primary' : 'plain'}
            onClick={() => setRole(role === each ? '' : each)}
          >
            {t(roleWords[each])}
          </Button>
        ))}
      </div>
      <ul className="max-h-64 overflow-y-auto">
        {fits.map(({ alias, host, port }) => (
          <li key={alias}>
            <label className="flex items-center gap-2 rounded px-1 py-0.5 hover:bg-raised">
              <input
                type="checkbox"
                checked={chosen.includes(alias)}
                disabled={!chosen.includes(alias) && chosen.length >= maxNodes}
                onChange={() => onChoose(toggled(chosen, alias))}
              />
              <span className="font-mono text-sm">{alias}</span>
              <span className="ml-auto font-mono text-xs text-muted">
                {host}:{port}
              </span>
            </label>
          </li>
        ))}
      </ul>
      <div className="flex items-center gap-2">
        <Button small onClick={() => onChoose(fits.slice(0, maxNodes).map(({ alias }) => alias))}>
          {t({ en: 'Select all shown', zh: '选择列出的节点' })}
        </Button>
        <Button small kind="quiet" onClick={() => onChoose([])}>
          {t({ en: 'None', zh: '清空' })}
        </Button>
        <span className="ml-auto text-sm text-muted">
          {t({ en: `at most ${maxNodes}`, zh: `最多 ${maxNodes} 个` })}
        </span>
      </div>
    </fieldset>
  );
}
