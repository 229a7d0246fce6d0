import 'server-only';
import { createHash } from 'node:crypto';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { asCannotTell, isAppError } from '@/lib/core/errors/errors';
import { callAndReply, cannotTellOf, isCannotTell } from '@/lib/core/findings/cannot-tell';
import type { Locale } from '@/lib/core/text';
import type { ActionContext, Saw, Wait, WaitRunner } from './action';
import type { Redact } from './error-view';
import { emitRunEvent } from './events';
import { saveObservation } from './observations';
import { awaitWithGrace, isStopError } from './stop';
import type { RunError, WaitView } from './view';
import { SKIPPED } from './wait';
import { liveWaits, observationName, skipsIn, storedWaits } from './wait-store';
import { waitSentence } from './wait-words';
import { isWaived } from './waivers';

const SEEN_CHARS = 2000;

function viewOf({ step }: ActionContext, { name, spansSteps, what, risk }: Wait): WaitView {
  const key = spansSteps ? name : `${step.key}\n${name}`;
  const id = createHash('sha256').update(key).digest('hex').slice(0, 12);
  return { id, state: 'waiting', what, risk, since: new Date().toISOString() };
}

function reporter(runId: string, view: WaitView, { checks = [] }: Wait, redact: Redact): Saw {
  return (given) => {
    view.check = checks.find((check) => isCannotTell(given) && check === given.check);
    const seen = isCannotTell(given) ? callAndReply(given) || given.because : given;
    const { en, zh } = typeof seen === 'string' ? { en: seen, zh: seen } : seen;
    const shown = { en: redact(en).slice(0, SEEN_CHARS), zh: redact(zh).slice(0, SEEN_CHARS) };
    if (shown.en === view.seen?.en) return;
    view.seen = shown;
    emitRunEvent({ runId, what: 'progress' });
  };
}

/** The work of a skipped wait may still be running, so its log lines and progress are dropped. */
function contextFor<C extends ActionContext>(ctx: C, skipped: AbortSignal, saw: Saw): C {
  const own: Pick<ActionContext, 'signal' | 'log' | 'progress'> = {
    signal: AbortSignal.any([ctx.signal, skipped]),
    log(text, stream) {
      if (skipped.aborted) return;
      saw(text);
      ctx.log(text, stream);
    },
    progress(...count) {
      if (!skipped.aborted) ctx.progress(...count);
    },
  };
  return { ...ctx, ...own };
}

async function passWaived(ctx: ActionContext, view: WaitView, attempt: number): Promise<typeof SKIPPED> {
  const passed = { attempt, view: { ...view, state: 'skipped' as const } };
  await saveObservation(ctx.runId, observationName(passed), passed);
  ctx.log(waitSentence(passed.view), 'err');
  return SKIPPED;
}

/** Returns what runs the waits of one attempt. `graceMs` is how long stopped work may take to end. */
export function waitRunner(attempt: number, redact: Redact, graceMs: number): WaitRunner {
  return async (ctx, wait, work) => {
    const { runId } = ctx;
    const view = viewOf(ctx, wait);
    const saw = reporter(runId, view, wait, redact);
    const skipped = new AbortController();
    const live = { runId, view, skip: () => skipped.abort() };
    const isSkipped = async (): Promise<boolean> => {
      const skip = skipsIn(await storedWaits(runId), attempt).find(({ id }) => id === view.id);
      if (skip) ctx.log(waitSentence(skip), 'err');
      return skip !== undefined;
    };
    // Registered first, so that a skip is either stored already or finds this wait.
    liveWaits().add(live);
    try {
      if (await isSkipped()) return SKIPPED;
      emitRunEvent({ runId, what: 'progress' });
      const working = untilAborted(work(contextFor(ctx, skipped.signal, saw), saw), skipped.signal);
      return await awaitWithGrace(working, ctx.signal, graceMs);
    } catch (error) {
      const { reason } = ctx.signal;
      if (isStopError(reason) && reason.stopCause !== 'deadline') throw error;
      if (await isSkipped()) return SKIPPED;
      const cannotTell = cannotTellOf(error);
      if (cannotTell) saw(cannotTell);
      else if (isAppError(error) && (view.check || !view.seen)) saw(asCannotTell(error));
      if (cannotTell && view.check && (await isWaived(ctx, error)))
        return await passWaived(ctx, view, attempt);
      const failed = { attempt, view: { ...view, state: 'failed' as const } };
      await saveObservation(runId, observationName(failed), failed);
      throw error;
    } finally {
      liveWaits().delete(live);
      emitRunEvent({ runId, what: 'progress' });
    }
  };
}

/** Returns the warning of a run that succeeded, extended by the waits that were skipped. */
export async function withSkippedWaits(runId: string, warning?: RunError): Promise<RunError | undefined> {
  const skips = (await storedWaits(runId)).map(({ view }) => view).filter(({ state }) => state === 'skipped');
  if (skips.length === 0) return warning;
  const lines = (language: Locale): string =>
    [...new Set(skips.map((skip) => waitSentence(skip)[language]))].join('\n');
  if (warning) return { ...warning, seen: [warning.seen, lines('en')].filter(Boolean).join('\n') };
  const { en, zh } = skips.some(({ skippedBy }) => skippedBy)
    ? { en: 'An administrator skipped a wait of this run.', zh: '管理员跳过了本任务中的等待。' }
    : { en: 'This run went without a check that is waived.', zh: '本任务略过了已豁免的检查。' };
  return {
    code: 'RUN-WAIT-SKIPPED',
    text: { en: `${en}\n${lines('en')}`, zh: `${zh}\n${lines('zh')}` },
    remedy: {
      en: 'Deck has not confirmed this. Check it yourself, starting with the cluster’s Health page.',
      zh: 'Deck 未能确认上述情况，请从集群的“健康”页面开始自行核实。',
      targets: ['page health'],
    },
  };
}
