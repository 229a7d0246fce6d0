// A run that prints nothing looks stuck, so its log says what it is waiting for.
import type { Text } from '@/lib/core/text';
import { liveStep } from './live';
import type { RunLog } from './log';
import type { PlanStep } from './plan';
import { liveWaits } from './wait-store';
import { waitSentence } from './wait-words';

/** The pause doubles with each note, so that a long wait does not fill the log. */
const QUIET_MS = { first: 15_000, most: 5 * 60_000 };

function noteOf(runId: string, { title }: PlanStep, isCheck: boolean): Text {
  const wait = [...liveWaits()].find((each) => each.runId === runId);
  if (wait) return waitSentence(wait.view);
  return isCheck
    ? {
        en: `Deck is still running the safety checks for “${title.en}”.`,
        zh: `Deck 仍在执行“${title.zh}”的安全检查。`,
      }
    : { en: `Deck is still working on “${title.en}”.`, zh: `Deck 仍在执行“${title.zh}”。` };
}

/**
 * Adds a note whenever a step, or a check around it, has shown nothing for a while. Returns the function that stops
 * the notes.
 */
export function noteQuiet(
  { runId, log }: { runId: string; log: Pick<RunLog, 'write' | 'writtenAt'> },
  step: PlanStep,
  isCheck = false,
): () => void {
  let quietMs = QUIET_MS.first;
  const check = (): void => {
    const shownAt = Math.max(log.writtenAt, liveStep(runId, step.key)?.lastOutputAt.getTime() ?? 0);
    let leftMs = quietMs - Math.abs(Date.now() - shownAt);
    if (leftMs <= 0) {
      // Logged without the step's key, or the note would count as the step's own output.
      log.write(null, noteOf(runId, step, isCheck));
      quietMs = Math.min(2 * quietMs, QUIET_MS.most);
      leftMs = quietMs;
    }
    timer = setTimeout(check, leftMs).unref();
  };
  let timer = setTimeout(check, quietMs).unref();
  return () => clearTimeout(timer);
}
