import { finding } from '@/lib/core/make-finding';
import { MIN_OPEN_FILES } from '@/lib/inventory/hosts/probe/check-system';
import type { HostCores } from './core-files';
import type { InspectedFinding } from './types';

/** A process keeps the limit that it started with, whatever a new login would get. */
export function openFilesFindings({ host, openFiles }: HostCores): InspectedFinding[] {
  const lowest = Math.min(...openFiles);
  if (lowest >= MIN_OPEN_FILES) return [];
  return [
    finding.warning('INSPECT-OPEN-FILES', {
      en: `A running DolphinDB process may open only ${lowest} files. At least ${MIN_OPEN_FILES} is recommended.`,
      zh: `运行中的 DolphinDB 进程最多只能打开 ${lowest} 个文件，建议不少于 ${MIN_OPEN_FILES}。`,
      host,
      remedy: {
        en: 'Raise nofile for DolphinDB’s user in /etc/security/limits.d. With systemd, set LimitNOFILE in the units; with supervisord, minfds; for a container, its nofile ulimit. Then restart every DolphinDB process on the host, starting with those that launch others.',
        zh: '请在 /etc/security/limits.d 中提高 DolphinDB 运行用户的 nofile。systemd 请在单元文件中设置 LimitNOFILE，supervisord 请设置 minfds，容器请设置 nofile ulimit。然后重启该主机上的所有 DolphinDB 进程，先重启负责启动其他节点的进程。',
      },
    }),
  ];
}
