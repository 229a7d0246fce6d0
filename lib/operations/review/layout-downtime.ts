// On a sound cluster, downtime follows from the layout, and the cluster's name confirms all of it.
import { type Finding, isHazard } from '@/lib/core/findings/finding';
import { holdsData } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { isRunning } from '@/lib/state/condition';
import { isEssential, worstMoment } from '@/lib/state/forecast';
import { soundState } from '@/lib/state/layout';
import type { NodeState } from '@/lib/state/types';
import type { Outlook } from './outlook';

/** These findings only say what clients lack while nodes are down. */
const OF_NODES = ['OPERATE-AWAY', 'OPERATE-LEADER', 'CONTAINER-NEIGHBOURS'];
/** These are routine only if the layout causes them, because missing replicas can cause them too. */
const OF_REPLICAS = ['OPERATE-LAST-REPLICA', 'UPGRADE-ASK-LONE'];

// Catching up does not count as a fault, because every node does it after a restart.
const serves = (node: NodeState): boolean =>
  isRunning(node) && node.inContact === 'yes' && !node.cannotStore && !node.blocked && !node.lacksChunks;

/** Returns whether the plan can stop all replicas of a chunk although none is missing. */
function stopsAllReplicas(spec: ClusterSpec, { course }: Outlook): boolean {
  const sound = soundState(spec);
  const data = new Set(sound.nodes.filter(holdsData).map(({ alias }) => alias));
  const steps = course.steps.map((step) => ({ ...step, stops: step.stops.filter((each) => data.has(each)) }));
  return worstMoment(sound, { ...course, steps }).service.reads !== 'yes';
}

/** Turns hazards that only the layout causes into routine findings. Pure. */
export function withLayoutDowntime(
  { name, spec }: { name: string; spec: ClusterSpec },
  outlook: Outlook,
  findings: Finding[],
): Finding[] {
  const isOfLayout = ({ rule }: Finding): boolean =>
    (OF_NODES.includes(rule) || (OF_REPLICAS.includes(rule) && stopsAllReplicas(spec, outlook))) &&
    outlook.state.nodes.filter(isEssential).every(serves);
  return findings.map((each) =>
    isHazard(each) && isOfLayout(each)
      ? { ...each, severity: 'warning', accept: 'word', routine: true, word: name, remedy: undefined }
      : each,
  );
}
