import type { InstallLink } from '@/lib/cluster/installations/links';
import type { Unanswered } from '@/lib/cluster/rollout/failed-queries';
import type { Finding } from '@/lib/core/findings/finding';
import type { Remedy, Text } from '@/lib/core/text';
import type { LoneChunks } from '@/lib/protocols/dolphindb/chunks';

/** Facts gathered before an upgrade. Undefined or null always means unknown. */

/** The settings that determine whether a known bug or change affects this cluster. */
export interface HazardSettings {
  ha: boolean;
  /** Heartbeats go over UDP. */
  lanCluster: boolean;
  /** Parameter names set in any of the files. */
  names: string[];
}

/** One installation on its host. */
export interface InstallationFacts {
  host: string;
  dir: string;
  /** As reported by `uname -m`. */
  arch?: string;
  /** Deck's record there: the owning cluster and the package that was unpacked last. */
  recorded?: { clusterId: string; version: string; variant: string; binarySha256: string };
  /** SHA-256 (hex) of the executable as it is now. */
  binarySha256?: string;
  freeBytes?: number;
  /** Size of the metadata, configuration and binaries to back up. */
  backupBytes?: number;
  /** The binaries' share: all of `server` except the directories that nodes write to. */
  programBytes?: number;
  /** The backup directory, if outside the installation. `same`: it is on the same file system. */
  base?: { dir: string; freeBytes?: number; writable: boolean; same: boolean };
  missingTools: string[];
  /** Symbolic links that lead to the installation. */
  links?: InstallLink[];
  /** An upgrade has replaced some or all binaries and was not rolled back. */
  replacing?: boolean;
  /** Highest version that the host's licence file covers; empty = all. */
  licenceVersion?: string;
  /** The last valid day, as `YYYY-MM-DD`. */
  licenceExpires?: string;
  licenceSha256?: string;
  /** Why the installation could not be inspected. */
  error?: { code: string; text: Text; seen?: string; remedy?: Remedy };
}

/** One node's response. */
export interface NodeFacts {
  alias: string;
  online: boolean;
  /** The version number from `version()`; undefined if the node did not respond. */
  version?: string;
}

export interface UpgradeFacts extends Unanswered {
  clusterId: string;
  from: { version: string; variant: string };
  /** What the servers report, by the version in their package's name, where the two differ. */
  reported?: Record<string, string> | undefined;
  to: {
    version: string;
    variant: string;
    arch: string;
    image?: boolean;
    sizeBytes?: number;
    unpackedBytes?: number;
    /** Directories in `server/plugins`; undefined if Deck does not hold the package. */
    plugins?: string[];
  };
  installations: InstallationFacts[];
  /** Configuration findings that appear under the new version but not the old one. */
  configuration?: Finding[];
  /** The settings that known release-specific hazards depend on. */
  settings?: HazardSettings;
  nodes: NodeFacts[];
  /** For wording. */
  standalone?: boolean;
  leader: string | null;
  /** Set if there is no leader because another cluster's nodes respond at the controllers' addresses. */
  stranger?: Text;
  /** Replica status according to the leader. */
  chunks?: { chunks: number; incomplete: number; recovering: number };
  /** For a rolling upgrade, the last replicas on each host that has data nodes. */
  loneByHost?: LoneChunks[];
  /** Running queries and batch jobs. */
  jobs?: { node: string; what: string }[];
  /** Active stream subscriptions. */
  streams?: number;
  /** Seconds after which the leader restarts an offline node; 0 = never. */
  restartInterval?: number;
  /** ISO time of the last backup; null = none. */
  lastBackup: string | null;
  /** ISO time of the newest verified restore point. */
  lastTableBackup?: string | undefined;
  now: string;
}
