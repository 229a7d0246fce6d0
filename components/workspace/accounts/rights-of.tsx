'use client';

import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { grantedAs, knownRight } from '@/lib/workspace/accounts/rights';
import { savedRights } from '@/lib/workspace/accounts/saved';
import type { AccountRight, ClusterAccounts } from '@/lib/workspace/accounts/types';
import { AddRight, type AddRightProps } from './add-right';

export function Verdict({ allowed }: { allowed: boolean }) {
  const t = useT();
  return (
    <Badge tone={allowed ? 'running' : 'failed'}>
      {allowed ? t({ en: 'allowed', zh: '允许' }) : t({ en: 'denied', zh: '禁止' })}
    </Badge>
  );
}

function RightLine({ allowed, right, object }: { allowed: boolean; right: string; object: string }) {
  return (
    <span className="wrap-anywhere">
      <Verdict allowed={allowed} /> <span className="font-mono text-xs">{grantedAs(right, object)}</span>
    </span>
  );
}

/** An account's groups or a group's members, cut to one line. */
export function Names({ names }: { names: string[] }): ReactNode {
  return <span className="inline-block max-w-56 truncate align-top">{names.join(', ') || '—'}</span>;
}

export function RightsCount({ rights }: { rights: AccountRight[] }): ReactNode {
  const t = useT();
  if (rights.length === 0)
    return <span className="text-muted">{t({ en: 'none set directly', zh: '未单独授权' })}</span>;
  return t({ en: counted(rights.length, 'permission'), zh: `${rights.length} 项权限` });
}

/** The permissions of an account or group. */
export function RightsList({ rights }: { rights: AccountRight[] }): ReactNode {
  const t = useT();
  if (rights.length === 0)
    return <p className="text-muted">{t({ en: 'No permissions set directly.', zh: '尚未单独授权。' })}</p>;
  return (
    <ul className="flex flex-col gap-1">
      {rights.map(({ right, allowed, objects }) => (
        <li key={`${right} ${allowed}`}>
          <RightLine allowed={allowed} right={right} object={objects.join(', ')} />
        </li>
      ))}
    </ul>
  );
}

interface Props extends Omit<AddRightProps, 'change'> {
  rights: AccountRight[];
  schemas: ClusterAccounts['schemas'];
}

/** Lists the permissions of an account or group, and lets the user revoke or grant them. */
export function ChangeRights({ rights, schemas, ...props }: Props) {
  const { clusterId, name } = props;
  const t = useT();
  // Both controls act on the list as it is shown. They share the save, so that each knows what the other has changed.
  const change = useSave('changeAccountRight', savedRights({ rights }));
  const { run, busy, error } = useAction(change, { success: { en: 'Done.', zh: '已撤销。' } });
  const lines = rights.flatMap(({ right, allowed, objects }) =>
    (objects.length > 0 ? objects : ['']).map((object) => ({ right, allowed, object })),
  );
  return (
    <div className="flex flex-col gap-4">
      {lines.length === 0 ? (
        <p className="text-muted">{t({ en: 'No permissions set directly.', zh: '尚未单独授权。' })}</p>
      ) : (
        <ul className="max-h-60 divide-y divide-line overflow-y-auto">
          {lines.map((line) => {
            const right = knownRight(line.right);
            const schema = schemas?.find(({ database }) => database === line.object);
            const what = grantedAs(line.right, line.object);
            return (
              <li key={`${what} ${line.allowed}`} className="flex items-center justify-between gap-2 py-1">
                <span>
                  <RightLine {...line} />
                  {schema ? (
                    <span className="text-sm text-muted">
                      {t({
                        en: ` (schema ${schema.catalog}.${schema.schema})`,
                        zh: `（schema ${schema.catalog}.${schema.schema}）`,
                      })}
                    </span>
                  ) : null}
                </span>
                {right ? (
                  <Button
                    small
                    busy={busy}
                    aria-label={t({ en: `Revoke ${what}`, zh: `撤销 ${what}` })}
                    onClick={() => run({ clusterId, name, how: 'revoke', right, object: line.object || '*' })}
                  >
                    {t({ en: 'Revoke', zh: '撤销' })}
                  </Button>
                ) : null}
              </li>
            );
          })}
        </ul>
      )}
      <ErrorNotice error={error} />
      <AddRight {...props} change={change} />
    </div>
  );
}
