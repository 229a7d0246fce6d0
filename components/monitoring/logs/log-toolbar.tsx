'use client';

import { CaseSensitive, RefreshCw, Search } from 'lucide-react';
import { useEffect, useState } from 'react';
import { DateField } from '@/components/form/date-field';
import { useFields } from '@/components/form/use-fields';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { controlClass } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import {
  type LogKind,
  type LogLevel,
  type LogNode,
  type LogTransport,
  logKinds,
  logLevels,
  logTransports,
  roleForLog,
} from '@/lib/monitoring/logs/types';
import { DownloadMenu } from './download-menu';
import type { LogQuery } from './log-query';
import { NodePicker } from './node-picker';
import { kindWords, levelStyles, wayWords } from './words';

interface Props {
  clusterId: string;
  userRole: RoleName;
  nodes: LogNode[];
  query: LogQuery;
  busy: boolean;
  onChange: (change: Partial<LogQuery>) => void;
  onRefresh: () => void;
}

export function LogToolbar({ clusterId, userRole, nodes, query, busy, onChange, onRefresh }: Props) {
  const t = useT();
  // A link can name a log that the user may not read. The server's refusal then says why.
  const kinds = logKinds.filter((kind) => kind === query.kind || hasRole(userRole, roleForLog(kind)));
  return (
    <div className="flex flex-col gap-2 border-line border-b p-3">
      <div className="flex flex-wrap items-center gap-2">
        <NodePicker nodes={nodes} chosen={query.nodes} onChoose={(chosen) => onChange({ nodes: chosen })} />
        <div className="w-44 max-md:grow">
          <select
            className={controlClass}
            aria-label={t({ en: 'File', zh: '文件' })}
            value={query.kind}
            onChange={(event) => onChange({ kind: event.target.value as LogKind })}
          >
            <WordOptions words={kindWords} of={kinds} />
          </select>
        </div>
        <div className="w-48 max-md:w-56 max-md:grow">
          <select
            className={controlClass}
            aria-label={t({ en: 'Source', zh: '读取方式' })}
            value={query.via}
            onChange={(event) => onChange({ via: event.target.value as LogTransport })}
          >
            <WordOptions words={wayWords} of={logTransports} />
          </select>
        </div>
        <fieldset className="flex">
          <legend className="sr-only">{t({ en: 'Order', zh: '顺序' })}</legend>
          <Mode on={!query.follow} onClick={() => onChange({ follow: false })}>
            {t({ en: 'Newest first', zh: '最新在前' })}
          </Mode>
          <Mode on={query.follow} onClick={() => onChange({ follow: true, at: '' })}>
            {t({ en: 'Follow', zh: '实时跟踪' })}
          </Mode>
        </fieldset>
        <div className="ml-auto flex items-center gap-2">
          <Button
            onClick={onRefresh}
            busy={busy}
            blocked={query.nodes.length === 0 && t({ en: 'Select nodes first.', zh: '请先选择节点。' })}
          >
            {busy ? null : <RefreshCw aria-hidden className="size-4" />}
            {t({ en: 'Refresh', zh: '刷新' })}
          </Button>
          <DownloadMenu clusterId={clusterId} query={query} />
        </div>
      </div>
      <div className="flex flex-wrap items-center gap-2">
        <Levels chosen={query.levels} onChange={(levels) => onChange({ levels })} />
        <TextSearch query={query} onChange={onChange} />
        <TimeJump query={query} onChange={onChange} />
      </div>
    </div>
  );
}

function Mode({ on, onClick, children }: { on: boolean; onClick: () => void; children: string }) {
  return (
    <Button
      kind={on ? 'primary' : 'plain'}
      aria-pressed={on}
      className="first-of-type:rounded-r-none last-of-type:rounded-l-none"
      onClick={onClick}
    >
      {children}
    </Button>
  );
}

function Levels({ chosen, onChange }: { chosen: LogLevel[]; onChange: (levels: LogLevel[]) => void }) {
  const t = useT();
  return (
    <fieldset className="flex items-center gap-1">
      <legend className="sr-only">{t({ en: 'Levels', zh: '级别' })}</legend>
      {logLevels.map((level) => (
        <button
          key={level}
          type="button"
          aria-pressed={chosen.includes(level)}
          onClick={() => onChange(toggled(chosen, level))}
          className={cx(
            'h-8 rounded border px-2 font-mono text-xs',
            levelStyles[level],
            chosen.includes(level) ? 'border-current bg-raised font-bold' : 'border-line bg-panel',
          )}
        >
          {level}
        </button>
      ))}
    </fieldset>
  );
}

type Part = Pick<Props, 'query' | 'onChange'>;

function TextSearch({ query, onChange }: Part) {
  const t = useT();
  const [text, setText] = useState(query.text);
  useEffect(() => setText(query.text), [query.text]);
  return (
    <Form className="flex items-center gap-1 max-md:w-full" onSubmit={() => onChange({ text })}>
      <div className="w-44 max-md:grow">
        <input
          type="search"
          maxLength={500}
          className={cx(controlClass, 'font-mono text-sm')}
          placeholder={t({ en: 'Text in the log', zh: '日志内容' })}
          aria-label={t({ en: 'Text in the log', zh: '日志内容' })}
          value={text}
          onChange={(event) => {
            setText(event.target.value);
            if (event.target.value === '' && query.text) onChange({ text: '' });
          }}
        />
      </div>
      <Button
        aria-pressed={query.matchCase}
        kind={query.matchCase ? 'primary' : 'plain'}
        aria-label={t({ en: 'Match case', zh: '区分大小写' })}
        title={t({ en: 'Match case', zh: '区分大小写' })}
        onClick={() => onChange({ matchCase: !query.matchCase })}
      >
        <CaseSensitive aria-hidden className="size-4" />
      </Button>
      <Button
        type="submit"
        aria-label={t({ en: 'Search', zh: '检索' })}
        title={t({ en: 'Search', zh: '检索' })}
      >
        <Search aria-hidden className="size-4" />
      </Button>
    </Form>
  );
}

const backBy = [
  { minutes: 15, text: { en: '15 min', zh: '15 分钟' } },
  { minutes: 60, text: { en: '1 h', zh: '1 小时' } },
  { minutes: 1440, text: { en: '1 d', zh: '1 天' } },
];

const onNodeClock = { en: 'Time on the node’s clock', zh: '时间（以节点所在主机时钟为准）' };

function TimeJump({ query, onChange }: Part) {
  const t = useT();
  const given = { at: /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d/.test(query.at) ? query.at.slice(0, 19) : '' };
  const form = useFields(given);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the field follows the address
  useEffect(() => form.reset(), [query.at]);
  const { at } = form.values;
  return (
    <Form
      form={form}
      className="flex flex-wrap items-start gap-1"
      onSubmit={() => onChange({ at, follow: false })}
    >
      {backBy.map(({ minutes, text }) => (
        <Button
          key={minutes}
          title={t({ en: `Go back ${text.en}`, zh: `回到 ${text.zh}前` })}
          onClick={() =>
            onChange({ at: new Date(Date.now() - minutes * 60_000).toISOString(), follow: false })
          }
        >
          {t(text)}
        </Button>
      ))}
      <DateField
        kind="moment"
        className="w-52 gap-0! max-md:w-64 max-md:grow"
        label={<span className="sr-only">{t(onNodeClock)}</span>}
        title={t(onNodeClock)}
        {...form.field('at')}
      />
      <Button type="submit" blocked={!at && t({ en: 'Enter a time first.', zh: '请先输入时间。' })}>
        {t({ en: 'Go to time', zh: '跳转' })}
      </Button>
      {query.at ? (
        <Button kind="quiet" onClick={() => onChange({ at: '' })}>
          {t({ en: 'Newest', zh: '回到最新' })}
        </Button>
      ) : null}
    </Form>
  );
}
