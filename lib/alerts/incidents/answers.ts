import 'server-only';
import { obstaclesTo } from '@/lib/change-control/obstacles';
import { type Access, roleOn } from '@/lib/core/access';
import { answersOf } from '@/lib/state/answer';
import type { Answers, Step } from '@/lib/state/answers';
import { reachesBeyond, withheldStep } from '@/lib/state/next-step/visibility';
import type { ClusterState } from '@/lib/state/types';
import { resourcesOf } from '@/lib/table-backups/resources';

/**
 * Returns what works, why not and what to do next, with the obstacles that this user would meet. Contacts nobody.
 * Without `access`, the result is fit for anyone who may see the cluster.
 */
export async function answersFor(state: ClusterState, access?: Access): Promise<Answers> {
  const resources = await resourcesOf(state);
  const answers = answersOf(state, resources);
  if (!answers.nextStep) return answers;
  // Nodes that were stopped on purpose are no emergency.
  const isOutage = answers.incidents.some(({ level }) => level === 'critical');
  const checked = async (step: Step): Promise<Step> => {
    const isBeyond = reachesBeyond(step, resources);
    if (isBeyond && !access?.deck) return withheldStep;
    const role = access && roleOn(access, isBeyond ? null : state.clusterId);
    const obstacles = await obstaclesTo(step, state.clusterId, role, isOutage);
    return obstacles.length > 0 ? { ...step, obstacles } : step;
  };
  const { otherwise, ...first } = answers.nextStep;
  const nextStep = { ...(await checked(first)), ...(otherwise && { otherwise: await checked(otherwise) }) };
  return { ...answers, nextStep };
}
