import { type ProgressListener, progressReporter } from '@/lib/core/async/progress';
import type { StepProgress } from './view';

export interface ProgressTracker {
  /** For the step's own count. */
  onCount(progress: StepProgress): void;
  /** For the activity of its commands, which is shown if the step counts nothing itself. */
  onActivity: ProgressListener;
}

/** Shows a step's progress, and calls `renew` when its own count advances. */
export function trackProgress(show: (progress?: StepProgress) => void, renew: () => void): ProgressTracker {
  let last: StepProgress | undefined;
  let fewestLeft = Infinity;

  function hasAdvanced({ done, total, unit }: StepProgress): boolean {
    if (unit === 'nodes') return false;
    if (unit !== 'chunks') return done !== last?.done;
    // Clients add chunks while a step waits for others, so only a new low of those that are left counts.
    const isNewLow = total - done < fewestLeft;
    if (isNewLow) fewestLeft = total - done;
    return isNewLow;
  }

  return {
    onCount(progress) {
      if (hasAdvanced(progress)) {
        renew();
        // Report the progress to the waits inside the step too, because they have their own time limits.
        progressReporter()();
      }
      last = progress;
      show(progress);
    },
    onActivity: (bytes) => show(bytes && !last ? { done: bytes, total: 0, unit: 'bytes' } : undefined),
  };
}
