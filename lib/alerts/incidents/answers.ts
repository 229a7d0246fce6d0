import 'server-only';
import { obstaclesTo } from '@/lib/change-control/obstacles';
import { type Access, roleOn } from '@/lib/core/access/access';
import type { AppError } from '@/lib/core/errors/errors';
import { databaseFault } from '@/lib/platform/db/write-check';
import { answersOf } from '@/lib/state/answer';
import type { Answers, Step } from '@/lib/state/answers';
import { reachesBeyond, withheldStep } from '@/lib/state/next-step/visibility';
import type { ClusterState } from '@/lib/state/types';
import { sentences } from '@/lib/state/wording';
import { resourcesOf } from '@/lib/table-backups/resources';

/** Without its database, Deck can take no other step. */
const repairDeck = ({ activeRun }: ClusterState, { text, detail }: AppError): Step => ({
  kind: 'task',
  task: 'repair-deck',
  hosts: [],
  label: { en: 'Repair Deck’s own database', zh: '修复 Deck 自身的数据库' },
  why: sentences(
    text,
    activeRun && {
      en: `“${activeRun.title.en}” cannot proceed until this is fixed, and any node that it has stopped stays down.`,
      zh: `故障排除之前，“${activeRun.title.zh}”无法继续，已被它停止的节点将保持停止。`,
    },
    detail.remedy,
  ),
});

/**
 * Returns what works, why not and what to do next, with the obstacles that this user would meet. Contacts nobody.
 * Without `access`, the result is fit for anyone who may see the cluster.
 */
export async function answersFor(state: ClusterState, access?: Access): Promise<Answers> {
  const resources = await resourcesOf(state);
  const answers = answersOf(state, resources);
  const fault = databaseFault();
  if (fault) return { ...answers, nextStep: repairDeck(state, fault) };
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
