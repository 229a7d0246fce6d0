import type { Remedy, Text } from '@/lib/core/text';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { Service } from '@/lib/state/answers';
import type { PlanDryRun } from './view';

export interface SummaryDetail {
  key: 'directory' | 'afterwards' | 'tolerance' | 'user' | 'services' | 'versions';
  label: Text;
  text: Text;
}

/** What clients notice at a plan's worst moment. `down`: they cannot use the cluster even before it. */
export const CLIENT_IMPACTS = ['none', 'some', 'writes', 'outage', 'down', 'may-not-start'] as const;
export type ClientImpact = (typeof CLIENT_IMPACTS)[number];

/** Whether going back to an earlier state loses data in DFS tables. */
export const DATA_LOSSES = ['none', 'possible', 'certain'] as const;
export type DataLoss = (typeof DATA_LOSSES)[number];

/** `absent`: the cluster has no such node on that host. */
export const PRESENCES = ['running', 'down', 'unknown', 'absent'] as const;
export type Presence = (typeof PRESENCES)[number];

export interface NodeOutcome extends Pick<NodeSpec, 'alias' | 'role' | 'host' | 'port'> {
  before: Presence;
  after: Presence;
  restarts: boolean;
}

/** How long a plan will probably take. `runs` is the number of earlier runs that this rests on. */
export interface ExpectedDuration {
  ms: number;
  runs: number;
  text: Text;
}

/** An entry of a config file that was changed outside Deck. Secrets are masked. */
export interface HandEdit {
  /** The file's key. */
  file: string;
  /** Absent if the Raft group holds the file. */
  host?: string | undefined;
  name: string;
  before?: string | undefined;
  after?: string | undefined;
  /** The run's revision records it. */
  adopted: boolean;
  /** The nodes that the run starts with it. */
  activatedOn: string[];
  text: Text;
}

/** The lines that open a review. A take-over, and a request stored by an earlier version, have only the first three. */
export interface PlanSummary {
  changes: Text;
  interrupts: Text;
  /** `interrupts` in fewer words, without the nodes that `changes` lists. */
  clients?: Text | undefined;
  back: Remedy;
  impact?: ClientImpact | undefined;
  /** Users' rows are deleted, which matters more than the impact on clients. */
  deletesData?: boolean | undefined;
  /** Only a rollback has it. */
  dataLoss?: DataLoss | undefined;
  /** All nodes, if the plan stops, starts, adds or removes any. */
  nodes?: NodeOutcome[] | undefined;
  duration?: ExpectedDuration | undefined;
  handEdits?: HandEdit[] | undefined;
  details?: SummaryDetail[] | undefined;
  service?: Record<'now' | 'worst' | 'afterwards', Service> | undefined;
}

export const HAND_EDIT: Text = { en: 'Hand edit', zh: '手工修改' };

export const summaryLines = (summary: Omit<PlanSummary, 'nodes'>): Omit<SummaryDetail, 'key'>[] => [
  { label: { en: 'What changes', zh: '变更内容' }, text: summary.changes },
  ...(summary.handEdits ?? []).map(({ text }) => ({ label: HAND_EDIT, text })),
  { label: { en: 'Who is interrupted', zh: '中断范围' }, text: summary.interrupts },
  ...(summary.duration ? [{ label: { en: 'How long', zh: '预计用时' }, text: summary.duration.text }] : []),
  ...(summary.details ?? []),
  { label: { en: 'How to go back', zh: '撤销方法' }, text: summary.back },
];

/** One stage of a plan as a dialog lists it. */
export interface StageOutline {
  key: string;
  title: Text;
  steps: { key: string; title: Text; host?: string }[];
}

/** A plan with what each step would do now. */
export interface PlanPreview {
  stages: StageOutline[];
  dryRun: PlanDryRun;
}
