import 'server-only';
import { agentsOf, controllersOf } from '@/lib/cluster/records/layout';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import { forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { stopAttemptStages } from '../deploy/attempts/stop';
import type { Case, Operation } from '../operation';
import { type DestroyFacts, gatherDestroyFacts } from './facts';
import { nothingAside } from './findings';
import { DestroyInput, listedOf } from './inspect';
import { type Listed, listText, totalOf } from './listed';
import { destroyPolicy } from './policy';
import { destroyedName, formerCluster, recordDestroy, recordStage } from './record';
import { setAside } from './set-aside';
import { removalStages } from './units';

/** Stops only the installations with this cluster's marker: a later cluster may have the others' paths and ports. */
function stopping({
  cluster,
  facts: { hosts, was, isDraft },
}: Case<DestroyInput, DestroyFacts>): PlanStage[] {
  if (isDraft) return stopAttemptStages(hosts);
  const installations = formerCluster(cluster, was).installations.filter((at) =>
    hosts.some(({ hostId, sites }) => hostId === at.hostId && sites.some(({ dir }) => dir === at.dir)),
  );
  const context = { ...contextOf(cluster), installations };
  const stages = [...stopStages(context), ...stopAgainStages(context)];
  if (controllersOf(context).length > 0 && !was) return stages;
  // Any leader that these nodes name may be a later cluster's. The step's list of controllers cannot be empty.
  const unled = (step: PlanStep): PlanStep =>
    step.args.controllers
      ? { ...step, args: { ...step.args, controllers: agentsOf(context), bySignal: true } }
      : step;
  return stages.map((each) => ({ ...each, steps: each.steps.map(unled) }));
}

/** Stops a cluster that Deck deployed, removes its services and sets its files aside. */
export const destroy: Operation<DestroyInput, DestroyFacts, Listed> = {
  kind: 'destroy',
  policy: destroyPolicy,
  help: {
    summary: {
      en: 'Stop a cluster that Deck deployed, remove its services and set its files aside',
      zh: '销毁 Deck 部署的集群：停止节点、移除服务并移走文件',
    },
    notes: 'Needs the administrator role. The cluster keeps its id, and is renamed to NAME-destroyed-ID.',
  },
  example: {},
  outcome: {
    changes: {
      en: 'The nodes stop, their services are removed, and their files are set aside.',
      zh: '停止节点，移除系统服务，并移开其文件。',
    },
    back: {
      en: 'You can bring the cluster back until you delete its files.',
      zh: '删除文件之前，可以撤销销毁。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'DolphinDB is stopped and removed from use.', zh: 'DolphinDB 已停止并下线。' },
    links: [to.remains],
  },
  family: 'destroy',
  actions: [recordDestroy, setAside],
  input: DestroyInput,
  title: ({ cluster: { name } }) => ({ en: `Destroy ${name}`, zh: `销毁 ${name}` }),
  gatherFacts: gatherDestroyFacts,
  show: ({ facts }) => listedOf(facts),
  summary: () => ({
    impact: 'outage',
    interrupts: { en: 'All clients, permanently.', zh: '所有客户端，且不再恢复。' },
  }),
  validate({ cluster: { id, name }, facts: { findings, paths, hosts, was } }) {
    if (findings.some(forbids)) return findings;
    if (was && was.state !== 'partial' && hosts.length === 0) return [nothingAside];
    const size = totalOf(paths.filter(({ stays }) => !stays));
    const next = destroyedName(was?.name ?? name, id);
    const confirm = finding.warning('DESTROY-CONFIRM', {
      en: `All nodes stop, and ${size} of files are set aside, including all tables. The cluster is then listed as ${next}.`,
      zh: `所有节点将停止，包括全部库表在内的 ${size} 文件将被移开保存。此后该集群显示为 ${next}。`,
      accept: 'word',
      routine: true,
      seen: listText(paths),
    });
    return [...findings, confirm];
  },
  plan(it) {
    const units = it.facts.hosts.flatMap((host) => host.units);
    // A draft that comes back gets its services from its next deployment.
    const services = Object.fromEntries(
      (it.facts.isDraft ? [] : units).map(({ node, ...unit }) => [`${node.hostId} ${node.alias}`, unit]),
    );
    const moves = it.facts.hosts.map(({ units: _, ...host }) => {
      const title = { en: `Set the files on ${host.address} aside`, zh: `移开 ${host.address} 上的文件` };
      return stepOn(host, setAside, title, host, 60 * MINUTE);
    });
    return [
      ...stopping(it),
      recordStage({ change: 'begin', services }),
      ...removalStages(units, 'services'),
      ...stageOf('set-aside', { en: 'Set the files aside', zh: '移开文件' }, moves),
      recordStage({ change: 'release' }),
    ];
  },
};
