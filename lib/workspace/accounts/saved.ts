// The values that saves replace. The server lists them in no fixed order. Pure.
import type { ServerAccount, ServerGroup } from '@/lib/protocols/dolphindb/accounts';
import { grantedAs } from './rights';

export const savedMembers = ({ members }: Pick<ServerGroup, 'members'>) => ({ members: [...members].sort() });

/** The permissions of an account or group, with one line for each object. */
export function savedRights({ rights }: Pick<ServerGroup, 'rights'>): Record<'allowed' | 'denied', string[]> {
  const lines = (isAllowed: boolean): string[] =>
    rights
      .filter(({ allowed }) => allowed === isAllowed)
      .flatMap(({ right, objects }) =>
        (objects.length > 0 ? objects : ['']).map((each) => grantedAs(right, each)),
      )
      .sort();
  return { allowed: lines(true), denied: lines(false) };
}

export const savedLimits = ({ limits }: Pick<ServerAccount, 'limits'>) => limits;
