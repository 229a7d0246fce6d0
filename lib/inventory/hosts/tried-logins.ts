// What the hosts' last checks say about a credential, so that a mistyped one is neither proposed nor left behind.
import 'server-only';
import type { RoleName } from '@/lib/core/access/roles';
import { groupBy } from '@/lib/core/group-by';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Credential, Host } from '@/lib/platform/db/generated/client';
import { locationOf, outside } from './address-range';
import { credentialChoices, mayAllowAddress } from './allowed-addresses';
import type { CredentialChoice, CredentialInput } from './credential-schemas';
import { createCredential, deleteCredential, equalCredential } from './credentials';
import { listHosts } from './queries';
import type { HostRow } from './schemas';
import { hasWrongLogin } from './summary';

type Checked = Pick<Host, 'factsAt' | 'lastError'> & Partial<Pick<Host, 'facts'>>;
export type WithHosts = Credential & { hosts: Host[] };

const rejects = (host: Checked): boolean => hasWrongLogin(host as Parameters<typeof hasWrongLogin>[0]);
const accepts = (host: Checked): boolean => host.factsAt !== null && !rejects(host);

/** Like `credentialChoices`, with how each has fared on its hosts. */
export async function triedChoices(person: Pick<Actor, 'userId' | 'role'>): Promise<CredentialChoice[]> {
  const [choices, hosts] = await Promise.all([
    credentialChoices(person),
    db().host.findMany({ select: { credentialId: true, factsAt: true, lastError: true } }),
  ]);
  const byCredential = groupBy(hosts, ({ credentialId }) => credentialId);
  return choices.map((choice) => {
    const own = byCredential.get(choice.id) ?? [];
    return {
      ...choice,
      tried: { accepted: own.filter(accepts).length, rejected: own.filter(rejects).length },
    };
  });
}

/** What a form that adds hosts must know. */
export interface Inventory {
  initial: HostRow[];
  /** Whether the user may configure jump hosts. */
  mayRoute: boolean;
  credentials: CredentialChoice[];
}

/** Returns all hosts, and the credentials that this operator of Deck may give to new ones. */
export async function inventoryFor({ id, role }: { id: string; role: RoleName }): Promise<Inventory> {
  const [initial, credentials] = await Promise.all([listHosts(), triedChoices({ userId: id, role })]);
  return { initial, credentials, mayRoute: role === 'administrator' };
}

/** Returns the id of a stored credential that equals this one, and stores it if there is none. */
export const enterCredential = async (input: CredentialInput, actor: Actor): Promise<string> =>
  (await equalCredential(input, actor)) ?? createCredential(input, actor);

/** Returns the credentials of these hosts that work on no host. That of a deployed cluster has worked, so it never counts. */
export async function unprovenCredentials(hostIds: string[]): Promise<WithHosts[]> {
  const isDeployed = { clusters: { some: { cluster: { deployedAt: { not: null } } } } };
  const rows = await db().credential.findMany({
    where: { hosts: { some: { id: { in: hostIds } }, none: isDeployed } },
    include: { hosts: true },
  });
  return rows.filter(({ hosts }) => !hosts.some(accepts));
}

/** Returns whether a credential was typed just for its hosts, not named and allowed for other addresses too. */
export function isTypedForHosts({ name, username, addresses, hosts }: WithHosts): boolean {
  const isUnnamed = name.replace(/ \d+$/, '') === username.slice(0, 50);
  const listed = addresses.split(',').map((each) => each.trim());
  return isUnnamed || outside(hosts.map(locationOf).join(', '), listed).length === 0;
}

/** Runs a change to these hosts, then deletes each rejected credential that it has left without a host. */
export async function droppingRejected<T>(
  hostIds: string[],
  actor: Actor,
  change: () => Promise<T>,
): Promise<T> {
  // A script keeps the ids of its credentials, and deletes them itself.
  if (actor.token) return change();
  const rejected = (await unprovenCredentials(hostIds)).filter(
    (each) => each.hosts.some(rejects) && isTypedForHosts(each) && mayAllowAddress(each, actor),
  );
  const result = await change();
  for (const { id } of rejected)
    if (await db().credential.count({ where: { id, hosts: { none: {} } } }))
      await deleteCredential(id, actor);
  return result;
}
