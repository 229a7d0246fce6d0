'use client';

import type { ReactNode } from 'react';
import { useRequest } from '@/components/form/use-request';
import { Pending } from '@/components/operations/configure/pending';
import { Dialog } from '@/components/ui/dialog';
import { useT } from '@/lib/core/i18n/client';
import { joinTexts, type Text } from '@/lib/core/text';
import type { JobOutput, OfSchedule } from '@/lib/workspace/jobs/output-types';

function about({ run }: JobOutput, node: string): Text {
  if (!run)
    return {
      en: `This job has not run since ${node} started. The output of earlier runs is in the .msg files of the node’s batchJobDir, which is batchJobs in its home directory by default.`,
      zh: `${node} 启动后该作业尚未运行。此前各次运行的输出保存在该节点 batchJobDir 下的 .msg 文件中，默认位于主目录的 batchJobs 文件夹。`,
    };
  const state = run.isFinished
    ? { en: `Run ${run.id} on ${node} has ended.`, zh: `${node} 上的 ${run.id} 已结束。` }
    : { en: `Run ${run.id} on ${node} has not ended yet.`, zh: `${node} 上的 ${run.id} 尚未结束。` };
  if (run.isCut)
    return joinTexts(state, {
      en: `This is only the end of its output. All of it is in ${run.id}.msg in the node’s batchJobDir.`,
      zh: `此处仅显示输出的末尾，完整内容见该节点 batchJobDir 下的 ${run.id}.msg。`,
    });
  return run.output ? state : joinTexts(state, { en: 'It has printed nothing.', zh: '没有任何输出。' });
}

interface Props {
  clusterId: string;
  job: OfSchedule;
  onClose: () => void;
}

/** What a scheduled job printed in its last run. Opens on mount. */
export function OutputDialog({ clusterId, job: { node, id }, onClose }: Props): ReactNode {
  const t = useT();
  const { data, error } = useRequest('getJobOutput', { clusterId, node, id }, { gcTime: 0, retry: false });
  return (
    <Dialog open wide onClose={onClose} title={t({ en: `Last output of ${id}`, zh: `${id} 最近一次的输出` })}>
      {data ? <p className="wrap-anywhere">{t(about(data, node))}</p> : <Pending error={error} />}
      {data?.run?.output ? (
        <pre className="wrap-anywhere mt-2 whitespace-pre-wrap rounded bg-raised p-2 font-mono text-xs">
          {data.run.output}
        </pre>
      ) : null}
    </Dialog>
  );
}
