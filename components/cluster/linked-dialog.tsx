'use client';

import { useRouter, useSearchParams } from 'next/navigation';
import { useEffect, useState } from 'react';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { operationWords } from '@/components/operations/cluster-actions/words';
import { lazily } from '@/components/ui/lazily';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { ConnectDialog } from './connect-dialog';

const NodeDrawer = lazily(() => import('@/components/monitoring/overview/node-drawer'));
const OperateDialog = lazily(async () => ({
  default: (await import('@/components/operations/cluster-actions/operate-dialog')).OperateDialog,
}));

interface Props {
  clusterId: string;
  name: string;
  https: string[];
  hostIds: Record<string, string>;
  mayOperate: boolean;
}

const isOperation = (name: string | null): name is OperateVerb => Object.hasOwn(operationWords, name ?? '');

/** Opens what a link to Overview names: a node's details (`node`), an operation's `review`, or how to `connect`. */
export default function LinkedDialog(props: Props) {
  const { clusterId, name, mayOperate } = props;
  const router = useRouter();
  const params = useSearchParams();
  const review = params.get('review');
  const alias = params.get('node');
  const connect = params.has('connect');
  const nodes = useLiveCluster(clusterId)?.nodes ?? [];
  const [linked, setLinked] = useState<{ review: string | null; alias: string | null; connect: boolean }>();
  useEffect(() => {
    if (!review && !alias && !connect) return;
    setLinked({ review, alias, connect });
    // Otherwise going back from the run would offer the operation again.
    router.replace(`/clusters/${clusterId}`, { scroll: false });
  }, [review, alias, connect, clusterId, router]);
  if (!linked) return null;
  const close = () => setLinked(undefined);
  if (linked.connect) return <ConnectDialog clusterId={clusterId} name={name} onClose={close} />;
  if (mayOperate && isOperation(linked.review))
    return (
      <OperateDialog
        key={`${linked.review} ${linked.alias}`}
        clusterId={clusterId}
        operation={linked.review}
        aliases={linked.alias === null ? undefined : [linked.alias]}
        onClose={close}
      />
    );
  const node = nodes.find((each) => each.alias === linked.alias);
  return node ? (
    <NodeDrawer {...props} hostId={props.hostIds[node.host]} node={node} nodes={nodes} onClose={close} />
  ) : null;
}
