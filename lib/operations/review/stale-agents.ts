import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { agentsMustGoFirst } from '@/lib/cluster/revisions/restart-marks';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isWorker, namesOf } from '@/lib/core/topology/nodes';
import { isRunning } from '@/lib/state/condition';
import type { Outlook } from './outlook';

/** Warns of nodes that the plan starts through an agent which still runs with the old enableHTTPS. */
export async function staleAgentFindings(
  cluster: ResolvedCluster,
  { state, stops, starts }: Outlook,
): Promise<Finding[]> {
  if (starts.size === 0 || !(await agentsMustGoFirst(cluster))) return [];
  const keepsRunning = new Set(
    state.nodes.filter(isRunning).flatMap(({ alias }) => (stops.has(alias) ? [] : alias)),
  );
  const found: Finding[] = [];
  for (const at of cluster.installations) {
    const agent = at.agent?.alias;
    const nodes = nodesIn(at).filter(
      (node) => isWorker(node) && starts.has(node.alias) && !keepsRunning.has(node.alias),
    );
    if (!agent || !keepsRunning.has(agent) || nodes.length === 0) continue;
    if (!(await agentsMustGoFirst({ ...cluster, installations: [at] }))) continue;
    found.push(
      finding.warning('OPERATE-AGENT-FIRST', {
        en: `${agent} must restart first. Until then, it starts ${namesOf(nodes)} with the old value of enableHTTPS, and the run fails its check of the settings.`,
        zh: `须先重启 ${agent}。否则它仍会以 enableHTTPS 的旧值启动 ${namesOf(nodes, 'zh')}，任务将无法通过配置核对。`,
        alias: agent,
        remedy: {
          en: `Restart ${agent} together with ${namesOf(nodes)}.`,
          zh: `请将 ${agent} 与 ${namesOf(nodes, 'zh')} 一并重启。`,
        },
      }),
    );
  }
  return found;
}
