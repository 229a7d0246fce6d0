import { ServerError } from '../errors.ts';
import { limitOf } from '../licence.ts';
import { isTrue } from '../node.ts';
import { hasFunction } from '../release.ts';
import { anyVector, double, long, type Value } from '../script/values.ts';
import {
  type Call,
  functionName,
  needText,
  number,
  type Result,
  requireAdmin,
  requireController,
  type ServerFunction,
  text,
} from './registry.ts';

/** The settings that setDynamicConfig accepts. */
const DYNAMIC = [
  'dfsChunkNodeHeartBeatTimeout',
  'OLAPCacheEngineSize',
  'memLimitOfTempResult',
  'maxPartitionNumPerQuery',
  'TSDBCacheEngineSize',
  'memLimitOfTaskGroupResult',
  'recoveryWorkers',
  'memLimitOfQueryResult',
  'maxConnections',
  'maxBlockSizeForReservedMemory',
  'logLevel',
  'reservedMemSize',
  'maxMemSize',
  'enableMultiThreadMerge',
];
const WORDS = new Set(['logLevel', 'enableMultiThreadMerge', 'enableComputeNodePrefetchData']);
const LEVELS = ['DEBUG', 'INFO', 'WARNING', 'ERROR'];
const GB = 2 ** 30;

/** Settings that have their own getter, with their defaults. Only the getter shows a change: getConfig keeps the startup value. */
const WITH_GETTER: Record<string, string> = {
  raftElectionTick: '800',
  computeNodeCachingDelay: '360',
  enableComputeNodePrefetchData: 'true',
  dfsRecoveryConcurrency: '8',
  dfsRebalanceConcurrency: '8',
  recoveryWorkers: '1',
  memLimitOfQueryResult: '8',
  memLimitOfTaskGroupResult: '2',
  memLimitOfAllTempResults: '2',
  TSDBCacheEngineSize: '1',
  OLAPCacheEngineSize: '0',
};
const changed = new Map<string, string>();

function refuse(why: string): never {
  throw new ServerError(why);
}

/** Changes a value of this process only: no file, no other node. */
function put(call: Call, name: string, value: string | undefined): void {
  const { config, licence, log } = call.node;
  if (value === undefined) refuse(`The value of ${name} must be a scalar.`);
  if (!WORDS.has(name) && !(Number(value) >= 0))
    refuse(`The value of ${name} must be a non-negative number.`);
  if (name === 'logLevel' && !LEVELS.includes(value))
    refuse(`The value of logLevel must be one of ${LEVELS.join(', ')}.`);
  const max = limitOf(licence.maxMemoryPerNode);
  if (name === 'maxMemSize' && Number(value) > max) refuse(`The license allows at most ${max} GB of memory.`);
  // Documented: a lower limit does not take effect.
  if (name === 'maxConnections' && Number(value) < Number(config.get(name) ?? 0)) return;
  (name in WITH_GETTER ? changed : config).set(name, value);
  log.info(`Configuration ${name} is set to ${value} by ${call.caller.user}.`);
}

type Entry = [string, ServerFunction];

const setter = (name: string, parameter: string, read = (args: Value[]) => text(args[0])): Entry => [
  name,
  (args, call) => {
    requireAdmin(call, name);
    put(call, parameter, read(args));
  },
];

const getter = (name: string, parameter: string, as: (value: string) => Result = Number): Entry => [
  name,
  (_, { node }) => as(changed.get(parameter) ?? node.config.get(parameter) ?? WITH_GETTER[parameter] ?? ''),
];

const onController = ([name, run]: Entry): Entry => [
  name,
  (args, call) => {
    requireController(call, name);
    return run(args, call);
  },
];

const bytes = (gb: string): number => Math.floor(Number(gb) * GB);

function electionTicks(args: Value[]): string | undefined {
  if (number(args[0], 0) !== 1) refuse('The groupId must be 1.');
  if (number(args[1], 0) < 800) refuse('The tickCount must be no less than 800.');
  return text(args[1]);
}

const dynamicNames = (): string[] =>
  hasFunction('setMemLimitOfAllTempResults') ? [...DYNAMIC, 'memLimitOfAllTempResults'] : DYNAMIC;

/** Runtime settings, which are lost when the process exits. */
export const dynamic: Record<string, ServerFunction> = {
  getDynamicConfig: dynamicNames,
  setDynamicConfig(args, call) {
    requireAdmin(call, 'setDynamicConfig');
    const name = needText(args, 0, 'configName');
    if (!dynamicNames().includes(name)) refuse(`The configuration ${name} can't be modified online.`);
    put(call, name, text(args[1]));
  },
  ...Object.fromEntries([
    setter('setMaxMemSize', 'maxMemSize'),
    setter('setMaxConnections', 'maxConnections'),
    // The level is a constant of the language, which the script engine passes on by its name.
    setter('setLogLevel', 'logLevel', (args) => functionName(args[0])),
    setter('setReservedMemSize', 'reservedMemSize'),
    setter('setMaxBlockSizeForReservedMemory', 'maxBlockSizeForReservedMemory'),
    setter('setOLAPCacheEngineSize', 'OLAPCacheEngineSize'),
    getter('getOLAPCacheEngineSize', 'OLAPCacheEngineSize', (gb) =>
      anyVector([0, 0, 0, bytes(gb)].map((size) => long(BigInt(size)))),
    ),
    setter('setTSDBCacheEngineSize', 'TSDBCacheEngineSize'),
    getter('getTSDBCacheEngineSize', 'TSDBCacheEngineSize', (gb) => BigInt(bytes(gb))),
    setter('setMemLimitOfQueryResult', 'memLimitOfQueryResult'),
    getter('getMemLimitOfQueryResult', 'memLimitOfQueryResult', (gb) => double(bytes(gb))),
    setter('setMemLimitOfTaskGroupResult', 'memLimitOfTaskGroupResult'),
    getter('getMemLimitOfTaskGroupResult', 'memLimitOfTaskGroupResult', (gb) => double(bytes(gb))),
    setter('setMemLimitOfTempResult', 'memLimitOfTempResult'),
    setter('setMemLimitOfAllTempResults', 'memLimitOfAllTempResults'),
    getter('getMemLimitOfAllTempResults', 'memLimitOfAllTempResults'),
    setter('resetRecoveryWorkerNum', 'recoveryWorkers'),
    getter('getRecoveryWorkerNum', 'recoveryWorkers'),
    ...[
      setter('setTimeoutTick', 'dfsChunkNodeHeartBeatTimeout'),
      setter('setRaftElectionTick', 'raftElectionTick', electionTicks),
      getter('getRaftElectionTick', 'raftElectionTick'),
      setter('setComputeNodeCachingDelay', 'computeNodeCachingDelay'),
      getter('getComputeNodeCachingDelay', 'computeNodeCachingDelay'),
      setter('setPrefetchComputeNodeData', 'enableComputeNodePrefetchData'),
      getter('getPrefetchComputeNodeData', 'enableComputeNodePrefetchData', isTrue),
      setter('resetDfsRecoveryConcurrency', 'dfsRecoveryConcurrency'),
      getter('getDfsRecoveryConcurrency', 'dfsRecoveryConcurrency'),
      setter('resetDfsRebalanceConcurrency', 'dfsRebalanceConcurrency'),
      getter('getDfsRebalanceConcurrency', 'dfsRebalanceConcurrency'),
    ].map(onController),
  ]),
};
