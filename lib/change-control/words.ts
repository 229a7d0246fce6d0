import { span } from '@/lib/core/format/when';
import type { Text } from '@/lib/core/text';
import type { Freeze } from './calendar';
import type { ChangeRules, FreezeException, FreezeWindow } from './policy-schema';
import type { Control } from './schemas';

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

export const holdsRunsLabel: Text = { en: 'Hold running operations', zh: '暂停执行中的任务' };

/** Returns one line for each freeze and exception, with whether it holds running operations. */
export function freezeLines(entries: (FreezeWindow | FreezeException)[]): Text[] {
  return entries.map((entry) => {
    const { en, zh } = 'days' in entry ? windowText(entry) : exceptionText(entry);
    return entry.holdsRuns
      ? { en: `${en}, holds running operations`, zh: `${zh}，暂停执行中的任务` }
      : { en, zh };
  });
}

/** Returns all that a save of the settings replaces, as people read it. */
export const savedRules = ({ approval, lockDirect, timeZone, windows, exceptions }: ChangeRules) => ({
  approval,
  lockDirect,
  timeZone,
  windows: freezeLines(windows),
  exceptions: freezeLines(exceptions),
});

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

/** Warns that a run may last into a freeze. `begins` is its start, as the reader writes times. */
export function aheadText({ estimateMs, holding = [] }: Control, freeze: Freeze, begins: string): Text {
  const { en, zh } = span(estimateMs);
  const isHeld = holding.some(({ from }) => from === freeze.from);
  return {
    en: `This run may take ${en}, and a change freeze begins at ${begins}. ${isHeld ? 'From then on, the run pauses before it next stops a node, until the freeze ends.' : 'The freeze will not stop a run that has started.'}`,
    zh: `该任务可能需要 ${zh}，而冻结期从 ${begins} 开始。${isHeld ? '届时任务会在下一次停止节点之前暂停，直到冻结期结束。' : '已开始的任务不会因冻结期而停止。'}`,
  };
}
