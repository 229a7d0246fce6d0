import { minuteOf } from './format-minute';
import type { Observed, Rule, Scene } from './types';

const hourMs = 3_600_000;

/** Runs of a scheduled job are named after the job, followed by digits. */
const nameOf = ({ id }: { id: string }) => id.replace(/\d+$/, '') || id;

/** Observes recently failed background jobs, once per job name. */
export function observeJobs({ facts, now }: Scene, { threshold }: Rule): Observed[] {
  const recent = (facts.failedJobs ?? []).filter(({ at }) => now - at <= (threshold ?? 0) * hourMs);
  const last = new Map(recent.sort((a, b) => a.at - b.at).map((job) => [nameOf(job), job]));
  return [...last].map(([subject, { node, text, at, error }]) => ({
    subject,
    state: 'bad',
    message: {
      en: `Job ${text || subject} failed on ${node}. ${error}`.trim(),
      zh: `作业 ${text || subject} 在 ${node} 上执行失败。${error}`,
    },
    seen: minuteOf(at),
  }));
}
