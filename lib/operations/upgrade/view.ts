import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import type { RunError } from '@/lib/runs/view';
import type { HostState } from './host-states';
import type { UpgradeMethod } from './schemas';
import type { Offer, UpgradeState } from './state';

/** The method to recommend for one cluster and package. */
export interface MethodAdvice {
  method: 'own' | 'rolling';
  /** What speaks against a rolling upgrade, or why the versions allow one. */
  note?: Text;
  /** The layout or the versions rule a rolling upgrade out. */
  cannotRoll?: boolean;
}

/** A package that a cluster could be upgraded to. */
export interface PackageChoice {
  id: string;
  /** Version with variant, e.g. `2.00.12.1_ABI`, or the name of an image. */
  label: string;
  source: 'upload' | 'download';
  /** It is newer and of the same build. */
  fits: boolean;
  advice: MethodAdvice;
  /** Why this cluster's last upgrade to it failed. */
  failure?: RunError | undefined;
}

/** One upgrade as pages show it. */
export interface UpgradeView {
  id: string;
  state: UpgradeState;
  method: UpgradeMethod;
  /** Host by host, while the cluster keeps running. */
  rolling: boolean;
  /** No run has reached its first stop, so nothing has changed on any host. */
  untouched: boolean;
  /** One of its runs has started replacing binaries. */
  replaced: boolean;
  from: string;
  to: string;
  runId: string;
  rollbackRunId?: string;
  backupId: string;
  createdAt: string;
  createdBy: string;
  endedAt?: string;
  endedBy?: string;
  offers: Offer[];
  /** It has failed in a way that a retry would probably repeat. */
  needsRollback?: true;
  /** The findings from when it started; empty once it is closed. */
  findings: Finding[];
  /** Each host's state after the runs; empty once the upgrade is closed. */
  hosts: HostState[];
  /** Why the last run ended early. */
  error?: RunError;
  /** Why a rollback ended before it changed anything. */
  refused?: RunError | undefined;
}

/** A host's state when an upgrade is closed without rollback. */
export interface EndHost {
  host: string;
  dir: string;
  /** `mixed`: partly replaced or restored; `unknown`: the host does not respond, or has neither version. */
  programs: 'old' | 'mixed' | 'new' | 'unknown';
  /** The version that Deck has recorded there, e.g. `2.00.12.1_ABI`. */
  version?: string;
  /** Why the host could not be inspected. */
  error?: Text;
}

/** The Upgrade page's initial data. */
export interface UpgradePage {
  clusterId: string;
  current: string;
  /** The cluster runs in containers, which are upgraded with images. */
  containerized: boolean;
  packages: PackageChoice[];
  /** The upgrade that holds the cluster. */
  open?: UpgradeView;
  past: UpgradeView[];
}
