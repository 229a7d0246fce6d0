// The messages about a destination's mount.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

export const unmounted = (node: NodeArgs, path: string, before: string, now: string): Finding =>
  finding.error('DISK-UNMOUNTED', {
    en: `${path} on ${node.address} was on the disk at ${before} when the move began, but is now on ${now}.`,
    zh: `迁移开始时，${node.address} 上的 ${path} 位于挂载在 ${before} 的磁盘，现在却位于 ${now}。`,
    ...about(node),
    remedy: {
      en: 'Mount the disk as before, then resume the run. To give up the move, start any stopped nodes, and finalize the move.',
      zh: '请按原样挂载该磁盘，然后继续执行任务。如需放弃迁移，请启动已停止的节点，再执行“确认完成”。',
    },
  });

export const notMountedYet = (host: string, point: string): Finding =>
  finding.error('DISK-UNMOUNTED', {
    en: `${point} on ${host} is in /etc/fstab, but is not mounted. Once the disk is mounted, it would hide the data written there.`,
    zh: `${host} 的 /etc/fstab 中有 ${point}，但该磁盘尚未挂载。现在写入的数据会在挂载后被遮盖。`,
    host,
    seen: point,
    remedy: {
      en: 'Mount the disk. If it is no longer used, remove its line from /etc/fstab. Then try again.',
      zh: '请挂载该磁盘；若已不再使用，请从 /etc/fstab 中删除对应的行。然后重试。',
    },
  });

export const notAtBoot = (node: NodeArgs, mount: string): Finding =>
  finding.warning('DISK-NOT-AT-BOOT', {
    en: `${mount} is neither in /etc/fstab nor an enabled mount unit on ${node.address}. After a reboot, ${node.alias} may not find its data.`,
    zh: `${node.address} 上的 ${mount} 既不在 /etc/fstab 中，也没有已启用的 mount 单元。主机重启后，${node.alias} 可能找不到数据。`,
    ...about(node),
    remedy: {
      en: 'Add the disk to /etc/fstab, unless something else mounts it at boot.',
      zh: '除非已有其他方式在开机时挂载该磁盘，否则请将其加入 /etc/fstab。',
    },
  });
