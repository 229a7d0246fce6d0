import { minuteOf } from './format-minute';
import type { Observed, Scene } from './types';

/** How long a run counts as recently finished. */
const NEWS_MS = 10 * 60_000;

/** Observes whether the cluster's latest run failed or was interrupted. */
export function observeFailedRun({ facts: { lastRun } }: Scene): Observed[] {
  if (!lastRun) return [];
  const { title, status, at, why } = lastRun;
  const interrupted = status === 'interrupted';
  const bad = status === 'failed' || interrupted;
  const message = {
    en: `${title.en}: ${interrupted ? 'interrupted' : 'failed'}. ${why?.en ?? ''}`.trim(),
    zh: `${title.zh}：${interrupted ? '已中断' : '失败'}。${why?.zh ?? ''}`,
  };
  return [{ state: bad ? 'bad' : 'good', message, seen: minuteOf(at) }];
}

/** Observes whether a run has just succeeded. */
export function observeEndedRun({ facts: { lastRun }, now }: Scene): Observed[] {
  if (!lastRun) return [];
  const { title, status, at } = lastRun;
  const isNews = status === 'succeeded' && now - at <= NEWS_MS;
  const message = { en: `${title.en}: done.`, zh: `${title.zh}：已完成。` };
  return [{ state: isNews ? 'bad' : 'good', message, seen: minuteOf(at) }];
}
