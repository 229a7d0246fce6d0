'use client';

import { CornerDownRight, Lock, type LucideIcon, Pencil, Trash2, Undo2 } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { IconButton } from '@/components/ui/icon-button';
import { fieldMessages, type SettingMark } from '@/lib/cluster/revisions/setting-marks';
import { isKnownName, parameter } from '@/lib/core/config/catalogue';
import { nearestName } from '@/lib/core/config/nearest';
import { isSecret, shownValue } from '@/lib/core/config/secret-values';
import { checkValue } from '@/lib/core/config/value-check';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { EditorLine } from '@/lib/core/topology/editor-lines';
import { ParameterInput } from '../parameter-input';
import { About } from './about';
import { AppliesTo } from './applies-to';
import { useEditor } from './context';
import { LineForm } from './line-form';
import { Problem } from './problem';

interface Props {
  line: EditorLine;
  /** Unique even among lines with the same key. */
  id: string;
  /** The id of the parameter's description, which its main line shows. */
  aboutId: string;
  marks: SettingMark[];
  isMain?: boolean;
  onOverride?: (() => void) | undefined;
}

function placeholderOf({ differs, qualifier, name }: EditorLine): Text {
  if (differs) return { en: 'differs by node', zh: '各节点不同' };
  const known = String(parameter(name)?.default ?? '');
  return known && !qualifier
    ? { en: `default ${known}`, zh: `默认 ${known}` }
    : { en: 'not set', zh: '未设置' };
}

/** The rule that `NameWarning` already reports. */
const UNKNOWN_NAME = 'V-FIL-07';

/** One value: its name or nodes, its field, its buttons, and what is wrong with it. */
export function Line(props: Props): ReactNode {
  const { line, id, aboutId, marks, isMain = false } = props;
  const { key, name, value, row } = line;
  const t = useT();
  const problemId = useId();
  const { aliases, derived, lockedNote, unfinished, onEdit } = useEditor();
  const known = parameter(name);
  const locked = derived.includes(name) ? lockedNote?.(name) : undefined;
  const editable = line.editable && !locked;
  const problem = known && value !== undefined ? checkValue(known, value) : undefined;
  const isRepeat = ({ finding: { rule, severity } }: SettingMark): boolean =>
    rule === 'V-VAL-01' || (rule === UNKNOWN_NAME && severity !== 'error');
  const messages = problem?.certain ? [] : fieldMessages(marks.filter((mark) => !isRepeat(mark)));
  const hasProblem = problem !== undefined || messages.length > 0;
  const set = (next: string | undefined): void => onEdit(line.set(next));
  return (
    <div
      className={cx('group/line', line.changed && 'bg-starting-ground/40 shadow-[inset_2px_0_var(--accent)]')}
    >
      <div className="grid @2xl:grid-cols-[minmax(0,1fr)_13rem_11.25rem] @4xl:grid-cols-[minmax(0,1fr)_18rem_11.25rem] @md:grid-cols-[minmax(0,1fr)_11.25rem] grid-cols-1 items-start gap-x-3 gap-y-0.5 px-4 py-1.5">
        <div className="@max-2xl:col-span-full flex min-h-7 flex-wrap items-center gap-x-2">
          {isMain ? null : <CornerDownRight aria-hidden className="ml-1 size-3.5 shrink-0 text-muted" />}
          <span className={cx('wrap-anywhere font-mono', isMain && 'font-semibold')}>
            {isMain ? name : line.qualifier || t({ en: 'all nodes', zh: '全部节点' })}
          </span>
          {isMain && locked ? <Lock aria-hidden className="size-3 text-muted" /> : null}
          {row && aliases ? <AppliesTo row={row} total={aliases.length} /> : null}
          {isMain && messages.length === 0 ? <NameWarning name={name} /> : null}
          {line.changed && !line.differs ? <Change line={line} /> : null}
        </div>
        <div data-value-of={key}>
          <ParameterInput
            parameter={known}
            secret={isSecret(name)}
            value={value}
            required={!isMain && aliases !== undefined}
            placeholder={t(placeholderOf(line))}
            disabled={!editable}
            label={aliases ? t({ en: `Value of ${key}`, zh: `${key} 的取值` }) : key}
            invalid={problem?.certain || messages.some(({ isError }) => isError)}
            describedBy={hasProblem ? problemId : aboutId}
            onChange={set}
          />
        </div>
        {/* Each button has its own column, so that none moves when another appears. */}
        <div className="grid grid-cols-[repeat(4,1.625rem)_4.75rem] items-center *:row-start-1 [&>button]:justify-center [&>button]:px-0">
          {editable ? <Buttons {...props} /> : null}
        </div>
        {isMain ? <About id={aboutId} line={line} locked={locked} /> : null}
        {hasProblem ? (
          <div id={problemId} className="col-span-full flex flex-col gap-0.5 pt-0.5">
            {problem ? <Problem problem={problem} onUse={editable ? set : undefined} /> : null}
            {messages.map(({ text, isError }) => (
              <Problem key={text.en} problem={{ text, certain: isError }} />
            ))}
          </div>
        ) : null}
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

/** The saved value of an edited line. */
function Change({ line: { key, saved } }: { line: EditorLine }): ReactNode {
  const t = useT();
  if (!saved) return null;
  const value = shownValue(saved.name, saved.value ?? '');
  const before = saved.key === key ? value : `${saved.key}=${value}`;
  const text =
    saved.value === undefined ? { en: 'new', zh: '新增' } : { en: `was ${before}`, zh: `原值：${before}` };
  return <span className="wrap-anywhere text-xs">{t(text)}</span>;
}

const whenInUse =
  'group-focus-within/line:opacity-100 group-hover/line:opacity-100 [@media(hover:hover)]:opacity-0';

function Buttons({ line, id, onOverride }: Props): ReactNode {
  const { key, qualifier, name, saved } = line;
  const t = useT();
  const { targets, unfinished, action, onEdit, goTo } = useEditor();
  const button = (icon: LucideIcon, label: Text, onClick: () => void, className: string): ReactNode => (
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
      {line.changed && button(Undo2, { en: `Undo ${key}`, zh: `撤销 ${key}` }, undo, 'col-start-1')}
      {line.row &&
        button(
          Pencil,
          { en: `Change the nodes or name of ${key}`, zh: `修改 ${key} 的适用节点或名称` },
          rename,
          `col-start-2 ${whenInUse}`,
        )}
      {(line.value !== undefined || line.differs) &&
        button(Trash2, { en: `Remove ${key}`, zh: `移除 ${key}` }, remove, `col-start-3 ${whenInUse}`)}
      <div className="col-start-4 [&>button]:px-1.25">{action?.(line)}</div>
      {onOverride ? (
        <Button
          small
          kind="quiet"
          className="col-start-5 ml-1"
          aria-label={t({ en: `Set ${key} per node`, zh: `按节点设置 ${key}` })}
          onClick={onOverride}
        >
          <span className="font-normal text-xs text-muted">{t({ en: 'Per node', zh: '按节点' })}</span>
        </Button>
      ) : null}
    </>
  );
}
