import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { Move } from './moves';

/** Describes each copy for the review. */
export function moveConsequences(moves: Move[]): Text[] {
  if (moves.length === 0) return [];
  const messages = moves.map(({ alias, from, to, bytes }) => ({
    en: `${alias}: Deck copies ${formatBytes(bytes ?? 0)} from ${from.address} to ${to.address} and verifies every file.`,
    zh: `${alias}：${formatBytes(bytes ?? 0)} 数据从 ${from.address} 复制到 ${to.address}，并逐个文件校验。`,
  }));
  const mounts = [...new Set(moves.flatMap((move) => move.mounts ?? []))];
  const linked = moves.flatMap((move) => move.linked ?? []).map(({ to }) => to);
  const behindLinks = {
    en: `Symbolic links lead to these directories, so Deck moves them to the same paths on the new host and keeps the links: ${linked.join(', ')}.`,
    zh: `以下目录是符号链接的目标，Deck 会将它们迁移到新主机的相同路径，并保留链接：${linked.join('、')}。`,
  };
  return [
    ...messages,
    ...(linked.length > 0 ? [behindLinks] : []),
    ...(mounts.length > 0
      ? [
          {
            en: `Deck moves the files under these mount points or symbolic links, but the mount points and links themselves stay on the old host: ${mounts.join(', ')}.`,
            zh: `Deck 只迁移以下挂载点或符号链接中的文件，挂载点和链接本身仍留在原主机上：${mounts.join('、')}。`,
          },
        ]
      : []),
    {
      en: 'After a node moves, its old host keeps a copy of the data in directories whose names end in .deck-moved. Once you are satisfied with the move, finalize it, and Deck deletes that copy.',
      zh: '原主机上的数据保留在以 .deck-moved 结尾的目录中，确认完成迁移后才会删除。',
    },
  ];
}
