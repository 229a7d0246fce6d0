import { z } from 'zod';

/** `single` is a standalone server, the only node of its spec. */
export const Role = z.enum(['controller', 'agent', 'datanode', 'computenode', 'single']);
export type Role = z.infer<typeof Role>;

/** The roles that cluster.nodes can list. */
export const ListedRole = Role.exclude(['single']);

/** One DolphinDB process of a cluster. */
export const NodeSpec = z.object({
  alias: z.string(),
  role: Role,
  /** Address of its host, as in `localSite`. */
  host: z.string(),
  port: z.number().int(),
  computeGroup: z.string().optional(),
  zone: z.string().optional(),
  /** Entries of this node's own file beyond the common ones: controller.cfg, agent.cfg or a standalone server's dolphindb.cfg. */
  settings: z.record(z.string(), z.string()).optional(),
});
export type NodeSpec = z.infer<typeof NodeSpec>;

/** One line of cluster.cfg: `qualifier.name=value`, or `name=value` for all data and compute nodes. */
export const NodeSetting = z.object({
  qualifier: z.string().optional(),
  name: z.string(),
  value: z.string(),
});
export type NodeSetting = z.infer<typeof NodeSetting>;

export const HostSpec = z.object({
  /** Its key in cluster files and its folder in file trees. Users see the name on the Hosts page instead. */
  name: z.string(),
  address: z.string(),
  publicName: z.string().optional(),
});
export type HostSpec = z.infer<typeof HostSpec>;

/** Everything that determines a cluster's four config files. `deck render` reads it and the wizard stores it. */
export const ClusterSpec = z.object({
  ha: z.boolean(),
  hosts: z.array(HostSpec),
  nodes: z.array(NodeSpec),
  /** Common entries of every controller.cfg, in file order; `mode`, `localSite` and `dfsHAMode` are rendered from the topology. */
  controllerSettings: z.record(z.string(), z.string()),
  /** Common entries of every agent.cfg; `mode`, `localSite`, `controllerSite` and `sites` are rendered from the topology. */
  agentSettings: z.record(z.string(), z.string()),
  /** Lines of cluster.cfg in file order. */
  nodeSettings: z.array(NodeSetting),
});
export type ClusterSpec = z.infer<typeof ClusterSpec>;
