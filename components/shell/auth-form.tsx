'use client';

import { type FormEvent, type ReactNode, startTransition, useActionState, useEffect } from 'react';
import { useFields } from '@/components/form/use-fields';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { PlaceContext } from '@/components/ui/form';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { passwordHelp } from '@/lib/identity/auth/password-rules';
import { setupAction, signInAction } from '@/lib/page-data/sign-in-actions';

interface Props {
  /** It creates the first administrator. */
  isSetup?: boolean;
  lead?: Text;
  /** Asks for the token from Deck's start-up output. */
  askToken?: boolean;
  /** The page to open afterwards. */
  back?: string;
}

const signIn = { en: 'Sign in', zh: '登录' };

/** The inputs hold the values themselves, so that what was typed or autofilled before the script loaded counts. */
export function AuthForm({ isSetup, lead, askToken, back }: Props): ReactNode {
  const t = useT();
  const [{ error, username }, action, busy] = useActionState(isSetup ? setupAction : signInAction, {});
  const { ref, group, place, ifValid, set } = useFields({ token: '', username: '', password: '' });
  useEffect(() => {
    // Empties a rejected password.
    if (error && !isSetup) ref.current?.reset();
  }, [error, isSetup, ref]);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    ifValid(() => startTransition(() => action(fields)));
  };
  const clearError = ({ target }: FormEvent): void => set({ [(target as HTMLInputElement).name]: '' });
  const PasswordField = isSetup ? NewPasswordField : TextField;
  return (
    <form
      noValidate
      ref={ref}
      action={action}
      onSubmit={submit}
      onInput={clearError}
      className="flex flex-col gap-4"
    >
      <h2 className="font-semibold text-base">
        {t(isSetup ? { en: 'Create the first administrator', zh: '创建首个管理员' } : signIn)}
      </h2>
      {lead ? <p className="text-muted">{t(lead)}</p> : null}
      <PlaceContext value={place}>
        <ErrorNotice error={busy ? undefined : error} />
      </PlaceContext>
      {back ? <input type="hidden" name="back" value={back} /> : null}
      {askToken ? (
        <TextField
          {...group('token')}
          label={{ en: 'Set-up token', zh: '初始化令牌' }}
          required
          mono
          autoComplete="off"
          autoFocus
          help={{
            en: 'Deck printed this token at start-up. Look in the terminal, or run “journalctl -u deck” or “docker compose logs”.',
            zh: 'Deck 启动时已输出该令牌，请查看终端、“journalctl -u deck”或“docker compose logs”。',
          }}
        />
      ) : null}
      <TextField
        {...group('username')}
        label={{ en: 'User name', zh: '用户名' }}
        defaultValue={username}
        required
        autoComplete="username"
        autoFocus={!askToken}
      />
      <PasswordField
        {...group('password')}
        label={{ en: 'Password', zh: '密码' }}
        required
        {...(isSetup ? { help: passwordHelp } : { type: 'password', autoComplete: 'current-password' })}
      />
      <Button type="submit" kind="primary" busy={busy}>
        {t(isSetup ? { en: 'Create and sign in', zh: '创建并登录' } : signIn)}
      </Button>
    </form>
  );
}
