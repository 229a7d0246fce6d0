'use client';

import { useId, useRef } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { type Fields, useFields } from '@/components/form/use-fields';
import { useRequest } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { SelectField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type RightName, rights, type Scope } from '@/lib/workspace/accounts/rights';
import { objectWords, type RightChange, type Verified } from '@/lib/workspace/accounts/types';

const orAll: Text = { en: 'Enter * for all.', zh: '* 表示全部。' };

const scopes: Record<Scope, { group: Text; example?: string; help?: Text }> = {
  table: { group: { en: 'On a table', zh: '数据表' }, example: 'dfs://database/table' },
  database: { group: { en: 'On a database', zh: '数据库' }, example: 'dfs://database' },
  prefix: { group: { en: 'On databases with a prefix', zh: '指定前缀的数据库' }, example: 'dfs://prefix*' },
  catalog: { group: { en: 'On a catalog', zh: 'Catalog' } },
  schema: {
    group: { en: 'On a schema', zh: 'Schema' },
    example: 'catalog.schema',
    help: {
      en: 'DolphinDB lists this as a permission on the schema’s database.',
      zh: 'DolphinDB 会将其列为该 schema 对应数据库的权限。',
    },
  },
  view: { group: { en: 'On a function view', zh: '函数视图' } },
  computeGroup: {
    group: { en: 'On a compute group', zh: '计算组' },
    help: { en: 'Choose one group at a time.', zh: '每次选择一个计算组。' },
  },
  cluster: { group: { en: 'On the whole cluster', zh: '整个集群' } },
};

/** Returns the objects that permissions can apply to, once they have loaded. */
export function useObjects(clusterId: string) {
  return useRequest('getAccountObjects', { clusterId }, { retry: 0 }).data;
}

type Values = Pick<RightChange, 'right' | 'object'>;

function ObjectField(props: { clusterId: string; scope: Exclude<Scope, 'cluster'>; form: Fields<Values> }) {
  const { clusterId, scope, form } = props;
  const list = useId();
  const objects = useObjects(clusterId);
  const found = scope === 'prefix' ? undefined : objects?.[scope];
  const none = found?.names.length === 0 && { en: 'The cluster has none yet.', zh: '集群中还没有此类对象。' };
  return (
    <>
      <TextField
        {...form.field('object')}
        label={scope === 'prefix' ? { en: 'Database prefix', zh: '数据库前缀' } : objectWords[scope]}
        mono
        required
        autoComplete="off"
        list={list}
        placeholder={scopes[scope].example ?? found?.names[0]}
        help={found?.unread ?? (none || scopes[scope].help || orAll)}
      />
      <datalist id={list}>
        {found?.names.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </>
  );
}

export interface AddRightProps {
  clusterId: string;
  name: string;
  /** The permissions that the server has. */
  offered: RightName[];
  change: Action<RightChange, Verified>;
}

const unverified: Text = {
  en: 'Done. DolphinDB does not list this permission, so Deck could not verify it.',
  zh: '已设置。DolphinDB 不会列出该权限，Deck 无法核实。',
};

/** Form for granting or denying a permission. */
export function AddRight({ clusterId, name, offered, change }: AddRightProps) {
  const t = useT();
  const toast = useToast();
  const form = useFields<Values>({ right: 'TABLE_READ', object: '' });
  const { right, object } = form.values;
  const { run, busy, error } = useAction(change, {
    done: ({ verified }) => toast('ok', t(verified ? { en: 'Done.', zh: '已设置。' } : unverified)),
  });
  const { scope } = rights[right];
  // After a conflict the form is submitted again without a click, which must not turn a denial into a grant.
  const how = useRef<RightChange['how']>('grant');
  const button = (chosen: RightChange['how'], label: Text) => (
    <Button
      type="submit"
      kind={chosen === 'grant' ? 'primary' : 'plain'}
      busy={busy}
      onClick={() => {
        how.current = chosen;
      }}
    >
      {t(label)}
    </Button>
  );
  // It has no line in the list from which to revoke it.
  const isUnlisted = right === 'CATALOG_MANAGE';
  return (
    <Form form={form} onSubmit={() => run({ clusterId, name, how: how.current, ...form.checked() })}>
      <SelectField
        {...form.field('right')}
        label={{ en: 'Permission', zh: '权限' }}
        onChange={(e) => {
          const next = e.target.value as RightName;
          form.set({ right: next, object: rights[next].scope === scope ? object : '' });
        }}
      >
        {Object.entries(scopes).map(([kind, { group }]) => {
          const names = offered.filter((each) => rights[each].scope === kind);
          return names.length === 0 ? null : (
            <optgroup key={kind} label={t(group)}>
              {names.map((each) => (
                <option key={each} value={each}>
                  {t(rights[each].text)} · {each}
                </option>
              ))}
            </optgroup>
          );
        })}
      </SelectField>
      {scope === 'cluster' ? null : <ObjectField clusterId={clusterId} scope={scope} form={form} />}
      <ErrorNotice error={error} />
      <div className="flex gap-2">
        {button('grant', { en: 'Allow', zh: '允许' })}
        {button('deny', { en: 'Deny', zh: '禁止' })}
        {isUnlisted ? button('revoke', { en: 'Revoke', zh: '撤销' }) : null}
      </div>
      <p className="text-sm text-muted">
        {isUnlisted
          ? t({
              en: 'DolphinDB may not list this permission, so you can also revoke it here.',
              zh: 'DolphinDB 可能不会列出该权限，因此也可以在此撤销。',
            })
          : t({
              en: 'If you deny a permission, the denial applies even when one of the account’s groups allows that permission.',
              zh: '即使所属用户组允许，被禁止的权限仍然无效。',
            })}
      </p>
    </Form>
  );
}
