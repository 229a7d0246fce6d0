import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';

export interface InspectedFinding extends Finding {
  /** A database, table, plugin or file. */
  subject?: string;
  /** The nodes, hosts or databases that must be read again before it counts as solved. */
  sources?: string[];
  /** When it was last observed, if the latest inspection could not read its sources. ISO. */
  seenAt?: string;
}

export interface InspectedCheck {
  id: string;
  title: Text;
  /** ISO. */
  checkedAt: string;
  findings: InspectedFinding[];
  /** Why all or part could not be read. */
  notChecked?: Text;
  /** Where the fix is: relative to /clusters/ID/, or absolute. */
  page: string;
}

/** What a node, host or database reported, or why it did not. The source '' is the whole cluster. */
export type SourceResult<T> = { source: string; value: T } | Gap;

export interface Gap {
  source: string;
  why: Text;
}

export interface Outcome {
  findings: InspectedFinding[];
  gaps: Gap[];
}

export interface NodeName {
  alias: string;
  host: string;
}
