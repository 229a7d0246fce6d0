'use client';

import { useFields } from '@/components/form/use-fields';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { CheckboxField, FieldGroup } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { ServicesHost } from '@/lib/operations/services/view';
import { type UnitChoice, unitWords } from './words';

const leads: Record<UnitChoice, Text> = {
  update: {
    en: 'Deck rewrites the installed services, including any that you edited, and adds the service that stops the nodes in order when the host shuts down. No node is stopped or restarted. Disabled services stay disabled. The update requires root access on the host.',
    zh: 'Deck 会重写已安装的服务文件（包括手动修改过的），并添加在主机关机时按顺序停止节点的服务。更新不会停止或重启任何节点，已禁用的服务保持禁用。需要主机的 root 权限。',
  },
  install: {
    en: 'Deck installs a systemd service for each controller and agent, and sets the services to start at boot. Running nodes are not affected. A node comes under systemd’s control the next time the node restarts. Installing the services requires root access on the host.',
    zh: '为每个控制节点和代理节点写入服务文件，并设置为开机启动。正在运行的进程不受影响，下次重启后由 systemd 接管。需要主机的 root 权限。',
  },
  enable: { en: 'The services will start at boot.', zh: '设置服务开机启动。' },
  disable: {
    en: 'The services will no longer start at boot. Running nodes keep running.',
    zh: '取消服务开机启动；正在运行的进程不受影响。',
  },
  remove: {
    en: 'Deck removes the systemd unit files. Running nodes keep running, but systemd no longer manages them.',
    zh: '移除服务文件；正在运行的进程继续运行，但不再由 systemd 看护。',
  },
};

const serverLeads: Record<UnitChoice, Text> = {
  ...leads,
  update: {
    en: 'Deck rewrites the installed service, even if you edited it. The server is not stopped or restarted. A disabled service stays disabled. The update requires root access on the host.',
    zh: 'Deck 会重写已安装的服务文件（即使手动修改过）。更新不会停止或重启节点，已禁用的服务保持禁用。需要主机的 root 权限。',
  },
  install: {
    en: 'Deck installs a systemd service for the server, and sets it to start at boot. A running server is not affected, and comes under systemd’s control at its next restart. Installing the service requires root access on the host.',
    zh: '为该节点写入服务文件，并设置为开机启动。正在运行的进程不受影响，下次重启后由 systemd 接管。需要主机的 root 权限。',
  },
};

interface Props {
  clusterId: string;
  operation: UnitChoice;
  hosts: ServicesHost[];
  onClose: () => void;
}

/** Selects hosts, shows the files, and starts the run. Mount it to open it. */
export function ServicesDialog({ clusterId, operation, hosts, onClose }: Props) {
  const t = useT();
  const { controllers } = useCapabilities();
  // No value can be wrong.
  const form = useFields({ left: [] as string[] });
  const { left } = form.values;
  const hostIds = hosts.map(({ hostId }) => hostId).filter((hostId) => !left.includes(hostId));
  const update = operation === 'update';
  return (
    <OperationDialog
      kind={`services-${update ? 'install' : operation}`}
      input={hostIds.length > 0 ? { clusterId, hostIds, ...(update && { update }) } : undefined}
      title={`${t(unitWords[operation])}: ${t({ en: 'services', zh: '系统服务' })}`}
      verb={unitWords[operation]}
      danger={operation === 'remove'}
      onClose={onClose}
      fields={form}
      form={
        <>
          <p>{t((controllers ? leads : serverLeads)[operation])}</p>
          <FieldGroup
            {...form.group('left', 'hostIds')}
            label={{ en: 'Hosts', zh: '主机' }}
            className="flex flex-wrap gap-x-4 gap-y-1 font-mono text-sm"
          >
            {hosts.map(({ hostId, address }) => (
              <CheckboxField
                key={hostId}
                small
                label={address}
                checked={!left.includes(hostId)}
                onChange={() => form.set({ left: toggled(left, hostId) })}
              />
            ))}
          </FieldGroup>
        </>
      }
    />
  );
}
