import { chosen, type Part } from '@/lib/cluster/backup-files/commands';
import { type Remote, rowsOf } from '@/lib/cluster/backup-files/list-links';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { candidatesOf, chooseItems, type Settings, volumesOf } from '@/lib/cluster/backup-files/server-items';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors';
import { errorEnding } from '@/lib/core/system-errors';
import type { Text } from '@/lib/core/text';

/** What is known about a standalone server's paths before its host is searched. */
export interface Clues {
  /** From dolphindb.cfg and the command line. */
  configured: Settings;
  /** From the running server. */
  reported?: Settings;
  hasDatabases?: boolean;
  /** The parts of the backup to restore. Their directories may be lost by now. */
  restoring?: BackupItem[] | undefined;
}

/** Prints the resolved directory if the part has files, or cannot be entered. The backup reports the latter. */
const probe = (part: Part): string =>
  `p=${quote(part.path)}; r=; [ ! -d "$p" ] || [ -z "$( { cd "$p" && ${chosen(part)} ! -type d -print -quit || echo closed; } 2>/dev/null)" ] || r=$(readlink -m -- "$p"); printf 'part\\t%s\\n' "$r"`;

async function filled(remote: Remote, parts: Part[]): Promise<string[]> {
  return (await rowsOf(remote, parts.map(probe), 'search for the metadata')).map(([, real = '']) => real);
}

const isCatalogue = ({ kind }: BackupItem): boolean => kind === 'dfsMeta' || kind === 'chunkMeta';

const remedy: Text = {
  en: 'Check that the server’s disks are mounted. In dolphindb.cfg on the host, set dfsMetaDir and chunkMetaDir to the absolute paths that the server uses now, and click “Adopt” on the Drift page. Then try again.',
  zh: '请确认数据盘均已挂载，并在主机上的 dolphindb.cfg 中将 dfsMetaDir 和 chunkMetaDir 设为当前实际使用的绝对路径，在“配置漂移”页点击“采纳”，然后重试。',
  targets: ['POST /clusters/{clusterId}/config/drift/adopt'],
};

/** Returns the parts of a standalone server, at the paths where its host has them. Throws BACKUP-METADATA-AMBIGUOUS. */
export async function locateMetadata(remote: Remote, node: NodeArgs, clues: Clues): Promise<BackupItem[]> {
  const { configured, reported, restoring } = clues;
  const running = { ...configured, ...reported };
  // After a restore, the server starts with its file's settings.
  const settings = restoring ? { ...reported, ...configured } : running;
  const likely = candidatesOf(node, settings);
  const candidates = [...likely, ...candidatesOf(node, configured)];
  const real = await filled(remote, candidates);
  const found = candidates.filter((_, at) => real[at]);
  if (restoring) {
    const same = candidates.filter(({ key, path }) =>
      restoring.some((was) => was.key === key && was.path === path),
    );
    return chooseItems(candidates, [...same, ...found]);
  }
  const items = chooseItems(candidates, found);
  for (const { key, kind } of items.filter(isCatalogue)) {
    const value = kind === 'dfsMeta' ? settings.dfsMetaDir : settings.chunkMetaDir || settings.volumes;
    const places = new Set(real.filter((path, at) => path && likely[at]?.key === key));
    if (value && !value.startsWith('/') && places.size > 1)
      throw new AppError('BACKUP-METADATA-AMBIGUOUS', {
        en: `Deck cannot tell which directory holds the metadata of ${node.alias}. A relative path in its settings matches several.`,
        zh: `${node.alias} 配置中的相对路径对应多个目录，Deck 无法确定元数据位于哪一个。`,
        seen: [...places].join('\n'),
        remedy,
      });
  }
  const chunks = quoteAll(volumesOf(node, running).map((dir) => `${dir}/CHUNKS/`));
  const data = await rowsOf(
    remote,
    // A volume that cannot be searched may hold data, unless the server says that it has none.
    [
      `LC_ALL=C find ${chunks} -type f -print -quit ${clues.hasDatabases === false ? '2>/dev/null' : `2>&1 | grep -vE ': ${errorEnding('missing')}'`}`,
    ],
    'search for table data',
  );
  // If nothing is where Deck expects it, only the server can say that it is empty.
  const isEmpty = data.length === 0 && !(clues.hasDatabases ?? !found.some(isCatalogue));
  return items.map((item) => (isCatalogue(item) && !isEmpty ? { ...item, required: true } : item));
}

/** Returns an error if a required part has no files. */
export async function missingMetadata(remote: Remote, items: BackupItem[]): Promise<AppError | undefined> {
  const required = items.filter((item) => item.required);
  const real = await filled(remote, required);
  const missing = required.filter((_, at) => !real[at]);
  if (missing.length === 0) return undefined;
  const host = remote.conn.address;
  return new AppError('BACKUP-NO-METADATA', {
    en: `Deck cannot find the server’s DFS metadata or chunk metadata on ${host}. A backup without it could not restore the databases.`,
    zh: `Deck 在 ${host} 上找不到该节点的 DFS 元数据或 chunk 元数据。缺少这些内容的备份无法恢复数据库。`,
    seen: missing.map(({ path }) => path).join('\n'),
    remedy,
  });
}
