// The one test for an installation that is gone as a whole, as after a new system or without its disk.

import type { InstalledAt } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { errorPattern } from '@/lib/core/errors/system-errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { ROLE_FILES } from '@/lib/core/topology/roles';
import { fileOf, pathsOf } from './paths';

/** A directory that is closed to the login does not count as missing. */
export function missingCommand(at: InstalledAt): string {
  const files = Object.values(ROLE_FILES).map(({ config }) => fileOf(at, config));
  const { binary } = pathsOf(at);
  return shell`[ -e ${binary} ] || LC_ALL=C ls -Ld -- ${[binary, ...files]} 2>&1 | grep -qvE ${errorPattern('missing')} || echo NOT-INSTALLED`;
}

export const showsMissing = (output: string): boolean => /^NOT-INSTALLED$/m.test(output);

export const installationMissing = ({ address, dir }: { address: string; dir: string }): Finding =>
  finding.error('START-INSTALLATION', {
    en: `The DolphinDB installation in ${dir} on ${address} is missing.`,
    zh: `${address} 上 ${dir} 中的 DolphinDB 安装已丢失。`,
    host: address,
    remedy: {
      en: 'If its disk is not mounted, mount it. Otherwise choose “Rebuild the host…” on the cluster’s Health tab, or on the host’s page during maintenance. You can still select and start the nodes of other hosts.',
      zh: '若所在磁盘未挂载，请先挂载；否则请在集群的“健康”页（维护期间在主机页面）选择“重建主机…”。其他主机上的节点仍可选中后启动。',
      targets: ['operation rebuild-host host'],
    },
  });
