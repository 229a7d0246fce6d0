'use client';

import { type ReactNode, useState } from 'react';
import { type Action, send } from '@/components/form/use-action';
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

/** Holds the stored credential that a form selects for hosts, or the new one entered in it. */
export function useCredential(
  offered: CredentialChoice[],
  first = proposedCredential(offered),
  firstDraft = first ? undefined : emptyCredential,
) {
  const [typed, setTyped] = useState<CredentialChoice[]>([]);
  const [id, setId] = useState(first ?? offered[0]?.id ?? '');
  const [draft, setDraft] = useState(firstDraft);
  const choices = [...offered, ...typed.filter((own) => offered.every((each) => each.id !== own.id))];
  /** Calls the action with the credential's id. A new credential is stored first. */
  const using = async <T,>(action: Action<string, T>): ReturnType<Action<string, T>> => {
    if (!draft) return action(id);
    const made = await send('createCredential', filled(draft));
    if (!made.ok) return made;
    // Select the stored credential, so that a retry after a failed action does not store it twice.
    const name = draft.name.trim() || draft.username;
    setTyped([...typed, { id: made.data.id, name, addresses: '', anywhere: true }]);
    setId(made.data.id);
    setDraft(undefined);
    return action(made.data.id);
  };
  return { id, setId, choices, draft, setDraft, using };
}

interface Props {
  credential: ReturnType<typeof useCredential>;
  /** The hosts that the credential is for, as entered. */
  addresses: string;
  port: number;
  /** The form's other rarely needed fields, which share the fold. */
  more?: { hint: string; fields: ReactNode };
}

/** Selects a credential or accepts a new one. Warns if the selected one may not be sent to the hosts, and explains what to do. */
export function CredentialField({ credential, addresses, port, more }: Props) {
  const t = useT();
  const { id, setId, choices, draft, setDraft } = credential;
  const foldTitle = t({ en: 'More options', zh: '更多选项' });
  if (draft) {
    const part = { draft, set: (change: Partial<CredentialDraft>) => setDraft({ ...draft, ...change }) };
    return (
      <>
        <fieldset>
          <legend className="mb-1 font-semibold">
            {t({ en: 'How Deck logs in', zh: 'Deck 的登录方式' })}
          </legend>
          <div className="grid grid-cols-2 items-start gap-3">
            <LoginFields {...part} />
          </div>
          {choices.length > 0 ? (
            <Button small kind="quiet" className="mt-1" onClick={() => setDraft(undefined)}>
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
  const chosen = choices.find((each) => each.id === id);
  const refused = chosen && !chosen.anywhere ? outside(chosen.addresses, previewHosts(addresses, port)) : [];
  const locations = refused.slice(0, 3).join(', ') + (refused.length > 3 ? ' …' : '');
  return (
    <>
      <div className="flex flex-col items-start gap-1">
        <SelectField
          className="w-full"
          label={t({ en: 'Credential', zh: '凭据' })}
          field="credentialId"
          required
          value={id}
          onChange={(e) => setId(e.target.value)}
          error={
            refused.length > 0
              ? t({
                  en: `The credential ${chosen?.name} is not allowed for ${locations}. Each credential has a list of allowed host addresses. Ask an administrator to extend that list in Hosts → Credentials, or enter a new credential.`,
                  zh: `凭据 ${chosen?.name} 不允许用于 ${locations}。请联系管理员在“主机 → 凭据”中将该地址加入此凭据允许的地址列表，或新建凭据。`,
                })
              : undefined
          }
        >
          <NamedOptions of={choices} />
        </SelectField>
        <Button small kind="quiet" onClick={() => setDraft(emptyCredential)}>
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
