'use client';

import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import type { RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice, CredentialRow } from '@/lib/inventory/hosts/credential-schemas';
import { CredentialAddresses } from './credential-addresses';
import { CredentialFacts } from './credential-facts';
import { CredentialForm } from './credential-form';
import { kindNames } from './credential-words';

/** The credentials that a user with a role on all of Deck sees. */
export interface Logins {
  rows: CredentialRow[];
  /** Those that this user may give to a host. */
  choices: CredentialChoice[];
  role: RoleName;
}

type Opened =
  | { form: 'add'; row?: undefined }
  | { form: 'replace' | 'addresses' | 'remove'; row: CredentialRow };

/** The stored credentials, including those that no host uses. */
export function CredentialsPanel({ logins }: { logins: Logins }): ReactNode {
  const t = useT();
  const [opened, setOpened] = useState<Opened>();
  // A form must learn that the credential has changed since it was opened.
  const now = (row: CredentialRow): CredentialRow => logins.rows.find(({ id }) => id === row.id) ?? row;
  const { shown, search, footer } = useShortList(logins.rows, {
    size: 5,
    search: {
      label: t({ en: 'Search credentials', zh: '搜索凭据' }),
      textOf: ({ name, username, addresses }) => `${name} ${username} ${addresses}`,
    },
  });
  const mayEdit = logins.role === 'administrator';
  const close = (): void => setOpened(undefined);
  const title = t({ en: 'Credentials', zh: '凭据' });
  const add = t({ en: 'Add credential', zh: '添加凭据' });
  const heads = [
    { en: 'Name', zh: '名称' },
    { en: 'Login', zh: '登录用户' },
    { en: 'Authentication', zh: '登录方式' },
    { en: 'Hosts', zh: '主机数' },
    ...(mayEdit ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  const details = (row: CredentialRow): ReactNode => (
    <>
      <CredentialFacts row={row} />
      {mayEdit ? (
        <div className="flex gap-2">
          <Button small onClick={() => setOpened({ form: 'addresses', row })}>
            {t({ en: 'Addresses', zh: '适用地址' })}
          </Button>
          <Button
            small
            kind="danger"
            blocked={row.hosts > 0 && t({ en: 'Hosts use this credential.', zh: '该凭据正被主机使用。' })}
            onClick={() => setOpened({ form: 'remove', row })}
          >
            {t({ en: 'Remove', zh: '删除' })}
          </Button>
        </div>
      ) : null}
    </>
  );
  return (
    <div id="credentials">
      <Panel
        title={title}
        actions={
          <>
            {search}
            {mayEdit ? (
              <Button small onClick={() => setOpened({ form: 'add' })}>
                {add}
              </Button>
            ) : null}
          </>
        }
      >
        {logins.rows.length === 0 ? (
          <p className="px-4 py-3 text-muted">
            {t({
              en: 'No credentials yet. You enter the first one when you add hosts.',
              zh: '还没有凭据。添加主机时即可录入。',
            })}
          </p>
        ) : (
          <Table label={title} heads={heads.map(t)} stack>
            {shown.map((row) => (
              <OpeningRow key={row.id} title={row.name} columns={heads.length} details={details(row)}>
                <Td className="font-mono text-sm">
                  {row.username}
                  {row.workAs ? ` → ${row.workAs}` : null}
                </Td>
                <Td>{t(kindNames[row.kind] ?? { en: row.kind, zh: row.kind })}</Td>
                <Td label={t({ en: 'Hosts', zh: '主机数' })}>{row.hosts}</Td>
                {mayEdit ? (
                  <Td>
                    <Button small onClick={() => setOpened({ form: 'replace', row })}>
                      {t({ en: 'Replace', zh: '更新' })}
                    </Button>
                  </Td>
                ) : null}
              </OpeningRow>
            ))}
          </Table>
        )}
        {footer}
      </Panel>
      {opened?.form === 'add' ? (
        <Dialog open onClose={close} title={add}>
          <CredentialForm done={close} />
        </Dialog>
      ) : null}
      {opened?.form === 'replace' ? (
        <Dialog open onClose={close} title={t({ en: 'Replace credential', zh: '更新凭据' })}>
          <CredentialForm row={now(opened.row)} done={close} />
        </Dialog>
      ) : null}
      {opened?.form === 'addresses' ? (
        <Dialog
          open
          onClose={close}
          title={t({ en: `Addresses of ${opened.row.name}`, zh: `${opened.row.name} 的适用地址` })}
        >
          <CredentialAddresses row={now(opened.row)} done={close} />
        </Dialog>
      ) : null}
      <RemoveDialog
        row={opened?.form === 'remove' ? opened.row : undefined}
        remove={({ id }) => post('deleteCredential', { credentialId: id })}
        onClose={close}
        title={{ en: 'Remove credential', zh: '删除凭据' }}
        success={{ en: 'Credential removed.', zh: '凭据已删除。' }}
      >
        <p>{opened?.row?.name}</p>
      </RemoveDialog>
    </div>
  );
}
