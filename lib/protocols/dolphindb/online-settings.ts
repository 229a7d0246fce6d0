import type { DdbRole } from '@/lib/core/dolphindb/perf-columns';
import type { ServerFunctionName } from './capabilities';

/** How one setting is changed and read back on a running node, according to DolphinDB's function reference. */
export interface OnlineSetting {
  setter: ServerFunctionName;
  /** Arguments that precede the value, for both setter and getter. */
  leading?: number[];
  /** Where the setter is documented to work; absent means on every node. */
  roles?: DdbRole[];
  /** If absent, the value is read with `getConfig`. */
  getter?: ServerFunctionName;
  /** The getter returns bytes, the setting is in GB. */
  bytes?: true;
  /** The getter returns a tuple with the value at this index. */
  item?: number;
  /** The `getClusterPerf` column that shows the effective value, after a delay. */
  perf?: 'maxMemSize' | 'maxConnections';
  /** A lower value does not take effect. */
  onlyUp?: true;
}

const controller: DdbRole[] = ['controller'];
const dataNode: DdbRole[] = ['datanode', 'single'];
const worker: DdbRole[] = ['datanode', 'computenode', 'single'];
/** The Raft group of the controllers. */
const CONTROLLER_GROUP = 1;

/**
 * Settings with a dedicated setter. `emergencyMemSize` is omitted: it is the second argument of `setMaxMemSize`,
 * which also resets `reservedMemSize`, and it cannot be read back.
 */
export const onlineSettings: Record<string, OnlineSetting> = {
  maxMemSize: { setter: 'setMaxMemSize', perf: 'maxMemSize' },
  maxConnections: { setter: 'setMaxConnections', perf: 'maxConnections', onlyUp: true },
  logLevel: { setter: 'setLogLevel' },
  reservedMemSize: { setter: 'setReservedMemSize' },
  maxBlockSizeForReservedMemory: { setter: 'setMaxBlockSizeForReservedMemory', roles: dataNode },
  dfsChunkNodeHeartBeatTimeout: { setter: 'setTimeoutTick', roles: controller },
  raftElectionTick: {
    setter: 'setRaftElectionTick',
    getter: 'getRaftElectionTick',
    leading: [CONTROLLER_GROUP],
    roles: controller,
  },
  datanodeRestartInterval: {
    setter: 'setDatanodeRestartInterval',
    getter: 'getDatanodeRestartInterval',
    roles: controller,
  },
  computeNodeCachingDelay: {
    setter: 'setComputeNodeCachingDelay',
    getter: 'getComputeNodeCachingDelay',
    roles: controller,
  },
  enableComputeNodePrefetchData: {
    setter: 'setPrefetchComputeNodeData',
    getter: 'getPrefetchComputeNodeData',
    roles: controller,
  },
  dfsRecoveryConcurrency: {
    setter: 'resetDfsRecoveryConcurrency',
    getter: 'getDfsRecoveryConcurrency',
    roles: controller,
  },
  dfsRebalanceConcurrency: {
    setter: 'resetDfsRebalanceConcurrency',
    getter: 'getDfsRebalanceConcurrency',
    roles: controller,
  },
  recoveryWorkers: { setter: 'resetRecoveryWorkerNum', getter: 'getRecoveryWorkerNum', roles: dataNode },
  memLimitOfQueryResult: {
    setter: 'setMemLimitOfQueryResult',
    getter: 'getMemLimitOfQueryResult',
    bytes: true,
    roles: worker,
  },
  memLimitOfTaskGroupResult: {
    setter: 'setMemLimitOfTaskGroupResult',
    getter: 'getMemLimitOfTaskGroupResult',
    bytes: true,
    roles: worker,
  },
  memLimitOfTempResult: { setter: 'setMemLimitOfTempResult', roles: worker },
  memLimitOfAllTempResults: {
    setter: 'setMemLimitOfAllTempResults',
    getter: 'getMemLimitOfAllTempResults',
    roles: worker,
  },
  TSDBCacheEngineSize: {
    setter: 'setTSDBCacheEngineSize',
    getter: 'getTSDBCacheEngineSize',
    bytes: true,
    roles: worker,
  },
  OLAPCacheEngineSize: {
    setter: 'setOLAPCacheEngineSize',
    getter: 'getOLAPCacheEngineSize',
    bytes: true,
    item: 3,
    roles: dataNode,
  },
};

/** Returns how a setting is changed online, or undefined if it has no dedicated setter. */
export const onlineSetting = (name: string): OnlineSetting | undefined =>
  Object.hasOwn(onlineSettings, name) ? onlineSettings[name] : undefined;
