import { covers } from './access-changes';
import type { Permission } from './presets';
import { grantedAs } from './rights';
import type { ClusterAccounts } from './types';

type Subject = Parameters<typeof covers>[0];

/** Returns the grants of an account, its groups or a group that still give all or a part of these permissions. Pure. */
export function stillGranted(
  name: string,
  permissions: Permission[],
  { accounts, groups, schemas = [] }: Pick<ClusterAccounts, 'accounts' | 'groups' | 'schemas'>,
): { from: string; permission: string }[] {
  const joined = accounts.find((account) => account.name === name)?.groups ?? [];
  const entries = [...accounts, ...groups]
    .filter((holder) => holder.name === name || joined.includes(holder.name))
    .flatMap(({ name: from, rights }) =>
      rights.flatMap(({ right, allowed, objects }) =>
        (objects.length > 0 ? objects : ['']).map((object) => ({
          from,
          allowed,
          permission: grantedAs(right, object),
          subject: { account: name, right, object: object || '*' },
        })),
      ),
    );
  const asked = permissions.map(({ right, object }) => ({ account: name, right, object: object || '*' }));
  const isDenied = (subject: Subject): boolean =>
    entries.some((entry) => !entry.allowed && covers(entry.subject, subject, schemas));
  const overlaps = (a: Subject, b: Subject): boolean =>
    covers(a, b, schemas, true) || covers(b, a, schemas, true);
  return entries
    .filter(({ allowed, subject }) => allowed && !isDenied(subject))
    .filter(({ subject }) => asked.some((each) => overlaps(subject, each) && !isDenied(each)))
    .map(({ from, permission }) => ({ from, permission }));
}
