import type { ConfigChange, ConfigDocument, CurrentDocument } from '@/lib/core/config/document';
import type { EntryChange, Merge } from '@/lib/core/config/merge';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { DiffLine } from '@/lib/runs/view';

/** An option on a controller's or agent's command line. It takes precedence over the node's file. */
export interface Override {
  alias: string;
  name: string;
  /** Hidden if it is a secret. */
  value: string;
}

export interface ConfigView {
  clusterId: string;
  /** Number of the last applied revision; 0 before the first. */
  revision: number;
  documents: CurrentDocument[];
  nodes: NodeSpec[];
  /** True where the Raft group owns cluster.cfg and cluster.nodes. */
  ha: boolean;
  overrides: Override[];
}

/** A hand edit that a run overwrites. `after` is the edited value. */
export interface OverwrittenEdit extends EntryChange {
  key: string;
  /** Absent if the Raft group held it. */
  host?: string;
}

export interface DocumentDiff {
  key: string;
  /** Where it will be written: a path on a host, or the Raft group. */
  places: { host?: string; path?: string; group?: boolean }[];
  lines: DiffLine[];
  /** In a revision: the edits made outside Deck that it adopted with the change. */
  adopted?: EntryChange[];
  /** In a revision: the edits made outside Deck that its run overwrote. */
  overwritten?: Omit<OverwrittenEdit, 'key'>[];
}

/** A node that has to be restarted for a change to take effect. */
export interface RestartNeed {
  alias: string;
  /** Names of the parameters that require it. */
  names: string[];
}

/** A parameter that can be set in the running nodes as well. */
export interface OnlineOffer {
  name: string;
  value: string;
  aliases: string[];
}

/** A config file that another user changed during the edit, merged where possible. */
export interface Conflict extends Merge {
  key: string;
  base: string;
  mine: string;
  theirs: string;
  theirsHash: string;
  /** Who changed it, as far as Deck knows. */
  by?: { author: string; revision: number; at: string };
}

/** Preview of a change to config files. */
export interface ConfigReview {
  /** For the whole resulting configuration. `file` is a config file's key. */
  findings: Finding[];
  /** Positions of the findings that the configuration had before the change. */
  existing?: number[];
  diffs: DocumentDiff[];
  restart: RestartNeed[];
  online: OnlineOffer[];
  conflicts: Conflict[];
  /** Options that keep a changed value from taking effect. */
  overridden?: Override[];
  moves?: MoveOffer[];
}

/** An edited path whose files Deck can move. It is the input of `move-directory`. */
export interface MoveOffer {
  alias: string;
  parameter: string;
  from: string;
  to: string;
}

/** One entry that is not the same in the inventory, the Raft group and a file on a host. */
export interface DriftItem {
  key: string;
  /** Left side of the entry, or the site of a row of cluster.nodes. */
  name: string;
  stored?: string;
  group?: string;
  /** `notInEffect`: it was edited in a controller's copy of a file that the Raft group owns. */
  files: { host: string; value?: string; notInEffect?: true }[];
  ignored?: { by: string; at: string };
}

/** The result of the last comparison. */
export interface DriftReport {
  /** ISO time; absent before the first comparison. */
  checkedAt?: string;
  items: DriftItem[];
  /** Why the comparison is incomplete. */
  problems: Text[];
  /** The containers whose image is not the recorded one. */
  images?: Finding[];
}

/** Preview of adopting drift. */
export interface AdoptReview {
  /** From the stored to the live content. */
  diffs: DocumentDiff[];
  restart: RestartNeed[];
  /** For the whole configuration after adopting. `file` is a config file's key. */
  findings: Finding[];
  /** Hashes of the content behind the diffs, so that nothing else is adopted. */
  shown: { key: string; hash: string }[];
  /** The change that saves edits on disk through the leader, if there are any. */
  input?: ConfigChange;
}

export type RevisionKind = 'first' | 'change' | 'revert' | 'adopt' | 'setup';
/** `discarded`: a failed revision that a user dismissed. */
export type RevisionStatus = 'pending' | 'applied' | 'failed' | 'discarded';

/** A setting or a node that a revision changed. Without `before` it was added, and without `after` removed. */
export interface RevisionEdit {
  name: string;
  before?: string | undefined;
  after?: string | undefined;
  /** For a controller's or agent's file: the node, or the kind of file if several changed alike. */
  where?: string | undefined;
}

/** One line of the list of revisions. */
export interface RevisionSummary {
  number: number;
  kind: RevisionKind;
  status: RevisionStatus;
  note: string;
  author: string;
  /** ISO times. */
  createdAt: string;
  appliedAt?: string;
  revertOf?: number;
  runId?: string;
  /** Keys of the config files that it changed. */
  keys: string[];
  /** Aliases of the nodes that it requires to restart. */
  restart: string[];
}

export interface ListedRevision extends RevisionSummary {
  /** The first edits, with secrets masked. */
  edits: RevisionEdit[];
  editCount: number;
}

export interface RevisionView extends RevisionSummary {
  diffs: DocumentDiff[];
  documents: ConfigDocument[];
}

/** A setting that a node does not run with yet. */
export interface OpenSetting {
  name: string;
  /** The target value, if it can be set online. */
  online?: string;
}

/** A node that needs a restart, and the revision that requires it. */
export interface RestartMarkView {
  alias: string;
  revision: number;
  open: OpenSetting[];
  /** ISO time: only a start after it counts. */
  since: string;
}
