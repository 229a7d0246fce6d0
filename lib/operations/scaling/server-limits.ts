import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { leavingNodes, removedNodes } from '@/lib/core/topology/change-nodes';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { stillListed } from './consequences';
import type { SetupFacts } from './gather-facts';

const MOVE_FIXED = '3.00.4.3';

const remedy = {
  en: 'Try this change on a copy of the cluster first. Back up your tables before you start: the automatic backup that Deck takes for this change does not include table data.',
  zh: '请先在按本集群复制出的测试集群上演练。开始前请备份表数据：Deck 为本次变更自动创建的备份不含表数据。',
};

function undocumented({ cluster: { spec }, nodeChange, inPlace }: SetupFacts): Finding[] {
  // That change has a hazard of its own.
  if (inPlace?.group === 'files') return [];
  if (![...nodeChange.add, ...removedNodes(spec, nodeChange)].some(({ role }) => role === 'controller'))
    return [];
  const message =
    nodeChange.ha === undefined
      ? {
          en: 'Deck’s procedure for changing controllers has been tested only on a simulator, not on real DolphinDB servers. The procedure relies on behaviour that DolphinDB does not document: controllers must accept new Raft members and addresses after a restart',
          zh: '此次控制节点变更依赖官方文档未说明的行为：Raft 组须在重启后接受新的成员和地址。Deck 仅在模拟器上测试过该流程',
        }
      : {
          en: 'Deck’s procedure for switching between a single controller and high availability has been tested only on a simulator. DolphinDB’s manual gives few details about this switch. The procedure relies on undocumented behaviour: it assumes that a restart writes the controller’s metadata to disk',
          zh: 'Deck 在单控制节点与高可用之间切换的流程仅在模拟器上测试过。DolphinDB 官方文档对此切换只有简要说明，该流程依赖一项文档未说明的行为：假定重启会将控制节点的元数据写入磁盘',
        };
  return [finding.warning('SETUP-UNDOCUMENTED', { ...message, remedy })];
}

/** Warns about the documented bug in moving replicas, if this version has it. */
export function moveDefects(ha: boolean, version: string): Finding[] {
  const defect = finding.warning('SETUP-REPLICAS-VERSION', {
    en: `Moving replicas in this high-availability cluster can cause inconsistent query results, because the cluster runs DolphinDB ${version}. The bug is fixed in ${MOVE_FIXED}`,
    zh: `在 ${MOVE_FIXED} 之前的版本中，高可用集群迁移副本可能导致查询结果不一致。本集群版本为 ${version}`,
    remedy: {
      en: 'Upgrade the cluster first. Alternatively, stop all writes before this change and compare row counts afterwards.',
      zh: '请先升级集群；或在变更前停止所有写入，并在变更后核对行数。',
    },
  });
  return ha && !hasArrived(version, [MOVE_FIXED]) ? [defect] : [];
}

/** Returns findings about undocumented and version-specific DolphinDB behaviour in a node change. Pure. */
export function serverLimits(facts: SetupFacts): Finding[] {
  const { cluster, nodeChange, findings, package: pkg } = facts;
  const compute = leavingNodes(cluster.spec, nodeChange).flatMap(({ alias, role }) =>
    role === 'computenode' ? [alias] : [],
  );
  const lacks = (since?: readonly string[]) => pkg !== undefined && !hasArrived(pkg.version, since);
  const movesReplicas = findings.some(({ rule }) => rule === 'SETUP-REPLICAS');
  return [
    ...undocumented(facts),
    ...(movesReplicas && pkg ? moveDefects(cluster.spec.ha, pkg.version) : []),
    ...(compute.length > 0 && lacks(capabilities.removeNode.since)
      ? [finding.info('SETUP-LISTED', stillListed(compute))]
      : []),
  ];
}
