'use client';

import type { ReactNode } from 'react';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import type { RequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { NamedOptions, SelectField } from '@/components/ui/field';
import { Fold } from '@/components/ui/fold';
import { useT } from '@/lib/core/i18n/client';
import { outside } from '@/lib/inventory/hosts/address-range';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import {
  type CredentialDraft,
  emptyCredential,
  filled,
  LoginFields,
  OptionalFields,
  SudoFields,
} from './credential-fields';
import { previewHosts } from './preview-hosts';

/** Returns the id of the credential that most hosts accept. One that was only ever rejected is not proposed. */
export function proposedCredential(offered: CredentialChoice[]): string | undefined {
  const accepted = ({ tried }: CredentialChoice): number => tried?.accepted ?? 0;
  return offered
    .filter((each) => accepted(each) > 0 || !each.tried?.rejected)
    .sort((a, b) => accepted(b) - accepted(a))[0]?.id;
}

export const NEW = 'new';

/** The `login` value of a form: the id of a stored credential, or `NEW` with the one that is being typed. */
type Login = CredentialDraft & { id: string; firstId: string };

export function firstLogin(offered: CredentialChoice[], id = proposedCredential(offered)): Login {
  return { ...emptyCredential, id: id ?? NEW, firstId: id ?? '' };
}

/** Makes a form store a new credential before it is sent. */
export function useNewCredential<V extends { login: Login }>(form: RequestForm<V>): RequestForm<V> {
  const { run, busy, error, clear } = useAction(async (login: Login) => {
    login.id = (await post('createCredential', filled(login))).id;
    // A second attempt must not store it again.
    (form as unknown as Props['form']).field('login.id').onChange(login.id);
    form.send();
  });
  const inLogin = Object.entries(error?.fields ?? {}).map(([path, text]) => [`login.${path}`, text]);
  return {
    ...form,
    busy: busy || form.busy,
    error: error?.fields ? { ...error, fields: Object.fromEntries(inLogin) } : (error ?? form.error),
    ifValid(submit) {
      clear();
      if (!busy) form.ifValid(submit);
    },
    send: () => (form.checked().login.id === NEW ? run(form.checked().login) : form.send()),
  };
}

interface Props {
  form: {
    values: { login: Login };
    field(
      name: `login.${keyof Login}`,
      sentAs?: string,
    ): { value: string; error: string | undefined; onChange(next: unknown): void };
  };
  offered: CredentialChoice[];
  /** The hosts that the credential is for, as entered. */
  addresses: string;
  port: number;
  /** The form's other rarely needed fields, which share the fold. */
  more?: { hint: string; fields: ReactNode };
}

/** Selects a credential or accepts a new one. Warns if the selected one may not be sent to the hosts, and explains what to do. */
export function CredentialField({ form, offered, addresses, port, more }: Props) {
  const t = useT();
  const draft = form.values.login;
  const choice = form.field('login.id', 'credentialId');
  const foldTitle = t({ en: 'More options', zh: '更多选项' });
  if (draft.id === NEW) {
    const part = { draft, field: (name: keyof CredentialDraft) => form.field(`login.${name}`) };
    return (
      <>
        <fieldset>
          <legend className="mb-1 font-semibold">
            {t({ en: 'How Deck logs in', zh: 'Deck 的登录方式' })}
          </legend>
          <div className="grid grid-cols-2 items-start gap-3">
            <LoginFields {...part} />
          </div>
          {offered.length > 0 ? (
            <Button
              small
              kind="quiet"
              className="mt-1"
              onClick={() => choice.onChange(draft.firstId || offered[0]?.id)}
            >
              {t({ en: 'Choose a stored credential', zh: '选择已有凭据' })}
            </Button>
          ) : null}
        </fieldset>
        <Fold title={foldTitle} hint={more?.hint}>
          {more?.fields}
          <div className="grid grid-cols-2 items-start gap-3">
            {draft.username === 'root' && draft.sudo === 'auto' ? null : <SudoFields {...part} />}
            <OptionalFields {...part} />
          </div>
        </Fold>
      </>
    );
  }
  const chosen = offered.find(({ id }) => id === draft.id);
  const refused =
    chosen && !chosen.anywhere ? outside(chosen.addresses, previewHosts(addresses, port).hosts) : [];
  const locations = refused.slice(0, 3).join(', ') + (refused.length > 3 ? ' …' : '');
  return (
    <>
      <div className="flex flex-col items-start gap-1">
        <SelectField
          className="w-full"
          label={t({ en: 'Credential', zh: '凭据' })}
          required
          {...choice}
          error={
            refused.length > 0
              ? t({
                  en: `The credential ${chosen?.name} is not allowed for ${locations}. Each credential has a list of allowed host addresses. Ask an administrator to extend that list in Hosts → Credentials, or enter a new credential.`,
                  zh: `凭据 ${chosen?.name} 不允许用于 ${locations}。请联系管理员在“主机 → 凭据”中将该地址加入此凭据允许的地址列表，或新建凭据。`,
                })
              : choice.error
          }
        >
          <NamedOptions of={offered} />
        </SelectField>
        <Button small kind="quiet" onClick={() => choice.onChange(NEW)}>
          {t({ en: 'New credential', zh: '新建凭据' })}
        </Button>
      </div>
      {more ? (
        <Fold title={foldTitle} hint={more.hint}>
          {more.fields}
        </Fold>
      ) : null}
    </>
  );
}
