import { groupBy } from '@/lib/core/group-by';
import { counted, type Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import type { Service, Tolerance } from './answers';
import { fails } from './service';
import type { ClusterState } from './types';
import { fewNodes } from './wording';

function harm(kinds: (keyof Tolerance)[]): Text {
  const stopped = [
    ...(kinds.includes('reads') ? [{ en: 'reads', zh: '读取' }] : []),
    ...(kinds.includes('writes') ? [{ en: 'writes', zh: '写入' }] : []),
  ];
  const en = `stop ${stopped.map((each) => each.en).join(' and ')}`;
  const zh = `${stopped.map((each) => each.zh).join('和')}中断`;
  if (!kinds.includes('data')) return { en, zh };
  if (stopped.length === 0) return { en: 'lose data', zh: '数据丢失' };
  return { en: `${en}, and lose data`, zh: `${zh}、数据丢失` };
}

/** Says how many more hosts can fail. Undefined if that is unknown. */
export function toleranceWords(
  { tolerance }: Pick<Service, 'tolerance'>,
  hasLostOne = false,
): Text | undefined {
  const host = hasLostOne ? 'more host' : 'host';
  const known = (['writes', 'reads', 'data'] as const).filter((kind) => tolerance[kind] !== null);
  const steps = [...groupBy(known, (kind) => tolerance[kind] ?? 0)].sort(([a], [b]) => a - b);
  if (!steps[0]) return undefined;
  const [spare, kinds] = steps[0];
  if (spare > 0 && kinds.length === 3)
    return {
      en: `Reads, writes and data survive the loss of ${counted(spare, host)}.`,
      zh: `任意 ${spare} 台主机故障时，仍可读写且不丢失数据。`,
    };
  const en = steps.map(([hosts, each]) => `${counted(hosts + 1, host)} can ${harm(each).en}`);
  const zh = steps.map(
    ([hosts, each]) => `若${hasLostOne ? '再' : ''}有 ${hosts + 1} 台主机故障，可能导致${harm(each).zh}`,
  );
  return { en: `The loss of ${en.join('; that of ')}.`, zh: `${zh.join('；')}。` };
}

/** As `toleranceWords`, for the line under the present state. During an outage, it would read as a part of that. */
export const presentTolerance = (service: Service, hasLostOne = false): Text | undefined =>
  fails(service.reads) || fails(service.writes) ? undefined : toleranceWords(service, hasLostOne);

/** Qualifies a promise of reads and writes: a data node that returns catches up only from nodes that are online. */
export function missedWrites(before: ClusterState, after: ClusterState): Text | undefined {
  const wasOut = new Set(before.nodes.flatMap(({ alias, inContact }) => (inContact === 'yes' ? [] : alias)));
  const affected = after.nodes.filter((node) => holdsData(node) && wasOut.has(node.alias));
  const returning = affected.filter(({ inContact }) => inContact === 'yes');
  const absent = affected.filter(({ inContact }) => inContact !== 'yes');
  if (returning.length === 0 || absent.length === 0) return undefined;
  const back = fewNodes(returning);
  const away = fewNodes(absent);
  return {
    en: `Partitions that changed while ${back.en} ${returning.length === 1 ? 'was' : 'were'} down may stay unavailable until ${away.en} ${away.is} back.`,
    zh: `${back.zh} 停止期间有过写入的分区，可能要等 ${away.zh} 恢复后才可用。`,
  };
}
