'use client';

import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Progress } from '@/components/ui/progress';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Workload } from '@/lib/workspace/workload/types';
import { figure, headline, totalsWords } from '@/lib/workspace/workload/view/headline';
import type { GroupContext } from './group-details';
import type { WorkloadState } from './use-workload';

function emptyWords({ nodes }: Workload): Text {
  return nodes.some(({ source }) => source !== 'none')
    ? { en: 'No queries were found in this period.', zh: '该时间段内未找到查询。' }
    : { en: 'Deck could not read the queries of any node.', zh: 'Deck 未能读取任何节点的查询记录。' };
}

function factsOf({ totals, before, hidden, nodes }: Workload): Text[] {
  const facts: Text[] = [];
  if (totals.count > 0) {
    const now = totalsWords(totals);
    const then = before && totalsWords(before);
    facts.push(
      { en: `${now.en}.`, zh: `${now.zh}。` },
      then
        ? { en: `The period before: ${then.en}.`, zh: `上一时间段：${then.zh}。` }
        : {
            en: 'The records are too incomplete to compare with the period before.',
            zh: '记录不完整，无法与上一时间段对比。',
          },
    );
  } else if (nodes.some(({ source }) => source !== 'none'))
    facts.push({ en: 'Try a longer period.', zh: '可尝试更长的时间段。' });
  if (hidden > 0)
    facts.push({
      en: `${figure(hidden)} of Deck’s own queries ${hidden === 1 ? 'is' : 'are'} left out.`,
      zh: `已排除 Deck 自身的 ${figure(hidden)} 次查询。`,
    });
  return facts;
}

function sentencesOf(reading: WorkloadState, by: GroupContext['by']): [Text | undefined, Text[]] {
  if (reading.type === 'result')
    return [headline(reading.workload, by) ?? emptyWords(reading.workload), factsOf(reading.workload)];
  if (reading.type === 'progress') return [{ en: 'Reading the job logs…', zh: '正在读取作业日志…' }, []];
  if (reading.type === 'failed') return [undefined, []];
  return [
    { en: 'You cancelled the reading.', zh: '已取消读取。' },
    [{ en: 'A shorter period is read faster.', zh: '时间段越短，读取越快。' }],
  ];
}

interface Props extends Pick<GroupContext, 'by'> {
  reading: WorkloadState;
  cancel: () => void;
  retry: () => void;
}

/** What stands out in the period, or how far the reading has got. */
export function Answer({ reading, by, cancel, retry }: Props): ReactNode {
  const t = useT();
  const [main, facts] = sentencesOf(reading, by);
  const progress = reading.type === 'progress' ? reading : undefined;
  return (
    // Its height is the same in every state, so that the charts below stay under the pointer.
    <div className="flex min-h-12 items-center gap-3">
      <div className="wrap-anywhere min-w-0 flex-1">
        <div aria-live="polite">
          {main ? <p className="font-semibold text-base">{t(main)}</p> : null}
          <p className="text-sm text-muted">{facts.map(t).join(' ')}</p>
        </div>
        {progress ? (
          <div className="flex h-5 items-center gap-3 whitespace-nowrap text-sm text-muted tabular-nums">
            <Progress
              value={progress.readBytes}
              max={progress.totalBytes}
              label={t({ en: 'Job logs read', zh: '作业日志读取进度' })}
            />
            {progress.totalBytes > 0 &&
              `${formatBytes(progress.readBytes)} / ${formatBytes(progress.totalBytes)}`}
          </div>
        ) : null}
        {reading.type === 'failed' ? <ErrorNotice error={reading.error} /> : null}
      </div>
      {reading.type === 'result' ? null : (
        <Button onClick={progress ? cancel : retry}>
          {t(progress ? { en: 'Cancel', zh: '取消' } : { en: 'Try again', zh: '重试' })}
        </Button>
      )}
    </div>
  );
}
