import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import type { FileKind } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { unparsedLines } from '@/lib/core/topology/unparsed';
import { allMembers, type FoundCluster, type SeenHost } from './clusters';
import { projectFilesOf } from './container-files';
import { ownDirectory } from './paths';
import { markerOf } from './to-installations';

const MAX_LINES = 20;

function unreadable(
  { name, user, address, unread = {} }: SeenHost,
  path: string,
  blocks: boolean,
): Finding[] {
  if (!unread[path]) return [];
  return [
    finding[blocks ? 'error' : 'warning']('TAKE-FILE', {
      en: `Deck cannot read ${path}.`,
      zh: `Deck 无法读取 ${path}。`,
      host: address,
      file: path,
      seen: `${name}: ${unread[path]}`,
      remedy: {
        en: `Make sure that the config file is a regular file of at most 1 MiB and that ${user} can read the file, then scan again.`,
        zh: `请确认该配置文件是不超过 1 MiB 的普通文件，且用户 ${user} 可读，然后重新扫描。`,
      },
    }),
  ];
}

/** Reports why a configuration file cannot be read in full. `blocks`: Deck has no other source for its content. The text of a line is not shown, because it may hold a secret. */
export function checkFile(host: SeenHost, kind: FileKind, path: string, blocks: boolean): Finding[] {
  const about = { host: host.address, file: path, seen: host.name };
  if (host.utf16?.includes(path))
    return [
      finding[blocks ? 'error' : 'warning']('TAKE-ENCODING', {
        en: `${path} is encoded as UTF-16, so DolphinDB will not be able to read the file at its next start.`,
        zh: `${path} 为 UTF-16 编码，DolphinDB 下次启动时将无法读取。`,
        ...about,
        remedy: {
          en: 'Save the file as UTF-8 without BOM, then scan again.',
          zh: '请另存为不带 BOM 的 UTF-8 后重新扫描。',
        },
      }),
    ];
  if (host.unread?.[path]) return unreadable(host, path, blocks);
  const text = (host.original ?? host.files)[path];
  if (text === undefined && kind === 'single')
    return [
      finding.error('TAKE-NO-CONFIG', {
        en: `The server’s config file ${path} does not exist. If it was deleted, a restart would lose its settings, including where the data is.`,
        zh: `该单节点的配置文件 ${path} 不存在。若文件是被删除的，重启后将丢失原有配置，包括数据所在的位置。`,
        ...about,
        remedy: {
          en: 'Restore the file. If the server never had one, create it with the line mode=single. Then scan again. No restart is needed.',
          zh: '请恢复该文件。若该节点从未使用配置文件，请创建该文件并写入一行 mode=single。然后重新扫描，无需重启。',
        },
      }),
    ];
  if (text === undefined)
    return [
      finding[blocks && kind !== 'cluster' ? 'error' : 'warning']('TAKE-FILE', {
        en: `A running node was started with the config file ${path}, but that file does not exist now.`,
        zh: `运行中的节点启动时指定了 ${path}，但该文件不存在。`,
        ...about,
        remedy: { en: 'Restore the file, then scan again.', zh: '请恢复该文件后重新扫描。' },
      }),
    ];
  const lines = unparsedLines(kind, text);
  return lines.slice(0, MAX_LINES).map(({ line, reason }, index) => {
    const more = index === MAX_LINES - 1 ? lines.length - MAX_LINES : 0;
    return finding.warning('TAKE-LINE', {
      en: `Line ${line} of ${path} cannot be parsed: ${reason.en}.${more ? ` ${more} more ${more === 1 ? 'line' : 'lines'} cannot be parsed.` : ''}`,
      zh: `${path} 第 ${line} 行无法解析：${reason.zh}。${more ? `其后还有 ${more} 行无法解析。` : ''}`,
      ...about,
      line,
      // The row may be a node that Deck would not know.
      ...(kind === 'nodes' && blocks && { accept: 'read' as const }),
      remedy: { en: 'Correct the line, then scan again.', zh: '请修正该行后重新扫描。' },
    });
  });
}

/** Reports the files of a cluster that Deck cannot read in full. Pure. */
export function checkFiles(cluster: FoundCluster): Finding[] {
  // A Raft group has its own copy of the two shared files.
  const sharedBlocks = !cluster.spec.ha;
  const configs = allMembers(cluster).flatMap(
    ({ host, started: { role, config, nodesFile, clusterConfig } }) => [
      ...(config ? checkFile(host, role, config, true) : []),
      ...(nodesFile && role === 'controller' ? checkFile(host, 'nodes', nodesFile, sharedBlocks) : []),
      ...(clusterConfig && role === 'controller'
        ? checkFile(host, 'cluster', clusterConfig, sharedBlocks)
        : []),
    ],
  );
  const others = cluster.installations.flatMap(({ host, at }) => [
    ...[markerOf(at), holdPath(ownDirectory(at))].flatMap((path) => unreadable(host, path, true)),
    ...projectFilesOf({ ...host, installations: [at] }).flatMap((path) => unreadable(host, path, false)),
  ]);
  return [...configs, ...others];
}
