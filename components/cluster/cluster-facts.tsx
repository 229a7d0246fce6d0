'use client';

import { useState } from 'react';
import { useVerdicts } from '@/components/health/use-verdicts';
import { ConsoleLink } from '@/components/monitoring/overview/node-links';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { Button } from '@/components/ui/button';
import { useT } from '@/lib/core/i18n/client';
import { liveState } from '@/lib/monitoring/status/live-state';
import { LicenceBadge } from './badges';
import { ConnectDialog } from './connect-dialog';
import { Fact } from './fact';

interface Props {
  clusterId: string;
  name: string;
  installDir: string;
  /** Aliases of the nodes that serve HTTPS. */
  https: string[];
}

/** The details of a cluster that rarely change. */
export default function ClusterFacts({ clusterId, name, installDir, https }: Props) {
  const t = useT();
  const { controllers } = useCapabilities();
  const status = useLiveCluster(clusterId);
  const verdicts = useVerdicts(clusterId);
  const [isConnecting, setConnecting] = useState(false);
  const version = verdicts?.[clusterId]?.versions?.join(' + ') ?? status?.version;
  const leader = (status && liveState(status).leader) ?? undefined;
  const node = status?.nodes.find(({ alias }) => !controllers || alias === leader);
  return (
    <dl className="flex min-h-6 flex-wrap gap-x-5 gap-y-1 max-lg:order-last">
      <Fact name={t({ en: 'Version', zh: '版本' })}>{version ?? '—'}</Fact>
      {status?.licenceExpires ? (
        <Fact name={t({ en: 'Licence', zh: '授权许可' })}>
          <LicenceBadge expires={status.licenceExpires} at={status.at} />
        </Fact>
      ) : null}
      <Fact name={t({ en: 'Directory', zh: '安装目录' })}>
        <span className="break-all font-mono text-xs">{installDir}</span>
      </Fact>
      <Fact name={t({ en: 'Access', zh: '访问' })}>
        <Button small onClick={() => setConnecting(true)}>
          {t({ en: 'Connect', zh: '连接' })}
        </Button>
        {node ? <ConsoleLink clusterId={clusterId} node={node} https={https} /> : null}
        {isConnecting ? (
          <ConnectDialog clusterId={clusterId} name={name} onClose={() => setConnecting(false)} />
        ) : null}
      </Fact>
    </dl>
  );
}
