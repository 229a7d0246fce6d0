import type { SettingDoubt } from '@/lib/cluster/revisions/confirm-settings';
import { type Finding, unasked } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted, type Remedy, type Text } from '@/lib/core/text';
import { type ChunkCounts, totalOf } from '@/lib/protocols/dolphindb/chunk-census';
import type { Failure } from './types';

const unique = (names: string[]): string[] => [...new Set(names)].sort();
const some = (names: string[], max = 10, between = ', '): string =>
  [...unique(names).slice(0, max), ...(unique(names).length > max ? ['…'] : [])].join(between);
const lines = (all: string[]): string => some(all, 30, '\n');
const failed = (all: Failure[]): string =>
  lines(all.map(({ subject, code, seen }) => `${subject}: ${code} ${seen}`));
const countLines = (names: string[], was: ChunkCounts, is: ChunkCounts): string =>
  lines(names.map((name) => `${name}: ${is[name] ?? 0}${was[name] ? ` of ${was[name]}` : ''} chunks`));

export const asWarning = (item: Finding): Finding => ({ ...unasked(item), severity: 'warning' });

const orConfirm = ({ en, zh, ...rest }: Remedy): Remedy => ({
  ...rest,
  en: `${en} If the run has stopped, resume it to check again, or to confirm that it should continue anyway.`,
  zh: `${zh}若任务已中止，可继续执行以重新检查，或确认在此状态下继续。`,
});

export const chunksLost = (alias: string, databases: string[], was: ChunkCounts, is: ChunkCounts): Finding =>
  finding.error('DATA-NODE-INCOMPLETE', {
    en: `${alias} started without all its data. Its chunks of ${some(databases)} are missing or older than before.`,
    zh: `${alias} 启动后数据不完整：${some(databases)} 的 chunk 缺失或比之前旧。`,
    alias,
    seen: countLines(databases, was, is),
    accept: 'word',
    covers: unique(databases),
    remedy: orConfirm({
      en: `Do not restart other data nodes: they may hold the last replicas. Check that the disks of ${alias} are mounted, and that volumes and chunkMetaDir point to its data. Then restart this node.`,
      zh: `请勿重启其他数据节点，它们可能保存着最后的副本。请确认 ${alias} 的磁盘已挂载，且 volumes 和 chunkMetaDir 指向其数据，然后重启该节点。`,
    }),
  });

const findMetadata: Text = {
  en: 'Stop all writers. Check that the disks are mounted, and that the home directory and dfsMetaDir point to the current metadata. Then restart DolphinDB. If the metadata is gone, restore a metadata backup.',
  zh: '请停止所有写入，确认磁盘已挂载，且主目录和 dfsMetaDir 指向最新的元数据，然后重启 DolphinDB。若元数据已丢失，请从元数据备份恢复。',
};

export const catalogueLost = (databases: string[], was: ChunkCounts, is: ChunkCounts): Finding =>
  finding.error('DATA-METADATA-LOST', {
    en: `These databases are missing or older than before the stop: ${some(databases)}.`,
    zh: `以下数据库缺失，或比停止前旧：${some(databases)}。`,
    seen: countLines(databases, was, is),
    accept: 'word',
    covers: unique(databases),
    remedy: orConfirm(findMetadata),
  });

export const fewerChunks = (databases: string[], was: ChunkCounts, is: ChunkCounts): Finding =>
  finding.warning('DATA-FEWER', {
    en: `These databases are gone or have fewer chunks than when Deck last saw them: ${some(databases)}.`,
    zh: `与 Deck 上次所见相比，以下数据库已不存在或 chunk 减少：${some(databases)}。`,
    seen: countLines(databases, was, is),
    remedy: {
      ...findMetadata,
      en: `Ignore this if the data was dropped on purpose. Otherwise, act now. ${findMetadata.en}`,
      zh: `若数据是有意删除的，可以忽略。否则，${findMetadata.zh}`,
    },
  });

export const loginRejected = (failures: Failure[]): Finding =>
  finding.error('DATA-LOGIN', {
    en: 'DolphinDB rejects Deck’s password after the start. It may have started without its data, and would then accept the default password from anyone.',
    zh: 'DolphinDB 启动后拒绝了 Deck 的密码。它可能在没有数据的情况下启动，此时任何人都能用默认密码登录。',
    seen: failed(failures),
    accept: 'word',
    remedy: orConfirm({
      en: 'Unless the password was changed, stop DolphinDB, check its disks and home directory, and start it again. In either case, enter the valid password under “Account that Deck uses” on the Data → Accounts page.',
      zh: '若密码并未修改，请停止 DolphinDB，检查其磁盘和主目录后再启动。无论哪种情况，都请在“数据 → 账户”页的“Deck 使用的账户”中输入有效密码。',
      targets: ['page accounts'],
    }),
  });

/** The accounts are in the controllers' metadata, which this start did not touch. */
export const passwordChanged = (failures: Failure[]): Finding =>
  finding.error('DATA-LOGIN', {
    en: 'Deck cannot check the data after the start, because DolphinDB rejects Deck’s password. The password has probably been changed.',
    zh: 'DolphinDB 拒绝了 Deck 的密码，Deck 无法在启动后检查数据。该密码很可能已被修改。',
    seen: failed(failures),
    accept: 'word',
    remedy: {
      en: 'Enter the valid password under “Account that Deck uses” on the Data → Accounts page, then resume the run.',
      zh: '请在“数据 → 账户”页的“Deck 使用的账户”中输入有效密码，然后继续任务。',
      targets: ['page accounts'],
    },
  });

const repair: Text = {
  en: 'Start any data nodes that are down, and check their logs and disks. If a node started on an older copy or another disk, stop it, put its latest data back and start it again. If the data is lost, restore the tables from a table backup.',
  zh: '请启动已停止的数据节点，并检查其日志和磁盘。若节点是在旧副本或其他磁盘上启动的，请先停止该节点，放回最新的数据后再启动。若数据已丢失，请从表备份恢复。',
};

export function unreadable(errors: Failure[], down: string[]): Finding {
  const tables = unique(errors.map(({ subject }) => subject));
  return finding.error('DATA-UNREADABLE', {
    en: `Deck cannot read these tables after the start: ${some(tables)}.${down.length > 0 ? ` Still down: ${some(down)}.` : ''}`,
    zh: `启动后 Deck 无法读取以下表：${some(tables)}。${down.length > 0 ? `仍未启动的节点：${some(down)}。` : ''}`,
    seen: failed(errors),
    accept: 'word',
    covers: tables,
    remedy: orConfirm(repair),
  });
}

export const withoutReplica = (chunks: ChunkCounts): Finding =>
  finding.warning('DATA-NO-REPLICA', {
    en: `No replica is left of ${counted(totalOf(chunks), 'chunk')} in ${some(Object.keys(chunks))}.`,
    zh: `${some(Object.keys(chunks))} 中有 ${totalOf(chunks)} 个 chunk 已没有副本。`,
    remedy: repair,
  });

export const unchecked = (failures: Failure[]): Finding =>
  finding.error('DATA-UNCHECKED', {
    en: 'Deck could not check all the data, so it cannot tell whether any is missing.',
    zh: 'Deck 未能检查全部数据，无法判断是否有数据缺失。',
    seen: failed(failures),
    accept: 'word',
    remedy: orConfirm({
      en: 'Check your tables with a query. For its own check, Deck needs running nodes and an administrator’s account that may read the tables.',
      zh: '请自行查询核对各表。Deck 的检查需要节点正在运行，且所用管理员账户有权读取这些表。',
    }),
  });

export const uncounted = (tables: string[]): Finding =>
  finding.warning('DATA-UNCOUNTED', {
    en: `Deck could not count the rows of ${counted(tables.length, 'table')}, so it cannot tell whether any are missing: ${some(tables, 30)}.`,
    zh: `Deck 未能统计以下 ${tables.length} 张表的行数，无法判断是否有数据缺失：${some(tables, 30)}。`,
    remedy: { en: 'Check these tables with a query.', zh: '请自行查询核对这些表。' },
  });

function settingWords(doubts: SettingDoubt[]): { names: string; nodes: string; seen: string } {
  return {
    names: some(doubts.map(({ name }) => name)),
    nodes: some(doubts.map(({ alias }) => alias)),
    seen: lines(
      doubts.map(
        ({ alias, name, running, wanted }) => `${alias}: ${name}=${running || '?'}, saved: ${wanted}`,
      ),
    ),
  };
}

export function settingsNotApplied(doubts: SettingDoubt[]): Finding {
  const { names, nodes, seen } = settingWords(doubts);
  return finding.error('CONFIG-NOT-APPLIED', {
    en: `The old value of ${names} is still in force on ${nodes} after the start.`,
    zh: `${nodes} 启动后，${names} 仍为旧值。`,
    seen,
    accept: 'word',
    covers: unique(doubts.map(({ name }) => name)),
    remedy: orConfirm({
      en: 'Check the configuration for drift. Data and compute nodes get enableHTTPS from their agent, and other settings from the controller: restart that first, then the node.',
      zh: '请检查配置是否漂移。数据节点和计算节点的 enableHTTPS 来自代理节点，其他配置来自控制节点：请先重启相应的代理节点或控制节点，再重启该节点。',
    }),
  });
}

export function settingsUnconfirmed(doubts: SettingDoubt[]): Finding {
  const { names, nodes, seen } = settingWords(doubts);
  return finding.warning('CONFIG-UNCONFIRMED', {
    en: `Deck could not confirm the saved value of ${names} on ${nodes}.`,
    zh: `Deck 未能在 ${nodes} 上确认 ${names} 的新值。`,
    seen,
    remedy: {
      en: 'Call getConfig on the node. DolphinDB lowers some values to fit the licence or the host.',
      zh: '请在该节点上调用 getConfig 核对。DolphinDB 会根据授权许可或主机资源调低部分参数值。',
    },
  });
}
