import type { Text } from '@/lib/core/text';
import type { FreezeException, FreezeWindow } from './policy-schema';

/** Monday first. */
export const weekdays: Text[] = [
  { en: 'Mon', zh: '周一' },
  { en: 'Tue', zh: '周二' },
  { en: 'Wed', zh: '周三' },
  { en: 'Thu', zh: '周四' },
  { en: 'Fri', zh: '周五' },
  { en: 'Sat', zh: '周六' },
  { en: 'Sun', zh: '周日' },
];

export const exceptionKinds: Record<FreezeException['kind'], Text> = {
  open: { en: 'No weekly freeze', zh: '不按周冻结' },
  frozen: { en: 'Frozen all day', zh: '全天冻结' },
};

export function windowText({ days, from, to }: FreezeWindow): Text {
  const names = weekdays.filter((_, index) => days.includes(index + 1));
  const overnight = to <= from;
  return {
    en: `${names.map(({ en }) => en).join(' ')} ${from}–${to}${overnight ? ' the next day' : ''}`,
    zh: `${names.map(({ zh }) => zh).join(' ')} ${from}–${overnight ? '次日 ' : ''}${to}`,
  };
}

export function exceptionText({ kind, from, to, note }: FreezeException): Text {
  const days = from === to ? from : `${from} – ${to}`;
  const { en, zh } = exceptionKinds[kind];
  return { en: `${days}: ${en}${note && ` (${note})`}`, zh: `${days}：${zh}${note && `（${note}）`}` };
}

export const requestPath = (id: string): string => `/runs/requests/${id}`;
export const rulesPath = (clusterId: string): string => `/clusters/${clusterId}/runs/change-control`;
