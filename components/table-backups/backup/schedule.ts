import type { Text } from '@/lib/core/text';

/** The last three cron fields of the schedules that need no knowledge of cron. */
export const presets = {
  daily: { days: '* * *', text: { en: 'Every day', zh: '每天' } },
  weekdays: { days: '* * 1-5', text: { en: 'Monday to Friday', zh: '周一至周五' } },
  weekly: { days: '* * 0', text: { en: 'Every Sunday', zh: '每周日' } },
  monthly: { days: '1 * *', text: { en: 'First day of each month', zh: '每月 1 日' } },
  quarterly: { days: '1 1,4,7,10 *', text: { en: 'First day of each quarter', zh: '每季度第一天' } },
} satisfies Record<string, { days: string; text: Text }>;
export type Preset = keyof typeof presets;

export const onDemand: Text = { en: 'On demand only', zh: '仅手动执行' };

/** Returns the preset and the time of day (`02:30`) of a cron expression, if it is one. */
export function presetOf(cron: string): { preset: Preset; time: string } | undefined {
  const [, minute, hour, days] = /^(\d\d?) (\d\d?) (.+)$/.exec(cron) ?? [];
  const preset = (Object.keys(presets) as Preset[]).find((each) => presets[each].days === days);
  return preset && minute && hour
    ? { preset, time: `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}` }
    : undefined;
}

/** A time that is empty or mistyped gives an invalid expression, never midnight. */
export function cronOf(preset: Preset, time: string): string {
  const [, hour = 'HH', minute = 'MM'] = /^0?(\d\d?):0?(\d\d?)$/.exec(time) ?? [];
  return `${minute} ${hour} ${presets[preset].days}`;
}

export function describeSchedule(cron: string): Text {
  if (!cron) return onDemand;
  const found = presetOf(cron);
  if (!found) return { en: cron, zh: cron };
  const { en, zh } = presets[found.preset].text;
  return { en: `${en} at ${found.time}`, zh: `${zh} ${found.time}` };
}
