import type { Finding } from '@/lib/core/findings/finding';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { Usage } from './usage';

/** What a run is about to do, as far as the features' checks care. */
export interface Intent {
  spec: ClusterSpec;
  /** The aliases that its remaining steps stop and start, in order. */
  steps: { stops: string[]; starts: string[] }[];
  /** Absent for a change that reverts an unfinished one. */
  change?: (NodeChange & { rehearsal: boolean }) | undefined;
  /** The DolphinDB version of the cluster's package. */
  version?: string | undefined;
  /** Set for a rollback that starts this older version on the present metadata. */
  keepsMetadata?: { older: string; newer: string } | undefined;
}

/** Returns nothing for a cluster that does not use the feature. */
export type Check = (intent: Intent, usage: Usage) => Finding[] | Promise<Finding[]>;

const MAX_LINES = 50;

export const listed = (lines: string[]): string =>
  [
    ...lines.slice(0, MAX_LINES),
    ...(lines.length > MAX_LINES ? [`… +${lines.length - MAX_LINES}`] : []),
  ].join('\n');
