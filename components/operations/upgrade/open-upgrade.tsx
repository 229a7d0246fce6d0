'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { useStart } from '@/components/operations/review/use-start';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import type { UpgradeView } from '@/lib/operations/upgrade/view';
import { EndHosts } from './end-hosts';
import { HostChanges } from './host-changes';
import { RollbackDialog } from './rollback-dialog';
import { StartDetails } from './start-details';
import { canResume, leadOf, stateWords } from './words';

interface Props {
  clusterId: string;
  /** The run that Resume continues. */
  runId: string;
  upgrade: UpgradeView;
  mayOperate: boolean;
  mayAdminister: boolean;
}

/** The cluster's open upgrade: its state and the possible next steps. */
export function OpenUpgrade({ clusterId, runId, upgrade, mayOperate, mayAdminister }: Props) {
  const t = useT();
  const [dialog, setDialog] = useState<'continue' | 'rollback' | 'finalize' | 'end'>();
  const which = { clusterId, upgradeId: upgrade.id };
  const resuming = useStart('resumeFromPage');
  const words = stateWords[upgrade.state];
  const offers = mayOperate ? upgrade.offers : [];
  const mayEnd = offers.includes('end') && (upgrade.untouched || mayAdminister);
  const close = () => setDialog(undefined);
  const { needsRollback } = upgrade;
  const forward = needsRollback ? 'plain' : 'primary';
  const rollBack = offers.includes('roll-back') ? (
    <Button kind={needsRollback ? 'primary' : 'plain'} onClick={() => setDialog('rollback')}>
      {t({ en: 'Roll back…', zh: '回退…' })}
    </Button>
  ) : null;
  return (
    <>
      {resuming.dialog}
      <section
        aria-label={t({ en: 'Next step', zh: '下一步' })}
        className="flex flex-col gap-2 rounded border border-line bg-panel px-4 py-2.5"
      >
        <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
          <p className="min-w-0 flex-1 basis-[30rem] text-sm">
            {upgrade.state === 'verify-needed' ? (
              <Badge tone={words.tone} className="mr-2 align-bottom">
                {t(words.text)}
              </Badge>
            ) : null}
            <HostChanges upgrade={upgrade} /> {t(leadOf(upgrade))}
          </p>
          {offers.length > 0 ? (
            <div className="flex flex-wrap gap-2">
              {needsRollback ? rollBack : null}
              {offers.includes('finalize') ? (
                <Button kind="primary" onClick={() => setDialog('finalize')}>
                  {t({ en: 'Finalize…', zh: '确认完成…' })}
                </Button>
              ) : null}
              {canResume(offers) ? (
                <Button kind={forward} busy={resuming.busy} onClick={() => resuming.run({ runId })}>
                  {t({ en: 'Resume', zh: '继续' })}
                </Button>
              ) : null}
              {offers.includes('continue') ? (
                <Button kind={canResume(offers) ? 'plain' : forward} onClick={() => setDialog('continue')}>
                  {t({ en: 'Replan remaining steps…', zh: '重新规划剩余步骤…' })}
                </Button>
              ) : null}
              {needsRollback ? null : rollBack}
              {mayEnd ? (
                <Button kind={upgrade.untouched ? 'plain' : 'danger'} onClick={() => setDialog('end')}>
                  {upgrade.untouched
                    ? t({ en: 'Abandon the upgrade…', zh: '放弃升级…' })
                    : t({ en: 'Close upgrade without rollback…', zh: '强制结束…' })}
                </Button>
              ) : null}
            </div>
          ) : null}
        </div>
        <ErrorNotice error={upgrade.refused} />
        <ErrorNotice error={resuming.error} />
        <StartDetails upgrade={upgrade} />
      </section>
      {dialog === 'rollback' ? <RollbackDialog which={which} upgrade={upgrade} onClose={close} /> : null}
      {dialog === 'continue' ? (
        <OperationDialog
          kind="continue-upgrade"
          input={which}
          title={t({ en: `Continue upgrading to ${upgrade.to}`, zh: `继续升级到 ${upgrade.to}` })}
          verb={{ en: 'Run remaining steps', zh: '继续' }}
          onClose={close}
        />
      ) : null}
      {dialog === 'finalize' ? (
        <OperationDialog
          kind="upgrade-finalize"
          input={which}
          title={t({ en: 'Finalize the upgrade', zh: '确认完成升级' })}
          verb={{ en: 'Finalize', zh: '确认完成' }}
          onClose={close}
        />
      ) : null}
      {dialog === 'end' ? (
        <OperationDialog
          kind="upgrade-end"
          input={which}
          title={t(
            upgrade.untouched
              ? { en: 'Abandon the upgrade', zh: '放弃升级' }
              : { en: 'Close upgrade without rollback', zh: '强制结束升级' },
          )}
          verb={
            upgrade.untouched
              ? { en: 'Abandon', zh: '放弃' }
              : { en: 'Close without rollback', zh: '强制结束' }
          }
          danger
          onClose={close}
        >
          {(hosts) => (hosts.length > 0 ? <EndHosts hosts={hosts} /> : null)}
        </OperationDialog>
      ) : null}
    </>
  );
}
