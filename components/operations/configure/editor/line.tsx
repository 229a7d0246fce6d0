'use client';

import { CornerDownRight, Lock, type LucideIcon, Pencil, Trash2, Undo2 } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { IconButton } from '@/components/ui/icon-button';
import { isKnownName, parameter } from '@/lib/core/config/catalogue';
import { nearestName } from '@/lib/core/config/nearest';
import { isSecret, shownValue } from '@/lib/core/config/secret-values';
import { checkValue } from '@/lib/core/config/value-check';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { EditorLine } from '@/lib/core/topology/editor-lines';
import { ParameterInput } from '../parameter-input';
import { AppliesTo } from './applies-to';
import { useEditor } from './context';
import { defaultText, effectOf } from './help';
import { LineForm } from './line-form';
import { Problem } from './problem';

interface Props {
  line: EditorLine;
  /** Unique even among lines with the same key. */
  id: string;
  isMain?: boolean;
  onOverride?: (() => void) | undefined;
}

function placeholderOf({ differs, qualifier, name }: EditorLine): Text {
  if (differs) return { en: 'differs by node', zh: '各节点不同' };
  const { en, zh } = defaultText(parameter(name));
  return en && !qualifier ? { en: `default ${en}`, zh: `默认 ${zh}` } : { en: 'not set', zh: '未设置' };
}

/** One value: its name or nodes, its field, what is pending, and its buttons. */
export function Line(props: Props): ReactNode {
  const { line, id, isMain = false } = props;
  const { key, name, value, row } = line;
  const t = useT();
  const problemId = useId();
  const { aliases, derived, lockedNote, helpId, unfinished, onEdit } = useEditor();
  const known = parameter(name);
  const isLocked = lockedNote !== undefined && derived.includes(name);
  const editable = line.editable && !isLocked;
  const problem = known && value !== undefined ? checkValue(known, value) : undefined;
  const set = (next: string | undefined): void => onEdit(line.set(next));
  return (
    <div
      className={cx('group/line', line.changed && 'bg-starting-ground/40 shadow-[inset_2px_0_var(--accent)]')}
    >
      <div className="grid @3xl:grid-cols-[17.5rem_minmax(0,1fr)_auto] grid-cols-[minmax(0,1fr)_auto] items-start gap-x-2 py-1 pr-2 pl-4">
        {/* A disabled field takes no focus, so its name does, to show the help. */}
        <button
          type="button"
          tabIndex={isMain && !editable ? 0 : -1}
          aria-describedby={helpId}
          className="wrap-anywhere @max-3xl:col-span-2 flex min-h-7 scroll-mt-28 select-text items-center gap-1.5 text-left font-mono"
        >
          {isMain ? null : <CornerDownRight aria-hidden className="ml-1 size-3.5 shrink-0 text-muted" />}
          {isMain ? name : line.qualifier || t({ en: 'all nodes', zh: '全部节点' })}
          {isMain && isLocked ? <Lock aria-hidden className="size-3 text-muted" /> : null}
        </button>
        <div data-value-of={key} className="flex flex-wrap items-center gap-x-2">
          <ParameterInput
            parameter={known}
            secret={isSecret(name)}
            value={value}
            required={!isMain && aliases !== undefined}
            placeholder={t(placeholderOf(line))}
            disabled={!editable}
            label={aliases ? t({ en: `Value of ${key}`, zh: `${key} 的取值` }) : key}
            invalid={problem?.certain ?? false}
            describedBy={problem ? problemId : helpId}
            onChange={set}
          />
          {row && aliases ? <AppliesTo row={row} total={aliases.length} /> : null}
          {isMain ? <NameWarning name={name} /> : null}
          {line.changed && !line.differs ? <Change line={line} /> : null}
          {problem ? (
            <div className="basis-full">
              <Problem id={problemId} problem={problem} onUse={editable ? set : undefined} />
            </div>
          ) : null}
        </div>
        <div className="flex min-w-26 justify-end [&>button]:px-1.25">
          {editable ? <Buttons {...props} /> : null}
        </div>
      </div>
      {editable && row && unfinished.lines[id] ? <LineForm slot={id} under={line} /> : null}
    </div>
  );
}

function NameWarning({ name }: { name: string }): ReactNode {
  const t = useT();
  if (parameter(name)?.deprecated)
    return <Badge tone="attention">{t({ en: 'deprecated', zh: '已废弃' })}</Badge>;
  if (isKnownName(name)) return null;
  const meant = nearestName(name);
  return (
    <>
      <Badge tone="attention">{t({ en: 'unknown parameter', zh: '未知参数' })}</Badge>
      {meant ? t({ en: `Did you mean ${meant}?`, zh: `是否应为 ${meant}？` }) : null}
    </>
  );
}

/** The saved value of an edited line, and whether the new one needs a restart. */
function Change({ line: { key, name, saved } }: { line: EditorLine }): ReactNode {
  const t = useT();
  const known = parameter(name);
  const value = shownValue(saved?.name ?? name, saved?.value ?? '');
  const before = saved?.key === key ? value : `${saved?.key}=${value}`;
  const parts = [
    saved &&
      t(
        saved.value === undefined
          ? { en: 'new', zh: '新增' }
          : { en: `was ${before}`, zh: `原值：${before}` },
      ),
    !known?.onlineEffective && t(effectOf(known)),
  ];
  return <span className="wrap-anywhere text-[12px]">{parts.filter(Boolean).join(' · ')}</span>;
}

const whenInUse =
  'group-focus-within/line:opacity-100 group-hover/line:opacity-100 [@media(hover:hover)]:opacity-0';

function Buttons({ line, id, onOverride }: Props): ReactNode {
  const { key, qualifier, name, saved } = line;
  const t = useT();
  const { targets, unfinished, action, onEdit, goTo } = useEditor();
  const button = (icon: LucideIcon, label: Text, onClick: () => void, className = whenInUse): ReactNode => (
    <IconButton icon={icon} label={t(label)} title={t(label)} className={className} onClick={onClick} />
  );
  const rename = (): void => {
    unfinished.put(id, { qualifier, name, value: '', files: targets.map((file) => file.key), renames: key });
    goTo(name, id);
  };
  const remove = (): void => {
    if (line.row) unfinished.put(id);
    onEdit(line.set(undefined));
    goTo(name, key);
  };
  const undo = (): void => {
    onEdit(line.undo());
    goTo(saved?.name ?? name, saved?.key ?? key);
  };
  return (
    <>
      {line.row &&
        button(
          Pencil,
          { en: `Change the nodes or name of ${key}`, zh: `修改 ${key} 的适用节点或名称` },
          rename,
        )}
      {(line.value !== undefined || line.differs) &&
        button(Trash2, { en: `Remove ${key}`, zh: `移除 ${key}` }, remove)}
      {line.changed && button(Undo2, { en: `Undo ${key}`, zh: `撤销 ${key}` }, undo, '')}
      {action?.(line)}
      {onOverride ? (
        <Button
          small
          kind="quiet"
          aria-label={t({ en: `Set ${key} per node`, zh: `按节点设置 ${key}` })}
          onClick={onOverride}
        >
          <span className="font-normal text-[12px] text-muted">{t({ en: 'Per node', zh: '按节点' })}</span>
        </Button>
      ) : null}
    </>
  );
}
