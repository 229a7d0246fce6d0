// Where a review shows each finding and each line of its summary: the decision first, and the rest folded.
import { type Finding, forbids, isHazard, isRoutine } from '@/lib/core/findings/finding';
import { HAND_EDIT, type PlanSummary, type SummaryDetail, summaryLines } from '@/lib/runs/outline-view';

/** These findings are left out, because the fields for the start time and the approval show them. */
const OF_CHANGE_CONTROL = ['CHANGE-FROZEN', 'CHANGE-FREEZE-AHEAD', 'CHANGE-APPROVAL-NEEDED'];

/** As routine findings, these only spell out the interruption that the verdict states. */
const IN_VERDICT = [
  'OPERATE-AWAY',
  'OPERATE-DOWNTIME',
  'OPERATE-LEADER',
  'UPGRADE-ASK-WORK',
  'UPGRADE-CONFIRM',
];

/** These notes describe the change itself. */
const OF_THE_CHANGE = [
  'CONTAINER-REPAIR',
  'DEPLOY-AFRESH',
  'DEPLOY-PASSWORD',
  'DISK-COPY-TIME',
  'DROP-REACHES-PAST',
  'EXTEND-ADDS',
  'LAUNCH-COMMANDS',
  'LOSS-COLD',
  'LOSS-TABLES',
  'RESTORE-ADDS',
  'RUN-OUTDATES-REQUEST',
  'UPGRADE-END',
  'UPGRADE-FINALIZE',
];

type Section = 'blockers' | 'hazards' | 'warnings' | 'changes' | 'consequences' | 'folded';

function sectionOf(item: Finding, { impact }: Partial<PlanSummary>): Section {
  if (forbids(item)) return 'blockers';
  if (isHazard(item)) return 'hazards';
  if (isRoutine(item))
    return impact && impact !== 'none' && IN_VERDICT.includes(item.rule) ? 'folded' : 'consequences';
  if (item.severity === 'warning' || item.fix) return 'warnings';
  return OF_THE_CHANGE.includes(item.rule) ? 'changes' : 'folded';
}

export function sectionsOf(findings: Finding[], summary?: PlanSummary): Record<Section, Finding[]> {
  const own = findings.filter(({ rule }) => !OF_CHANGE_CONTROL.includes(rule));
  const those = (section: Section): Finding[] =>
    own.filter((each) => sectionOf(each, summary ?? {}) === section);
  return {
    blockers: those('blockers'),
    hazards: those('hazards'),
    warnings: those('warnings'),
    changes: those('changes'),
    consequences: those('consequences'),
    folded: those('folded'),
  };
}

export const isDestructive = (summary: PlanSummary | undefined): boolean =>
  Boolean(summary?.deletesData) || (summary?.dataLoss ?? 'none') !== 'none';

type Line = Omit<SummaryDetail, 'key'>;

/** Splits a summary's lines. The verdict says who is interrupted. A `destructive` step also shows how to undo it. */
export function linesOf(summary: PlanSummary, destructive: boolean): Record<'shown' | 'folded', Line[]> {
  const staysDown = summary.service?.afterwards.writes !== 'yes';
  const afterwards = summary.details?.find(({ key }) => key === 'afterwards');
  const isShown = (line: Line, at: number, all: Line[]): boolean =>
    at === 0 ||
    line === summary.details?.find(({ key }) => key === 'directory') ||
    line.label === HAND_EDIT ||
    (staysDown && line === afterwards) ||
    (destructive && at === all.length - 1);
  const lines = summaryLines(summary).filter(({ text }) => text !== summary.interrupts);
  const shown = lines.filter(isShown);
  return { shown, folded: lines.filter((line) => !shown.includes(line)) };
}
