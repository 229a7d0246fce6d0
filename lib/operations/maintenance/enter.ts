import type { z } from 'zod';
import { installedAt } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { awaitLeader } from '@/lib/cluster/rollout/await-leader';
import { operateNotices } from '@/lib/cluster/rollout/notices';
import { lastReplicaRefusal, majorityRefusal } from '@/lib/cluster/rollout/refusals';
import { gate } from '@/lib/cluster/rollout/round-steps';
import { checkStage } from '@/lib/cluster/rollout/steps';
import { heldStopStages } from '@/lib/cluster/rollout/stop-stages';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { hasMajority } from '@/lib/core/topology/majority';
import type { PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE, stage, stepOn } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import { lockNodes } from './lock';
import { recordMaintenance } from './record';
import {
  gatherMaintenanceFacts,
  HostInput,
  type MaintenanceFacts,
  maintenanceTitle,
  noSuchHost,
  recordStage,
  scopeOf,
} from './scope';
import { DEFAULT_HOURS, MaintenanceTerms } from './terms';

const Input = HostInput.extend(MaintenanceTerms.shape);
type Input = z.infer<typeof Input>;
type It = Case<Input, MaintenanceFacts>;

/** What the cluster lacks without the host. */
function costsOf(it: It): Record<'majority' | 'replica' | 'wasStopped', boolean> {
  const { own, others, elsewhere, total } = scopeOf(it);
  const { controllersUp, lone } = it.facts;
  return {
    majority: !hasMajority(elsewhere.length, total),
    replica: (lone?.count ?? 0) > 0,
    wasStopped:
      controllersUp.length === 0 && (own?.wasStopped ?? others.every(({ wasStopped }) => wasStopped)),
  };
}

/** Entering again only sets a new time, so it works while the host is off. */
function onlyExtends(it: It): boolean {
  const { own, nodes } = scopeOf(it);
  const up = [...it.facts.online, ...it.facts.controllersUp];
  return own?.phase === 'down' && !nodes.some(({ alias }) => up.includes(alias));
}

function secondHost(names: string, loss: Text): Finding {
  return finding.error('MAINTENANCE-SECOND-HOST', {
    en: `Already in maintenance: ${names}. Without this host too, ${loss.en}.`,
    zh: `${names} 已在维护中。若再停止该主机，${loss.zh}。`,
    remedy: { en: `Leave maintenance on ${names} first.`, zh: `请先让 ${names} 退出维护。` },
  });
}

const outage = (): Finding =>
  finding.warning('MAINTENANCE-OUTAGE', {
    en: 'The cluster has no leader controller without this host. Clients cannot read or write DFS tables until it leaves maintenance.',
    zh: '没有该主机，集群就没有 leader 控制节点。在其退出维护之前，客户端无法读写分布式表。',
    accept: 'word',
    routine: true,
    remedy: {
      en: 'Choose a time when the cluster may be down, or first spread the controllers over three hosts.',
      zh: '请选择允许停机的时间，或先将控制节点分布到三台主机上。',
    },
  });

function copyFindings({ cluster }: It): Finding[] {
  const ms = Number(cluster.spec.controllerSettings.dfsRecoveryWaitTime);
  if (!(ms > 0)) return [];
  const seconds = Math.max(60, Math.round(ms / 1000));
  return [
    finding.warning('MAINTENANCE-RECOPY', {
      en: `After ${seconds} s, DolphinDB begins to copy this host’s replicas to other nodes (dfsRecoveryWaitTime). That takes disk space and bandwidth.`,
      zh: `${seconds} 秒后，DolphinDB 会开始将该主机的副本复制到其他节点（dfsRecoveryWaitTime），这会占用磁盘空间和带宽。`,
      accept: 'read',
      remedy: {
        en: 'Check that the other hosts have room. To avoid the copies, set dfsRecoveryWaitTime to 0 and restart the controllers first.',
        zh: '请确认其他主机空间充足。如需避免复制，请先将 dfsRecoveryWaitTime 设为 0 并重启控制节点。',
      },
    }),
  ];
}

function validate(it: It): Finding[] {
  const { nodes, isWhole, others, here, elsewhere, total } = scopeOf(it);
  if (nodes.length === 0) return [noSuchHost(it.input.host)];
  const { majority, replica, wasStopped } = costsOf(it);
  if (isWhole || wasStopped || onlyExtends(it)) return [];
  const names = others.map(({ name }) => name).join(', ');
  if (names && majority)
    return [secondHost(names, { en: 'the controllers have no majority', zh: '在线的控制节点将不足多数' })];
  if (names && replica)
    return [secondHost(names, { en: 'some data has no online replica', zh: '部分数据将没有在线副本' })];
  const isAvoidable = hasMajority(total - here.length, total);
  const remedy = { en: 'First start the controllers that are down.', zh: '请先启动已停止的控制节点。' };
  if (majority && isAvoidable) return [{ ...majorityRefusal(nodes, elsewhere.length, total), remedy }];
  if (majority) return [outage()];
  const data = nodes.filter(({ role }) => role === 'datanode');
  const { lone } = it.facts;
  return [
    ...(lone && replica ? [lastReplicaRefusal(data, lone)] : []),
    // The agent stops too, so the leader cannot restart these nodes.
    ...operateNotices(data, it.facts, false),
    ...(data.length > 0 ? copyFindings(it) : []),
  ];
}

function plan(it: It): PlanStage[] {
  const { installations, nodes, isWhole, own, here, elsewhere } = scopeOf(it);
  const { majority, replica, wasStopped } = costsOf(it);
  const { hostId, leader } = it.facts;
  const { clusterId, hours = DEFAULT_HOURS, reason = own?.reason ?? '' } = it.input;
  const isOutage = majority || replica;
  if (own && onlyExtends(it)) {
    const terms = { hours, reason, wasStopped: own.wasStopped, isOutage: own.isOutage };
    return [
      recordStage({ hostId, phase: 'down', terms }, { en: 'Extend the maintenance', zh: '延长维护时间' }),
    ];
  }
  const context = contextOf(it.cluster);
  // The gate waits for every controller that it is given, and the check before it counts the majority of all.
  const round =
    (leader || !majority) && !isWhole
      ? { clusterId, controllers: [...here, ...elsewhere], nodes, confirmed: isOutage }
      : undefined;
  const lock = { en: 'Keep the nodes down across reboots', zh: '使节点在主机重启后保持停止' };
  const locks = installations.map((at) => {
    const launched = [at.agent ?? [], at.controller ?? []].flat();
    return stepOn(at, lockNodes, lock, { ...installedAt(at), launched }, 11 * MINUTE);
  });
  const safe = { en: 'Wait until it is safe to stop', zh: '等待可以停止' };
  const elect = { en: 'Wait for a leader', zh: '等待选出 leader' };
  return [
    ...(isWhole
      ? []
      : [checkStage(context, { nodes, away: nodes, start: [], ha: !majority, confirmed: isOutage })]),
    ...(round ? [clusterStage(gate, safe, round, 60 * MINUTE)] : []),
    recordStage(
      {
        hostId,
        phase: 'entering',
        terms: { hours, reason, wasStopped, isOutage: isOutage || own?.isOutage === true },
      },
      { en: 'Silence the host’s alerts', zh: '静默该主机的告警' },
    ),
    ...heldStopStages(context, nodes, majority ? undefined : round),
    stage('lock', lock, locks, 1),
    ...(majority || here.length === 0
      ? []
      : [clusterStage(awaitLeader, elect, { clusterId, controllers: elsewhere }, 2 * MINUTE)]),
    recordStage(
      { hostId, phase: 'down' },
      { en: 'Mark the host as in maintenance', zh: '将主机标记为维护中' },
    ),
  ];
}

/** Stops a cluster's nodes on one host, and keeps them down. */
export const enterMaintenance: Operation<Input, MaintenanceFacts> = {
  kind: 'maintenance-enter',
  policy: { effect: 'start-stop', resumeAfter: ['none'] },
  help: {
    summary: {
      en: 'Stop this cluster’s nodes on a host and keep them down',
      zh: '让主机进入维护，停止本集群在其上的节点',
    },
    notes: 'To cover all clusters on the host, use `POST /hosts/{hostId}/maintenance`.',
  },
  example: { host: '10.0.0.81', hours: 2, reason: 'Kernel update' },
  outcome: {
    changes: {
      en: 'The host’s nodes stay down, also after a reboot. Scheduled backups wait.',
      zh: '该主机的节点保持停止，主机重启后也不会启动。定时备份暂缓执行。',
    },
    back: { en: 'Leave maintenance.', zh: '退出维护。' },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The host is in maintenance.', zh: '主机已进入维护。' },
    advice: {
      en: 'End the maintenance when your work on the host is done.',
      zh: '主机上的工作完成后，请结束维护。',
    },
    links: [to.overview],
  },
  family: 'startStop',
  actions: [lockNodes, recordMaintenance],
  input: Input,
  title: (it) => maintenanceTitle('enter', it),
  // An outage of a cluster on several hosts has its own confirmation.
  asksForOutage: (it) => costsOf(it).majority,
  gatherFacts: (cluster, { host }, context) => gatherMaintenanceFacts(cluster, host, 'stop', context),
  validate,
  plan,
};
