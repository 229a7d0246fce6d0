'use client';

import { type ReactNode, type SyntheticEvent, useState } from 'react';
import { createPortal } from 'react-dom';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import type { WaiveInput } from '@/lib/change-control/waivers';
import { type CheckName, cannotTellSentence, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { useT } from '@/lib/core/i18n/client';

interface Props extends WaiveInput {
  onWaived: (check: CheckName) => void;
  /** `onWaived` resumes a run. */
  resumes?: boolean;
}

const stop = (event: SyntheticEvent): void => event.stopPropagation();
/** React passes these events on through a portal, where they would start or close the surrounding review. */
const contained = { onSubmit: stop, onClose: stop };

type DialogProps = Props & { onClose: () => void };

function WaiveDialog({ clusterId, check, onWaived, resumes, onClose }: DialogProps): ReactNode {
  const t = useT();
  const { run, busy, error } = useAction('waiveCheck', {
    success: { en: `The check “${check}” is waived.`, zh: `已豁免“${check}”检查。` },
    done() {
      onClose();
      onWaived(check);
    },
  });
  return (
    <ConfirmDialog
      open
      kind="primary"
      onClose={onClose}
      onConfirm={() => run({ clusterId, check })}
      busy={busy}
      title={t({ en: `Waive the check “${check}”?`, zh: `豁免“${check}”检查？` })}
      action={t(resumes ? { en: 'Waive and continue', zh: '豁免并继续' } : { en: 'Waive', zh: '豁免' })}
    >
      <div className="flex flex-col gap-3">
        <p className="font-semibold">{t(cannotTellSentence(check))}</p>
        <Notice kind="warning" title={t({ en: 'What you give up', zh: '放弃的保护' })}>
          {t(waivableChecks[check].givesUp)}
        </Notice>
        <p>
          {t({
            en: 'Deck will not ask again while this cluster runs its current DolphinDB version. A reported fault, a timeout or an unreachable node still stops a run. The audit log records the waiver, and you can revoke it on the Compatibility page.',
            zh: '该集群运行当前 DolphinDB 版本期间，Deck 不再询问。服务端报告故障、超时或节点不可达时，任务仍会停止。豁免会记入审计日志，并可在“兼容性”页面撤销。',
          })}
        </p>
        <ErrorNotice error={error} />
      </div>
    </ConfirmDialog>
  );
}

/** For administrators. It brings the table of checks, so load it lazily. */
export default function WaiveButton(props: Props): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button small className="self-start" onClick={() => setOpen(true)}>
        {t({ en: 'Waive this check…', zh: '豁免此检查…' })}
      </Button>
      {isOpen
        ? createPortal(
            <div {...contained}>
              <WaiveDialog {...props} onClose={() => setOpen(false)} />
            </div>,
            document.body,
          )
        : null}
    </>
  );
}
