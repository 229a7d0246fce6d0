// Turns edits of the controllers' copies into the texts that put them into effect. Pure.
import type { EditedCopy } from '@/lib/cluster/revisions/copies';
import { type GroupKey, groupLines, groupText } from '@/lib/cluster/revisions/documents';
import { withEntryChanges } from '@/lib/core/config/merge';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';

/**
 * Returns the Raft group's text with the edits of all copies. Where hosts disagree, it takes the value that most have.
 * The review then lists the others as overwritten. Throws CONFIG-DRIFT-NODES for edits of the node list.
 */
export function withDiskEdits(
  key: GroupKey,
  text: string,
  copies: Pick<EditedCopy, 'key' | 'edits'>[],
): string {
  const edits = copies.flatMap((copy) => (copy.key === key ? copy.edits : []));
  if (edits.length === 0) return text;
  if (key === 'cluster.nodes') throw listOnDisk(edits.map(({ name }) => name));
  const chosen = [...groupBy(edits, ({ name }) => name).values()].flatMap(
    (all) =>
      [...groupBy(all, ({ after }) => after).values()].sort((a, b) => b.length - a.length)[0]?.[0] ?? [],
  );
  return groupText(key, groupLines(key, withEntryChanges(key, text, chosen)));
}

function listOnDisk(sites: string[]): AppError {
  return new AppError('CONFIG-DRIFT-NODES', {
    en: 'cluster.nodes was edited on disk, which has no effect. Deck will not save that list through the leader, because that would change the nodes without any safety checks.',
    zh: '磁盘上的 cluster.nodes 被手工修改，但并未生效。Deck 不会通过 leader 保存该列表，因为这样会在未经安全检查的情况下变更节点。',
    seen: [...new Set(sites)].join('\n'),
    remedy: {
      en: 'Click “Restore” to undo the edit on disk. Then change the nodes in Maintenance → Scaling.',
      zh: '请点击“还原”撤销磁盘上的修改，再在“运维 → 扩缩容”中变更节点。',
      targets: ['POST /clusters/{clusterId}/config/drift/review-restore', 'page scaling'],
    },
  });
}
