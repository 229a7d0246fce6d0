// Which of the selected partitions exist now. A restore replaces those, and only adds the others.
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { grouped } from '@/lib/core/format/exact';
import { counted, type Text } from '@/lib/core/text';
import type { RestoreFacts } from './facts';

const NAMED = 10;

type Selected = Pick<RestoreFacts, 'part' | 'targets'>;

/** Undefined for a restore of whole tables. A partition that was not read counts as existing. */
export const livePartitions = ({ part, targets: [first] }: Selected): string[] | undefined =>
  part.partitions?.filter((path) => first?.versions?.[path] !== '');

export const onlyAdds = (facts: Selected): boolean => livePartitions(facts)?.length === 0;

/** Completes "This replaces …". */
export function livePartitionWords(facts: Selected): Text | undefined {
  const live = livePartitions(facts);
  if (!live) return undefined;
  const added = (facts.part.partitions?.length ?? 0) - live.length;
  const rows = facts.targets[0]?.liveRows ?? 0;
  const named = live.slice(0, NAMED);
  const more = live.length > NAMED ? ' …' : '';
  const rest = {
    en: `. The other ${added === 1 ? 'partition does not exist, and is' : `${added} partitions do not exist, and are`} only added`,
    zh: `。其余 ${added} 个分区目前不存在，只会被添加`,
  };
  return {
    en: `${counted(live.length, 'partition')} that ${live.length === 1 ? 'exists' : 'exist'} now, with ${grouped(rows)} ${rows === 1 ? 'row' : 'rows'}: ${named.join(', ')}${more}${added > 0 ? rest.en : ''}`,
    zh: `现有的 ${live.length} 个分区（共 ${grouped(rows)} 行）：${named.join('、')}${more}${added > 0 ? rest.zh : ''}`,
  };
}

export function addedFinding({ part }: Selected): Finding {
  const count = part.partitions?.length ?? 0;
  return finding.info('RESTORE-ADDS', {
    en: `None of the selected partitions exists now, so nothing is replaced. Deck adds ${counted(count, 'partition')} to the table.`,
    zh: `所选分区目前均不存在，不会替换任何数据。Deck 将向表中添加 ${count} 个分区。`,
    remedy: { en: 'You need not do anything.', zh: '无需处理。' },
  });
}
