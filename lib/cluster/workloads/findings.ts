// What a review says about the work on the nodes that it stops. Pure.
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { namesOf } from '@/lib/core/topology/nodes';
import { fates } from './fates';
import type { ListedItem } from './items';
import type { Workload } from './types';
import { describeFates } from './words';

/** Lists a node's items, and asks for confirmation if rows or state are lost. An idle node has no finding. */
export function inventoryFindings(alias: string, items: ListedItem[]): Finding[] {
  if (items.length === 0) return [];
  const lost = items.filter(({ fate }) => fates[fate].loses);
  const list = describeFates([...lost, ...items.filter(({ fate }) => !fates[fate].loses)]);
  if (lost.length === 0)
    return [
      finding.info('WORK-FOUND', {
        en: `Stopping ${alias} affects this work:\n${list.en}`,
        zh: `停止 ${alias} 会影响以下业务：\n${list.zh}`,
        alias,
        remedy: {
          en: 'If the node starts again, Deck checks what has come back.',
          zh: '若节点再次启动，Deck 会检查哪些已恢复。',
        },
      }),
    ];
  const tables = lost.flatMap(({ fate, name }) => (fate === 'rows-lost' ? name : []));
  return [
    finding.warning('WORK-LOSS', {
      en: `Stopping ${alias} loses rows or state:\n${list.en}`,
      zh: `停止 ${alias} 会丢失数据或状态：\n${list.zh}`,
      alias,
      accept: 'read',
      ...(tables.length > 0 && { covers: tables, deletes: 'rows' }),
      remedy: {
        en: 'Save the rows that you need, and make sure that a start-up script recreates the rest. Then confirm. If the node starts again, Deck names what has not come back.',
        zh: '请先保存需要的数据，并确保启动脚本会重建其余对象，然后确认。若节点再次启动，Deck 会列出未恢复的对象。',
      },
    }),
  ];
}

/** Says which running nodes did not list all their work. It needs no confirmation, so that a script can still restart a node that hangs. */
export function unknownFindings(works: Workload[]): Finding[] {
  const unread = works.filter(({ problem, state }) => problem && state !== 'down');
  const nodes = unread.map(({ node }) => node);
  if (nodes.length === 0) return [];
  return [
    finding.warning('WORK-UNKNOWN', {
      en: `Deck could not list all streams, jobs and plugins of ${namesOf(nodes)}. A stop loses what is only in memory there, and Deck cannot check that it comes back.`,
      zh: `Deck 未能完整列出 ${namesOf(nodes, 'zh')} 上的流数据、作业和插件。停止节点会丢失仅在内存中的内容，且 Deck 无法确认其是否恢复。`,
      why: unread[0]?.problem,
      remedy: {
        en: 'Check the streams and jobs of these nodes yourself after they start.',
        zh: '请在这些节点启动后，自行检查其流数据和作业。',
      },
    }),
  ];
}
