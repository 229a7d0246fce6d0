import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import type { Remedy } from '@/lib/core/text';
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import { dueTimes, type ScheduledJob } from '@/lib/protocols/dolphindb/scheduled-jobs';
import { unsupported } from './outcome';
import type { InspectedFinding, NodeName } from './types';

const DAY_MS = 86_400_000;
const WARN_DAYS = 14;
/** How long an ended schedule is reported after the first run that it leaves out. */
const REMIND_DAYS = 7;
/** Every schedule is due within this time, even one for the 31st of a month. */
const LONGEST_GAP_MS = 63 * DAY_MS;

export interface NodeSchedules extends NodeName {
  now: WallTime;
  /** Undefined if the server cannot list them. */
  jobs: ScheduledJob[] | undefined;
}

const dayOf = (time: WallTime): number => Math.floor(time / DAY_MS);

/** `scheduleJob` requires an end date, so a job for one occasion has one too. */
function isOneOff(job: ScheduledJob, end: WallTime): boolean {
  return new Set(dueTimes(job, end - 2 * LONGEST_GAP_MS, end + DAY_MS).map(dayOf)).size <= 1;
}

/** The server appends a date or a counter to the id of a job that is scheduled again. */
function continues(next: ScheduledJob, job: ScheduledJob, leftOut: WallTime): boolean {
  const stem = ({ id }: ScheduledJob): string => id.replace(/(?<=.)(20\d\d[01]\d[0-3]\d(\d{3})?)$/, '');
  const isSame =
    stem(next) === stem(job) || (next.id.startsWith(job.id) && /^\d{3}$/.test(next.id.slice(job.id.length)));
  const day = dayOf(leftOut) * DAY_MS;
  return isSame && next.description === job.description && dueTimes(next, day, day + DAY_MS).length > 0;
}

const remedy: Remedy = {
  en: 'If you still need the job, sign in to this node as its owner, remove it with deleteScheduledJob, and create it again with scheduleJob and a later endDate. DolphinDB cannot list a job’s function, so find its script first. If the job is meant to end, accept the risk.',
  zh: '如果仍需要该作业，请以其创建者的身份登录该节点，用 deleteScheduledJob 删除后，再用 scheduleJob 以更晚的 endDate 重新创建。DolphinDB 无法列出作业的函数定义，请先找到原脚本。如果该作业本应到期，请接受此风险。',
};

/** Reports recurring jobs that end soon or have just ended, by the node's own date. */
export function scheduleEndFindings({ alias, host, now, jobs }: NodeSchedules): InspectedFinding[] {
  if (!jobs)
    return unsupported('getScheduledJobs', { en: 'scheduled jobs', zh: '定时作业列表' }, [{ alias, host }]);
  return jobs.flatMap((job): InspectedFinding[] => {
    const end = job.endDate;
    if (end === undefined || dayOf(end) - dayOf(now) > WARN_DAYS || isOneOff(job, end)) return [];
    const [leftOut] = dueTimes({ ...job, endDate: undefined }, end + DAY_MS, end + DAY_MS + LONGEST_GAP_MS);
    if (leftOut === undefined || dayOf(now) - dayOf(leftOut) >= REMIND_DAYS) return [];
    if (jobs.some((next) => continues(next, job, leftOut))) return [];
    const date = new Date(end).toISOString().slice(0, 10);
    const name = show(job.id);
    const message =
      dayOf(now) > dayOf(end)
        ? {
            en: `The scheduled job ${name} ended on ${date}, and no longer runs.`,
            zh: `定时作业 ${name} 已于 ${date} 到期，不再执行。`,
          }
        : { en: `The scheduled job ${name} ends on ${date}.`, zh: `定时作业 ${name} 将于 ${date} 到期。` };
    // One rule for both, so that an accepted end stays accepted.
    const found = finding.warning('INSPECT-SCHEDULE-END', {
      ...message,
      alias,
      host,
      seen: `endDate=${date.replaceAll('-', '.')}, userId=${show(job.user)}`,
      why: {
        en: 'After its end date, DolphinDB stops running a job without an error.',
        zh: '过了截止日期，DolphinDB 不再执行该作业，也不会报错。',
      },
      remedy,
    });
    return [{ ...found, subject: job.id }];
  });
}
