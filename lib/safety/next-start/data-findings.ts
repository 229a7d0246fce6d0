// Says which data a node would start without. Pure.

import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { FormerPath } from '@/lib/cluster/records/node-data';
import { filesIn } from '@/lib/cluster/storage/directories';
import { linkCommand } from '@/lib/cluster/storage/links';
import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { directoryAt } from './former-paths';
import type { NextStart } from './next-start';
import type { Match } from './recognise';
import { unreadFindings } from './unchecked-findings';

const isMoved = ({ known, at }: Match): boolean => at?.path !== known.path;

export const lossLine = (loss: Match): string =>
  `${loss.known.parameter}: ${loss.known.path}${isMoved(loss) ? ` → ${loss.at?.path ?? '–'}` : ''}`;

/** `isOlder`: the plan puts an older configuration back. */
export function dataFindings(start: NextStart, isOlder: boolean): Finding[] {
  const { node } = start;
  const losses = start.losses.filter(({ unread }) => !unread?.length);
  const { alias, address } = node;
  const moved = losses.filter((loss) => isOlder && isMoved(loss));
  const having = (verdict: Match['verdict']): Match[] =>
    losses.filter((loss) => loss.verdict === verdict && !moved.includes(loss));
  const of = (all: Match[]): Pick<Question, 'alias' | 'host' | 'accept' | 'seen' | 'covers'> => ({
    ...about(node),
    accept: 'word',
    seen: all.map(lossLine).join('\n'),
    covers: all.map(({ known }) => `${known.parameter} ${known.path}`),
  });
  const stale = having('stale');
  const isUnproven = stale.every((loss) => loss.isUnproven);
  return [
    ...unreadFindings(start),
    finding.error('START-DATA-MISSING', {
      en: `${alias} would start without its data. On ${address}, the directories that it would use do not hold the files that it last had.`,
      zh: `${alias} 启动后将找不到原有数据：它在 ${address} 上将要使用的目录中没有此前的文件。`,
      ...of(having('missing')),
      remedy: {
        en: 'Mount the disk, move the files back, or set the listed parameters back. Add new volumes at the end of the list. To move data, open the node on the Overview and choose “Disks…”. Confirm only if the node is meant to lose this data.',
        zh: '请挂载数据盘、将文件移回原处，或将所列参数改回。新增数据卷请写在列表末尾。如需迁移数据，请在概览页打开该节点并选择“磁盘…”。只有确定让该节点放弃这些数据时才可确认。',
        targets: ['operation move-directory'],
      },
    }),
    finding.error('START-DATA-STALE', {
      en: `${alias} would start on an older or different copy of its data on ${address}. Whatever that copy lacks would be lost.`,
      zh: `${alias} 在 ${address} 上将使用一份较旧或不同的数据启动，其中缺少的数据将会丢失。`,
      ...of(isUnproven ? [] : stale),
      remedy: {
        en: 'Mount the right disk, or set the listed parameters back. To move data to an empty directory, open the node on the Overview and choose “Disks…”. Confirm only if the node is meant to use this copy.',
        zh: '请挂载正确的数据盘，或将所列参数改回。如需将数据迁移到空目录，请在概览页打开该节点并选择“磁盘…”。只有确定让该节点使用这份数据时才可确认。',
        targets: ['operation move-directory'],
      },
    }),
    finding.error('START-DATA-STALE', {
      en: `The listed directories of ${alias} on ${address} have been replaced. Deck did not see the originals after the node stopped, so it cannot tell whether the replacements have the last writes.`,
      zh: `${alias} 在 ${address} 上的所列目录已被替换。Deck 未能在节点停止后查看原目录，无法判断现有目录是否包含最后写入的数据。`,
      ...of(isUnproven ? stale : []),
      remedy: {
        en: 'Keep both copies, and find out which one the node wrote to last. If it is the original, stop the node and put that back. Confirm only if the node last wrote to the replacement, or if that was made after the node had stopped.',
        zh: '请保留两份数据，并查明节点最后写入的是哪一份。若是原目录，请停止节点后将其放回。只有节点最后写入的是现有目录，或现有目录是在节点停止之后复制的，才可确认。',
      },
    }),
    finding.error('RESTORE-STORAGE-MOVED', {
      en: `The older configuration does not name the directories in which ${alias} keeps its data now. The node would start without that data.`,
      zh: `旧配置中没有 ${alias} 当前存放数据的目录，节点启动后将找不到这些数据。`,
      ...of(moved),
      remedy: {
        en: 'Use a newer backup. Or open the node on the Overview, choose “Disks…” and move the listed directories back. Then try again.',
        zh: '请使用更新的备份；或在概览页打开该节点，选择“磁盘…”将所列目录迁回，然后重试。',
        targets: ['operation move-directory'],
      },
    }),
  ].filter(({ seen }) => seen);
}

export function linkFindings({ node, unlinked }: NextStart): Finding[] {
  if (unlinked.length === 0) return [];
  const { alias, address } = node;
  const covers = unlinked.map(({ path }) => path);
  const taken = unlinked.map((each) => filesIn(directoryAt(each)));
  const line = ({ parameter, path, to }: FormerPath): string =>
    to && !node.project
      ? linkCommand({ alias, parameter, named: path, to, links: 'directory' })
      : `# ${path} → ${to ?? '?'}`;
  const onHost = {
    en: `Mount the disk that has the link, or set the parameter back. Or link each former path to the directory that holds its files now: run the listed command on ${address}. If ${taken.join(' or ')} still exists, the node uses that copy. In that case, set the parameter back, and let Deck move the directory.`,
    zh: `请挂载链接所在的磁盘，或将参数改回；也可在 ${address} 上执行所列命令，将原路径链接到现在存放其文件的目录。若 ${taken.join('、')} 仍然存在，节点使用的就是那份数据，此时请将参数改回，再由 Deck 迁移目录。`,
  };
  const inContainer = {
    en: 'Set the parameter back to the former path. In the Compose file, mount the directory that holds the files at that path.',
    zh: '请将参数改回原路径，并在 Compose 文件中把存放这些文件的目录挂载到该路径。',
  };
  return [
    finding.error('START-LINK-MISSING', {
      en: `The metadata of ${alias} holds former paths that do not lead to its present directories: ${covers.join(', ')}. Older partitions would be unreadable, or be read and written in another copy.`,
      zh: `${alias} 的元数据中记有原路径 ${covers.join('、')}，但该路径并未指向节点现在的目录。已有分区将无法读取，或在另一份数据上读写。`,
      ...about(node),
      accept: 'word',
      seen: unlinked.map(line).join('\n'),
      covers,
      remedy: node.project ? inContainer : onHost,
    }),
  ];
}
