'use client';

import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { CheckboxField, FieldGroup } from '@/components/ui/field';
import { Radios } from '@/components/ui/radios';
import type { ConfigReview } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';
import { OverrideList } from './override-notice';
import { RestartList } from './restart-list';

const moments = {
  later: {
    en: 'Restart later',
    zh: '稍后重启',
  },
  rolling: {
    en: 'Restart these nodes now, one at a time',
    zh: '立即逐个重启这些节点（滚动重启）',
  },
};

const withDowntime = {
  later: moments.later,
  rolling: {
    en: 'Restart now if the server is running (causes downtime)',
    zh: '若节点正在运行则立即重启（服务会中断）',
  },
};

/** The choices of what to set on running nodes, and of when to restart. */
export function RestartChoices({ review }: { review: ConfigReview }) {
  const t = useT();
  const { session, update } = useConfig();
  const capabilities = useCapabilities();
  return (
    <div className="flex flex-col gap-1">
      <p className="font-semibold">{t({ en: 'When it takes effect', zh: '生效方式' })}</p>
      {review.online.length > 0 ? <OnlineOffers review={review} /> : null}
      {review.restart.length === 0 ? (
        <p>{t({ en: 'No node has to be restarted.', zh: '无需重启节点。' })}</p>
      ) : (
        <FieldGroup hidesLabel label={{ en: 'When to restart', zh: '何时重启' }}>
          <Radios
            name="restart"
            words={capabilities.rolling ? moments : withDowntime}
            value={session.restart}
            onChange={(restart) => update((before) => ({ ...before, restart }))}
          />
        </FieldGroup>
      )}
    </div>
  );
}

/** What is not in effect after the run. “What changes” lists the nodes that restart now. */
export function NotInEffect({ review: { overridden = [], restart } }: { review: ConfigReview }) {
  const t = useT();
  const { session } = useConfig();
  return (
    <>
      {overridden.length > 0 ? (
        <div>
          {t({
            en: 'These command-line options override the config files, even after a restart:',
            zh: '以下命令行选项仍然优先，重启后也是如此：',
          })}
          <OverrideList overrides={overridden} />
        </div>
      ) : null}
      {session.restart === 'later' && restart.length > 0 ? (
        <div>
          {t({ en: 'These nodes need a restart afterwards:', zh: '之后需要重启：' })}
          <RestartList nodes={restart} />
        </div>
      ) : null}
    </>
  );
}

function OnlineOffers({ review }: { review: ConfigReview }) {
  const t = useT();
  const { session, update } = useConfig();
  const names = [...new Set(review.online.map(({ name }) => name))].join(', ');
  return (
    <CheckboxField
      small
      checked={session.online !== false}
      onChange={(isOn) => update((before) => ({ ...before, online: isOn && 'auto' }))}
    >
      <span className="min-w-0 wrap-anywhere">
        {t({
          en: 'Also set these values on the running nodes: ',
          zh: '同时在运行中的节点上设置，立即生效：',
        })}
        <span className="font-mono text-sm">{names}</span>
      </span>
    </CheckboxField>
  );
}
