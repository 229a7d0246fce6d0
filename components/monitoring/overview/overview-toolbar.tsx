'use client';

import { ArrowDown, ArrowUp, X } from 'lucide-react';
import { useState } from 'react';
import { healthWords, nodeRoleWords } from '@/components/monitoring/picture/words';
import { cx } from '@/components/ui/cx';
import { controlClass } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import { nodeColumns } from '@/lib/monitoring/overview/columns';
import type { StateFilter } from '@/lib/monitoring/overview/rows';
import type { DdbRole, NodeHealth, NodeStatus } from '@/lib/monitoring/status/types';
import type { OverviewView } from './use-view';

interface Props {
  nodes: NodeStatus[];
  view: OverviewView;
  change: (part: Partial<OverviewView>) => void;
  text: string;
  onText: (text: string) => void;
}

const toggleClass = (on: boolean) =>
  cx(
    'inline-flex h-7 items-center gap-1.5 border px-2 text-sm whitespace-nowrap',
    on ? 'border-accent bg-starting-ground font-medium' : 'border-line-strong bg-panel hover:bg-raised',
  );

const shownRoles: DdbRole[] = ['controller', 'datanode', 'computenode', 'single', 'agent', 'unknown'];

function RoleToggles({ nodes, view, change }: Pick<Props, 'nodes' | 'view' | 'change'>) {
  const t = useT();
  const has = shownRoles
    .map((role) => ({ role, count: nodes.filter((node) => node.role === role).length }))
    .filter(({ count }) => count > 0);
  const toggle = (role: DdbRole) =>
    change({
      roles: view.roles.includes(role) ? view.roles.filter((one) => one !== role) : [...view.roles, role],
    });
  return (
    <fieldset className="flex flex-wrap gap-1 max-md:w-full">
      <legend className="sr-only">{t({ en: 'Roles shown', zh: '显示的节点类型' })}</legend>
      {has.map(({ role, count }) => (
        <button
          key={role}
          type="button"
          aria-pressed={view.roles.includes(role)}
          onClick={() => toggle(role)}
          className={cx(toggleClass(view.roles.includes(role)), 'rounded')}
        >
          {t(nodeRoleWords[role])}
          <span className="text-muted">{count}</span>
        </button>
      ))}
    </fieldset>
  );
}

/** Shows the sort order saved in this browser, whose column may not be visible. A click resets it. */
function SortChip({ view: { sort }, change }: Pick<Props, 'view' | 'change'>) {
  const t = useT();
  const column = nodeColumns.find(({ id }) => id === sort?.column);
  if (!sort || !column) return null;
  const Arrow = sort.descending ? ArrowDown : ArrowUp;
  return (
    <button
      type="button"
      title={t({ en: 'Group by host again', zh: '恢复按主机分组' })}
      onClick={() => change({ sort: undefined })}
      className={cx(toggleClass(true), 'rounded')}
    >
      {t({ en: `Sorted by ${column.head.en}`, zh: `按${column.head.zh}排序` })}
      <Arrow aria-hidden className="size-3.5" />
      <X aria-hidden className="size-3.5" />
    </button>
  );
}

/** The overview's text, role and state filters. */
export function OverviewToolbar({ nodes, view, change, text, onText }: Props) {
  const t = useT();
  const states = Object.keys(healthWords) as NodeHealth[];
  const [isUnfolded, setUnfolded] = useState(false);
  return (
    <div
      className={cx('flex grow flex-wrap items-center gap-2', !isUnfolded && 'max-md:[&>fieldset]:hidden')}
    >
      <input
        type="search"
        value={text}
        onChange={(event) => onText(event.target.value)}
        aria-label={t({ en: 'Filter nodes by text', zh: '按文字筛选节点' })}
        placeholder={t({ en: 'filter nodes', zh: '筛选节点' })}
        className={cx(controlClass, 'h-7! w-32! max-md:flex-1 text-sm')}
      />
      <select
        value={view.state}
        onChange={(event) => change({ state: event.target.value as StateFilter })}
        aria-label={t({ en: 'State', zh: '状态' })}
        className={cx(controlClass, 'h-7! w-28! max-md:flex-1 text-sm')}
      >
        <option value="all">{t({ en: 'any state', zh: '所有状态' })}</option>
        <option value="not-running">{t({ en: 'not running', zh: '非运行中' })}</option>
        {states.map((health) => (
          <option key={health} value={health}>
            {t(healthWords[health].text)}
          </option>
        ))}
      </select>
      <button
        type="button"
        aria-expanded={isUnfolded}
        onClick={() => setUnfolded(!isUnfolded)}
        className={cx(toggleClass(isUnfolded), 'touch justify-center rounded md:hidden')}
      >
        {t({ en: 'More', zh: '更多' })}
      </button>
      {nodes.length > 1 ? <RoleToggles nodes={nodes} view={view} change={change} /> : null}
      <SortChip view={view} change={change} />
    </div>
  );
}
