import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { UpgradeFacts } from '../checks/facts';
import type { UpgradeMethod } from '../schemas';
import type { ScriptMode } from '../steps';

/** The script hard-codes the package name for this architecture. */
const SCRIPT_ARCH = 'x86_64';

/** Returns how a method uses `upgrade.sh`; undefined if it does not. */
export function scriptModeOf(method: UpgradeMethod): ScriptMode | undefined {
  if (method === 'script-online') return 'online';
  return method === 'script-offline' ? 'offline' : undefined;
}

/** Checks that apply only to `upgrade.sh`. The script itself is checked on each host in the run and the dry run. */
export function scriptChecks({ to }: UpgradeFacts, mode: ScriptMode | undefined): Finding[] {
  if (!mode) return [];
  const findings = [];
  if (to.arch !== SCRIPT_ARCH)
    findings.push(
      finding.error('V-UPG-08', {
        en: `upgrade.sh supports only ${SCRIPT_ARCH} packages, and this one is for ${to.arch}`,
        zh: `upgrade.sh 只支持 ${SCRIPT_ARCH} 安装包，该安装包适用于 ${to.arch}`,
        remedy: {
          en: 'Choose the method “All at once”.',
          zh: '请选择“停机升级”。',
          targets: ['operation upgrade method=own'],
        },
      }),
    );
  if (mode === 'online')
    findings.push(
      finding.warning('UPGRADE-SCRIPT', {
        en: 'The cluster will be down while each host downloads the package',
        zh: '各主机下载安装包期间，集群处于停机状态',
        why: {
          en: 'upgrade.sh downloads and installs in one step, so a slow network means longer downtime.',
          zh: 'upgrade.sh 在同一步中完成下载和安装，因此网络较慢时停机时间会延长。',
        },
      }),
    );
  return findings;
}
