// A check ends in yes, no or "cannot tell" (ADR 087).
import type { Text } from '@/lib/core/text';

interface WaivableCheck {
  /** Completes "Deck cannot tell …" and "Deck 无法判断…". */
  question: Text;
  /** The protection that a waiver gives up, as whole sentences. */
  givesUp: Text;
  /** The server functions whose replies answer it. */
  functions: string[];
}

/** The names are stored in waivers and used in scripts, so they cannot change. */
const table = {
  replicas: {
    question: { en: 'which nodes hold current replicas', zh: '哪些节点持有最新副本' },
    givesUp: {
      en: 'Deck may stop a node that holds the only current replica of some data. A rolling run compares the data nodes’ own lists instead, and pauses before each stop if it cannot.',
      zh: 'Deck 可能停止持有某些数据唯一最新副本的节点。滚动任务将改为比较各数据节点自己的分区列表；若无法比较，则在每次停止节点前暂停。',
    },
    functions: ['getClusterChunksStatus'],
  },
  recovery: {
    question: { en: 'whether recovery tasks are running', zh: '是否有恢复任务正在执行' },
    givesUp: {
      en: 'Deck may stop a node while a replica is being copied to or from it. It still waits for chunks that are listed as recovering.',
      zh: 'Deck 可能在节点复制副本期间将其停止，但仍会等待状态为恢复中的 chunk。',
    },
    functions: ['getRecoveryTaskStatus'],
  },
  readiness: {
    question: { en: 'whether a data node has loaded its data', zh: '数据节点是否已加载完数据' },
    givesUp: {
      en: 'Deck counts a node as started once it is online and responds, although it may still be loading. Queries may fail until it has finished.',
      zh: '节点在线且有应答时，Deck 即认为其已启动，而此时节点可能仍在加载数据，加载完成前查询可能失败。',
    },
    functions: ['isDataNodeInitialized'],
  },
  'node-data': {
    question: { en: 'which chunks a data node has', zh: '数据节点持有哪些 chunk' },
    givesUp: {
      en: 'Deck may not notice that a node has started without some of its data.',
      zh: '节点启动后若缺少部分数据，Deck 可能无法发现。',
    },
    functions: ['getChunksMeta'],
  },
  'config-reload': {
    question: {
      en: 'whether the controller accepts the saved cluster.cfg',
      zh: '控制节点是否接受已保存的 cluster.cfg',
    },
    givesUp: {
      en: 'Only Deck’s own checks validate a change. Nodes may start with the old settings until the controllers restart, which Deck then reports.',
      zh: '配置修改仅由 Deck 自行校验。控制节点重启之前，节点可能仍以旧配置启动，届时 Deck 会给出提示。',
    },
    functions: ['reloadClusterConfig'],
  },
  'table-backup': {
    question: { en: 'whether a table backup is complete and intact', zh: '库表备份是否完整无损' },
    givesUp: {
      en: 'Deck keeps a restore point that may lack rows, and shows it as not verified. Until a backup is verified again, the policy deletes no restore points, so watch its disk.',
      zh: 'Deck 会保留可能缺少数据的恢复点，并将其标为未校验。在再次出现已校验的备份之前，该策略不会删除任何恢复点，请留意磁盘空间。',
    },
    functions: ['checkBackup', 'getBackupList'],
  },
  'settings-backup': {
    question: { en: 'whether users and permissions can be backed up', zh: '能否备份用户与权限' },
    givesUp: {
      en: 'The restore point contains only the tables. Deck keeps the last one that has users and permissions.',
      zh: '恢复点将仅包含库表。Deck 会保留最后一个包含用户与权限的恢复点。',
    },
    functions: ['backupSettings'],
  },
  members: {
    question: { en: 'which nodes the leader controller counts as online', zh: 'leader 认为哪些节点在线' },
    givesUp: {
      en: 'Deck counts a node as online if it responds, although it may be cut off from the rest of the cluster.',
      zh: '节点有应答时，Deck 即认为其在线，而该节点可能已与集群的其余节点失去联系。',
    },
    functions: ['getClusterPerf'],
  },
} satisfies Record<string, WaivableCheck>;

export type CheckName = keyof typeof table;

export const waivableChecks: Record<CheckName, WaivableCheck> = table;
export const checkNames = Object.keys(table) as CheckName[];

export const checkOf = (serverFunction: string): CheckName | undefined =>
  checkNames.find((name) => waivableChecks[name].functions.includes(serverFunction));

/** Why Deck could not find something out. It is neither "yes" nor "no", and the user must see it. */
export interface CannotTell {
  /** Whole sentences. With an `assumption`, they say what happens if it holds. */
  because: Text;
  /** Verbatim evidence, such as a server's reply or a program's error output. */
  seen?: string;
  /** The server function that gave this reply, without its arguments. */
  call?: string;
  /** The check whose waiver lets Deck go on without an answer. */
  check?: CheckName | undefined;
  /** The entry of docs/assumptions.md that Deck relies on instead of an answer. */
  assumption?: string;
}

export const isCannotTell = (result: unknown): result is CannotTell =>
  typeof result === 'object' && result !== null && 'because' in result;

/** For a reply that says nothing about the cluster. A timeout, a lost connection or a reported fault is never one. */
export const unclearReply = (call: string, maskedReply: string): CannotTell => ({
  because: { en: `Deck cannot read the result of ${call}.`, zh: `Deck 无法解析 ${call} 的返回结果。` },
  seen: maskedReply,
  call,
  check: checkOf(call),
});

/** Returns the unclear reply behind an error, if that is all that the error means. */
export const cannotTellOf = (error: unknown): CannotTell | undefined =>
  (error as { detail?: { cannotTell?: CannotTell } } | null)?.detail?.cannotTell;

/** The evidence to show. */
export const callAndReply = ({ call, seen }: Pick<CannotTell, 'call' | 'seen'>): string =>
  [call, seen].filter(Boolean).join(': ');

export function cannotTellSentence(check: CheckName): Text {
  const { en, zh } = waivableChecks[check].question;
  return { en: `Deck cannot tell ${en}.`, zh: `Deck 无法判断${zh}。` };
}
