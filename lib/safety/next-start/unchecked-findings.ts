// Says what Deck could not check of a node's next start, and why. Pure.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { NextStart } from './next-start';

const SHOWN = 10;
const lines = (all: string[]): string => [...new Set(all)].slice(0, SHOWN).join('\n');

export const unchecked = (node: NodeArgs, error: AppError): Finding =>
  finding.warning('START-UNCHECKED', {
    en: `Deck cannot check that ${node.alias} would start with its data. ${error.text.en}`,
    zh: `Deck 无法检查 ${node.alias} 能否带着原有数据启动。${error.text.zh}`,
    ...about(node),
    seen: error.detail.seen,
    accept: 'word',
    remedy: {
      en: 'Check that the host responds and that its data disks are mounted, then try again. Or confirm to go on without this check.',
      zh: '请确认主机可以访问且数据盘已挂载，然后重试；也可确认后跳过此项检查。',
    },
  });

/** Something has changed, and Deck cannot read it: a directory that it knew, or an edited start script. */
export function unreadFindings({ node, losses, next }: NextStart): Finding[] {
  const reasons = [...losses.flatMap(({ unread = [] }) => unread), ...(next.unread ? [next.unread] : [])];
  if (reasons.length === 0) return [];
  return [
    finding.error('START-UNCHECKED', {
      en: `Deck cannot check that ${node.alias} would start with its data, because it cannot read the listed paths on ${node.address}.`,
      zh: `Deck 无法读取 ${node.address} 上的所列路径，因此无法检查 ${node.alias} 能否带着原有数据启动。`,
      ...about(node),
      seen: lines(reasons),
      accept: 'word',
      remedy: {
        en: 'Check the disks that hold these paths, and let the host’s SSH user read the paths. Or confirm to go on without this check.',
        zh: '请检查所在磁盘，并允许该主机的 SSH 用户读取这些路径；也可确认后跳过此项检查。',
      },
    }),
  ];
}

export function gapFindings(start: NextStart): Finding[] {
  const { node, gaps } = start;
  if (gaps.length === 0 || unreadFindings(start).length > 0) return [];
  return [
    finding.info('START-PARTLY-CHECKED', {
      en: `Deck could check only part of what ${node.alias} needs to start, for the listed reasons.`,
      zh: `由于所列原因，Deck 只能检查 ${node.alias} 启动所需的部分条件。`,
      ...about(node),
      seen: lines(gaps),
      remedy: {
        en: 'Check the listed items on the host. If permissions are the cause, give the host an SSH credential that can use sudo.',
        zh: '请在主机上检查所列各项。若是权限不足，请为该主机配置可使用 sudo 的 SSH 凭据。',
      },
    }),
  ];
}
