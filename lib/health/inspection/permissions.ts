import type { Permissions } from '@/lib/cluster/permissions/commands';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { evaluate, someOf } from './outcome';
import type { InspectedCheck, InspectedFinding, Outcome, SourceResult } from './types';

export const STUCK_REMEDY: Remedy = {
  en: 'Deck closes a directory only if it can reach the host, the node’s user owns the directory and its files, and Deck works as that user or root. Correct the owner or the host’s credential, then close the directories on the Health page.',
  zh: '只有在能连接主机、目录及其文件属于节点的运行用户、且 Deck 以该用户或 root 身份操作时，Deck 才会收紧目录权限。请修正属主或主机的凭据，然后在“健康”页收紧目录权限。',
  targets: ['POST /clusters/{clusterId}/health/close-directories', 'page health'],
};

const REMEDY: Remedy = {
  en: 'Select “Close the directories” on the Health page. The nodes keep running. Programs of other Linux users, such as log collectors, then lose their access.',
  zh: '请在“健康”页点击“收紧目录权限”，节点无需重启。此后，以其他 Linux 用户运行的程序（如日志采集程序）将无法访问这些目录。',
  targets: ['POST /clusters/{clusterId}/health/close-directories', 'page health'],
};

export type HostPermissions = { host: string } & Pick<Permissions, 'open' | 'stuck'>;

function openFindings({ host, open, stuck }: HostPermissions): InspectedFinding[] {
  if (open.length + stuck.length === 0) return [];
  return [
    finding.warning('INSPECT-OPEN-DIRECTORIES', {
      en: 'Every Linux user on the host can read the cluster’s files, without a DolphinDB account.',
      zh: '主机上的所有 Linux 用户无需 DolphinDB 账户即可读取该集群的文件。',
      host,
      seen: someOf([...open, ...stuck]),
      remedy: open.length > 0 ? REMEDY : STUCK_REMEDY,
    }),
  ];
}

export const PERMISSIONS_CHECK: Pick<InspectedCheck, 'id' | 'title' | 'page'> & {
  run(facts: { permissions: SourceResult<HostPermissions>[] }): Outcome;
} = {
  id: 'permissions',
  title: { en: 'Directory permissions', zh: '目录权限' },
  page: 'health#close-directories',
  run: ({ permissions }) => evaluate(permissions, openFindings),
};
