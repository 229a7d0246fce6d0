import { type RoleName, roleNames } from '@/lib/core/access/roles';
import type { Text } from '@/lib/core/text';

export const deckRoles = { ...roleNames, none: { en: 'Selected clusters only', zh: '仅限指定集群' } };

/** What an administrator sets for a user, as a conflict and the audit log show it. */
export interface SavedUser {
  role: Text;
  clusters: Text[];
  disabled: boolean;
}

/** What `savedUser` needs of a user's row. */
export const withGrants = {
  grants: { include: { cluster: { select: { name: true } } }, orderBy: { cluster: { name: 'asc' } } },
} as const;

interface Stored {
  role: string;
  disabledAt: Date | null;
  grants: { role: string; cluster: { name: string } }[];
}

export const savedUser = ({ role, disabledAt, grants }: Stored): SavedUser => ({
  role: deckRoles[role as RoleName],
  clusters: grants.map(({ role, cluster: { name } }) => {
    const { en, zh } = deckRoles[role as RoleName];
    return { en: `${name}: ${en}`, zh: `${name}：${zh}` };
  }),
  disabled: disabledAt !== null,
});
