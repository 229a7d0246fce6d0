import type { ServerAccount, ServerGroup } from '@/lib/dolphindb/accounts';
import type { AccountRight } from './types';

/** What can be done with the rows of a table. */
export const deeds = ['READ', 'INSERT', 'UPDATE', 'DELETE'] as const;
type Deed = (typeof deeds)[number];

function concerns({ right, objects }: AccountRight, deed: Deed, table: string): boolean {
  const [, scope, what] = /^(ACCESS|TABLE|DB)_([A-Z]+)$/.exec(right) ?? [];
  if (what !== deed && !(what === 'WRITE' && deed !== 'READ')) return false;
  const path = scope === 'DB' ? table.slice(0, table.lastIndexOf('/')) : table;
  return objects.length === 0 || objects.includes('*') || objects.includes(path);
}

/** Gives the right of an account or of its groups that decides a deed on `dfs://database/table`: a denial before a grant; nothing where there is neither. */
export function tableAccess(
  account: ServerAccount,
  groups: ServerGroup[],
  deed: Deed,
  table: string,
): { allowed: boolean; from: string } | undefined {
  const holders = [account, ...groups.filter(({ name }) => account.groups.includes(name))];
  const found = holders.flatMap(({ name, rights }) =>
    rights.filter((right) => concerns(right, deed, table)).map(({ allowed }) => ({ allowed, from: name })),
  );
  return found.find(({ allowed }) => !allowed) ?? found[0];
}
