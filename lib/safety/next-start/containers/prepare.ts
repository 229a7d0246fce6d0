// Makes a container what the review said it would be.
import 'server-only';
import pMap from 'p-map';
import { addMounts } from '@/lib/cluster/installations/containers/add-mounts';
import { removeContainer, stopIdle } from '@/lib/cluster/installations/containers/held-files';
import { composeError } from '@/lib/cluster/installations/containers/project';
import { pullIfMissing } from '@/lib/cluster/installations/image';
import { briefly, hostOf } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { isLaunched } from '@/lib/core/topology/roles';
import { planSteps } from '@/lib/runs/plan-schema';
import { requireAccepted } from '@/lib/runs/rules';
import type { AffectedNode } from '../affected-nodes';
import { putsOn } from '../affected-nodes';
import { skipHost } from '../learn';
import { NODES_AT_ONCE } from '../review';
import type { Scene } from '../scene';
import { lostSources, placeFindings } from './mount-findings';
import { type NextContainer, nextContainer } from './next-container';
import { foreignFinding, ownerFindings } from './review';

async function containersOf({ sources }: Scene, subjects: AffectedNode[]): Promise<NextContainer[]> {
  const owners = subjects.filter(({ node }) => node.project && isLaunched(node));
  const found = await pMap(owners, (each) => nextContainer(sources, each).catch(skipHost), {
    concurrency: NODES_AT_ONCE,
  });
  return found.flatMap((each) => each ?? []);
}

/** Pulls the missing images of new containers, so that their IDs can be checked. Returns whether there were any. */
export async function fetchImages(scene: Scene, subjects: AffectedNode[]): Promise<boolean> {
  const starting = subjects.filter(({ purpose }) => purpose === 'start' || purpose === 'restart');
  const due = (await containersOf(scene, starting)).filter(
    ({ kept, next, isUpgraded }) => !kept && !isUpgraded && next && !next.imageId,
  );
  for (const { node, next, project } of due) {
    const failure = await pullIfMissing(await hostOf(scene.sources.ctx, node.hostId), next?.image ?? '');
    if (failure) throw composeError(node.address, project, failure);
  }
  return due.length > 0;
}

/** Adds the mounts for a configuration that is about to be saved, so that `docker compose up` has them too. */
export async function mountAhead(scene: Scene, subjects: AffectedNode[]): Promise<void> {
  for (const container of await containersOf(scene, subjects)) {
    const { node, added, next, isEmptied } = container;
    const lacking = added.filter((path) => !next?.mounts.some(({ target }) => target === path));
    if (!isEmptied) await addMounts(await hostOf(scene.sources.ctx, node.hostId), container, lacking);
  }
}

/** The last check before a node starts. An idle container gets its mounts, and is removed if it is out of date. */
export async function prepareContainer(scene: Scene, node: NodeArgs): Promise<void> {
  const { ctx } = scene.sources;
  const container = await nextContainer(scene.sources, { node, purpose: 'start', changes: [] });
  if (container?.foreign) await requireAccepted(ctx.runId, [foreignFinding(container)]);
  if (!container || container.running.includes(node.alias)) return;
  // The run itself may have moved a mounted directory aside.
  const puts = putsOn(node.hostId, planSteps(scene.plan)).filter(({ from }) => !from);
  const isCleared = (path: string): boolean => puts.some((put) => isWithin(path, put.path));
  const absent = container.absent.filter((path) => !isCleared(path));
  const own = isLaunched(node) ? await ownerFindings(scene, { ...container, absent }) : [];
  await requireAccepted(ctx.runId, [...own, ...placeFindings(container, node)]);
  const { present, kept, added, isIdle } = container;
  if (!isLaunched(node) || !isIdle) return;
  const remote = await hostOf(ctx, node.hostId);
  const empty = [...lostSources(container), ...container.absent.filter(isCleared)].filter(
    (path) => !path.startsWith('/etc/'),
  );
  if (empty.length > 0) await remote.conn.exec(shell`mkdir -p ${empty}`, briefly(ctx));
  await addMounts(remote, container, added);
  if (present && !kept) await removeContainer(remote, node.dir, present);
  // A container sees the host's disks as they were at its start.
  else if (present) await stopIdle(remote, present);
}
