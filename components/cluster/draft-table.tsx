import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import { getT } from '@/lib/core/i18n/locale';
import { roleWords } from '@/lib/core/topology/role-words';
import { openDeployment } from '@/lib/operations/deploy/step-state';

/** Clusters that are not fully deployed. They open in the wizard for users who may deploy. */
export async function DraftTable({ drafts, mayOperate }: { drafts: ClusterSummary[]; mayOperate: boolean }) {
  const t = await getT();
  const unfinished = await Promise.all(drafts.map(({ id }) => openDeployment(id)));
  const heads = [
    { en: 'Cluster', zh: '集群' },
    { en: 'State', zh: '状态' },
    { en: 'Version', zh: '版本' },
    { en: 'Hosts', zh: '主机' },
    { en: 'Nodes', zh: '节点' },
    { en: 'Layout', zh: '布局' },
    { en: 'Changed', zh: '修改时间' },
  ];
  return (
    <Table stack label={t({ en: 'Drafts', zh: '草稿' })} heads={heads.map(t)}>
      {drafts.map((draft, at) => (
        <tr key={draft.id}>
          <Td>
            <Link
              className="font-medium text-accent hover:underline"
              href={mayOperate ? `/clusters/new/${draft.id}` : `/clusters/${draft.id}`}
            >
              {draft.name}
            </Link>
          </Td>
          <Td>
            {draft.activeRun ? (
              <Link href={`/runs/${draft.activeRun}`}>
                <Badge tone="starting">{t({ en: 'run in progress', zh: '正在执行任务' })}</Badge>
              </Link>
            ) : unfinished[at] ? (
              <Link href={`${mayOperate ? `/clusters/new/${draft.id}` : ''}/runs/${unfinished[at].runId}`}>
                <Badge tone="failed">{t({ en: 'deployment unfinished', zh: '部署未完成' })}</Badge>
              </Link>
            ) : (
              <Badge>{t({ en: 'draft', zh: '草稿' })}</Badge>
            )}
          </Td>
          <Td>{draft.version ?? '–'}</Td>
          <Td phone="hidden">{draft.hosts}</Td>
          <Td phone="hidden">{draft.nodes}</Td>
          <Td>
            {draft.ha
              ? t({ en: 'high availability (Raft)', zh: '高可用（Raft）' })
              : draft.standalone
                ? t(roleWords.single)
                : t({ en: 'one controller', zh: '单控制节点' })}
          </Td>
          <Td>
            <Time at={draft.updatedAt} />
          </Td>
        </tr>
      ))}
    </Table>
  );
}
