'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { useFields } from '@/components/form/use-fields';
import { TextField } from '@/components/ui/field';
import { takeStep } from './take-step';

type Code = { code: string };

const purposes = {
  verify: { verb: { en: 'Verify', zh: '验证' }, send: takeStep },
  renew: {
    verb: { en: 'Replace all recovery codes', zh: '替换全部恢复码' },
    send: (input: Code) => post('renewRecoveryCodes', input),
  },
  off: {
    verb: { en: 'Turn off', zh: '关闭' },
    send: (input: Code) => post('turnOffTwoFactor', input).then((): string[] => []),
  },
};

interface Props {
  purpose: keyof typeof purposes;
  done: (newCodes: string[]) => void;
}

/** Asks for an authenticator code or a recovery code. */
export function CodeForm({ purpose, done }: Props): ReactNode {
  const { verb, send } = purposes[purpose];
  const form = useFields({ code: '' });
  const { run, ...state } = useAction<Code, string[]>(send, {
    done,
    showsOnce: purpose === 'renew',
    failed: () => form.set({ code: '' }),
  });
  return (
    <ActionForm form={{ ...form, ...state, send: () => run(form.checked()) }} verb={verb}>
      <TextField
        {...form.field('code')}
        label={{ en: 'Code', zh: '验证码' }}
        help={{
          en: 'Enter the six digits from your authenticator app, or one of your recovery codes.',
          zh: '请输入身份验证器显示的 6 位数字，或一个恢复码。',
        }}
        required
        mono
        autoFocus
        autoComplete="one-time-code"
      />
    </ActionForm>
  );
}
