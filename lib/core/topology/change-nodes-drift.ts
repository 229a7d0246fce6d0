import { siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { type NodeChange, removedNodes } from './change-nodes';
import type { ClusterSpec } from './spec';

/** Returns the differences between the leader's rows and the stored nodes that the change does not explain. */
export function driftOfRows(spec: ClusterSpec, nodeChange: NodeChange, rows: string[]): Finding[] {
  const siteIn = (row: string) => row.split(',', 1)[0]?.trim() ?? '';
  const there = new Set(rows.map(siteIn));
  const planned = new Set(nodeChange.add.map(siteOf));
  const leaving = new Set(removedNodes(spec, nodeChange).map(siteOf));
  // Without a Raft group the controller's own row is optional (V-TOP-16).
  const stored = spec.nodes.filter(({ role }) => spec.ha || role !== 'controller').map(siteOf);
  const own = new Set(spec.nodes.map(siteOf));
  const missing = stored.filter((site) => !there.has(site) && !leaving.has(site));
  const foreign = [...there].filter((site) => !own.has(site) && !planned.has(site));
  return [
    ...missing.map((site) =>
      finding.error('SETUP-DRIFT', {
        en: 'The leader controller does not list one of the nodes that Deck has on record. Resolve the difference on the Drift page first',
        zh: 'leader 的节点列表中缺少 Deck 已知的节点，请先在“配置漂移”页面处理该差异',
        file: 'cluster.nodes',
        seen: site,
      }),
    ),
    ...foreign.map((site) =>
      finding.error('SETUP-DRIFT', {
        en: 'The leader controller’s node list includes a node that Deck does not know about. Resolve this difference on the Drift page first',
        zh: 'leader 的节点列表中有 Deck 未知的节点，请先在“配置漂移”页面处理该差异',
        file: 'cluster.nodes',
        seen: site,
      }),
    ),
  ];
}
