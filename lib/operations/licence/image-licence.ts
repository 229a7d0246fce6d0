import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { LicencePrediction } from './predict';
import type { ClusterLicences } from './view';

const reason = {
  en: 'This node uses the licence built into its container image. The node can switch to a licence file on the host only when its container restarts.',
  zh: '该节点使用容器镜像自带的授权许可。要改用主机上的授权许可文件，须重启该节点的容器。',
};

/** Nodes in containers that were started without a licence file beside their project. */
function withoutFile({ hosts, nodes }: Pick<ClusterLicences, 'hosts' | 'nodes'>): Set<string> {
  const bare = hosts.filter(({ error }) => error?.code === 'LICENCE-MISSING');
  const isBare = ({ hostId, dir }: { hostId: string; dir: string }) =>
    bare.some((at) => at.hostId === hostId && at.dir === dir);
  return new Set(nodes.filter(isBare).map(({ alias }) => alias));
}

/** Returns the prediction adjusted for containers: nodes that started without a licence file need a restart. */
export function inContainers(
  prediction: LicencePrediction,
  seen: Pick<ClusterLicences, 'hosts' | 'nodes'>,
): LicencePrediction {
  const bare = withoutFile(seen);
  const nodes = prediction.nodes.map((node) =>
    node.way === 'online' && bare.has(node.alias)
      ? { ...node, way: 'restart' as const, reasons: [reason] }
      : node,
  );
  return { ...prediction, nodes };
}

/** A data node that restarts alone stays in the container of its agent, which keeps the licence of the image. */
export function oneByOneFindings(
  { nodes }: LicencePrediction,
  seen: Pick<ClusterLicences, 'hosts' | 'nodes'>,
): Finding[] {
  const bare = withoutFile(seen);
  const waiting = nodes.filter(({ alias, way }) => way === 'restart' && bare.has(alias));
  if (waiting.length === 0) return [];
  return [
    finding.error('LICENCE-IMAGE', {
      en: 'A rolling restart will not apply the new licence to these nodes. They would keep using the licence built into their container image.',
      zh: '滚动重启无法让这些节点使用新的授权许可，它们仍会沿用容器镜像自带的授权许可。',
      alias: waiting.map(({ alias }) => alias).join(', '),
      remedy: { en: 'Choose to restart the whole cluster.', zh: '请选择重启整个集群。' },
    }),
  ];
}
