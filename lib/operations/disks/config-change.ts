// Changes one node's storage parameters through the configure operation.
import 'server-only';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { configView } from '@/lib/cluster/revisions/view';
import type { ConfigChange } from '@/lib/core/config/document';
import { setEntry } from '@/lib/core/config/edit';
import type { Finding } from '@/lib/core/findings/finding';
import { isLaunched } from '@/lib/core/topology/roles';
import { configure, type Facts } from '@/lib/operations/configure/operation';
import type { Case } from '@/lib/operations/operation';
import type { ReviewContext } from '@/lib/runs/review-context';
import { gatherConfigFacts } from '../configure/operation';

export type Change = Pick<Case<ConfigChange, Facts>, 'input' | 'facts'>;

/** Writes lines for this node alone, so that lines which it shares with others stay as they are. */
export async function changeOf(
  cluster: ResolvedCluster,
  node: NodeArgs,
  values: Record<string, string>,
  context: ReviewContext,
  restart: ConfigChange['restart'] = 'later',
): Promise<Change> {
  const prefix = isLaunched(node) ? '' : `${node.alias}.`;
  const documents = (await configView(cluster.id, { fresh: true })).documents
    .filter(({ key }) => key === configKeyOf(node))
    .map(({ key, kind, text, hash }) => ({
      key,
      baseHash: hash,
      text: Object.entries(values).reduce(
        (all, [name, value]) => setEntry(kind, all, prefix + name, value),
        text,
      ),
    }));
  const input = { clusterId: cluster.id, documents, note: '', restart };
  // The operations on disks check their destinations more strictly.
  return { input, facts: { ...(await gatherConfigFacts(cluster, input, context)), used: [] } };
}

/** An option on the command line would keep the node from using the new path. */
export const changeFindings = (it: Case<unknown, unknown>, change: Change): Finding[] =>
  configure
    .validate({ ...it, ...change })
    .map((each) => (each.rule === 'CONFIG-OVERRIDDEN' ? { ...each, severity: 'error' } : each));
