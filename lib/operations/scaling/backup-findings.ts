import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import { movedNodes, type NodeChange, removedNodes } from '@/lib/core/topology/change-nodes';
import { dependentBackups } from '@/lib/operations/shared/dependent-backups';

/** Names the backup policies and restore points of the data nodes that a change removes or moves. */
export async function tableBackupFindings(
  { id, spec }: Pick<ResolvedCluster, 'id' | 'spec'>,
  nodeChange: NodeChange,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const { alias } of removedNodes(spec, nodeChange).filter(({ role }) => role === 'datanode')) {
    const { policies, locations } = await dependentBackups(id, [alias]);
    const host = movedNodes(spec, nodeChange).find(({ to }) => to.alias === alias)?.to.host;
    const en = policies.join(', ');
    const zh = policies.join('、');
    if (policies.length > 0 && host)
      findings.push(
        finding.warning('SETUP-BACKUP-MOVES', {
          en: `These backup policies run on ${alias}, and will store their backups on ${host}: ${en}. Their next backup copies everything again.`,
          zh: `以下备份策略由 ${alias} 执行，之后将把备份存放在 ${host} 上：${zh}。下一次备份将重新复制全部数据。`,
          alias,
          remedy: {
            en: 'Make sure that each policy’s directory has enough space on the new host, or edit the policy under Backups → Protection.',
            zh: '请确认新主机上各策略的备份目录空间充足，或在“备份 → 保护状态”中编辑策略。',
            targets: ['page backup-policies'],
          },
        }),
      );
    else if (policies.length > 0)
      findings.push(
        finding.warning('SETUP-BACKUP-STOPS', {
          en: `These backup policies run on ${alias}, and will take no more backups: ${en}.`,
          zh: `以下备份策略由 ${alias} 执行，移除后将无法再备份：${zh}。`,
          alias,
          remedy: {
            en: 'Under Backups → Protection, edit each policy and choose another data node.',
            zh: '请在“备份 → 保护状态”中编辑这些策略，改选其他数据节点。',
            targets: ['page backup-policies'],
          },
        }),
      );
    const count = locations.reduce((sum, { points }) => sum + points, 0);
    const directories = locations.map(({ address, directory }) => `${address}:${directory}`);
    if (count > 0)
      findings.push(
        finding.warning('SETUP-RESTORE-POINTS', {
          en: `${alias} has stored ${counted(count, 'restore point')} in ${directories.join(', ')}. Deck neither moves nor deletes restore points with a node.`,
          zh: `${alias} 在 ${directories.join('、')} 存放了 ${count} 个恢复点。Deck 不会随节点迁移或删除恢复点。`,
          alias,
          remedy: {
            en: 'Keep that host running and listed on the Hosts page for as long as you may need to restore from it.',
            zh: '只要还可能用到这些恢复点，就请保持该主机运行，且不要将其从“主机”页移除。',
            targets: ['page hosts'],
          },
        }),
      );
  }
  return findings;
}
