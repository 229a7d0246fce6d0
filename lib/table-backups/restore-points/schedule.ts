import { Cron } from 'croner';
import { intlZone } from '@/lib/core/format/offset-zone';
import type { Text } from '@/lib/core/text';
import { latestCredible } from '@/lib/core/time/clock';

const fieldsOf = (cron: string): string[] => cron.trim().split(/\s+/);

/** Returns the first time after `after` that matches a five-field cron expression in a time zone. Null if there is none, or the expression is invalid. */
export function nextOccurrence(cron: string | null, timeZone: string, after: Date): Date | null {
  if (!cron || fieldsOf(cron).length !== 5) return null;
  try {
    // `sloppyRanges` allows a step that starts at a number, such as 0/6.
    return new Cron(cron, { timezone: intlZone(timeZone), sloppyRanges: true }).nextRun(after);
  } catch {
    return null;
  }
}

/** Returns the real next time if the stored one lies beyond it, as after the clock was set back. A small correction repeats nothing. */
export function correctedNext(
  stored: Date | null,
  cron: string | null,
  timeZone: string,
  now: Date,
): Date | null {
  const latest = stored && nextOccurrence(cron, timeZone, latestCredible(now));
  return latest && stored > latest ? nextOccurrence(cron, timeZone, now) : null;
}

/** Returns why a typed cron expression cannot be saved. */
export function cronProblem(cron: string): Text | undefined {
  const fields = fieldsOf(cron);
  if (fields.length > 5)
    return {
      en: 'Enter five fields, without seconds, a year or a command. For example, 30 2 * * * means 02:30 every day.',
      zh: '请输入五段式表达式，不含秒、年份或命令。例如 30 2 * * * 表示每天 02:30。',
    };
  if (!nextOccurrence(cron, 'UTC', new Date()))
    return {
      en: 'Enter a cron expression with five fields, such as 30 2 * * *. It must not specify an impossible date, such as 30 February.',
      zh: '请输入五段式 cron 表达式，例如 30 2 * * *。不能指定不存在的日期（如 2 月 30 日）。',
    };
  const days = [fields[2], fields[4]];
  if (days.some((field) => field === '*' || field === '?') || !days.some((field) => field?.startsWith('*')))
    return undefined;
  return {
    en: 'Deck runs this schedule when either the day or the weekday matches, but Linux cron requires both. Set one of them to *, or write the step as a range, such as 1-31/2.',
    zh: '“日”或“星期”任一匹配时 Deck 即会执行，而 Linux cron 要求两者同时匹配。请将其中一段设为 *，或将步长写成范围（如 1-31/2）。',
  };
}
