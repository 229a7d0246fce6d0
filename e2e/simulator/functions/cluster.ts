import type { PerfRow } from '../controller.ts';
import { RELEASE } from '../node.ts';
import { dict, record, T, vectorOf } from '../script/values.ts';
import { chunkTable, recoveryTable } from './chunk-tables.ts';
import { directoryTable } from './dfs-files.ts';
import { perfTable } from './perf-table.ts';
import {
  asValue,
  flag,
  needText,
  number,
  requireAdmin,
  requireController,
  requireLeader,
  type ServerFunction,
  texts,
} from './registry.ts';

/** Servers since early 2025 support getClusterPerf on every node. */
function anywhere(): boolean {
  const [major = 0, middle = 0, minor = 0] = RELEASE.split('.').map(Number);
  return major >= 3 ? middle > 0 || minor >= 3 : major === 2 && minor >= 15;
}

const copying =
  (name: string, deleteSource: boolean): ServerFunction =>
  (args, call) => {
    requireAdmin(call, name);
    const source = needText(args, 0, 'srcNode');
    const dest = needText(args, 1, 'destNode');
    requireLeader(call, name).recovery.copy(texts(args[2], 'chunkId'), dest, { source, deleteSource });
    return undefined;
  };

export const cluster: Record<string, ServerFunction> = {
  copyReplicas: copying('copyReplicas', false),
  moveReplicas: copying('moveReplicas', true),
  async getClusterPerf(args, call) {
    const all = flag(args[0], false);
    if (call.node.controller) return perfTable(call.node.controller.perfRows(all), call.node.self.alias);
    if (!anywhere()) requireController(call, 'getClusterPerf');
    return perfTable(
      await call.node.cluster.ask<PerfRow[]>('ctl.perf', { withControllers: all }),
      call.node.self.alias,
    );
  },
  getPerf(_, { node }) {
    const figures = Object.entries(node.meter.sample());
    return record(
      Object.fromEntries(
        figures.map(([key, value]) => [key, asValue(Number.isInteger(value) ? BigInt(value) : value)]),
      ),
    );
  },
  async startDataNode(args, call) {
    requireAdmin(call, 'startDataNode');
    await requireLeader(call, 'startDataNode').startNodes(texts(args[0], 'nodes'));
  },
  async stopDataNode(args, call) {
    requireAdmin(call, 'stopDataNode');
    await requireLeader(call, 'stopDataNode').stopNodes(texts(args[0], 'nodes'));
  },
  getDatanodeRestartInterval(_, call) {
    requireAdmin(call, 'getDatanodeRestartInterval');
    return requireController(call, 'getDatanodeRestartInterval').restartInterval;
  },
  setDatanodeRestartInterval(args, call) {
    requireAdmin(call, 'setDatanodeRestartInterval');
    requireController(call, 'setDatanodeRestartInterval').restartInterval = number(args[0], 0);
  },
  getDFSDirectoryContent(args, call) {
    requireController(call, 'getDFSDirectoryContent').requireLeader();
    return directoryTable(call.node, texts(args[0], 'path')[0] ?? '/');
  },
  getClusterChunksStatus(_, call) {
    requireController(call, 'getClusterChunksStatus');
    return chunkTable(call.node);
  },
  getRecoveryTaskStatus(_, call) {
    requireController(call, 'getRecoveryTaskStatus');
    return recoveryTable(call.node, RELEASE);
  },
  async getDataNodeConfig(args, call) {
    const controller = requireController(call, 'getDataNodeConfig');
    const settings = controller.settingsOf(texts(args[0], 'alias')[0] ?? '');
    return dict(vectorOf(T.STRING, [...settings.keys()]), vectorOf(T.STRING, [...settings.values()]));
  },
};
