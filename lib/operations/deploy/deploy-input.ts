import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';

/** Everything that determines a deployment. It has no secrets, and the same input always gives the same plan. */
export interface DeployInput {
  cluster: {
    id: string;
    name: string;
    installDir: string;
    spec: ClusterSpec;
    /** All installations of the cluster, if only some are being deployed. */
    installations?: ResolvedInstallation[];
  };
  /** The inventory's hosts of the cluster, found by the addresses of the spec. */
  hosts: { id: string; address: string }[];
  package: PlannedPackage;
  licence: { id: string; sha256: string };
  /** The edited config files, with comments and lines that a spec cannot hold. If absent, the files are rendered from the spec. */
  documents?: ConfigDocument[] | undefined;
}
