import type { Text } from '@/lib/core/text';
import type { RunStatus } from '@/lib/runs/view';
import { minuteOf } from './format-minute';
import type { EndedRun, Observed, Scene } from './types';

/** How long a run counts as recently finished. */
const NEWS_MS = 10 * 60_000;

const failed: Text = { en: 'failed', zh: '失败' };
const endings: Partial<Record<RunStatus, Text>> = {
  failed,
  interrupted: { en: 'interrupted', zh: '已中断' },
  paused: { en: 'paused', zh: '已暂停' },
};

/** Returns whether a run failed, was interrupted or waits for a decision. Only a run that Deck paused has a reason. */
export const hasStopped = ({ status, why }: EndedRun): boolean =>
  status in endings && (status !== 'paused' || why !== undefined);

export function observeFailedRun({ facts }: Scene): Observed[] {
  const run = facts.earlierFailure ?? facts.lastRun;
  if (!run) return [];
  const { title, status, at, why } = run;
  const { en, zh } = endings[status] ?? failed;
  const message = {
    en: `${title.en}: ${en}. ${why?.en ?? ''}`.trim(),
    zh: `${title.zh}：${zh}。${why?.zh ?? ''}`,
  };
  // A resumed run that stops for another reason is news.
  return [{ state: hasStopped(run) ? 'bad' : 'good', names: [message.en], message, seen: minuteOf(at) }];
}

/** Observes whether a run has just succeeded. */
export function observeEndedRun({ facts: { lastRun }, now }: Scene): Observed[] {
  if (!lastRun) return [];
  const { title, status, at, why } = lastRun;
  const isNews = status === 'succeeded' && now - at <= NEWS_MS;
  const message = {
    en: `${title.en}: done. ${why?.en ?? ''}`.trim(),
    zh: `${title.zh}：已完成。${why?.zh ?? ''}`,
  };
  return [{ state: isNews ? 'bad' : 'good', message, seen: minuteOf(at) }];
}
