import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { PlanStage } from '@/lib/runs/plan';
import { planHosts } from '@/lib/runs/plan-schema';

/** Blocks a plan that needs a host on which Deck has no login. */
export function noLoginFindings({ installations }: ResolvedCluster, stages: PlanStage[]): Finding[] {
  const touched = planHosts({ stages });
  const hosts = installations.filter((at) => at.watchedOnly && touched.includes(at.hostId));
  return [...new Set(hosts.map(({ address }) => address))].map((host) =>
    finding.error('HOST-WATCHED', {
      en: `This operation needs SSH access to ${host}, but Deck cannot sign in to that host. Without SSH access, Deck can only monitor the host.`,
      zh: `此操作需要通过 SSH 访问 ${host}，但 Deck 无法登录该主机，目前只能对其进行监控。`,
      host,
      remedy: {
        en: 'On the Hosts page, give the host a working SSH credential. Then choose “Scan again…” on the cluster’s Overview. The nodes keep running throughout.',
        zh: '请先在“主机”页为该主机配置可用的 SSH 凭据，再在集群的概览页选择“重新扫描…”。节点在此期间不会停止。',
        targets: ['operation rescan', 'page hosts'],
      },
    }),
  );
}
