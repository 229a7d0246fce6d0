'use client';

import { useState } from 'react';
import { DateField } from '@/components/form/date-field';
import { useAction } from '@/components/form/use-action';
import { fieldValue } from '@/components/operations/review/start-terms';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, SelectField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { toggled } from '@/components/ui/toggled';
import { formatBytes } from '@/lib/core/format/units';
import { instantsOf } from '@/lib/core/format/wall-time';
import { useT, useZone } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type BundleView, limits } from '@/lib/health/support/types';

const CUSTOM = 0;
const ranges: [number, Text][] = [
  [60, { en: 'Last hour', zh: '最近 1 小时' }],
  [360, { en: 'Last 6 hours', zh: '最近 6 小时' }],
  [1440, { en: 'Last 24 hours', zh: '最近 24 小时' }],
  [10_080, { en: 'Last 7 days', zh: '最近 7 天' }],
  [CUSTOM, { en: 'Custom', zh: '自定义' }],
];

interface Props {
  clusterId: string;
  aliases: string[];
  node: string | undefined;
  state: BundleView['state'] | undefined;
  onChange: () => unknown;
}

export function BundleForm({ clusterId, aliases, node, state, onChange }: Props) {
  const t = useT();
  const zone = useZone();
  const [chosen, setChosen] = useState(node ? [node] : aliases.length > limits.nodes ? [] : aliases);
  const [minutes, setMinutes] = useState(60);
  const [from, setFrom] = useState(() => fieldValue(Date.now() - 3_600_000, zone));
  const [to, setTo] = useState(() => fieldValue(Date.now(), zone));
  const [jobLogs, setJobLogs] = useState(false);
  const { run, busy, error } = useAction('collectSupportBundle', { done: onChange });
  const instants = (value: string) => instantsOf(Date.parse(`${value}Z`), zone);
  const submit = () => {
    const range = minutes === CUSTOM ? { from: instants(from).first, to: instants(to).last } : { minutes };
    run({ clusterId, aliases: chosen, range, jobLogs });
  };
  const blocked =
    ((chosen.length === 0 || chosen.length > limits.nodes) &&
      t({ en: `Select 1 to ${limits.nodes} nodes.`, zh: `请选择 1 至 ${limits.nodes} 个节点。` })) ||
    (minutes === CUSTOM &&
      !(Date.parse(`${from}Z`) < Date.parse(`${to}Z`)) &&
      t({ en: 'Enter a start and a later end.', zh: '请填写起止时间，且结束时间须晚于开始时间。' }));
  return (
    <Panel title={t({ en: 'Support bundle', zh: '诊断包' })}>
      <Form className="flex flex-col gap-3 p-4" onSubmit={submit}>
        <p className="max-w-3xl text-muted">
          {t({
            en: 'One zip file for DolphinDB’s support, with logs, configuration, host facts, runs, health, compatibility and stack traces. It also works while DolphinDB is down. Deck removes secrets and sends nothing anywhere.',
            zh: '将日志、配置、主机信息、任务、健康状况、兼容性报告和堆栈打包成一个 zip 文件，供 DolphinDB 技术支持分析。DolphinDB 停止时也可收集。Deck 会对内容脱敏，且不会向外发送。',
          })}
        </p>
        {aliases.length > 1 ? (
          <fieldset>
            <legend className="mb-1 font-medium">{t({ en: 'Nodes', zh: '节点' })}</legend>
            <div className="flex max-h-40 flex-wrap gap-x-5 gap-y-1 overflow-y-auto">
              <CheckboxField
                checked={chosen.length === aliases.length}
                onChange={(all) => setChosen(all ? aliases : [])}
              >
                {t({ en: 'All', zh: '全部' })}
              </CheckboxField>
              {aliases.map((alias) => (
                <CheckboxField
                  key={alias}
                  checked={chosen.includes(alias)}
                  onChange={() => setChosen(toggled(chosen, alias))}
                >
                  {alias}
                </CheckboxField>
              ))}
            </div>
          </fieldset>
        ) : null}
        <div className="flex flex-wrap gap-3">
          <SelectField
            label={t({ en: 'Time range', zh: '时间范围' })}
            value={minutes}
            onChange={(e) => setMinutes(Number(e.target.value))}
          >
            {ranges.map(([value, name]) => (
              <option key={value} value={value}>
                {t(name)}
              </option>
            ))}
          </SelectField>
          {minutes === CUSTOM ? (
            <>
              <DateField
                kind="moment"
                field="range"
                label={t({ en: `From (${zone})`, zh: `开始（${zone}）` })}
                value={from}
                onChange={setFrom}
              />
              <DateField
                kind="moment"
                field="range.to"
                label={t({ en: `To (${zone})`, zh: `结束（${zone}）` })}
                value={to}
                onChange={setTo}
              />
            </>
          ) : null}
        </div>
        <CheckboxField checked={jobLogs} onChange={setJobLogs}>
          {t({
            en: 'Include job logs, which contain users’ queries',
            zh: '包含作业日志（其中有用户的查询语句）',
          })}
        </CheckboxField>
        {error ? <ErrorNotice error={error} /> : null}
        <div className="flex flex-wrap items-center gap-3">
          <Button
            type="submit"
            kind={state === 'ready' ? 'plain' : 'primary'}
            busy={busy || state === 'collecting'}
            blocked={blocked}
          >
            {t(state === 'ready' ? { en: 'Collect again', zh: '重新收集' } : { en: 'Collect', zh: '收集' })}
          </Button>
          <span className="text-sm text-muted">
            {blocked ||
              t({
                en: `At most ${formatBytes(limits.logBytes)} per log and ${formatBytes(limits.allLogsBytes)} for all logs. The newest entries are kept.`,
                zh: `单个日志最多 ${formatBytes(limits.logBytes)}，合计最多 ${formatBytes(limits.allLogsBytes)}，超出时保留最新内容。`,
              })}
          </span>
        </div>
      </Form>
    </Panel>
  );
}
