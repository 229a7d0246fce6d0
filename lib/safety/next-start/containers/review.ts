// Decides which hazards of a container count for a node's next start.
import 'server-only';
import { composeError } from '@/lib/cluster/installations/containers/project';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { succeeds } from '@/lib/cluster/installations/on-host';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isLaunched } from '@/lib/core/topology/roles';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { type AffectedNode, putsOn, rewinds } from '../affected-nodes';
import { backupTakenBy } from '../backup-config';
import type { Scene } from '../scene';
import { unchecked } from '../unchecked-findings';
import {
  configFindings,
  insideFindings,
  leftBehindFindings,
  placeFindings,
  sourceFindings,
} from './mount-findings';
import { type NextContainer, nextContainer } from './next-container';
import { fileFindings, imageFindings, processFindings, settingsFindings, tryOut } from './replace-findings';

export const foreignFinding = ({ node, foreign, project }: NextContainer): Finding =>
  finding.error('CONTAINER-FOREIGN', {
    en: `${node.alias} or one of its nodes runs in the container ${foreign} on ${node.address}, which is not part of the cluster’s Compose project ${project}. It may serve an old copy of the data.`,
    zh: `${node.alias} 或其节点运行在 ${node.address} 上的容器 ${foreign} 中，该容器不属于集群的 Compose 项目 ${project}，可能在使用旧的数据副本。`,
    ...about(node),
    remedy: {
      en: `Stop all writers, and save any rows that they wrote to that container. Run “docker stop -t 300 ${foreign}” on the host, then start the cluster in Deck. If you renamed the project, undo that instead.`,
      zh: `请停止所有写入，并保存已写入该容器的数据。在该主机上执行“docker stop -t 300 ${foreign}”，再在 Deck 中启动集群。如果只是修改了项目名称，请改回。`,
    },
  });

/** Returns the hazards of starting a controller's or agent's container. */
export async function ownerFindings({ sources }: Scene, container: NextContainer): Promise<Finding[]> {
  const { node, error, project, isIdle, kept } = container;
  if (error) return [{ ...findingOf(composeError(node.address, project, error)), host: node.address }];
  if (!isIdle) return [];
  return [
    ...(await imageFindings(sources, container)),
    ...sourceFindings(container),
    ...processFindings(container),
    ...(kept ? [] : settingsFindings(container)),
  ];
}

/** True if the project has lost a file that the plan restores, and the plan stops no node of the container. */
async function regainsProject(
  { sources, plan }: Scene,
  { node, project, running }: NextContainer,
): Promise<boolean> {
  const puts = planSteps(plan).flatMap((step) => effectsOf(step).puts);
  if (running.length > 0 || !puts.some(({ path, from }) => from && path === `${project}/.env`)) return false;
  const isLost = shell`[ ! -e ${project}/.env ] || [ ! -e ${project}/compose.yaml ]`;
  return succeeds(await hostOf(sources.ctx, node.hostId), isLost);
}

export async function containerFindings(scene: Scene, subject: AffectedNode): Promise<Finding[]> {
  const { sources, plan } = scene;
  const { node, purpose } = subject;
  // A host that is down must not hold up a save that writes nothing to it.
  if (purpose === 'save' && !rewinds(plan) && putsOn(node.hostId, subject.changes).length === 0) return [];
  const container = await nextContainer(sources, subject);
  if (!container) return [];
  // A take-over ends the old containers, and a restore brings lost files back. Each start is checked again.
  if (container.foreign && plan.kind !== 'take-over') return [foreignFinding(container)];
  if (container.error && (await regainsProject(scene, container))) return [];
  const usesMetadata = purpose === 'move' || rewinds(plan) || backupTakenBy(planSteps(plan)) !== undefined;
  const standing = [
    ...insideFindings(container, usesMetadata, purpose === 'move' ? node.alias : undefined),
    ...(purpose === 'move' ? leftBehindFindings(container, node) : []),
    ...configFindings(container, putsOn(node.hostId, subject.changes)),
  ];
  const isRunning = container.running.includes(node.alias);
  const starts =
    purpose === 'restart' ||
    purpose === 'watch' ||
    (isRunning ? purpose === 'stop' : purpose === 'start' || purpose === 'follow');
  if (!starts) return standing;
  const found = [
    ...standing,
    ...(purpose === 'follow' && !container.isIdle ? [] : placeFindings(container, node)),
  ];
  if (!isLaunched(node)) return found;
  const isReplaced = !container.error && !container.kept && purpose !== 'stop' && purpose !== 'watch';
  return [
    ...found,
    ...(await ownerFindings(scene, container)),
    ...(isReplaced
      ? [...(await tryOut(sources, container)), ...(await fileFindings(sources, container))]
      : []),
  ];
}

/** A backup of running nodes stops nothing, but must find their metadata on the hosts too. */
export async function backupFindings({ sources, nodes }: Scene): Promise<Finding[]> {
  const check = async (node: NodeArgs): Promise<Finding[]> => {
    try {
      const container = await nextContainer(sources, { node, purpose: 'start', changes: [] });
      return container ? insideFindings(container, true) : [];
    } catch (error) {
      if (!isAppError(error)) throw error;
      return [unchecked(node, error)];
    }
  };
  return (await Promise.all(nodes.filter(isLaunched).map(check))).flat();
}
