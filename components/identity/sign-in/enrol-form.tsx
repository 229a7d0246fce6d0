'use client';

import { useState } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { CopyButton } from '@/components/ui/copy-button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { EnrolInput } from '@/lib/identity/sign-in/schemas';
import type { Offer } from '@/lib/identity/sign-in/two-factor/enrol';

interface Props {
  offer: Offer;
  /** Also asks for a code from the user's current authenticator. */
  replaces?: boolean;
  enrol: Action<EnrolInput, string[]>;
  done: (recoveryCodes: string[]) => void;
}

export function EnrolForm({ offer, replaces, enrol, done }: Props) {
  const t = useT();
  // Each render on the server makes a new offer, such as after a change of language. The scanned one must stay.
  const [{ key, qr, ticket }] = useState(offer);
  const [code, setCode] = useState('');
  const [current, setCurrent] = useState('');
  const { run, busy, error } = useAction(enrol, { done });
  return (
    <Form onSubmit={() => run({ ticket, code, current })}>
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
        field="code"
        label={t({ en: 'Code from the app', zh: '应用显示的验证码' })}
        required
        mono
        inputMode="numeric"
        autoComplete="one-time-code"
        maxLength={100}
        value={code}
        onChange={(event) => setCode(event.target.value)}
      />
      {replaces ? (
        <TextField
          field="current"
          label={t({
            en: 'Code from your old authenticator app, or a recovery code',
            zh: '原身份验证器的验证码或恢复码',
          })}
          required
          mono
          autoComplete="off"
          maxLength={100}
          value={current}
          onChange={(event) => setCurrent(event.target.value)}
        />
      ) : null}
      <ErrorNotice error={error} />
      <Button type="submit" kind="primary" busy={busy}>
        {t({ en: 'Confirm', zh: '确认' })}
      </Button>
    </Form>
  );
}
