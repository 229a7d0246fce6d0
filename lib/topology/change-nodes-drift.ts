import { siteOf } from '@/lib/config/site';
import type { Finding } from '@/lib/finding';
import { say } from '@/lib/say';
import { type NodesWish, removedNodes } from './change-nodes';
import type { ClusterSpec } from './spec';

/** Gives the differences between the rows that the leader has and the stored nodes which the wish does not explain. */
export function driftOfRows(spec: ClusterSpec, wish: NodesWish, rows: string[]): Finding[] {
  const siteIn = (row: string) => row.split(',', 1)[0]?.trim() ?? '';
  const there = new Set(rows.map(siteIn));
  const planned = new Set(wish.add.map(siteOf));
  const leaving = new Set(removedNodes(spec, wish).map(siteOf));
  // Without a Raft group the controller's own row is optional (V-TOP-16).
  const stored = spec.nodes.filter(({ role }) => spec.ha || role !== 'controller').map(siteOf);
  const own = new Set(spec.nodes.map(siteOf));
  const missing = stored.filter((site) => !there.has(site) && !leaving.has(site));
  const foreign = [...there].filter((site) => !own.has(site) && !planned.has(site));
  return [
    ...missing.map((site) =>
      say.error('SETUP-DRIFT', {
        en: 'The leader does not list a node that Deck knows; settle the difference first',
        zh: 'leader 的节点列表中缺少 Deck 已知的节点，请先处理该差异',
        file: 'cluster.nodes',
        seen: site,
      }),
    ),
    ...foreign.map((site) =>
      say.error('SETUP-DRIFT', {
        en: 'The leader lists a node that Deck does not know; settle the difference first',
        zh: 'leader 的节点列表中有 Deck 未知的节点，请先处理该差异',
        file: 'cluster.nodes',
        seen: site,
      }),
    ),
  ];
}
