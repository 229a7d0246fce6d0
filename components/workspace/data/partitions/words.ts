import { formatBytes } from '@/lib/core/format/units';
import { counted, type Text } from '@/lib/core/text';
import { bytesIn } from '@/lib/partitions/ages/bars';
import type { Size, TimeDatabase } from '@/lib/partitions/ages/types';

const ageWords = (hours: number): Text =>
  hours % 24 === 0
    ? { en: counted(hours / 24, 'day'), zh: `${hours / 24} 天` }
    : { en: counted(hours, 'hour'), zh: `${hours} 小时` };

export function retentionWords(policy: TimeDatabase['retention']): Text {
  if (!policy) return { en: 'Keeps data for ever', zh: '数据永久保留' };
  const kept = ageWords(policy.hours);
  const cold = policy.hoursToCold ? ageWords(policy.hoursToCold) : undefined;
  return {
    en: `Keeps data for ${kept.en}${cold ? `, in cold storage after ${cold.en}` : ''}`,
    zh: `数据保留 ${kept.zh}${cold ? `，${cold.zh}后转入冷存储` : ''}`,
  };
}

/** Without some nodes' replicas, a size is only a lower bound. */
export function bytesWords(bytes: number, isPartial: boolean): Text {
  const size = formatBytes(bytes);
  if (!isPartial) return { en: size, zh: size };
  return bytes > 0 ? { en: `≥ ${size}`, zh: `≥ ${size}` } : { en: 'unknown', zh: '未知' };
}

export function sizeWords(size: Size, isPartial: boolean): Text {
  const all = bytesWords(bytesIn(size), isPartial);
  const cold = size.coldBytes > 0 && formatBytes(size.coldBytes);
  return {
    en: `${all.en}${cold ? ` (${cold} cold)` : ''} in ${counted(size.partitions, 'partition')}`,
    zh: `${size.partitions} 个分区，共 ${all.zh}${cold ? `（其中冷数据 ${cold}）` : ''}`,
  };
}
