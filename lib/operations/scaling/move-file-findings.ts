import { cannotCopy, cannotRead } from '@/lib/cluster/backup-files/errors';
import type { Measure } from '@/lib/cluster/backup-files/measure';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

const notUtf8 = (alias: string, host: string, path: string): Finding =>
  finding.error('SETUP-MOVE-NAME', {
    en: `Deck cannot move ${alias}, because the name of the listed file is not in UTF-8. It may be in GBK.`,
    zh: `所列文件的名称不是 UTF-8 编码（可能是 GBK），因此 Deck 无法迁移 ${alias}。`,
    alias,
    host,
    seen: path,
    remedy: {
      en: 'If the file is your own, rename it or move it out of the directory. If DolphinDB created it, leave it alone: add a node on the new host and remove this one instead.',
      zh: '若是您自己的文件，请将其重命名或移出该目录。若是 DolphinDB 创建的文件，请勿改动：改为在新主机上添加节点，再移除本节点。',
    },
  });

/** Returns a blocker for each kind of file that would fail a move's copy once the cluster has stopped. */
export function fileFindings(alias: string, host: string, measures: Measure[]): Finding[] {
  const { odd, misnamed, unreadable }: Partial<Measure> = Object.assign({}, ...measures.toReversed());
  return [
    ...(odd ? [{ ...cannotCopy(host, odd), alias }] : []),
    ...(misnamed ? [notUtf8(alias, host, misnamed)] : []),
    ...(unreadable ? [{ ...findingOf(cannotRead(host, [unreadable])), alias }] : []),
  ];
}
