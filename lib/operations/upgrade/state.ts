import { AppError } from '@/lib/core/errors/errors';
import { overStates, type StoredState } from '@/lib/platform/db/upgrade-states';
import { isDone } from '@/lib/runs/transitions';
import type { RunStatus, StageView } from '@/lib/runs/view';

/** An upgrade's state as shown to users. */
export type UpgradeState = StoredState | 'paused' | 'failed' | 'rollback-failed';

/** The actions that an upgrade can offer. */
export type Offer = 'resume' | 'retry' | 'continue' | 'roll-back' | 'retry-rollback' | 'finalize' | 'end';

const active: readonly RunStatus[] = ['queued', 'running', 'cancelling'];

/** Derives an upgrade's state from its stored state and its runs. */
export function upgradeState(
  stored: StoredState,
  run: RunStatus | undefined,
  rollback: RunStatus | undefined,
): UpgradeState {
  // A rollback first checks for new data. The stored state becomes `rolling-back` only if there is none.
  if (rollback && active.includes(rollback)) return 'rolling-back';
  if (stored === 'running' && run === 'paused') return 'paused';
  if (stored === 'running') return run && active.includes(run) ? 'running' : 'failed';
  return stored === 'rolling-back' ? 'rollback-failed' : stored;
}

/** True while an upgrade holds the cluster. */
export function isOpen(state: UpgradeState): boolean {
  return !(overStates as UpgradeState[]).includes(state);
}

/** Returns the actions available in a state. `resumable`: the last run is still the cluster's latest. A retry skips completed steps, so only a new plan starts nodes that have stopped since. */
export function offersOf(state: UpgradeState, resumable: boolean): Offer[] {
  switch (state) {
    case 'paused':
      return [resumable ? 'resume' : 'continue', 'roll-back'];
    case 'failed':
      return [...(resumable ? (['retry'] as const) : []), 'continue', 'roll-back', 'end'];
    case 'verify-needed':
      return ['finalize', 'roll-back'];
    case 'rollback-failed':
      return [...(resumable ? (['retry-rollback'] as const) : []), 'roll-back', 'end'];
    default:
      return [];
  }
}

/** Returns whether a run failed because a completed step no longer holds, such as a stop. Only a new plan repeats it. */
export const needsNewPlan = (errorCode = ''): boolean =>
  ['BACKUP-RUNNING', 'UPGRADE-RUNNING', 'STOP-STILL-RUNNING', 'UPGRADE-NOT-STAGED'].includes(errorCode);

const refused = {
  continue: ['UPGRADE-STATE', 'This upgrade cannot be resumed now.', '该升级当前不能继续。'],
  'roll-back': ['ROLLBACK-STATE', 'This upgrade cannot be rolled back now.', '该升级当前不能回退。'],
  finalize: [
    'FINALIZE-STATE',
    'This upgrade cannot be finalized (made permanent) in its current state.',
    '该升级当前不能确认完成。',
  ],
  end: [
    'UPGRADE-END-STATE',
    'Closing an upgrade ends it without a rollback. You can do this only while the upgrade or its rollback is in a failed state.',
    '仅在升级或回退失败后才能强制结束升级。',
  ],
} as const satisfies Partial<Record<Offer, readonly string[]>>;

/** Returns the error for an action that is unavailable in the upgrade's current state. */
export function unavailableOffer(offer: keyof typeof refused, seen: string): AppError {
  const [code, en, zh] = refused[offer];
  return new AppError(code, { en, zh, seen });
}

/** Keys of the stages that start processes of the new version. */
export const START_STAGE_KEY = /^(controllers|agents|nodes|start@.+)$/;

/** Returns the key of the stage that stops the nodes with data. A standalone server stops in the controllers' stage. */
export const dataStopStageKey = (stages: StageView[]): string =>
  stages.some(({ key }) => key === 'stop-nodes') ? 'stop-nodes' : 'stop-controllers';

/**
 * Returns whether an earlier rollback checked for new data and stopped all data nodes, and nothing has started
 * since. They then cannot have written data, although merely starting changes their files.
 */
export function wasCheckedAndStopped(runs: StageView[][]): boolean {
  const stages = runs.flat();
  const done = (key: string) =>
    stages.findLastIndex((stage) => stage.key === key && stage.steps.every(({ status }) => isDone(status)));
  const started = stages.findLastIndex(
    ({ key, steps }) => START_STAGE_KEY.test(key) && steps.some(({ attempt }) => attempt > 0),
  );
  const asked = done('check-written');
  return asked > started && done(dataStopStageKey(stages)) > asked;
}
