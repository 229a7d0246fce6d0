import { installedAt } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { ready, settle } from '@/lib/cluster/rollout/round-steps';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasMajority } from '@/lib/core/topology/majority';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE, stage, stepOn } from '@/lib/runs/steps';
import { isOutOfReach, staysHeld } from '@/lib/state/scope';
import type { Case, Operation } from '../operation';
import { unlockNodes } from './lock';
import {
  gatherMaintenanceFacts,
  HostInput,
  type MaintenanceFacts,
  maintenanceTitle,
  noSuchHost,
  recordStage,
  scopeOf,
} from './scope';

type Facts = MaintenanceFacts & { unreached?: Finding | undefined };
type It = Case<HostInput, Facts>;

const staysStopped = (it: It): boolean =>
  scopeOf(it).own?.wasStopped === true && it.facts.controllersUp.length === 0;

const isHeld = (it: It): boolean => scopeOf(it).nodes.some(({ address }) => staysHeld(it.state, address));

/** The newest replicas may be on a node that is down or cut off, and the wait for them would block its repair. */
function lacksDataNode(it: It): boolean {
  const { nodes, hosts } = it.state;
  const own = scopeOf(it).nodes.map(({ alias }) => alias);
  const silent = hosts.filter(isOutOfReach).map(({ address }) => address);
  return nodes
    .filter(({ role, alias }) => role === 'datanode' && !own.includes(alias))
    .some(({ host, inContact }) => inContact === 'no' || (inContact === 'unknown' && silent.includes(host)));
}

function canElect(it: It): boolean {
  const { here, elsewhere, total } = scopeOf(it);
  return hasMajority(here.length + elsewhere.length, total);
}

async function contact(hostId: string): Promise<Finding | undefined> {
  try {
    await onHost(hostId, (conn) => conn.exec('true', { timeoutMs: 10_000 }));
    return undefined;
  } catch (error) {
    if (!isAppError(error)) throw error;
    if (!isNoResponse(error.code)) return findingOf(error);
    return finding.error('MAINTENANCE-HOST-DOWN', {
      en: `The host does not respond. ${error.text.en}`,
      zh: `主机没有响应。${error.text.zh}`,
      remedy: {
        en: 'Wait until it has booted. If it is lost, rebuild or replace it, which also ends its maintenance.',
        zh: '请等待主机启动完成。若主机已损坏，请重建或替换该主机，其维护状态也会随之结束。',
      },
    });
  }
}

function validate(it: It): Finding[] {
  const { nodes, own } = scopeOf(it);
  if (nodes.length === 0) return [noSuchHost(it.input.host)];
  if (!own)
    return [
      finding.error('MAINTENANCE-NOT-IN', {
        en: 'The host is not in maintenance.',
        zh: '该主机不在维护中。',
        remedy: { en: 'If its nodes are stopped, start them.', zh: '如其节点已停止，请直接启动。' },
      }),
    ];
  if (it.facts.unreached) return [it.facts.unreached];
  if (isHeld(it))
    return [
      finding.info('MAINTENANCE-STAYS-STOPPED', {
        en: 'Another operation is unfinished, so the nodes stay stopped.',
        zh: '另有操作尚未完成，因此节点将保持停止。',
        remedy: {
          en: 'They start when you finish or revert that operation.',
          zh: '完成或撤销该操作时，这些节点将随之启动。',
        },
      }),
    ];
  if (staysStopped(it))
    return [
      finding.info('MAINTENANCE-STAYS-STOPPED', {
        en: 'The cluster was stopped before the maintenance, so its nodes stay stopped.',
        zh: '集群在维护之前已停止，因此节点保持停止。',
        remedy: { en: 'Start the cluster when you need it.', zh: '需要时请启动集群。' },
      }),
    ];
  if (canElect(it)) return [];
  return [
    finding.warning('MAINTENANCE-NO-LEADER', {
      en: 'Too few controllers run on the other hosts to elect a leader, so this host’s agents, data nodes and compute nodes stay stopped.',
      zh: '其他主机上运行的控制节点太少，无法选出 leader，因此该主机的代理节点、数据节点和计算节点保持停止。',
      accept: 'read',
      routine: true,
      remedy: { en: 'Start the cluster before or after this run.', zh: '请在本任务之前或之后启动集群。' },
    }),
  ];
}

function returnStages(it: It): PlanStage[] {
  const { nodes, here, elsewhere } = scopeOf(it);
  const context = contextOf(it.cluster);
  const [first] = nodes;
  if (!first || staysStopped(it) || isHeld(it)) return [];
  if (!canElect(it)) return startStages(context, here);
  if (isStandaloneNode(first)) return startStages(context, nodes);
  // Another host that is down must not keep this one in maintenance.
  const known = { clusterId: it.cluster.id, controllers: [...here, ...elsewhere] };
  const recovered = { en: 'Wait until all data has recovered', zh: '等待全部数据恢复完整' };
  const back = { en: 'Wait until the nodes are back in service', zh: '等待节点恢复服务' };
  return [
    ...startStages(context, nodes),
    stage('ready', back, [stepOn(first, ready, back, { ...known, nodes }, 20 * MINUTE)]),
    ...(lacksDataNode(it) || it.facts.cutOff ? [] : [clusterStage(settle, recovered, known, 60 * MINUTE)]),
  ];
}

function plan(it: It): PlanStage[] {
  const { hostId } = it.facts;
  const title = { en: 'Let the nodes start again', zh: '允许节点重新启动' };
  return [
    stage(
      'unlock',
      title,
      scopeOf(it).installations.map((at) =>
        stepOn(
          at,
          unlockNodes,
          title,
          { ...installedAt(at), ...(isHeld(it) && { keepsHold: true }) },
          MINUTE,
        ),
      ),
      1,
    ),
    recordStage(
      { hostId, phase: 'leaving' },
      { en: 'Mark the host as returning', zh: '将主机标记为正在退出维护' },
    ),
    ...returnStages(it),
    recordStage({ hostId, phase: 'over' }, { en: 'End the maintenance', zh: '结束维护' }),
  ];
}

/** Starts a cluster's nodes on a host in maintenance, and waits for their recovery. */
export const leaveMaintenance: Operation<HostInput, Facts> = {
  kind: 'maintenance-leave',
  policy: { effect: 'start-stop', resumeAfter: ['none'] },
  help: {
    summary: {
      en: 'Start this cluster’s nodes on a host in maintenance',
      zh: '结束主机维护，启动本集群在其上的节点',
    },
    notes: 'To cover all clusters on the host, use `POST /hosts/{hostId}/maintenance`.',
  },
  example: { host: '10.0.0.81' },
  outcome: {
    changes: {
      en: 'The host returns to service, and its alerts apply again.',
      zh: '该主机恢复服务，其告警重新生效。',
    },
    back: { en: 'Enter maintenance again.', zh: '再次进入维护。' },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The host’s maintenance has ended.', zh: '主机维护已结束。' }, links: [to.overview] },
  family: 'startStop',
  actions: [unlockNodes],
  input: HostInput,
  title: (it) => maintenanceTitle('leave', it),
  async gatherFacts(cluster, { host }, context) {
    const facts = await gatherMaintenanceFacts(cluster, host, 'start', context);
    return { ...facts, unreached: scopeOf({ cluster, facts }).own && (await contact(facts.hostId)) };
  },
  validate,
  plan,
};
