import type { Metadata } from 'next';
import { BackupsTable } from '@/components/operations/metadata-backup/backups-table';
import { SchedulePanel } from '@/components/operations/metadata-backup/schedule-panel';
import { TakeBackup } from '@/components/operations/metadata-backup/take-backup';
import { EmptyState, Panel } from '@/components/ui/panel';
import { hasRole } from '@/lib/core/access/roles';
import { formatBytes } from '@/lib/core/format/units';
import { getT } from '@/lib/core/i18n/locale';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { usableHosts } from '@/lib/inventory/hosts/visible';
import { backupSettings, nextBackup } from '@/lib/operations/metadata-backup/settings';
import { listBackups } from '@/lib/operations/metadata-backup/store';
import { clusterOr404 } from '../cluster';

export const metadata: Metadata = { title: 'Backups · 备份' };

export default async function BackupsPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { id, spec } = await clusterOr404((await params).clusterId);
  const [t, backups, settings, next] = await Promise.all([
    getT(),
    listBackups(id),
    backupSettings(id),
    nextBackup(id),
  ]);
  const mayOperate = hasRole(user.role, 'operator');
  const total = formatBytes(backups.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0));
  const title =
    backups.length === 0
      ? t({ en: 'Backups', zh: '备份' })
      : t({
          en: `Backups on the hosts (${backups.length}, ${total})`,
          zh: `主机上的备份（${backups.length} 个，共 ${total}）`,
        });
  return (
    <div className="flex flex-col gap-3">
      <Panel title={title} actions={mayOperate ? <TakeBackup clusterId={id} /> : undefined}>
        {backups.length === 0 ? (
          <EmptyState title={t({ en: 'No backups yet', zh: '还没有备份' })}>
            {t({
              en: 'A backup contains each node’s metadata and configuration, with a hash of every file, and is stored on the node’s host. Deck takes a backup automatically during an upgrade.',
              zh: '备份包含每个节点的元数据和配置，保存在节点所在主机上，并记录每个文件的哈希。升级时会自动备份。',
            })}
          </EmptyState>
        ) : (
          <BackupsTable clusterId={id} backups={backups} mayOperate={mayOperate} />
        )}
      </Panel>
      <SchedulePanel
        clusterId={id}
        value={settings}
        next={next}
        hosts={await usableHosts(user.access, id)}
        aliases={spec.nodes.flatMap((node) => (holdsData(node) || holdsMetadata(node) ? node.alias : []))}
        mayEdit={hasRole(user.role, 'administrator')}
      />
    </div>
  );
}
