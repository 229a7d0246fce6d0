'use client';

import { useEffect, useRef, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string;
  /** Empty until one is chosen. */
  host: string;
  onRebuild: () => void;
}

/** A server that is back at its address needs no spare. Mount it again for each host. */
export function RebuildOffer({ clusterId, host, onRebuild }: Props) {
  const t = useT();
  const [isMissing, setMissing] = useState(false);
  const checking = useAction('reviewOperation', {
    done: ({ shown }) => setMissing((shown as { isMissing?: boolean } | undefined)?.isMissing === true),
  });
  const input = { clusterId, host };
  const asked = useRef(false);
  useEffect(() => {
    if (host && !asked.current) checking.run({ kind: 'rebuild-host', input });
    asked.current = true;
  });
  return (
    <Notice action={<Button onClick={onRebuild}>{t({ en: 'Rebuild the host…', zh: '重建主机…' })}</Button>}>
      {t(
        isMissing
          ? {
              en: `${host} responds, but its installation is missing. You can rebuild it without another server.`,
              zh: `${host} 可以访问，但其安装已丢失。可直接重建，无需另备服务器。`,
            }
          : {
              en: 'If the server is back at its old address, rebuild it instead.',
              zh: '若服务器已在原地址恢复，请改为重建该主机。',
            },
      )}
    </Notice>
  );
}
