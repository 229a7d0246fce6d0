'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { Button } from '@/components/ui/button';
import { useT } from '@/lib/core/i18n/client';
import type { Offer } from '@/lib/identity/sign-in/two-factor/enrol';
import { CodeForm } from './code-form';
import { EnrolForm } from './enrol-form';
import { RecoveryCodes } from './recovery-codes';

interface Props {
  back: string;
  /** Absent once the user is signed in. */
  name?: string;
  /** For a user who must set up an authenticator first. */
  offer?: Offer;
}

export function SecondStep({ back, name, offer }: Props) {
  const t = useT();
  const router = useRouter();
  const [codes, setCodes] = useState<string[]>();
  const proceed = () => router.replace(back);
  const step = () => {
    if (codes) return <RecoveryCodes codes={codes} done={proceed} />;
    if (name === undefined)
      return (
        <Button kind="primary" onClick={proceed}>
          {t({ en: 'Continue', zh: '继续' })}
        </Button>
      );
    return (
      <>
        {offer ? (
          <>
            <p className="text-muted">
              {t({
                en: 'Your administrator requires two-factor sign-in. Set it up to continue.',
                zh: '管理员要求使用双重认证，请先完成设置。',
              })}
            </p>
            <EnrolForm offer={offer} atSignIn done={setCodes} />
          </>
        ) : (
          <CodeForm purpose="verify" done={proceed} />
        )}
        <form method="post" action="/sign-in/end" className="flex items-center justify-between gap-2">
          <span className="truncate text-muted">{name}</span>
          <Button type="submit" kind="quiet" small>
            {t({ en: 'Cancel', zh: '取消' })}
          </Button>
        </form>
      </>
    );
  };
  return (
    <div className="flex flex-col gap-4">
      <h2 className="font-semibold text-base">{t({ en: 'Two-factor sign-in', zh: '双重认证' })}</h2>
      {step()}
    </div>
  );
}
