import type { ReactNode } from 'react';
import { SelectField, TextAreaField, TextField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { WordOptions } from '@/components/ui/word-options';
import { type CredentialInput, mayBecome } from '@/lib/inventory/hosts/credential-schemas';
import { kindNames, sudoNames } from './credential-words';

/** A credential as it is being typed. */
export type CredentialDraft = { [K in keyof CredentialInput]-?: NonNullable<CredentialInput[K]> };

export const emptyCredential: CredentialDraft = {
  name: '',
  username: 'root',
  kind: 'password',
  password: '',
  privateKey: '',
  passphrase: '',
  sudo: 'auto',
  sudoPassword: '',
  workAs: '',
};

/** Returns the draft without empty or inapplicable fields. */
export function filled(draft: CredentialDraft): CredentialInput {
  const input = mayBecome(draft) ? draft : { ...draft, workAs: '' };
  return Object.fromEntries(
    Object.entries(input).filter(([key, value]) => key in emptyCredential && value !== ''),
  ) as CredentialInput;
}

interface PartProps {
  draft: CredentialDraft;
  /** Binds one of its values to the form. */
  field(name: keyof CredentialDraft): { value: string; onChange(next: unknown): void };
}

export function LoginFields({ draft, field }: PartProps): ReactNode {
  return (
    <>
      <TextField
        label={{ en: 'Login', zh: '登录用户' }}
        required
        mono
        {...field('username')}
        autoComplete="off"
      />
      <SelectField label={{ en: 'Authentication', zh: '登录方式' }} {...field('kind')}>
        <WordOptions words={kindNames} />
      </SelectField>
      {draft.kind === 'password' ? (
        <NewPasswordField label={{ en: 'Password', zh: '密码' }} required {...field('password')} />
      ) : (
        <>
          <TextAreaField
            className="col-span-2"
            label={{ en: 'Private key', zh: '私钥' }}
            required
            rows={6}
            mono
            {...field('privateKey')}
            spellCheck={false}
            autoComplete="off"
          />
          <NewPasswordField
            label={{ en: 'Passphrase, if the key has one', zh: '私钥口令（如有）' }}
            {...field('passphrase')}
          />
        </>
      )}
    </>
  );
}

export function SudoFields({ draft, field }: PartProps): ReactNode {
  return (
    <>
      <SelectField label={{ en: 'Root access', zh: '提权方式' }} {...field('sudo')}>
        <WordOptions words={sudoNames} />
      </SelectField>
      {draft.sudo === 'password' ? (
        <NewPasswordField
          label={{ en: 'sudo password', zh: 'sudo 密码' }}
          required={draft.kind === 'key'}
          {...field('sudoPassword')}
          help={
            draft.kind === 'password'
              ? { en: 'Leave empty to use the login password.', zh: '留空则使用登录密码。' }
              : undefined
          }
        />
      ) : null}
    </>
  );
}

export function OptionalFields({ draft, field }: PartProps): ReactNode {
  return (
    <>
      <TextField
        label={{ en: 'Credential name', zh: '凭据名称' }}
        help={{
          en: 'Optional. Defaults to the login user name.',
          zh: '可选，默认使用登录用户名。',
        }}
        placeholder={draft.username}
        {...field('name')}
        autoComplete="off"
      />
      {mayBecome(draft) ? (
        <TextField
          label={{ en: 'DolphinDB user', zh: 'DolphinDB 运行用户' }}
          mono
          placeholder={draft.username}
          {...field('workAs')}
          autoComplete="off"
          help={{
            en: 'Fill this in if DolphinDB runs as a different Linux user from the SSH login user. Deck then runs commands as the user you enter here.',
            zh: '仅当运行 DolphinDB 的 Linux 用户与 SSH 登录用户不同时填写，Deck 将以此处填写的用户身份执行命令。',
          }}
        />
      ) : null}
    </>
  );
}
