import 'server-only';
import { z } from 'zod';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { awaitLeader } from '@/lib/cluster/rollout/await-leader';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { linkStages } from '@/lib/operations/disks/restore-links';
import type { Case, Operation } from '@/lib/operations/operation';
import { inheritStages } from '@/lib/operations/scaling/plan-controllers';
import { unseenStages } from '@/lib/operations/scaling/presence';
import { keyed } from '@/lib/operations/scaling/steps';
import type { PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { emptyStages, refillStages } from './data-stages';
import { canStart, gatherFacts, othersDown, type RebuildFacts, seemingLost } from './facts';
import { rebuildFindings } from './findings';
import { unlistLostReplicas, verifyRefilled } from './lost-replicas';
import { prepareHost } from './prepare-host';
import { reinstallStages, unitStages } from './reinstall-stages';
import { resetNode } from './reset-node';
import { restoreConfig, restorePrograms, restoreUploads } from './restore-files';

const Input = z.object({
  clusterId: z.string().max(64),
  /** Its id, name or address. */
  host: z.string().min(1).max(255),
});
type Input = z.infer<typeof Input>;

/** DolphinDB lets a controller start empty only while another one leads. It then gets the metadata from that one. */
function rejoinStages(
  cluster: ResolvedCluster,
  facts: RebuildFacts,
): Record<'before' | 'after', PlanStage[]> {
  const all = controllersOf(cluster);
  const empty = all.filter(({ alias }) =>
    facts.fates.some(({ node, starts }) => node.alias === alias && starts === 'empty'),
  );
  if (empty.length === 0) return { before: [], after: [] };
  const others = all.filter(({ alias }) => facts.online?.includes(alias));
  const source = facts.peers.find(({ controller }) => controller)?.controller;
  const keyless = empty.filter(({ dir }) =>
    facts.installations.some(({ at, hasKeys }) => at.dir === dir && !hasKeys),
  );
  const leads = { en: 'Check that another controller leads', zh: '确认其他控制节点已成为 leader' };
  const follows = { en: 'Wait until the controller has rejoined', zh: '等待控制节点重新加入' };
  const clusterId = cluster.id;
  return {
    before: [
      ...(source ? inheritStages('keys', source, keyless) : []),
      clusterStage(awaitLeader, leads, { clusterId, controllers: others }, 2 * MINUTE, 'led'),
    ],
    after: [
      keyed(
        'rejoin',
        clusterStage(awaitLeader, follows, { clusterId, controllers: [...others, ...empty] }, 10 * MINUTE),
      ),
    ],
  };
}

function plan({ id, cluster, facts }: Case<Input, RebuildFacts>): PlanStage[] {
  const nodes = cluster.installations.filter(({ hostId }) => hostId === facts.hostId).flatMap(nodesIn);
  const { before, after } = rejoinStages(cluster, facts);
  const files = [
    ...unseenStages(seemingLost(cluster, facts)),
    ...reinstallStages(cluster, facts),
    ...before.map((each) => keyed('before', each)),
    ...emptyStages(id, facts.fates),
    ...linkStages({ ...facts, agent: nodes.find(({ role }) => role === 'agent') }),
    ...unitStages(cluster, facts),
  ];
  if (!canStart(cluster, facts)) return files;
  return [
    ...files,
    ...startStages(contextOf(cluster), nodes).flatMap((each) =>
      each.key === 'controllers' ? [each, ...after] : each,
    ),
    ...refillStages(
      cluster,
      nodes.map(({ alias }) => alias),
      othersDown(cluster, facts).length === 0,
    ),
  ];
}

/** Puts a cluster's nodes back on a host that lost their files, while the other hosts keep serving. */
export const rebuildHost: Operation<Input, RebuildFacts, { isMissing: boolean }> = {
  kind: 'rebuild-host',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop'] },
  help: {
    summary: { en: 'Rebuild a host that came back without its files', zh: '重建文件已丢失的主机' },
    notes: '`host` is its name, address or id. The other hosts keep serving.',
  },
  example: { host: '10.0.0.13' },
  outcome: {
    changes: {
      en: 'The host gets back its installation, its services and its replicas. Its nodes keep their names.',
      zh: '恢复该主机的安装、系统服务和副本，节点名称不变。',
    },
    back: {
      en: 'No file is deleted. If the run fails, resume it or replace the server.',
      zh: '不会删除任何文件。任务失败后，可继续执行或替换该服务器。',
    },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The host is rebuilt.', zh: '主机已重建。' }, links: [to.overview, to.health] },
  family: 'rebuild',
  actions: [
    prepareHost,
    restorePrograms,
    restoreUploads,
    restoreConfig,
    resetNode,
    unlistLostReplicas,
    verifyRefilled,
  ],
  input: Input,
  title: ({ cluster: { name }, facts: { address } }) => ({
    en: `Rebuild ${address} in ${name}`,
    zh: `重建 ${name} 的主机 ${address}`,
  }),
  gatherFacts,
  validate: ({ cluster, facts }) => rebuildFindings(cluster, facts),
  plan,
  show: ({ facts: { isMissing } }) => ({ isMissing }),
  summary: ({ facts: { online } }) => ({
    impact: online ? 'some' : 'down',
    interrupts: online
      ? {
          en: 'No node stops. A query or write may have to be retried while the replicas are restored.',
          zh: '不会停止任何节点。补齐副本期间，个别查询或写入可能需要重试。',
        }
      : {
          en: 'The cluster is down already, and stays down until its nodes have started.',
          zh: '集群当前已不可用，节点启动后才会恢复。',
        },
  }),
};
