import type { Metadata } from 'next';
import { CloseMove } from '@/components/table-backups/move/close-move';
import { ComparisonPanel } from '@/components/table-backups/move/comparison-panel';
import { CopySteps } from '@/components/table-backups/move/copy-steps';
import { ClientSteps, RecreatePanel } from '@/components/table-backups/move/next-steps';
import { TargetForm } from '@/components/table-backups/move/target-form';
import { Notice } from '@/components/ui/notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { moveTargets, moveView } from '@/lib/table-backups/move/view';
import { destinationsOf } from '@/lib/table-backups/policies/view';
import { clusterOr404 } from '../cluster';
import { FeatureGate } from '../feature-gate';

export const metadata: Metadata = { title: 'Move to a cluster · 迁移到集群' };

export default async function MovePage({ params }: { params: Promise<{ clusterId: string }> }) {
  const { access, role } = await pageUser('viewer', params);
  const [{ id, spec }, t] = await Promise.all([clusterOr404((await params).clusterId), getT()]);
  if (!capabilitiesOf(spec).moveToCluster)
    return (
      <EmptyState title={t({ en: 'This page is for standalone servers', zh: '此页面仅适用于单节点' })}>
        {t({
          en: 'To grow this cluster, add nodes on its Config tab.',
          zh: '如需扩容本集群，请在“配置”页添加节点。',
        })}
      </EmptyState>
    );
  const { exists, progress } = await moveView(access, id);
  const mayManage = hasRole(role, 'administrator');
  const name = progress?.target.name;
  return (
    <div className="flex max-w-5xl flex-col gap-3">
      <FeatureGate clusterId={id} feature="tableBackup" />
      <Panel
        title={t(
          name
            ? { en: `Move to ${name}`, zh: `迁移到 ${name}` }
            : { en: 'Move to a cluster', zh: '迁移到集群' },
        )}
        actions={exists && mayManage ? <CloseMove clusterId={id} /> : undefined}
      >
        <div className="flex flex-col gap-3 px-4 py-3">
          <p>
            {t({
              en: 'Deck copies this server’s DFS tables and accounts into a cluster, compares both sides, and lists what you must recreate. The server keeps running, and its tables, accounts and configuration stay as they are.',
              zh: 'Deck 将该单节点的分布式表和账户复制到集群，比对两端，并列出需要重建的内容。单节点保持运行，其表、账户和配置均不会改动。',
            })}
          </p>
          {!exists && mayManage ? (
            <TargetForm
              clusterId={id}
              targets={await moveTargets(access)}
              directory={(await destinationsOf(id)).directory}
              mayDeploy={can(access, 'operator')}
            />
          ) : null}
          {!exists && !mayManage ? (
            <Notice>
              {t({
                en: 'Ask an administrator of this server to set up the move.',
                zh: '请联系该单节点的管理员创建迁移。',
              })}
            </Notice>
          ) : null}
          {exists && !progress ? (
            <Notice>
              {t({
                en: 'A move has been set up. To see it, you need the operator role on both this server and the target cluster.',
                zh: '已创建迁移。需要同时具有该单节点和目标集群的操作员角色才能查看。',
              })}
            </Notice>
          ) : null}
        </div>
      </Panel>
      {progress ? (
        <>
          <CopySteps clusterId={id} progress={progress} />
          <ComparisonPanel clusterId={id} progress={progress} />
          <RecreatePanel progress={progress} />
          <ClientSteps progress={progress} />
        </>
      ) : null}
    </div>
  );
}
