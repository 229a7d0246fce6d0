'use client';

import { useStart } from '@/components/operations/review/use-start';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import { restartText } from '@/lib/operations/services/restart-text';

interface Props {
  clusterId: string;
  /** Seconds until the leader restarts a crashed node; 0 = never, absent = unknown. */
  seconds: number | undefined;
  /** Controllers on which `seconds` takes effect only after a restart. */
  toRestart?: string[] | undefined;
  mayOperate: boolean;
}

/** Shows whether data and compute nodes restart automatically after a host reboot, and lets the user change that. */
export function ComeBack({ clusterId, seconds, toRestart = [], mayOperate }: Props) {
  const t = useT();
  const change = useStart('setAutoRestartFromPage');
  if (seconds === undefined) return null;
  const on = seconds > 0;
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2 px-4 pb-3">
      <p className="max-w-3xl">{t(restartText(seconds, toRestart))}</p>
      {mayOperate ? (
        <Button small busy={change.busy} onClick={() => change.run({ clusterId, on: !on })}>
          {on
            ? t({ en: 'Do not restart them', zh: '不再自动恢复' })
            : t({ en: 'Restart them automatically', zh: '设为自动恢复' })}
        </Button>
      ) : null}
      {change.dialog}
      <ErrorNotice error={change.error} />
    </div>
  );
}
