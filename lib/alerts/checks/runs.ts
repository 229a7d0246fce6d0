import { joinTexts, type Text } from '@/lib/core/text';
import type { RunStatus } from '@/lib/runs/view';
import { isAlive } from '@/lib/state/faults';
import type { ClusterState } from '@/lib/state/types';
import { fewNodes } from '@/lib/state/wording';
import { type EndedRun, hasStopped } from '../observe/types';
import { type Checks, type Observed, type Scene, standard } from './check';
import { details, follows } from './links';
import { minuteOf } from './results';

/** How long a run counts as recently finished. */
const NEWS_MS = 10 * 60_000;

const failed: Text = { en: 'failed', zh: '失败' };
const endings: Partial<Record<RunStatus, Text>> = {
  failed,
  interrupted: { en: 'interrupted', zh: '已中断' },
  paused: { en: 'paused', zh: '已暂停' },
};

function nodesLeftDown({ unfinished, nodes }: ClusterState, { id }: EndedRun): Text | undefined {
  const out = unfinished.find(({ run }) => run && run.id === id)?.run?.out ?? [];
  const down = nodes.filter((node) => out.includes(node.alias) && !isAlive(node));
  if (down.length === 0) return undefined;
  const { en, zh } = fewNodes(down);
  return { en: `A run has left ${en} stopped.`, zh: `任务中止后，${zh} 仍处于停止状态。` };
}

export const runChecks = {
  'run-failed': {
    name: { en: 'Run failed', zh: '任务失败' },
    explanation: {
      en: 'An operation on a cluster, such as a restart, failed, was interrupted or was paused by Deck. The alert clears when its work is finished, undone or abandoned. A separate alert rule covers scheduled backups.',
      zh: '集群的任务（如重启）失败、被中断或被 Deck 暂停。任务完成、撤销或放弃后告警解除。定时备份由单独的告警规则监控。',
    },
    remedy: {
      en: 'Open the run to see why it stopped and how to continue.',
      zh: '请打开该任务，查看失败原因和后续操作。',
    },
    standard: standard('warning', 0, 0),
    nature: 'past',
    source: 'runs',
    page: 'runs',
    advice: 'if-explained',
    causes: [follows(['incident unfinished']), details(['upgrade-unfinished'])],
    judge({ facts, state }: Scene): Observed[] {
      const run = facts.earlierFailure ?? facts.lastRun;
      if (!run) return [];
      const { title, status, at, why } = run;
      const { en, zh } = endings[status] ?? failed;
      const message = {
        en: `${title.en}: ${en}. ${why?.en ?? ''}`.trim(),
        zh: `${title.zh}：${zh}。${why?.zh ?? ''}`,
      };
      const down = nodesLeftDown(state, run);
      // A resumed run that stops for another reason is news.
      const names = [message.en];
      return [
        {
          state: hasStopped(run) ? 'bad' : 'good',
          names,
          message: down ? joinTexts(down, message) : message,
          seen: minuteOf(at),
        },
      ];
    },
  },
  'run-ended': {
    name: { en: 'Run finished', zh: '任务完成' },
    explanation: {
      en: 'Turn on this rule to be notified when an operation, such as a restart, finishes successfully. The alert clears after ten minutes.',
      zh: '启用本规则后，任务（如重启）成功完成时会发送通知。告警在十分钟后解除。',
    },
    remedy: { en: 'Nothing to do.', zh: '无需处理。' },
    standard: { ...standard('info', 0, 0), enabled: false },
    nature: 'past',
    page: 'runs',
    judge({ facts: { lastRun }, now }: Scene): Observed[] {
      if (!lastRun) return [];
      const { title, status, at, why } = lastRun;
      const isNews = status === 'succeeded' && now - at <= NEWS_MS;
      const message = {
        en: `${title.en}: done. ${why?.en ?? ''}`.trim(),
        zh: `${title.zh}：已完成。${why?.zh ?? ''}`,
      };
      return [{ state: isNews ? 'bad' : 'good', message, seen: minuteOf(at) }];
    },
  },
} satisfies Checks;
