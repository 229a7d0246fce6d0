// Closes a cluster's directories before data gets into them.
import 'server-only';
import pMap from 'p-map';
import { fileOf } from '@/lib/cluster/installations/paths';
import { briefly, hostOf } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { closeCommand, parsePermissions } from '@/lib/cluster/permissions/commands';
import { byInstallation, type Documents, outsideDirectories } from '@/lib/cluster/permissions/places';
import { storedDocuments } from '@/lib/cluster/permissions/stored-documents';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { isAppError } from '@/lib/core/errors/errors';
import { configFileOf, isLaunched } from '@/lib/core/topology/roles';
import type { ActionContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import { isSameNode, nodesThat } from '../next-start/affected-nodes';
import type { Scene } from '../next-start/scene';

/** A start may be a repair, so a host that fails here does not stop the run. Health reports what has stayed open. */
export const loggingFailure =
  (ctx: ActionContext) =>
  (error: unknown): undefined => {
    ctx.signal.throwIfAborted();
    if (!isAppError(error)) throw error;
    ctx.log(error.text, 'err');
  };

/** Closes the installations of these nodes. `changed` replaces Deck's copies of the config files. */
export async function closeFor(
  { sources, nodes: members }: Scene,
  nodes: NodeArgs[],
  changed: Documents = [],
  freshOf: (node: NodeArgs) => string[] = () => [],
): Promise<void> {
  const { ctx, cluster } = sources;
  const documents = [...changed, ...(await storedDocuments(cluster))];
  // If a directory that Deck has seen is missing, its disk may be. Containers get theirs with their mounts.
  const isNew = (node: NodeArgs, dir: string): boolean =>
    !node.project && !sources.recordOf(node)?.directories.some(({ path }) => isWithin(path, dir));
  const isStarting = effectsOf(ctx.step).starts.length > 0;
  const closeOne = async ([first, ...others]: [NodeArgs, ...NodeArgs[]]): Promise<void> => {
    const own = [first, ...others];
    const beside = members.filter(
      (node) =>
        node.hostId === first.hostId && node.dir === first.dir && !own.some((each) => isSameNode(each, node)),
    );
    const fresh = own.flatMap((node) => freshOf(node).filter((dir) => isNew(node, dir)));
    const command = closeCommand([first, ...others, ...beside], documents, [...new Set(fresh)], isStarting);
    const { conn } = await hostOf(ctx, first.hostId);
    const { closed } = parsePermissions((await conn.exec(command, briefly(ctx, 'close directories'))).stdout);
    for (const path of closed)
      ctx.log({ en: `${path}: closed to other users`, zh: `${path}：已禁止其他用户访问` });
  };
  await pMap(byInstallation(nodes), (own) => closeOne(own).catch(loggingFailure(ctx)), {
    concurrency: HOSTS_AT_ONCE,
  });
}

/** DolphinDB would create its directories open to everyone. */
export async function closeBeforeStart(scene: Scene, step: PlanStep): Promise<void> {
  const { sources, isDeployed } = scene;
  const nodes = nodesThat(step, 'starts');
  const current = await pMap(isDeployed ? nodes : [], async (node) => {
    const [own] = (await sources.configOf(node, []).catch(loggingFailure(sources.ctx))) ?? [];
    return own?.text === undefined ? [] : [{ key: own.key, text: own.text }];
  });
  const documents = [...current.flat(), ...(await storedDocuments(sources.cluster))];
  await closeFor(scene, nodes, documents, (node) => outsideDirectories(node, documents));
}

/** A saved setting takes effect at the next start, which may be one that Deck does not make. */
export async function closeBeforeSave(scene: Scene, step: PlanStep): Promise<void> {
  const { saves, puts } = effectsOf(step);
  const written = scene.nodes
    .filter((node) => isLaunched(node) && node.hostId === step.hostId)
    .flatMap((node) => [
      { key: configKeyOf(node), path: fileOf(node, configFileOf(node)) },
      { key: 'cluster.cfg', path: fileOf(node, 'cluster.cfg') },
    ])
    .flatMap(({ key, path }) => {
      const text = puts.find((put) => put.path === path)?.text;
      return text === undefined ? [] : { key, text };
    });
  const changed = [...saves, ...written];
  const stored = await storedDocuments(scene.sources.cluster);
  const added = (node: NodeArgs): string[] => {
    const known = outsideDirectories(node, stored);
    return outsideDirectories(node, [...changed, ...stored]).filter((dir) => !known.includes(dir));
  };
  await closeFor(
    scene,
    scene.nodes.filter((node) => added(node).length > 0),
    changed,
    added,
  );
}

/** A restore, a rebuild or a node's move fills directories on the step's host. */
export async function closeBeforeCopy(scene: Scene, step: PlanStep): Promise<void> {
  const started = planSteps(scene.plan).flatMap((each) => nodesThat(each, 'starts'));
  await closeFor(
    scene,
    [...scene.nodes, ...started].filter(({ hostId }) => hostId === step.hostId),
  );
}
