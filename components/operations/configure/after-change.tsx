'use client';

import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';
import { PendingRestart } from './pending-restart';

/** The Config tabs stay mounted during a run, so their data is read again when its status changes or its page closes. */
export function ReloadConfig({ status }: { status: string }): null {
  const client = useQueryClient();
  const { clusterId } = useConfig();
  // biome-ignore lint/correctness/useExhaustiveDependencies: each status outdates the data
  useEffect(() => {
    for (const name of ['getConfigHistory', 'getDrift'])
      void client.invalidateQueries({ queryKey: [name, { clusterId }] });
  }, [client, clusterId, status]);
  useEffect(
    () => () => void client.resetQueries({ queryKey: ['getConfig', { clusterId }] }),
    [client, clusterId],
  );
  return null;
}

/** Follows a config change that has succeeded, and offers any restart that is left. */
export function AfterChange({ back }: { back: string }): ReactNode {
  const t = useT();
  return (
    <>
      <PendingRestart fresh />
      <Link className={`${buttonClass('primary')} self-start`} href={back}>
        {t({ en: 'Back to the settings', zh: '返回配置' })}
      </Link>
    </>
  );
}
