import { posix } from 'node:path';
import type { BackupKind } from '@/lib/cluster/backup-files/kinds';
import type { BackupManifest, ManifestItem } from '@/lib/cluster/backup-files/manifest';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';

/** Returns the links, as `link -> target`, whose targets a part from an earlier release does not hold. */
export function linksWithoutTargets({ path: dir, only, entries, links, linkOf }: ManifestItem): string[] {
  if (links || linkOf) return [];
  const isHeld = (path: string): boolean =>
    only ? entries.some((each) => `${dir}/${each.path}` === path) : isWithin(path, dir);
  return entries.flatMap(({ path, target }) =>
    target === undefined || isHeld(posix.resolve(dir, posix.dirname(path), target))
      ? []
      : [`${dir}/${path} -> ${target}`],
  );
}

const NODE_CONFIG = /\/(controller\.cfg|agent\.cfg|cluster\.cfg|cluster\.nodes) -> /;

/** Says what a restore of these kinds cannot bring back. It blocks if the config files or a whole part are only links. Pure. */
export function linksOnlyFindings({ host, items }: BackupManifest, kinds: readonly BackupKind[]): Finding[] {
  const parts = items.filter((item) => kinds.includes(item.kind) && linksWithoutTargets(item).length > 0);
  if (parts.length === 0) return [];
  const links = parts.flatMap(linksWithoutTargets);
  const isEmpty = ({ key, entries }: ManifestItem): boolean =>
    key !== 'configuration.server' && !entries.some(({ type }) => type === 'file');
  const isUseless = parts.some(isEmpty) || links.some((link) => NODE_CONFIG.test(link));
  const details = {
    en: `For some files on ${host}, this backup holds only symbolic links. It cannot restore the content of those files.`,
    zh: `对于 ${host} 上的部分文件，该备份只保存了符号链接，无法恢复这些文件的内容。`,
    host,
    seen: links.slice(0, 20).join('\n'),
    why: {
      en: 'The backup was taken by an earlier version of Deck, which did not copy the targets of links.',
      zh: '该备份由旧版 Deck 创建，当时不会复制链接指向的内容。',
    },
    remedy: {
      en: 'Choose a newer backup. If the listed files are config files, you can instead restore only the metadata, and restore an earlier revision on the Config tab.',
      zh: '请选择较新的备份。若所列文件为配置文件，也可以只恢复元数据，再在“配置”页恢复较早的版本。',
      targets: ['page config'],
    } satisfies Remedy,
  };
  return [
    isUseless
      ? finding.error('RESTORE-LINKS-ONLY', details)
      : finding.warning('RESTORE-LINKS-ONLY', { ...details, accept: 'read' }),
  ];
}
