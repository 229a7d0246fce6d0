import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { below } from './version';

const within = (version: string, since: string, until: string): boolean =>
  !below(version, since) && below(version, until);

/** The release from which no later one has the bug. Deployments and upgrades both name it. */
export const shutdownBugFixedIn = (lanCluster: boolean): string => (lanCluster ? '3.00.4.3' : '3.00.4.1');

/** Whether Raft controllers of this version may fail to exit. The release notes name the fixes, but not the first affected release. */
export const hasShutdownBug = (version: string, lanCluster: boolean): boolean =>
  lanCluster
    ? within(version, '3.00.0', shutdownBugFixedIn(true))
    : within(version, '3.00.0', '3.00.3.3') || within(version, '3.00.4', shutdownBugFixedIn(false));

export const isLanCluster = ({ controllerSettings }: ClusterSpec): boolean =>
  !/^(0|false)$/i.test(controllerSettings.lanCluster ?? '');

/** Warns before a cluster is deployed with that bug. */
export function shutdownBugFindings(spec: ClusterSpec, version: string | undefined): Finding[] {
  const isLan = isLanCluster(spec);
  if (!version || !spec.ha || !hasShutdownBug(version, isLan)) return [];
  const fixed = shutdownBugFixedIn(isLan);
  return [
    finding.warning('DEPLOY-SHUTDOWN-BUG', {
      en: `DolphinDB ${version} has a known bug: with high availability, a controller may fail to shut down. A restart or upgrade then halts until you end its process.`,
      zh: `DolphinDB ${version} 存在已知缺陷：高可用集群的控制节点可能无法关闭。此时重启或升级会中止，须手动结束该进程。`,
      remedy: {
        en: `You can deploy this version. To avoid the bug, choose ${fixed} or later.`,
        zh: `此版本仍可部署。如需避开该缺陷，请选择 ${fixed} 或更高版本。`,
      },
    }),
  ];
}
