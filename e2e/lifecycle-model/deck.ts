// Asks Deck for runs through the same review as its pages, and interrupts them.
import { examineIntent, type Intent } from '@/lib/change-control/intent';
import { isAppError } from '@/lib/core/errors/errors';
import { tokensOf } from '@/lib/core/findings/consent';
import { forbids, isQuestion } from '@/lib/core/findings/finding';
import { allActions } from '@/lib/registry/actions';
import type { Action, ActionContext } from '@/lib/runs/action';
import { startEngine } from '@/lib/runs/boot';
import { cancelRun } from '@/lib/runs/cancel';
import type { Plan } from '@/lib/runs/plan';
import { registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { ended, untilStopped } from '@/lib/testing/runs/plans';
import { admin } from '@/lib/testing/world';

/** What every run of its kind asks on a sound cluster. */
const ROUTINE = [
  /^OPERATE-(CONFIRM|DOWNTIME|AWAY|LEADER)$/,
  /^UPGRADE-(CONFIRM|ASK-.*)$/,
  /^BACKUP-TYPED$/,
  /^RESTORE-(AWAY|LOSES|MOMENTS)$/,
  /^SETUP-(CONFIRM|HA-RISK|HA-REHEARSAL|UNDOCUMENTED)$/,
];

export interface Interruption {
  by: 'cancel' | 'shutdown';
  /** Before or after the first step that does something, from this stage on. */
  when: 'before' | 'after';
  stage(keys: string[]): number;
}

export interface Outcome {
  /** `refused`, or the run's status. */
  status: string;
  runId?: string;
  detail: string;
  /** The stage in which the test interrupted the run. */
  cutIn?: string;
}

/** Returns the function that disarms the interruption. It gives the stage, if the run got there. */
function arm({ stages }: Plan, { by, when, stage }: Interruption): () => Promise<string | undefined> {
  const due = stages.slice(stage(stages.map(({ key }) => key)));
  const actions: Action<unknown>[] = [...allActions];
  let cutIn: string | undefined;
  let cutting: Promise<unknown> | undefined;
  async function cut({ runId, step, signal }: ActionContext): Promise<void> {
    cutIn ??= due.find(({ steps }) => steps.some(({ key }) => key === step.key))?.key;
    if (!cutIn) return;
    cutting ??= by === 'cancel' ? cancelRun({ runId, actor: admin }) : stopEngine();
    await untilStopped(signal);
  }
  for (const action of actions)
    registerAction({
      ...action,
      async apply(ctx, args) {
        if (when === 'before') await cut(ctx);
        await action.apply(ctx, args);
        await cut(ctx);
      },
    });
  return async () => {
    for (const action of actions) registerAction(action);
    await cutting;
    if (cutIn && by === 'shutdown') await startEngine();
    return cutIn;
  };
}

/** Reviews an operation or a resume. If it asks only routine or expected questions, runs it to its end. */
export async function ask(
  intent: Intent,
  interruption?: Interruption,
  expected: RegExp[] = [],
): Promise<Outcome> {
  let disarm: ReturnType<typeof arm> | undefined;
  try {
    const subject = await examineIntent(intent, admin);
    const { findings, word } = subject.review;
    const open = findings.filter(
      (each) =>
        forbids(each) ||
        (isQuestion(each) && ![...ROUTINE, ...expected].some((code) => code.test(each.rule))),
    );
    const codes = [...new Set(open.map(({ rule }) => rule))];
    if (open[0])
      return { status: 'refused', detail: `${codes.join(' ')}: ${open[0].message.en} ${open[0].seen ?? ''}` };
    await subject.requireConsent({ accepted: tokensOf(findings), word }, admin);
    disarm = interruption && arm(subject.plan, interruption);
    const { id, status, error } = await ended(await subject.start(admin, {}, async () => {}));
    return {
      status,
      runId: id,
      detail: error ? `${error.code}: ${error.text.en} ${error.seen ?? ''}` : '',
      cutIn: await disarm?.(),
    };
  } catch (error) {
    await disarm?.();
    if (!isAppError(error)) throw error;
    return { status: 'refused', detail: error.message };
  }
}
