import { groupBy } from '@/lib/core/group-by';
import { jobFamily, jobName } from '@/lib/monitoring/streams/jobs';
import { minuteOf } from './format-minute';
import { allClear, listing } from './listing';
import type { FailedJob, Observed, Rule, Scene } from './types';

const hourMs = 3_600_000;
const SHOWN = 5;

const nameOf = (job: FailedJob): string => `${jobName(job)} (${job.node})`;

/** Observes recently failed background jobs. Jobs that differ only in their number or node share an alert. */
export function observeJobs({ facts, now }: Scene, { threshold }: Rule): Observed[] {
  const recent = (facts.failedJobs ?? []).filter(({ at }) => now - at <= (threshold ?? 0) * hourMs);
  recent.sort((a, b) => a.at - b.at);
  return [...groupBy(recent, jobFamily)].map(([subject, jobs]) => {
    const last = jobs.at(-1) as FailedJob;
    const { node, text, at, error } = last;
    const names = [...new Set(jobs.map(nameOf))];
    const others = names.filter((name) => name !== nameOf(last));
    const also =
      others.slice(0, SHOWN).join(', ') + (others.length > SHOWN ? ` (+${others.length - SHOWN})` : '');
    return {
      subject,
      state: 'bad',
      names,
      message: {
        en: `Job ${text || subject} failed on ${node}. ${error}${also && ` Also failed: ${also}.`}`.trim(),
        zh: `作业 ${text || subject} 在 ${node} 上执行失败。${error}${also && ` 同样失败的还有：${also}。`}`,
      },
      seen: minuteOf(at),
    };
  });
}

/** Observes each node's scheduled jobs that have no run for their latest due time. */
export function* observeMissedJobs({ facts, now, tracked }: Scene, { threshold }: Rule): Iterable<Observed> {
  for (const { alias: subject, remembered } of facts.streams?.nodes.values() ?? []) {
    const jobs = remembered.schedules.filter(
      ({ missed }) => missed && now - missed.at <= (threshold ?? 0) * hourMs,
    );
    const due = jobs[0]?.missed?.due;
    if (due !== undefined)
      yield listing(
        subject,
        jobs.map(({ id }) => id),
        `${jobs[0]?.id}: ${new Date(due).toISOString().slice(0, 16).replace('T', ' ')}`,
        (list) => ({
          en: `${subject} has no record of the last due run of ${list.en}.`,
          zh: `${subject} 上的定时作业 ${list.zh} 已到执行时间，但没有执行记录。`,
        }),
      );
    else if (tracked?.has(subject) ?? true) yield allClear(subject);
  }
}
