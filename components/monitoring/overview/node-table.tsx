'use client';

import { ArrowDown, ArrowUp } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { useShownNodes } from '@/components/monitoring/status/use-shown-nodes';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type ColumnId, checkboxWidth, type NodeColumn } from '@/lib/monitoring/overview/columns';
import { linesOf } from '@/lib/monitoring/overview/host-groups';
import type { Sort } from '@/lib/monitoring/overview/rows';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { HostRow, type TableHost } from './host-row';
import { NodeRow, onPhone } from './node-row';
import { useRowKeys } from './use-row-keys';
import { useRowWindow } from './use-row-window';
import type { useSelection } from './use-selection';

interface Props {
  clusterId: string;
  rows: NodeStatus[];
  /** By address. */
  hosts: Map<string, TableHost>;
  /** Number of nodes in the cluster, including hidden ones. */
  total: number;
  columns: NodeColumn[];
  sort?: Sort;
  onSort: (column: ColumnId) => void;
  /** Absent for users who may not operate nodes. */
  selection?: ReturnType<typeof useSelection>;
  onOpen: (alias: string) => void;
}

type Notes = typeof import('@/lib/monitoring/overview/column-notes')['columnNotes'];

/** Returns the column descriptions, which are loaded after the page renders. */
function useNotes(): Notes | undefined {
  const [notes, setNotes] = useState<Notes>();
  useEffect(() => {
    import('@/lib/monitoring/overview/column-notes')
      .then((module) => setNotes(module.columnNotes))
      .catch(() => undefined);
  }, []);
  return notes;
}

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}

interface HeadingProps {
  column: NodeColumn;
  about?: Text;
  sort?: Sort;
  onSort: Props['onSort'];
}

function Heading({ column, about, sort, onSort }: HeadingProps) {
  const t = useT();
  const here = sort?.column === column.id ? sort : undefined;
  const Arrow = here?.descending ? ArrowDown : ArrowUp;
  if (column.id === 'serverLog')
    return (
      <span className="block truncate px-2 py-1.5 text-left" title={about && t(about)}>
        {t(column.head)}
      </span>
    );
  return (
    <button
      type="button"
      title={about && t(about)}
      onClick={() => onSort(column.id)}
      className={`touch flex w-full items-center gap-1 px-2 py-1.5 ${column.show ? 'justify-end' : ''}`}
    >
      <span className="truncate">{t(column.head)}</span>
      {here ? <Arrow aria-hidden className="size-3 shrink-0" /> : null}
    </button>
  );
}

function Head({
  columns,
  sort,
  onSort,
  selection,
}: Pick<Props, 'columns' | 'sort' | 'onSort' | 'selection'>) {
  const t = useT();
  const notes = useNotes();
  const cell = 'sticky top-0 z-20 border-line border-b bg-raised p-0 font-medium text-sm text-muted';
  return (
    <thead>
      <tr aria-rowindex={1}>
        {selection ? (
          <th scope="col" className={`${cell} left-0 z-30 text-center`}>
            <input
              type="checkbox"
              className="align-middle"
              aria-label={t({ en: 'Select all nodes shown', zh: '选择所有显示的节点' })}
              checked={selection.all}
              ref={(box) => {
                if (box) box.indeterminate = selection.some && !selection.all;
              }}
              onChange={selection.toggleAll}
            />
          </th>
        ) : null}
        {columns.map((column) => (
          <th
            key={column.id}
            data-phone={onPhone(column)}
            scope="col"
            aria-sort={
              sort?.column === column.id ? (sort.descending ? 'descending' : 'ascending') : undefined
            }
            className={`${cell} ${column.id === 'name' ? `z-30 ${selection ? 'left-9' : 'left-0'}` : ''}`}
          >
            <Heading column={column} about={notes?.[column.id]} sort={sort} onSort={onSort} />
          </th>
        ))}
      </tr>
    </thead>
  );
}

/**
 * The nodes, grouped by host. Sorting by a column compares all nodes, so it drops the groups. Only visible rows are
 * rendered. Arrow keys move, Space selects, Enter opens.
 */
export function NodeTable({
  clusterId,
  rows,
  hosts,
  total,
  columns,
  sort,
  onSort,
  selection,
  onOpen,
}: Props) {
  const t = useT();
  const scroller = useRef<HTMLElement>(null);
  const lines = useMemo(() => linesOf(rows, !sort), [rows, sort]);
  const { first, end } = useRowWindow(scroller, lines.length);
  const { current, onKey } = useRowKeys(scroller, { rows, lines, selection, onOpen });
  // A heading that spanned the columns which a phone hides would bring them back, empty.
  const isPhone = useSyncExternalStore(
    onResize,
    () => matchMedia('(width < 48rem)').matches,
    () => false,
  );
  const shown = lines.slice(first, end);
  useShownNodes(
    'table',
    shown.flatMap((line) => ('node' in line ? line.node.alias : [])),
    total,
  );

  const width = columns.reduce((sum, column) => sum + column.width, selection ? checkboxWidth : 0);
  return (
    <section
      ref={scroller}
      className="@container max-h-[clamp(16rem,100vh-14rem,60rem)] overflow-auto [--row:32px] [contain:content] max-md:max-h-[75vh] max-md:[--row:45px]"
      aria-label={t({ en: 'Nodes', zh: '节点' })}
    >
      <table
        // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: rows are reached and selected with the keyboard
        role="grid"
        aria-label={t({ en: 'Nodes', zh: '节点' })}
        aria-rowcount={lines.length + 1}
        aria-multiselectable={selection ? true : undefined}
        className="table-fixed border-separate border-spacing-0 text-left text-sm max-md:w-full!"
        style={{ width, minWidth: '100%' }}
      >
        <colgroup>
          {selection ? <col style={{ width: checkboxWidth }} /> : null}
          {columns.map((column) => (
            <col
              key={column.id}
              data-phone={onPhone(column)}
              className="max-md:w-auto!"
              style={{ width: column.width }}
            />
          ))}
        </colgroup>
        <Head columns={columns} sort={sort} onSort={onSort} selection={selection} />
        <tbody>
          {first > 0 ? (
            <tr aria-hidden style={{ height: `calc(${first} * var(--row))` }}>
              <td />
            </tr>
          ) : null}
          {shown.map((line, index) =>
            'host' in line ? (
              <HostRow
                key={`host ${line.host}`}
                clusterId={clusterId}
                host={hosts.get(line.host) as TableHost}
                line={first + index}
                columnCount={
                  (isPhone ? columns.filter((each) => !onPhone(each)) : columns).length + (selection ? 1 : 0)
                }
              />
            ) : (
              <NodeRow
                key={line.node.alias}
                node={line.node}
                at={line.at}
                line={first + index}
                columns={columns}
                clusterId={clusterId}
                selectable={selection !== undefined}
                selected={selection?.isSelected(line.node.alias) ?? false}
                current={line.at === current}
                onSelect={selection?.select ?? ignore}
                onOpen={onOpen}
                onKey={onKey}
              />
            ),
          )}
          {end < lines.length ? (
            <tr aria-hidden style={{ height: `calc(${lines.length - end} * var(--row))` }}>
              <td />
            </tr>
          ) : null}
        </tbody>
      </table>
    </section>
  );
}

const ignore = () => undefined;
