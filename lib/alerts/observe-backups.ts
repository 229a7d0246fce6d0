import type { ScheduleState } from '@/lib/cluster/backup-files/types';
import type { Text } from '@/lib/core/text';
import { minuteOf } from './format-minute';
import type { Observed, Rule, Scene } from './types';

const hourMs = 3_600_000;
/** Failed starts before an alert is raised. Starting is retried every minute, and a blocker may be temporary. */
const REFUSALS = 3;

type Schedule = Extract<ScheduleState, { on: true }>;

const fine: Text = { en: 'Scheduled backups are up to date.', zh: '定时备份正常。' };

const ended = (text: Text | undefined, code: string): Text => text ?? { en: `${code}.`, zh: `${code}。` };

function failed({ at, code, text }: NonNullable<Schedule['failed']>): Observed {
  const why = ended(text, code);
  const message = {
    en: `The last scheduled backup failed. ${why.en}`,
    zh: `最近一次定时备份失败。${why.zh}`,
  };
  return { state: 'bad', message, seen: `${code} ${minuteOf(at)}` };
}

function refused({ code, text }: NonNullable<Schedule['refused']>): Observed {
  const why = ended(text, code);
  const message = {
    en: `A scheduled backup is due but cannot start. ${why.en}`,
    zh: `定时备份已到期但无法开始。${why.zh}`,
  };
  return { state: 'bad', message, seen: code };
}

function overdue({ lastGoodAt, setAt, everyHours }: Schedule): Observed {
  const since = minuteOf(lastGoodAt ?? setAt);
  const message = {
    en: `No scheduled backup has succeeded since ${since}. Backups are scheduled every ${everyHours} h.`,
    zh: `自 ${since} 起没有成功的定时备份，设定间隔为 ${everyHours} 小时。`,
  };
  return { state: 'bad', message, seen: since };
}

/** Only a successful backup clears the alert. Changing the schedule only extends the deadline. */
function evaluated(schedule: Schedule, intervals: number, now: number): Observed {
  const limitMs = intervals * schedule.everyHours * hourMs;
  const isOver = (since: number) => now - since > limitMs;
  const waiting: Observed = { state: 'between', message: fine, seen: '' };
  if (schedule.active) return waiting;
  if (schedule.failed) return failed(schedule.failed);
  if (schedule.refused && schedule.refused.times >= REFUSALS) return refused(schedule.refused);
  const { lastGoodAt, setAt } = schedule;
  if (isOver(Math.max(lastGoodAt ?? 0, setAt))) return overdue(schedule);
  return lastGoodAt === undefined || isOver(lastGoodAt) || schedule.refused
    ? waiting
    : { state: 'good', message: fine, seen: '' };
}

/** Observes the cluster's scheduled backups: the last one failed, one cannot start, or none succeeded for `threshold` intervals. */
export function observeBackups({ facts, now }: Scene, { threshold }: Rule): Observed[] {
  const { backups } = facts;
  return [backups.on ? evaluated(backups, threshold ?? 0, now) : { state: 'good', message: fine, seen: '' }];
}
