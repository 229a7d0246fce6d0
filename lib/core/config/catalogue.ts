import data from './parameters.json';

export type ParameterType = 'int' | 'long' | 'double' | 'bool' | 'enum' | 'string' | 'path' | 'list';
export type CfgName = 'controller.cfg' | 'agent.cfg' | 'cluster.cfg' | 'dolphindb.cfg';

/** A DolphinDB configuration parameter from its documentation, with descriptions in both languages. */
export interface Parameter {
  name: string;
  files: CfgName[];
  type: ParameterType;
  default: string | number | boolean | null;
  /** How the default is computed, where it is not a constant. */
  defaultExpr?: string;
  /** `defaultExpr` in Chinese. Absent for a pure path or formula, which needs no translation. */
  defaultExpr_zh?: string;
  /** Without `min` or `max`, the type's own limit applies. */
  min?: number;
  max?: number;
  /** A condition beyond type and range. */
  form?: 'positive' | 'power-of-two' | 'no-scheme' | 'memory-limit';
  /** A node is known to exit at startup if the value is out of range. */
  stopsStart?: boolean;
  unit?: string;
  enum?: (string | number)[];
  category: string;
  description_en: string;
  description_zh: string;
  /** Whether a running node can take a new value. */
  onlineEffective: boolean;
  onlineFunction?: string;
  roles: string[];
  since?: string;
  deprecated?: string;
  deprecated_zh?: string;
  notes?: string;
  aliases?: string[];
  commandLineOnly?: boolean;
  /** Two nodes of one host must not share this path. */
  mustDifferPerNodeOnHost?: boolean;
  /** Set for passwords and tokens: their values are never shown. */
  sensitive?: 'secret' | 'credential';
}

const parameters = data as Parameter[];
const byName = new Map<string, Parameter>();
for (const item of parameters) {
  byName.set(item.name, item);
  for (const alias of item.aliases ?? []) byName.set(alias, item);
}

/** Names that servers accept, but that the manual's reference of parameters does not describe. Forms do not offer them. */
export const UNLISTED_NAMES: ReadonlySet<string> = new Set([
  // Plugin guides
  'globalDynamicLib',
  // Release notes
  'bindCores',
  'enableDropPartitionSchema',
  'enableTransferCompressionToComputeNode',
  'licenseServerSite',
  // Tutorials
  'maxQueryResultLimit',
  // DolphinDB's web console and older packages
  'streamingHAPreVote',
  'updateCidVersionsKeepTime',
  'asyncReplicationMode',
  'asyncReplicationMapping',
  'asyncReplicationRemoteUsername',
  'asyncReplicationRemotePassword',
  'asyncReplicationWorkDir',
  'TSDBCacheEngineCompression',
  'TSDBMaxBlockSize',
  'TSDBBlockCacheSize',
  'script',
]);

/**
 * Returns a parameter by its current or old name. Names are case-sensitive, as on the server.
 * The catalogue is over 100 kB, so do not import it into the client code of a page with a size limit.
 */
export function parameter(name: string): Parameter | undefined {
  return byName.get(name);
}

/** True for names in the catalogue and unlisted ones. */
export function isKnownName(name: string): boolean {
  return byName.has(name) || UNLISTED_NAMES.has(name);
}

/** Parameters of membership, replicas, Raft groups and compute groups. */
const CLUSTER_ONLY = new RegExp(
  `^(${`clusterConfig nodesFile controllerSite sites computeGroup dfsHAMode raftElectionTick dfsReplica.*
  dfsRecovery.* dfsRebalanceConcurrency datanodeRestart.* computeNode.* enableComputeNode.* streamingHA.* streamingRaft.*
  mvccTableRaftGroups mvccTableHADir crossClusterRaftWorkerNum
  dfsSyncRecoveryChunkRowSize recoveryWorkers`.replace(/\s+/g, '|')})$`,
);

/** Returns whether a parameter makes sense only with several nodes. */
export function isClusterOnly(name: string): boolean {
  return CLUSTER_ONLY.test(parameter(name)?.name ?? '');
}

/** Returns the parameters that belong in one file, in catalogue order (by category). */
export function parametersFor(file: CfgName): Parameter[] {
  // The manual files many parameters under controllers or data nodes. A standalone server is both.
  if (file === 'dolphindb.cfg') return parameters.filter(({ name }) => !isClusterOnly(name));
  return parameters.filter((item) => item.files.includes(file));
}

/** Returns every name in the catalogue, current names before old ones. */
export function knownNames(): string[] {
  return [...new Set([...parameters.map((item) => item.name), ...byName.keys()])];
}
