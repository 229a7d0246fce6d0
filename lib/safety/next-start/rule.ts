// A node stops or starts only if its next start would work and find its data (docs/adr/063-data-safety.md).
import type { Text } from '@/lib/core/text';
import 'server-only';
import pMap from 'p-map';
import { fileOf } from '@/lib/cluster/installations/paths';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { dataRecords, forgetData, saveDataRecord } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { reloadConfig } from '@/lib/cluster/rollout/reload-config';
import { type Downtime, downtimesOf } from '@/lib/cluster/workloads/downtimes';
import { isAppError } from '@/lib/core/errors/errors';
import { holdsData, isLaunched } from '@/lib/core/topology/roles';
import type { ActionContext } from '@/lib/runs/action';
import type { Check, RunHooks } from '@/lib/runs/hooks';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { openFindings, requireAccepted, type SafetyRule } from '@/lib/runs/rules';
import type { AffectedNode } from './affected-nodes';
import { affectedNodesOf, isRefilled, isSameNode, nodesThat, putsOn, savesConfig } from './affected-nodes';
import { backupTakenBy, noteGroupConfig } from './backup-config';
import { fetchImages, mountAhead, prepareContainer } from './containers/prepare';
import { backupFindings } from './containers/review';
import { goneSinceStart, noteAdmitted } from './gone-since-start';
import { updateUnits } from './learn';
import { nextStart } from './next-start';
import { peerDataFindings } from './peer-data';
import { harmsOf, NODES_AT_ONCE, reviewStarts } from './review';
import { type Scene, sceneOf } from './scene';
import { unchecked } from './unchecked-findings';

const WOULD_START: Text = {
  en: 'The nodes would start again with their data.',
  zh: '节点再次启动时能找到原有数据。',
};
const FINDS_DATA: Text = {
  en: 'No data directory is missing or replaced.',
  zh: '数据目录未丢失，也未被替换。',
};
const KEPT: Text = { en: 'The data directories are still in place.', zh: '数据目录仍在原处。' };

const touchedBy = (steps: PlanStep[]): string[] =>
  steps.map(effectsOf).flatMap(({ stops, starts }) => [...stops, ...starts]);

const onlyBacksUp = (plan: Plan): boolean =>
  backupTakenBy(planSteps(plan)) !== undefined && touchedBy(planSteps(plan)).length === 0;

/** Any later downtime of a plan that is not rolling is in the middle of a change. */
const checkedDowntimes = (plan: Plan): Downtime[] =>
  downtimesOf(plan).filter(({ gate }, at) => gate || at === 0);

/** Steps that share one check. */
interface Group {
  steps: PlanStep[];
  isRound: boolean;
}

function stepsBefore(plan: Plan, { key }: PlanStep): PlanStep[] {
  const all = planSteps(plan);
  return all.slice(
    0,
    Math.max(
      0,
      all.findIndex((step) => step.key === key),
    ),
  );
}

/** The last check, on the files as they are now. It leaves the record as the node will find things. */
async function admit(scene: Scene, node: NodeArgs, isFollower: boolean): Promise<void> {
  const { runId, clusterId, signal } = scene.sources.ctx;
  const start = await scene.sources
    .processOf(node)
    .then((process) =>
      process ? undefined : nextStart(scene.sources, { node, purpose: 'start', changes: [] }),
    )
    .catch(async (error: unknown) => {
      signal.throwIfAborted();
      if (!isAppError(error)) throw error;
      if (!isFollower && (await openFindings(runId, [unchecked(node, error)])).length > 0) throw error;
    });
  if (!start) return;
  // A run that stopped the node itself has counted its chunks, and compares them after the start.
  const sawStop = planSteps(scene.plan).some((step) => effectsOf(step).stops.includes(node.alias));
  // As in the review, what the run has put back is not compared with the record, which may have another path for it.
  const puts = putsOn(node.hostId, stepsBefore(scene.plan, scene.sources.ctx.step));
  const losses = start.losses
    .filter(({ isUnproven }) => !(isUnproven && sawStop))
    .filter(({ known, at }) => !(at && at.path !== known.path && isRefilled(at, puts)));
  await requireAccepted(runId, harmsOf(scene, { ...start, losses }));
  await saveDataRecord(clusterId, {
    ...start.record,
    directories: start.found,
    formerPaths: start.formerPaths,
  });
  await noteAdmitted(runId, node);
}

/** A single controller starts nodes with the cluster.cfg that it last loaded, which must be the file that was checked. */
async function reloadIfEdited({ sources }: Scene): Promise<void> {
  const { ctx, soleController: node } = sources;
  if (!node) return;
  try {
    const { now, changed } = await sources.scan(node);
    const startedAt = now - ((await sources.processOf(node))?.ageMs ?? 0) / 1000;
    if ((changed.get(fileOf(node, 'cluster.cfg')) ?? 0) > startedAt)
      await reloadConfig.apply(ctx, { clusterId: ctx.clusterId, controllers: [node] });
  } catch (error) {
    if (!isAppError(error)) throw error;
    ctx.log(error.text, 'err');
  }
}

class StartHooks implements RunHooks {
  readonly after: Check | undefined;
  private readonly groups: Group[];
  private readonly reviews = new Map<Group, Check>();
  private backup: Check | undefined;
  private forgotten: Promise<void> = Promise.resolve();

  constructor(
    private readonly plan: Plan,
    private readonly pending: PlanStep[],
  ) {
    const all = planSteps(plan);
    const firstStop = all.findIndex((step) => effectsOf(step).stops.length > 0);
    this.groups = [
      { steps: all.slice(0, firstStop < 0 ? undefined : firstStop).filter(savesConfig), isRound: false },
      ...checkedDowntimes(plan).map(({ steps, gate }) => ({ steps, isRound: gate !== undefined })),
    ];
    this.after = touchedBy(all).length > 0 ? { title: KEPT, run: (ctx) => this.atEnd(ctx) } : undefined;
  }

  before(step: PlanStep): Check[] {
    const { starts, puts, joins, replaces, empties } = effectsOf(step);
    const group = this.groups.find(({ steps }) => steps.includes(step));
    const backupId = group || backupTakenBy([step]) ? backupTakenBy(this.pending) : undefined;
    const due: Check[] = [];
    if (backupId) {
      this.backup ??= { title: null, run: (ctx) => this.beforeBackup(ctx, backupId) };
      due.push(this.backup);
    }
    if (group) {
      const review = this.reviews.get(group) ?? {
        title: WOULD_START,
        run: (ctx) => this.review(ctx, step, group),
      };
      this.reviews.set(group, review);
      due.push(review);
    }
    if (due.length + [starts, puts, joins, replaces, empties].flat().length > 0)
      due.push({ title: null, run: (ctx) => this.forgetInTurn(ctx, step) });
    if (starts.length > 0) due.push({ title: FINDS_DATA, run: (ctx) => this.beforeStart(ctx, step) });
    return due;
  }

  private async atEnd(ctx: ActionContext): Promise<undefined> {
    const touched = touchedBy(planSteps(this.plan));
    const { sources, nodes } = await sceneOf(ctx, this.plan);
    const gone = await goneSinceStart(
      sources,
      nodes.filter(({ alias }) => touched.includes(alias)),
    );
    await updateUnits(ctx.clusterId);
    await requireAccepted(ctx.runId, gone);
  }

  private async review(ctx: ActionContext, step: PlanStep, { steps, isRound }: Group): Promise<undefined> {
    const only = isRound ? touchedBy(steps) : undefined;
    const scene = await sceneOf(ctx, this.plan);
    if (!scene.isDeployed) return;
    const nodes = [...scene.nodes, ...scene.sources.joining].filter(
      ({ alias }) => only?.includes(alias) ?? true,
    );
    const subjects = affectedNodesOf(nodes, this.plan, this.pending.slice(this.pending.indexOf(step)));
    const current = await this.withImages(scene, subjects);
    const starts = reviewStarts(current, subjects);
    // Both update the nodes' records. Only in a round are the peers never among the subjects.
    if (!isRound) await starts;
    await requireAccepted(
      ctx.runId,
      (await Promise.all([starts, peerDataFindings(current, [steps])])).flat(),
    );
    if (savesConfig(step)) await mountAhead(current, subjects);
  }

  private async beforeBackup(ctx: ActionContext, backupId: string): Promise<undefined> {
    const cluster = await resolveCluster(ctx.clusterId);
    if (cluster.containerized && onlyBacksUp(this.plan))
      await requireAccepted(ctx.runId, await backupFindings(await sceneOf(ctx, this.plan)));
    await noteGroupConfig(ctx.runId, cluster, backupId);
  }

  private async withImages(scene: Scene, subjects: AffectedNode[]): Promise<Scene> {
    return (await fetchImages(scene, subjects)) ? sceneOf(scene.sources.ctx, this.plan) : scene;
  }

  private async forgetInTurn(ctx: ActionContext, step: PlanStep): Promise<undefined> {
    this.forgotten = this.forgotten.then(() => this.forget(ctx, step));
    await this.forgotten;
  }

  /** What the run itself replaces is not compared with its earlier content. */
  private async forget({ clusterId }: ActionContext, step: PlanStep): Promise<void> {
    await forgetData(clusterId, effectsOf(step).joins);
    const { puts, replaces, empties } = effectsOf(step);
    if (puts.length + replaces.length + empties.length === 0) return;
    const installations = (await resolveCluster(clusterId)).installations;
    const upgraded = installations
      .filter(({ hostId, dir }) => hostId === step.hostId && replaces.includes(dir))
      .flatMap(nodesIn);
    const led = installations.flatMap(({ agent, nodes }) =>
      agent && empties.includes(agent.alias) ? nodes : [],
    );
    const emptied = [...empties, ...led.map(({ alias }) => alias)];
    for (const record of await dataRecords(clusterId)) {
      const directories = record.directories.filter((dir) =>
        dir.container ? !emptied.includes(record.alias) : !isRefilled(dir, putsOn(record.hostId, [step])),
      );
      const image = upgraded.some(({ alias }) => alias === record.alias) ? undefined : record.image;
      if (directories.length < record.directories.length || image !== record.image)
        await saveDataRecord(clusterId, { ...record, directories, image });
    }
  }

  private async beforeStart(ctx: ActionContext, step: PlanStep): Promise<undefined> {
    const scene = await sceneOf(ctx, this.plan);
    const { sources, nodes } = scene;
    const started = nodesThat(step, 'starts');
    const isNew = (node: NodeArgs): boolean => !nodes.some((each) => isSameNode(each, node));
    const outdated = started.filter((node) => (isNew(node) || !scene.isDeployed) && sources.recordOf(node));
    await forgetData(
      ctx.clusterId,
      outdated.map(({ alias }) => alias),
    );
    if (!scene.isDeployed) return;
    const follows = ({ hostId, dir, role }: NodeArgs): boolean =>
      !isLaunched({ role }) &&
      started.some((agent) => agent.role === 'agent' && agent.hostId === hostId && agent.dir === dir);
    const due = affectedNodesOf(nodes, this.plan, this.pending.slice(this.pending.indexOf(step)))
      .filter(
        ({ node, purpose }) =>
          started.some((each) => isSameNode(each, node)) || (follows(node) && purpose !== 'save'),
      )
      .filter(({ node }) => sources.recordOf(node)?.directories.length);
    await pMap(due, ({ node }) => admit(scene, node, follows(node)), { concurrency: NODES_AT_ONCE });
    const contained = started.filter(({ project }) => project);
    const current = await this.withImages(
      scene,
      contained.map((node) => ({ node, purpose: 'start', changes: [] })),
    );
    await pMap(contained, (node) => prepareContainer(current, node), { concurrency: NODES_AT_ONCE });
    if (!started.every(isLaunched)) await reloadIfEdited(scene);
  }
}

export const nextStartRule: SafetyRule = {
  name: 'next-start',
  async review(ctx) {
    const { plan, pending } = ctx;
    const keys = new Set(pending.map(({ key }) => key));
    const started = planSteps(plan).flatMap((step) => (keys.has(step.key) ? [] : effectsOf(step).starts));
    if (onlyBacksUp(plan)) return backupFindings(await sceneOf(ctx, plan));
    if (touchedBy(pending).length + started.length === 0 && !pending.some(savesConfig)) return [];
    const scene = await sceneOf(ctx, plan);
    if (!scene.isDeployed) return [];
    const ahead = checkedDowntimes(plan)
      .map(({ steps }) => steps)
      .filter((steps) => steps.some(({ key }) => keys.has(key)));
    return [
      ...(await reviewStarts(
        scene,
        affectedNodesOf([...scene.nodes, ...scene.sources.joining], plan, pending),
      )),
      ...(await peerDataFindings(scene, ahead, true, ctx.context)),
      ...(await goneSinceStart(
        scene.sources,
        scene.nodes.filter((node) => holdsData(node) && started.includes(node.alias)),
      )),
    ];
  },
  hooks: (plan, _hasBegun, wasDone) =>
    new StartHooks(
      plan,
      planSteps(plan).filter(({ key }) => !wasDone(key)),
    ),
};
