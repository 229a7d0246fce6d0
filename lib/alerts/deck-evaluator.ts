import 'server-only';
import { type JobState, jobStates } from '@/lib/core/scheduler/scheduler';
import { db } from '@/lib/platform/db/client';
import { CHANNEL_FAILING, enabledChannelHealth } from './channel-health';
import type { ChannelHealth } from './channel-schemas';
import { evaluate, type Memory, memoryOf, openOf } from './evaluate';
import { deckKinds } from './kinds-deck';
import { currentRules } from './rules';
import { storeEvents } from './store';
import type { AlertKind, Observation } from './types';

/** A job that has not succeeded since a restart keeps its alert. */
const stateOf = {
  waiting: 'between',
  retrying: 'between',
  ok: 'good',
  unused: 'good',
  failing: 'bad',
} as const;

/** Viewers and chat groups read alerts, so the error's details stay on the administrators' page. */
function observeJob({ name, title, health, lastError }: JobState): Observation {
  return {
    kind: 'deck-job-failing',
    subject: name,
    // Each failing channel has its own alert.
    state: lastError?.code === CHANNEL_FAILING ? 'good' : stateOf[health],
    message: {
      en: `Deck’s background job “${title.en}” is failing. ${lastError?.text.en ?? ''}`.trim(),
      zh: `Deck 的后台作业“${title.zh}”持续失败。${lastError?.text.zh ?? ''}`,
    },
    seen: lastError?.code ?? '',
  };
}

function observeChannel({ name, hasUndelivered }: ChannelHealth & { name: string }): Observation {
  return {
    kind: 'channel-failing',
    subject: name,
    state: hasUndelivered ? 'bad' : 'good',
    message: {
      en: `Deck cannot deliver alerts and messages to the channel “${name}”.`,
      zh: `Deck 无法向渠道“${name}”发送告警和通知。`,
    },
    seen: '',
  };
}

/** Raises and clears the alerts about Deck itself. There is one instance per process. */
export class DeckEvaluator {
  private memory: Memory | undefined;

  async evaluate(now = Date.now()): Promise<void> {
    const before = this.memory ?? (await this.load(now));
    // A failure restarts the delays, so that jobs can recover from a database outage before they raise alerts.
    this.memory = undefined;
    const observed = [...jobStates().map(observeJob), ...(await enabledChannelHealth()).map(observeChannel)];
    // A channel can be removed or turned off, and so can a job such as the daily backup.
    const gone = openOf(before)
      .filter(({ kind, subject }) => !observed.some((each) => each.kind === kind && each.subject === subject))
      .map((alert): Observation => ({ ...alert, state: 'good', message: { en: '', zh: '' }, seen: '' }));
    const { events, memory } = evaluate([...observed, ...gone], await currentRules(), before, now);
    await storeEvents(null, events, new Date(now));
    this.memory = memory;
  }

  private async load(now: number): Promise<Memory> {
    const open = await db().alert.findMany({
      where: { rule: { in: Object.keys(deckKinds) }, clearedAt: null },
      select: { rule: true, subject: true },
    });
    return memoryOf(
      open.map(({ rule, subject }) => ({ kind: rule as AlertKind, subject })),
      now,
    );
  }
}
