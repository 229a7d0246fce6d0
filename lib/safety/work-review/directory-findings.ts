import { posix } from 'node:path';
import { pathsOf } from '@/lib/cluster/installations/paths';
import type { Setting } from '@/lib/cluster/revisions/named-files';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

/** Compares the stream directories of a running node with those of its next start. Pure. */
export function directoryFindings({ node, directories = {} }: Workload, settings: Setting[]): Finding[] {
  const { alias } = node;
  const tidy = (path = ''): string => path && posix.normalize(`${path.replace(/<ALIAS>/gi, () => alias)}/.`);
  // A server may report a default, or a relative path after resolving it.
  const mayBeDefault = (path: string): boolean =>
    !path.startsWith('/') ||
    path.startsWith(`${pathsOf(node).data}/`) ||
    path === tidy(directories.persistenceDir);
  const changes = Object.entries(directories).flatMap(([name, value]) => {
    const now = tidy(value);
    const next = tidy(settings.find((each) => each.name === name)?.value);
    const stays = next ? now.endsWith(`/${next}`) : name !== 'persistenceDir' && mayBeDefault(now);
    return now === next || stays ? [] : `${name}: ${now || '–'} → ${next || '–'}`;
  });
  if (changes.length === 0) return [];
  return [
    finding.error('WORK-DIRECTORY', {
      en: `${alias} will start with other directories for its streams (${changes.join('; ')}). Deck does not move the files, so the node will not find its persisted rows, saved offsets or Raft logs there.`,
      zh: `${alias} 再次启动时将使用其他流数据目录（${changes.join('；')}）。Deck 不会迁移文件，节点在新目录中将找不到已持久化的数据、消费位置或 Raft 日志。`,
      alias,
      accept: 'read',
      remedy: {
        en: 'Keep the old setting. Confirm only if the node may start without those files.',
        zh: '请保留原有设置。仅当节点可以不带这些文件启动时才确认。',
      },
    }),
  ];
}
