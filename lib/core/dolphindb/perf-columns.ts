/** A node's type, as reported by the server. */
export type DdbRole = 'datanode' | 'agent' | 'controller' | 'single' | 'computenode' | 'unknown';

/** The metric columns of `getClusterPerf`, in DolphinDB's order and spelling. The stream's bit mask allows at most 31. */
export const metricNames = [
  'maxConnections',
  'maxMemSize',
  'workerNum',
  'connectionNum',
  'memoryUsed',
  'memoryAlloc',
  'cpuUsage',
  'avgLoad',
  'medLast10QueryTime',
  'maxLast10QueryTime',
  'medLast100QueryTime',
  'maxLast100QueryTime',
  'maxRunningQueryTime',
  'runningJobs',
  'queuedJobs',
  'runningTasks',
  'queuedTasks',
  'jobLoad',
  'diskCapacity',
  'diskFreeSpace',
  'diskFreeSpaceRatio',
  'diskWriteRate',
  'diskReadRate',
  'lastMinuteWriteVolume',
  'lastMinuteReadVolume',
  'networkSendRate',
  'networkRecvRate',
  'lastMinuteNetworkSend',
  'lastMinuteNetworkRecv',
  'lastMsgLatency',
  'cumMsgLatency',
] as const;
export type NodeMetric = (typeof metricNames)[number];

/** A metric value. A decimal string if a number would lose digits (LONG beyond 2^53); null if the server has no value. */
export type Figure = number | string | null;

/** Returns an object with these keys, all null. V8 clones a parsed object many times faster than one built key by key. */
export const emptyObject = <T>(keys: readonly string[]): T =>
  JSON.parse(JSON.stringify(Object.fromEntries(keys.map((key) => [key, null]))));
