'use client';

import { DateField } from '@/components/form/date-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { fieldValue } from '@/components/operations/review/start-terms';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, FieldGroup, SelectField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { toggled } from '@/components/ui/toggled';
import { formatBytes } from '@/lib/core/format/units';
import { instantsOf } from '@/lib/core/format/wall-time';
import { useT, useZone } from '@/lib/core/i18n/client';
import { isoDate } from '@/lib/core/input/typed-date';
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
}

export function BundleForm({ clusterId, aliases, node, state }: Props) {
  const t = useT();
  const zone = useZone();
  const instants = (value: string) =>
    isoDate(value, 'moment') ? instantsOf(Date.parse(`${value}Z`), zone) : undefined;
  const form = useRequestForm('collectSupportBundle', {
    values: {
      aliases: node ? [node] : aliases.length > limits.nodes ? [] : aliases,
      minutes: 60,
      from: fieldValue(Date.now() - 3_600_000, zone),
      to: fieldValue(Date.now(), zone),
      jobLogs: false,
    },
    input({ minutes, from, to, ...rest }) {
      // A time that cannot be read is refused by its own field.
      const custom = { from: instants(from)?.first ?? 0, to: instants(to)?.last ?? 0 };
      return { ...rest, clusterId, range: minutes === CUSTOM ? custom : { minutes } };
    },
  });
  const { aliases: chosen, minutes } = form.values;
  return (
    <Panel title={t({ en: 'Support bundle', zh: '诊断包' })}>
      <Form form={form} className="flex flex-col gap-3 p-4">
        <p className="max-w-3xl text-muted">
          {t({
            en: 'One zip file for DolphinDB’s support, with logs, configuration, host facts, runs, health, compatibility and stack traces. It also works while DolphinDB is down. Deck removes secrets and sends nothing anywhere.',
            zh: '将日志、配置、主机信息、任务、健康状况、兼容性报告和堆栈打包成一个 zip 文件，供 DolphinDB 技术支持分析。DolphinDB 停止时也可收集。Deck 会对内容脱敏，且不会向外发送。',
          })}
        </p>
        {aliases.length > 1 ? (
          <FieldGroup
            {...form.group('aliases')}
            label={{ en: 'Nodes', zh: '节点' }}
            className="flex max-h-40 flex-wrap gap-x-5 gap-y-1 overflow-y-auto"
          >
            <CheckboxField
              label={{ en: 'All', zh: '全部' }}
              checked={chosen.length === aliases.length}
              onChange={(all) => form.set({ aliases: all ? aliases : [] })}
            />
            {aliases.map((alias) => (
              <CheckboxField
                key={alias}
                label={alias}
                checked={chosen.includes(alias)}
                onChange={() => form.set({ aliases: toggled(chosen, alias) })}
              />
            ))}
          </FieldGroup>
        ) : null}
        <div className="flex flex-wrap gap-3">
          <SelectField
            label={{ en: 'Time range', zh: '时间范围' }}
            {...form.field('minutes')}
            onChange={(e) => form.set({ minutes: Number(e.target.value) })}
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
                required
                {...form.field('from', 'range')}
                label={{ en: `From (${zone})`, zh: `开始（${zone}）` }}
              />
              <DateField
                kind="moment"
                required
                {...form.field('to', 'range.to')}
                label={{ en: `To (${zone})`, zh: `结束（${zone}）` }}
              />
            </>
          ) : null}
        </div>
        <CheckboxField {...form.box('jobLogs')}>
          {t({
            en: 'Include job logs, which contain users’ queries',
            zh: '包含作业日志（其中有用户的查询语句）',
          })}
        </CheckboxField>
        <ErrorNotice error={form.error} />
        <div className="flex flex-wrap items-center gap-3">
          <Button
            type="submit"
            kind={state === 'ready' ? 'plain' : 'primary'}
            busy={form.busy || state === 'collecting'}
          >
            {t(state === 'ready' ? { en: 'Collect again', zh: '重新收集' } : { en: 'Collect', zh: '收集' })}
          </Button>
          <span className="text-sm text-muted">
            {t({
              en: `At most ${formatBytes(limits.logBytes)} per log and ${formatBytes(limits.allLogsBytes)} for all logs. The newest entries are kept.`,
              zh: `单个日志最多 ${formatBytes(limits.logBytes)}，合计最多 ${formatBytes(limits.allLogsBytes)}，超出时保留最新内容。`,
            })}
          </span>
        </div>
      </Form>
    </Panel>
  );
}
