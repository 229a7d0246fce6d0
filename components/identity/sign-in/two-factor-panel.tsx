'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { OwnSignIn } from '@/lib/identity/sign-in/queries';
import type { Offer } from '@/lib/identity/sign-in/two-factor/enrol';
import { CodeForm } from './code-form';
import { EnrolForm } from './enrol-form';
import { RecoveryCodes } from './recovery-codes';

const titles = {
  enrol: { en: 'Set up an authenticator app', zh: '设置身份验证器' },
  renew: { en: 'Create new recovery codes', zh: '重新生成恢复码' },
  off: { en: 'Turn off two-factor sign-in', zh: '关闭双重认证' },
  codes: { en: 'Recovery codes', zh: '恢复码' },
};
type Step = { kind: 'enrol'; offer: Offer } | { kind: 'codes'; codes: string[] } | { kind: 'renew' | 'off' };

export function TwoFactorPanel({ state }: { state: OwnSignIn }) {
  const t = useT();
  const { hasTwoFactor, isRequired, recoveryCodesLeft: left } = state;
  const [step, setStep] = useState<Step>();
  const start = useAction('offerAuthenticator', { done: (offer) => setStep({ kind: 'enrol', offer }) });
  const close = () => setStep(undefined);
  const showCodes = (codes: string[]) => setStep({ kind: 'codes', codes });
  return (
    <Panel className="flex max-w-3xl flex-col items-start gap-3 p-4">
      <Badge tone={hasTwoFactor ? 'running' : 'stopped'}>
        {hasTwoFactor ? t({ en: 'on', zh: '已开启' }) : t({ en: 'off', zh: '未开启' })}
      </Badge>
      <p>
        {hasTwoFactor
          ? t({ en: `Unused recovery codes: ${left}.`, zh: `剩余恢复码：${left} 个。` })
          : t({
              en: 'When you turn on two-factor sign-in, Deck signs you out of your other browsers.',
              zh: '开启后，您在其他浏览器中的会话将退出。',
            })}
      </p>
      <ErrorNotice error={start.error} />
      <div className="flex flex-wrap gap-2">
        <Button kind={hasTwoFactor ? 'plain' : 'primary'} busy={start.busy} onClick={() => start.run({})}>
          {hasTwoFactor
            ? t({ en: 'Replace the app…', zh: '更换身份验证器…' })
            : t({ en: 'Set up…', zh: '设置…' })}
        </Button>
        {hasTwoFactor ? (
          <>
            <Button onClick={() => setStep({ kind: 'renew' })}>{t(titles.renew)}…</Button>
            <Button
              kind="danger"
              blocked={
                isRequired &&
                t({ en: 'An administrator requires two-factor sign-in.', zh: '管理员要求使用双重认证。' })
              }
              onClick={() => setStep({ kind: 'off' })}
            >
              {t({ en: 'Turn off…', zh: '关闭…' })}
            </Button>
          </>
        ) : null}
      </div>
      <Dialog
        open={step !== undefined}
        onClose={close}
        showsOnce={step?.kind === 'codes'}
        title={step && t(titles[step.kind])}
      >
        {step?.kind === 'enrol' ? (
          <EnrolForm offer={step.offer} replaces={hasTwoFactor} done={showCodes} />
        ) : null}
        {step?.kind === 'renew' ? <CodeForm purpose="renew" done={showCodes} /> : null}
        {step?.kind === 'off' ? <CodeForm purpose="off" done={close} /> : null}
        {step?.kind === 'codes' ? <RecoveryCodes codes={step.codes} done={close} /> : null}
      </Dialog>
    </Panel>
  );
}
