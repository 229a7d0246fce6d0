'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { useFields } from '@/components/form/use-fields';
import { CopyButton } from '@/components/ui/copy-button';
import { TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { EnrolInput } from '@/lib/identity/sign-in/schemas';
import type { Offer } from '@/lib/identity/sign-in/two-factor/enrol';
import { takeStep } from './take-step';

interface Props {
  offer: Offer;
  /** Also asks for a code from the user's current authenticator. */
  replaces?: boolean;
  /** The user has no session yet. */
  atSignIn?: boolean;
  done: (recoveryCodes: string[]) => void;
}

export function EnrolForm({ offer, replaces, atSignIn, done }: Props) {
  const t = useT();
  // Each render on the server makes a new offer, such as after a change of language. The scanned one must stay.
  const [{ key, qr, ticket }] = useState(offer);
  const form = useFields({ code: '', current: '' });
  const enrol = (input: EnrolInput) => (atSignIn ? takeStep(input) : post('enrolAuthenticator', input));
  const { run, ...state } = useAction(enrol, { done, showsOnce: true });
  const send = () => run({ ...form.checked(), ticket });
  return (
    <ActionForm form={{ ...form, ...state, send }} verb={{ en: 'Confirm', zh: '确认' }}>
      <p>
        {t({
          en: 'Scan this QR code with an authenticator app, such as Microsoft Authenticator or FreeOTP.',
          zh: '请使用身份验证器（如 Microsoft Authenticator 或 FreeOTP）扫描二维码。',
        })}
      </p>
      <svg
        role="img"
        aria-label={t({ en: 'QR code', zh: '二维码' })}
        viewBox={`0 0 ${qr.size} ${qr.size}`}
        shapeRendering="crispEdges"
        className="size-52 self-center"
      >
        <rect width={qr.size} height={qr.size} fill="#fff" />
        <path d={qr.path} fill="#000" />
      </svg>
      <div>
        <p className="text-sm text-muted">
          {t({
            en: 'Or type this setup key into your authenticator app:',
            zh: '也可以在应用中输入以下密钥：',
          })}
        </p>
        <p className="flex items-center gap-1 font-mono text-sm">
          <span data-testid="authenticator-key">{key.replace(/.{4}(?!$)/g, '$& ')}</span>
          <CopyButton text={key} />
        </p>
      </div>
      <TextField
        {...form.field('code')}
        label={{ en: 'Code from the app', zh: '应用显示的验证码' }}
        required
        mono
        inputMode="numeric"
        autoComplete="one-time-code"
      />
      {replaces ? (
        <TextField
          {...form.field('current')}
          label={{
            en: 'Code from your old authenticator app, or a recovery code',
            zh: '原身份验证器的验证码或恢复码',
          }}
          required
          mono
          autoComplete="off"
        />
      ) : null}
    </ActionForm>
  );
}
