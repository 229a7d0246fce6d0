// Says what it means that a node would start as another user than it ran as, as after a start by root. Pure.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { NextStart } from './next-start';
import type { FileFault } from './start-files';

type Start = Pick<NextStart, 'node' | 'next' | 'otherUser' | 'faults'>;

/** Leaves out what a listed parent covers. A volume stays, because it may be reached through a link. */
function pathsWith({ faults }: Start, kind: FileFault): string[] {
  const all = [...new Set(faults.flatMap(({ fault, subject }) => (fault === kind ? subject : [])))].sort();
  return all.filter(
    (path) => path.endsWith('/CHUNKS') || !all.some((other) => other !== path && isWithin(path, other)),
  );
}

/** Returns the hazard of files that the other user has left. */
export function ownerFindings(start: Start): Finding[] {
  const { node, otherUser } = start;
  const { user } = start.next;
  const foreign = pathsWith(start, 'foreign');
  const paths = foreign.length > 0 ? foreign : pathsWith(start, 'unwritable');
  if (!otherUser || !user || user === 'root' || paths.length === 0) return [];
  return [
    finding.error('START-ACCESS', {
      en: `${node.alias} was last started as ${otherUser} on ${node.address}, but its next start is as ${user}, who cannot write to some of its files. The node would then fail to start, or fail to write to them.`,
      zh: `${node.alias} 上次在 ${node.address} 上以 ${otherUser} 启动，而下次将以 ${user} 启动，该用户无权写入它的部分文件。届时节点将无法启动，或写入这些文件时失败。`,
      ...about(node),
      accept: 'word',
      // A volume may be a link. “chown -RH” would also follow the links inside it, to any file on the host.
      seen: shell`find -H ${paths} ! -user ${user} -exec chown -h ${user} {} +`,
      // A running node goes on adding such files.
      covers: [`${otherUser} → ${user}`],
      remedy: {
        en: `Stop the node, so that it writes no more files as ${otherUser}. Run the listed chown command as root on ${node.address}. Then start the node in Deck. For a data or compute node, first restart its agent in Deck if that runs as ${otherUser} too.`,
        zh: `请先停止该节点，使其不再以 ${otherUser} 写入文件；在 ${node.address} 上以 root 执行所列 chown 命令；再在 Deck 中启动该节点。对于数据节点或计算节点，若其代理节点也以 ${otherUser} 运行，请先在 Deck 中重启代理节点。`,
      },
    }),
  ];
}

/** Warns of a running node that has left no such files yet, because it can until it stops. */
export function userChangeFindings(start: Start): Finding[] {
  const { node, otherUser } = start;
  const { user } = start.next;
  if (!otherUser || !user || user === 'root' || ownerFindings(start).length > 0) return [];
  return [
    finding.warning('START-OTHER-USER', {
      en: `${node.alias} runs as ${otherUser} on ${node.address}, but its next start is as ${user}, who may not be able to write to the files that it creates until it stops.`,
      zh: `${node.alias} 当前在 ${node.address} 上以 ${otherUser} 运行，而下次将以 ${user} 启动，该用户可能无权写入节点停止前新建的文件。`,
      ...about(node),
      remedy: {
        en: 'Deck checks the files again before the start. If it finds such files, it halts and shows the chown command to run.',
        zh: 'Deck 会在启动前再次检查。若发现此类文件，任务会中止，并给出需要执行的 chown 命令。',
      },
    }),
  ];
}
