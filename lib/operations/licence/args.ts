import { z } from 'zod';
import { HostInstallation, LicenceArgs } from '@/lib/cluster/installations/args';
import { NodeArgs } from '@/lib/cluster/records/node';

/** The arguments of the actions that replace a licence: plain JSON, no secrets; the file itself is looked up when a step runs. */

const Hash = z.string().regex(/^[0-9a-f]{64}$/);

export const Terms = z.object({
  client: z.string(),
  authorization: z.string(),
  expiration: z.string(),
  maxMemoryPerNodeGb: z.number().nullable(),
  maxCoresPerNode: z.number().nullable(),
  maxNodes: z.number().nullable(),
  bindCpu: z.boolean().nullable(),
  version: z.string(),
  modules: z.number().nullable(),
});

const Wanted = z.object({ clusterId: z.string(), terms: Terms });

/** Makes one node of an installation read the new file before anything is replaced. */
export const InspectLicenceArgs = Wanted.extend({
  licenceId: z.string(),
  sha256: Hash,
  node: NodeArgs,
  /** Running nodes will load it without a restart, which depends on its authorization type. */
  online: z.boolean(),
});
export type InspectLicenceArgs = z.infer<typeof InspectLicenceArgs>;

export const ReplaceLicenceArgs = LicenceArgs.extend({
  sha256: Hash,
  /** The name under which the current file is kept next to the new one. */
  kept: z.string().regex(/^dolphindb\.lic\.\d{8}T\d{6}Z$/),
});
export type ReplaceLicenceArgs = z.infer<typeof ReplaceLicenceArgs>;

export const UpdateLicenceArgs = Wanted.extend({
  /** Nodes that load the licence without a restart. */
  nodes: z.array(NodeArgs).min(1),
  /** All nodes of the cluster, for reporting each node's licence. */
  all: z.array(NodeArgs).min(1),
});
export type UpdateLicenceArgs = z.infer<typeof UpdateLicenceArgs>;

export const VerifyLicenceArgs = Wanted.extend({
  sha256: Hash,
  nodes: z.array(NodeArgs).min(1),
  /** Aliases of nodes that were not running when the plan was made. They need not respond. */
  asleep: z.array(z.string()),
  installations: z.array(HostInstallation),
});
export type VerifyLicenceArgs = z.infer<typeof VerifyLicenceArgs>;

export const RecordLicenceArgs = z.object({ clusterId: z.string(), licenceId: z.string() });
export type RecordLicenceArgs = z.infer<typeof RecordLicenceArgs>;
