import { z } from 'zod';
import type { BackupLocationArgs } from '@/lib/cluster/backup-files/args';
import type { ManifestItem } from '@/lib/cluster/backup-files/manifest';
import type { BackupView } from '@/lib/cluster/backup-files/types';
import type { JoiningAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import type { PreparedHost } from '@/lib/operations/deploy/options/stages';
import type { Case } from '@/lib/operations/operation';
import type { Reinstall } from '@/lib/operations/rebuild/reinstall-facts';
import type { OffsiteCopy } from '@/lib/platform/db/generated/client';
import type { TargetArgs } from '@/lib/table-backups/offsite/shared';
import type { WorkspaceArgs } from '@/lib/table-backups/restore/args';
import type { TableToRestore } from '@/lib/table-backups/restore/facts';
import type { WantedName } from '@/lib/table-backups/restore/surroundings/wanted';
import type { Manifest } from '@/lib/table-backups/restore-points/manifest';
import type { KeptDirectory } from './set-aside';

const Id = z.string().min(1).max(64);

export const RecoveryInput = z.object({
  clusterId: Id,
  /** `metadata` keeps the rows of the surviving data nodes. `tables` replaces them with table backups. */
  from: z.enum(['metadata', 'tables']),
  /** A spare host. Absent: the lost host is back at its address. */
  host: z.string().max(253).optional(),
  /** The metadata backup, or `none`. Absent: the newest intact one. */
  backupId: Id.optional(),
  /** Table backups that are newer than this restore point are ignored. */
  pointId: Id.optional(),
  /** Where downloads and temporary copies of table backups go. */
  directory: z.string().trim().max(300).optional(),
});
export type RecoveryInput = z.infer<typeof RecoveryInput>;

/** An intact backup of the lost installation. */
export interface MetadataCopy {
  backup: BackupView;
  at: BackupLocationArgs;
  items: ManifestItem[];
}

/** A restore point or off-site copy, and the tables for which it is the newest. */
export interface TableSource {
  manifest: Manifest;
  tables: TableToRestore[];
  /** The host's address, or the off-site target's name. */
  place: string;
  point?: WorkspaceArgs['point'];
  offsite?: { copy: OffsiteCopy; target: z.infer<typeof TargetArgs> };
}

export interface Recovery {
  /** The cluster afterwards, with its config files. */
  after: ResolvedCluster;
  documents: ConfigDocument[];
  controller: NodeArgs;
  /** The nodes of the lost host, if a spare takes them. */
  former: NodeArgs[];
  formerResponds: boolean;
  account: JoiningAccount | undefined;
  reinstall: Reinstall;
  /** The spare, with the options that it inherits from the deployment. */
  prepared: PreparedHost[];
  /** By alias. */
  directories: Record<string, KeptDirectory[]>;
  /** The data nodes that still have their chunks. */
  survivors: string[];
  copy: MetadataCopy | undefined;
  /** The data nodes' chunks are not those that the copy lists, so the list comes from them. */
  rebuilds: boolean;
  /** The controller's RSA keys are on its host or in the copy. */
  hasKeys: boolean;
  sources: TableSource[];
  /** What table backups record of the databases whose rows survive. Empty in a recovery from table backups. */
  catalogNames: WantedName[];
  /** Backups that were passed over, each with the reason. */
  unusable: string[];
  /** What Deck last saw: tables by full name, and jobs as `alias: id`. */
  known: { tables: string[]; jobs: string[] };
  /** What the copy has. */
  saved: { accounts: string[]; jobs: string[] };
  version: string;
  /** An earlier recovery stopped partway. */
  repeats: boolean;
}

export interface RecoveryFacts {
  findings: Finding[];
  /** Absent if a finding ended the inspection. */
  recovery?: Recovery;
}

export type RecoveryCase = Case<RecoveryInput, RecoveryFacts>;
