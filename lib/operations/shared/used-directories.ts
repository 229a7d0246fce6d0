// Deck's records know only its own clusters, and no symbolic links. The hosts know what a directory holds.
import 'server-only';
import pMap from 'p-map';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { logOf, ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { runCheck } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { DESTROYED_PREFIX, OF_FILE_SYSTEM, VACATED_FILE } from '@/lib/core/commands/contents';
import { nearestExisting } from '@/lib/core/commands/directories';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { dataOf } from '@/lib/inventory/hosts/claims';

/** Prints one thing that the node did not write. If it has been started on the directory, files newer than its installation may be its own. */
function foreignFileCommand(node: NodeArgs, dir: string, isAdded: boolean, leaving: string[]): string {
  const { marker } = ownPathsOf(node.dir);
  return [
    isAdded
      ? 'set --'
      : shell`set --; [ ! -f ${logOf(node)} ] || [ ! -f ${marker} ] || set -- ! -newer ${marker}`,
    `set -- '(' -type f -o -name 'CHUNK*' ')' "$@"`,
    shell`v=${`${node.dir}/${VACATED_FILE}`}; [ ! -f "$v" ] || while IFS= read -r p; do [ ! -e "$p" ] || set -- -samefile "$p" -prune -o "$@"; done < "$v"`,
    ...leaving.map((path) => shell`[ ! -e ${path} ] || set -- -samefile ${path} -prune -o "$@"`),
    `${absentTest(quote(dir))} && exit 0`,
    shell`{ why=$(find -L ${dir} -mindepth 1 -maxdepth 6 '(' ${OF_FILE_SYSTEM} -o -name ${`${DESTROYED_PREFIX}*`} -o -name .deck-directory ')' -prune -o "$@" -print -quit 2>&1 >&3); } 3>&1 ||`,
    `printf 'UNREAD %s\\n' "\${why:-find did not finish}" | head -n 1`,
  ].join('\n');
}

const CLOSED = 'not writable';

/** A path can also be a file, such as a log. */
const writableCommand = (path: string): string =>
  `${nearestExisting(quote(path))}; ${shell`{ [ -w ${path} ] || [ -w "$d/." ]; } || echo ${CLOSED}`}`;

/** A question, not an error, because the node may run as another user than Deck's. */
const notWritable = ({ alias, address }: NodeArgs, dir: string): Finding =>
  finding.warning('V-PTH-15', {
    en: `Deck cannot write to ${show(dir)} on ${address}. If ${alias} cannot either, it will not start. I confirm that it can.`,
    zh: `Deck 无法写入 ${address} 上的 ${show(dir)}。如果 ${alias} 也无法写入，该节点将无法启动。我确认它可以写入。`,
    alias,
    host: address,
    accept: 'answer',
  });

const inUse = ({ alias, address }: NodeArgs, dir: string): Finding =>
  finding.warning('DEPLOY-DATA-EXISTS', {
    en: `${alias} would keep its data in ${show(dir)} on ${address}, which already holds files. If they belong to another DolphinDB node, that node’s data will be destroyed. I confirm that they do not.`,
    zh: `${alias} 将把数据存放在 ${address} 的 ${show(dir)}，但该目录中已有文件。如果这些文件属于其他 DolphinDB 节点，该节点的数据将被破坏。我确认它们不属于其他节点。`,
    alias,
    host: address,
    accept: 'answer',
    covers: [dir],
    remedy: {
      en: 'If you have moved this node’s data there, confirm. Otherwise change the setting to an empty directory. Check where symbolic links lead.',
      zh: '若已将该节点的数据迁移到此处，请确认；否则请将该参数改为空目录，并检查符号链接的实际指向。',
    },
  });

const mayBeInUse = ({ alias, address }: NodeArgs, dir: string, seen: string): Finding =>
  finding.warning('DEPLOY-DATA-EXISTS', {
    en: `${alias} would keep its data in ${show(dir)} on ${address}, and Deck could not tell whether it is empty. If it holds another DolphinDB node’s files, that node’s data will be destroyed. I confirm that it does not.`,
    zh: `${alias} 将把数据存放在 ${address} 的 ${show(dir)}，但 Deck 无法确定该目录是否为空。若其中有其他 DolphinDB 节点的文件，该节点的数据将被破坏。我确认其中没有此类文件。`,
    alias,
    host: address,
    seen,
    accept: 'answer',
    remedy: {
      en: 'Check the directory as root, or let Deck’s user read it and review again.',
      zh: '请以 root 检查该目录，或允许 Deck 所用的用户读取后重新检查。',
    },
  });

/** Returns a question for each data directory that is new to these nodes and not empty, or not writable. Without `before`, all are new. The run first moves the paths that are `leaving`. */
export async function usedDirectories(
  { id, spec, leaving = [] }: { id: string; spec: ClusterSpec; leaving?: { host: string; path: string }[] },
  nodes: NodeArgs[],
  before?: ClusterSpec,
  isOwn?: (node: NodeArgs, dir: string) => Promise<boolean>,
): Promise<Finding[]> {
  const known = new Set(before && dataOf(before).map(({ alias, dir }) => `${alias} ${dir}`));
  const found = await pMap(
    dataOf(spec),
    async ({ alias, dir }): Promise<Finding[]> => {
      const node = nodes.find((each) => each.alias === alias);
      if (!node || known.has(`${alias} ${dir}`) || `${dir}/`.startsWith(`${pathsOf(node).data}/${alias}/`))
        return [];
      const moved = leaving.flatMap(({ host, path }) => (host === node.address ? path : []));
      try {
        const output = await onHost(node.hostId, (conn) =>
          runCheck(
            inspectionContext(id, conn),
            `${writableCommand(dir)}\n${foreignFileCommand(node, dir, Boolean(before), moved)}`,
            `inspect ${dir}`,
          ),
        );
        const lines = output.split('\n').filter(Boolean);
        const unread = /^UNREAD (.*)/m.exec(output)?.[1];
        const hasFile = lines.some((line) => line !== CLOSED && !line.startsWith('UNREAD '));
        const question = hasFile ? inUse(node, dir) : unread && mayBeInUse(node, dir, unread);
        return [
          ...(question && !(await isOwn?.(node, dir)) ? [question] : []),
          ...(lines.includes(CLOSED) ? [notWritable(node, dir)] : []),
        ];
      } catch (error) {
        return [{ ...findingOf(error), host: node.address }];
      }
    },
    { concurrency: 8 },
  );
  return found.flat();
}
