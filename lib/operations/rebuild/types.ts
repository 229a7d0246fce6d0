import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { MoveLink } from '@/lib/cluster/storage/links';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import type { Survey } from '@/lib/operations/custom-files/survey';
import type { PreparedHost } from '@/lib/operations/deploy/options/stages';
import type { Placement } from '@/lib/operations/plugins/plan';
import type { BackupDirectories } from '@/lib/operations/shared/backup-directories';
import type { Relaunch } from './launchers';
import type { InstallationRemains, NodeRemains } from './remains';

/** What a host lacks, and where it comes from. If the host could not be read, there is only a blocker. */
export interface Reinstall {
  hostId: string;
  address: string;
  findings: Finding[];
  /** Binaries, config files or the nodes' user are gone. */
  isMissing: boolean;
  documents: ConfigDocument[];
  package?: PlannedPackage | undefined;
  licence?: { id: string; sha256: string } | undefined;
  host?: PreparedHost & { addsUser: boolean; formerIds: number[]; dirs: string[] };
  installations: InstallationRemains[];
  nodes: NodeRemains[];
  /** Those of `nodes` that have lost a directory. */
  lost: NodeRemains[];
  links: MoveLink[];
  idleDisks: string[];
  launchers: Relaunch[];
  peers: ResolvedInstallation[];
  customFiles: Survey[];
  uploads: Placement[];
  backupDirectories: BackupDirectories[];
}
