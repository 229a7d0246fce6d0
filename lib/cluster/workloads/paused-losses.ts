// A resume accepts the reason for a pause, but never the loss of rows: its review asks for that.
import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { RuleContext } from '@/lib/runs/rules';
import { downtimesOf } from './downtimes';
import { inventoryFindings } from './findings';
import { itemsOf } from './items';
import { readBeforeStop } from './read';

const NAME = 'rows-before-stop';

export const losesRows = (item: Finding): boolean => isQuestion(item) && item.deletes === 'rows';

export const notePausedLosses = (runId: string, losses: Finding[]): Promise<void> =>
  saveObservation(runId, NAME, { aliases: losses.map(({ alias }) => alias) });

/** Reads again the nodes whose rows paused the run, if it has yet to stop them. */
export async function pausedLosses({ runId, clusterId, plan, pending }: RuleContext): Promise<Finding[]> {
  const paused = await observation<{ aliases: string[] }>(runId, NAME);
  if (!paused) return [];
  const due = downtimesOf(plan)
    .filter(({ steps }) => steps.every((step) => pending.some(({ key }) => key === step.key)))
    .flatMap(({ nodes }) => nodes.filter(({ alias }) => paused.aliases.includes(alias)));
  if (due.length === 0) return [];
  const cluster = await resolveCluster(clusterId);
  const nodes = cluster.installations.flatMap(nodesIn);
  return (await readBeforeStop(cluster, due))
    .flatMap((work) => inventoryFindings(work.node.alias, itemsOf(work, nodes)))
    .filter(losesRows);
}
