'use client';

import { OperationButton } from '@/components/operations/review/operation-button';
import { Badge, type Tone } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { CHECKS, type CheckResult, checks, type Rehearsal } from '@/lib/cluster/compatibility/rehearsal';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';

/** In the order in which rows are listed. */
const states: Record<CheckResult['state'], [Tone, Text]> = {
  failed: ['failed', { en: 'failed', zh: '未通过' }],
  unavailable: ['stopped', { en: 'not rehearsed', zh: '未预演' }],
  passed: ['running', { en: 'passed', zh: '已通过' }],
};
const heads = [
  { en: 'Check', zh: '检查项' },
  { en: 'Engines', zh: '存储引擎' },
  { en: 'Result', zh: '结果' },
  { en: 'Reason', zh: '原因' },
];

/** Engines that passed a check share one row. */
function rowsOf(results: CheckResult[]): CheckResult[] {
  const passed = CHECKS.flatMap((check): CheckResult[] => {
    const own = results.filter((each) => each.check === check && each.state === 'passed');
    return own.length > 0
      ? [{ check, state: 'passed', engine: own.map(({ engine }) => engine).join(', ') }]
      : [];
  });
  const others = (state: string) =>
    CHECKS.flatMap((check) => results.filter((each) => each.check === check && each.state === state));
  return [...others('failed'), ...others('unavailable'), ...passed];
}

function Seen({ seen }: { seen: string | undefined }) {
  return seen ? <p className="whitespace-pre-wrap break-all font-mono text-sm text-muted">{seen}</p> : null;
}

function verdictOf(result: Rehearsal['result']): Text {
  if (!result) return { en: 'No rehearsal has finished yet', zh: '尚未完成过预演' };
  const { version } = result;
  const failed = result.checks.filter(({ state }) => state === 'failed').length;
  return failed > 0
    ? { en: `${counted(failed, 'check')} failed on ${version}`, zh: `${version} 上有 ${failed} 项检查未通过` }
    : { en: `No check failed on ${version}`, zh: `${version} 上没有未通过的检查项` };
}

type Props = Omit<Rehearsal, 'scratch'> & { clusterId: string; mayRehearse: boolean };

/** The result of the last rehearsal, with the button to repeat it. */
export function RehearsalPanel({ clusterId, result, incomplete, mayRehearse }: Props) {
  const t = useT();
  const title = t({ en: 'Backup rehearsal', zh: '备份预演' });
  const actions = mayRehearse ? (
    <OperationButton
      label={{ en: 'Rehearse…', zh: '预演…' }}
      kind="rehearse"
      input={{ clusterId }}
      title={{ en: 'Rehearse backup and restore?', zh: '预演备份与恢复？' }}
      verb={{ en: 'Rehearse', zh: '预演' }}
    />
  ) : null;
  return (
    <Panel title={title} actions={actions}>
      {incomplete ? (
        <div className="px-4 py-3">
          <Notice kind="warning">
            {t({
              en: `The last rehearsal could not run. ${incomplete.reason.text.en}`,
              zh: `上次预演未能执行。${incomplete.reason.text.zh}`,
            })}
          </Notice>
        </div>
      ) : null}
      <FoldRow title={t(verdictOf(result))} hint={result && <Time at={result.at} />}>
        <div className="flex flex-col gap-2 px-4 py-3">
          <p className="text-muted">
            {t({
              en: 'Before the first table backup, restore or drill on each server version, Deck backs up and restores small scratch databases and compares their values. A failed check disables the restores that it affects.',
              zh: '在每个服务器版本上首次执行库表备份、恢复或演练之前，Deck 会备份并恢复小型临时库，核对其中的数据。检查项未通过时，受其影响的恢复方式将被停用。',
            })}
          </p>
          <Seen seen={incomplete?.reason.seen} />
        </div>
        {result?.checks.length ? (
          <Table label={title} heads={heads.map((head) => t(head))}>
            {rowsOf(result.checks).map(({ check, engine, state, reason }) => {
              const disabled = checks[check].disables(engine);
              return (
                <tr key={`${check} ${engine}`}>
                  <Td>{t(checks[check].title)}</Td>
                  <Td>{engine}</Td>
                  <Td>
                    <Badge tone={states[state][0]}>{t(states[state][1])}</Badge>
                  </Td>
                  <Td>
                    {state === 'failed' ? (
                      <p className="font-medium">
                        {t({ en: `Disabled: ${disabled.en}.`, zh: `已停用：${disabled.zh}。` })}
                      </p>
                    ) : null}
                    {reason ? <p>{t(reason.text)}</p> : null}
                    <Seen seen={reason?.seen} />
                  </Td>
                </tr>
              );
            })}
          </Table>
        ) : null}
      </FoldRow>
    </Panel>
  );
}
