'use client';

import { useRouter } from 'next/navigation';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/i18n/client';

interface Props {
  clusterId: string;
  /** Seconds after which the controllers start a node by themselves; 0 = never, absent = nobody could say. */
  seconds: number | undefined;
  mayOperate: boolean;
  /** Gives the run's id. */
  letComeBack: Action<{ clusterId: string; on: boolean }, string>;
}

/** Says what becomes of data and compute nodes when a host has booted, and lets it be changed. */
export function ComeBack({ clusterId, seconds, mayOperate, letComeBack }: Props) {
  const t = useT();
  const router = useRouter();
  const change = useAction(letComeBack, { done: (runId) => router.push(`/runs/${runId}`) });
  if (seconds === undefined) return null;
  const on = seconds > 0;
  return (
    <div className="flex max-w-4xl flex-col items-start gap-2 px-4 pb-3">
      <p>
        {on
          ? t({
              en: `Data and compute nodes come back by themselves: the leader starts them after its own start, and ${seconds} s after one has ended unexpectedly. Nodes that were stopped in Deck stay stopped.`,
              zh: `数据节点和计算节点会自动恢复：leader 在自身启动后会启动它们；节点意外退出 ${seconds} 秒后也会重新启动。在 Deck 中停止的节点保持停止。`,
            })
          : t({
              en: 'Data and compute nodes do not come back by themselves: after a reboot they stay down until somebody presses Start.',
              zh: '数据节点和计算节点不会自动恢复：主机重启后需手动执行“启动”。',
            })}
      </p>
      {mayOperate ? (
        <Button small busy={change.busy} onClick={() => change.run({ clusterId, on: !on })}>
          {on
            ? t({ en: 'Do not restart them', zh: '不再自动恢复' })
            : t({ en: 'Restart them automatically', zh: '设为自动恢复' })}
        </Button>
      ) : null}
      <ErrorNotice error={change.error} />
    </div>
  );
}
