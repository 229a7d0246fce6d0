'use client';

import { useCheck } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { useHostLabel } from '@/components/ui/host-names';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string;
  /** Empty until one is chosen. */
  host: string;
  onRebuild: () => void;
}

/** A server that is back at its address needs no spare. */
export function RebuildOffer({ clusterId, host, onRebuild }: Props) {
  const t = useT();
  const labelOf = useHostLabel();
  const input = { clusterId, host };
  const { data } = useCheck('reviewOperation', host ? { kind: 'rebuild-host', input } : undefined);
  const isMissing = (data?.shown as { isMissing?: boolean } | undefined)?.isMissing;
  return (
    <Notice action={<Button onClick={onRebuild}>{t({ en: 'Rebuild the host…', zh: '重建主机…' })}</Button>}>
      {t(
        isMissing
          ? {
              en: `${labelOf(host)} responds, but its installation is missing. You can rebuild it without another server.`,
              zh: `${labelOf(host)} 可以访问，但其安装已丢失。可直接重建，无需另备服务器。`,
            }
          : {
              en: 'If the server is back at its old address, rebuild it instead.',
              zh: '若服务器已在原地址恢复，请改为重建该主机。',
            },
      )}
    </Notice>
  );
}
