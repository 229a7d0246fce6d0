import { unfinishedUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { diagnoseEntry } from '@/lib/core/diagnosis/diagnose';
import type { RunPolicy } from '@/lib/runs/policy';
import type { RunError } from '@/lib/runs/view';
import { remedyDuring } from '@/lib/state/upgrade-advice';

const LAST_LINES = 3;

/** Drops routine log lines, which the run's log keeps. If no line names a problem, the last ones show how far the node got. */
function withoutRoutine(seen: string): string {
  const lines = seen.split('\n');
  const isProblem = (line: string): boolean =>
    line.includes('<ERROR>') || /^(fatal|startup|obstacle)$/.test(diagnoseEntry(line)?.impact ?? '');
  const keptFrom = lines.length - (lines.some(isProblem) ? 0 : LAST_LINES);
  return lines
    .filter((line, at) => at >= keptFrom || !/<(INFO|DEBUG)>/.test(line) || isProblem(line))
    .join('\n');
}

/** For the runs of an upgrade and of its rollback. */
export const upgradePolicy: RunPolicy = {
  effect: 'change',
  resumeAfter: ['none'],
  hasOwnRecord: true,
  async presenter(clusterId) {
    const open = await unfinishedUpgradeOf(clusterId);
    return (error): RunError => ({
      ...error,
      ...(error.seen && { seen: withoutRoutine(error.seen) }),
      ...(open && error.remedy && { remedy: remedyDuring(open, error.remedy, error.code) }),
    });
  },
};
