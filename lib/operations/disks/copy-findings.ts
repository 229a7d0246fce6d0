// What a review says about the time of a move's copy.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { span } from '@/lib/core/format/when';

/** A cautious guess for a busy hard disk, because every byte is read again to compare it. */
const BYTES_PER_S = 50 * 2 ** 20;
const NOTED_MS = 60_000;

/** `isLimit`: Deck has only the size of the whole disk's contents. */
export function copyTime(node: NodeArgs, bytes: number, isLimit: boolean): Finding[] {
  const takesMs = Math.round((bytes / BYTES_PER_S) * 1000);
  if (takesMs < NOTED_MS) return [];
  const size = formatBytes(bytes);
  const speed = formatBytes(BYTES_PER_S);
  const time = span(takesMs);
  return [
    finding.info('DISK-COPY-TIME', {
      en: `Deck has ${isLimit ? 'up to ' : ''}${size} to copy and verify, which takes ${time.en} at ${speed}/s.`,
      zh: `需复制并校验${isLimit ? '至多' : ''} ${size}，按 ${speed}/s 估算需要 ${time.zh}。`,
      ...about(node),
      takesMs,
      remedy: {
        en: 'The run shows its real speed, and the time that is left.',
        zh: '任务页面会显示实际速度和剩余时间。',
      },
    }),
  ];
}

export const noLiveCopy = (node: NodeArgs): Finding =>
  finding.error('DISK-NO-LIVE-COPY', {
    en: `Deck cannot copy now and switch later, because ${node.address} has no rsync.`,
    zh: `${node.address} 上没有 rsync，无法先复制、稍后切换。`,
    ...about(node),
    remedy: {
      en: 'Install rsync there. Or start the whole move at a time when the node may be down.',
      zh: '请在该主机上安装 rsync，或在允许停止节点的时间执行整个迁移。',
    },
  });
