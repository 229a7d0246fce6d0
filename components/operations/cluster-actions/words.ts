import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import type { Text } from '@/lib/core/text';
import type { UnitOperation } from '@/lib/operations/services/operation';

/** Labels of the buttons that start an operation. */
export const operationWords: Record<OperateVerb, Text> = {
  start: { en: 'Start', zh: '启动' },
  stop: { en: 'Stop', zh: '停止' },
  restart: { en: 'Restart', zh: '重启' },
  'rolling-restart': { en: 'Rolling restart', zh: '滚动重启' },
};

/** What each operation does, in a sentence. */
export const operationLeads: Record<OperateVerb, Text> = {
  start: { en: 'Nodes that are already running are not affected.', zh: '已在运行的节点不受影响。' },
  stop: {
    en: 'Deck shuts down each node cleanly. This can take several minutes.',
    zh: 'Deck 会正常关闭各节点，可能需要数分钟。',
  },
  restart: {
    en: 'Deck safely shuts down every selected node before it starts any of them again.',
    zh: 'Deck 会先安全关闭所选节点，全部关闭后再重新启动。',
  },
  'rolling-restart': {
    en: 'Deck restarts one node at a time. Before it stops a node, it waits until no data recovery is in progress, and until any other replicas and controllers can take over. A node that has none is unavailable while it restarts.',
    zh: '逐个重启节点。停止每个节点之前，Deck 会等待数据恢复结束，并等待其他副本和控制节点（如有）能够接替。无法被接替的节点在重启期间不可用。',
  },
};

/** What the Services tab offers. An update is an installation that covers only existing units. */
export type UnitChoice = UnitOperation | 'update';

export const unitWords: Record<UnitChoice, Text> = {
  update: { en: 'Update', zh: '更新' },
  install: { en: 'Install', zh: '安装' },
  enable: { en: 'Enable', zh: '启用' },
  disable: { en: 'Disable', zh: '禁用' },
  remove: { en: 'Remove', zh: '移除' },
};

export const destroyWords = {
  destroy: { en: 'Destroy the cluster', zh: '销毁集群' },
  'destroy-revert': { en: 'Bring it back', zh: '撤销销毁' },
  'destroy-finalize': { en: 'Delete the files', zh: '删除文件' },
};
export type DestroyKind = keyof typeof destroyWords;
