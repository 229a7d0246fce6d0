'use client';

import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import type { WaiverView } from '@/lib/change-control/waivers';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string;
  waivers: WaiverView[];
  mayRevoke: boolean;
}

function Waiver({ waiver, clusterId, mayRevoke }: Props & { waiver: WaiverView }): ReactNode {
  const { check, givesUp, version, inForce, createdBy, createdAt } = waiver;
  const t = useT();
  const { run, busy, error } = useAction('revokeWaiver', {
    success: { en: 'Waiver revoked.', zh: '已撤销豁免。' },
  });
  return (
    <li className="flex flex-wrap items-start gap-3 px-4 py-3">
      <div className="flex min-w-0 flex-1 basis-72 flex-col gap-1">
        <p className="flex flex-wrap items-center gap-2">
          <span className="font-mono font-semibold">{check}</span>
          <Badge tone={inForce ? 'attention' : 'plain'}>
            {t(
              inForce
                ? { en: 'in force', zh: '生效中' }
                : { en: 'not in force: for another version', zh: '未生效：针对其他版本' },
            )}
          </Badge>
        </p>
        <p>{t(givesUp)}</p>
        <p className="text-sm text-muted">
          {version ? `DolphinDB ${version}` : t({ en: 'Unknown version', zh: '版本未知' })}
          {' · '}
          {t(actorName(createdBy))}
          {' · '}
          <Time at={createdAt} />
        </p>
        <ErrorNotice error={error} />
      </div>
      {mayRevoke ? (
        <Button
          small
          busy={busy}
          aria-label={t({ en: `Revoke ${check} ${version}`, zh: `撤销 ${check} ${version}` })}
          onClick={() => run({ clusterId, check, version })}
        >
          {t({ en: 'Revoke', zh: '撤销' })}
        </Button>
      ) : null}
    </li>
  );
}

/** The checks that may end in "cannot tell" without a question. */
export function WaiverPanel(props: Props): ReactNode {
  const t = useT();
  if (props.waivers.length === 0) return null;
  const title = t({ en: 'Waived checks', zh: '已豁免的检查' });
  return (
    <Panel title={title}>
      <ul aria-label={title} className="divide-y divide-line">
        {props.waivers.map((waiver) => (
          <Waiver key={`${waiver.check} ${waiver.version}`} {...props} waiver={waiver} />
        ))}
      </ul>
    </Panel>
  );
}
