import type { Run } from '@/lib/api/requests/run-schemas';
import { quote } from '@/lib/core/commands/quote';
import type { Text } from '@/lib/core/text';
import type { WaitView } from '@/lib/runs/view';
import { NOTABLE_WAIT_MS, skipCovers, waitSentence } from '@/lib/runs/wait-words';
import { givesUpLines, waiveLine } from '../advice/waiver';

type Waiting = Pick<Run, 'id' | 'clusterName' | 'waits'>;

const seenLines = ({ seen }: WaitView): Text[] =>
  seen ? [{ en: `  Last seen: ${seen.en}`, zh: `  最近状态：${seen.zh}` }] : [];

function waiverLines({ clusterName }: Waiting, { check }: WaitView): Text[] {
  if (!check) return [];
  const lines = [skipCovers(check), waiveLine(check, clusterName), ...givesUpLines(check)];
  return lines.map(({ en, zh }) => ({ en: `  ${en}`, zh: `  ${zh}` }));
}

function linesOf(run: Waiting, wait: WaitView): Text[] {
  const command = `deck runs skip-wait ${run.id} --accept ${wait.id} --confirm ${quote(run.clusterName)}`;
  return [
    waitSentence(wait),
    ...seenLines(wait),
    { en: `  An administrator can skip this wait: ${command}`, zh: `  管理员可以跳过这项等待：${command}` },
    { en: `  Risk: ${wait.risk.en}`, zh: `  风险：${wait.risk.zh}` },
    ...waiverLines(run, wait),
  ];
}

/** Describes the waits that hold up a run, and how to skip them. */
export const openWaits = (run: Waiting): Text[] =>
  (run.waits ?? []).flatMap((wait) => (wait.state === 'skipped' ? [] : linesOf(run, wait)));

/** Returns a function for each poll of a run. It describes a wait once it has lasted a while, and then what changes. */
export function waitNews(): (run: Waiting, now?: number) => Text[] {
  const known = new Map<string, { at: number; told?: WaitView }>();
  return (run, now = performance.now()) =>
    (run.waits ?? []).flatMap((wait) => {
      const key = `${wait.id} ${wait.since}`;
      const last = known.get(key);
      if (!last) known.set(key, { at: now });
      if (wait.state !== 'waiting' || !last || now - last.at < NOTABLE_WAIT_MS) return [];
      known.set(key, { at: now, told: wait });
      if (!last.told) return linesOf(run, wait);
      return last.told.seen?.en === wait.seen?.en ? [] : seenLines(wait);
    });
}
