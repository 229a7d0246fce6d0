import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { atField } from '@/lib/core/input/at-field';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Credential } from '@/lib/platform/db/generated/client';
import { addressList, locationOf, outside, withAddresses, withoutAddress } from './address-range';
import { type CredentialChoice, SaveAddressesInput } from './credential-schemas';

type NodeLocation = { address: string; port: number };
type Owned = Pick<Credential, 'ownerId'>;
type Person = Pick<Actor, 'userId' | 'role'>;

const isOwn = ({ ownerId }: Owned, { userId }: Person) => ownerId !== null && ownerId === userId;

/** Administrators may allow addresses for any credential, other users only for their own. */
export const mayAllowAddress = (credential: Owned, person: Person) =>
  person.role === 'administrator' || isOwn(credential, person);

const mayChoose = (credential: Owned, person: Person) =>
  credential.ownerId === null || mayAllowAddress(credential, person);

/** Throws CREDENTIAL-ADDRESS when a credential's secrets may not be sent to one of these hosts. */
export function requireAllowedAddress(
  credential: Pick<Credential, 'name' | 'addresses'>,
  hosts: NodeLocation[],
): void {
  const locations = outside(credential.addresses, hosts.map(locationOf));
  if (locations.length === 0) return;
  throw new AppError('CREDENTIAL-ADDRESS', {
    en: `The credential ${credential.name} cannot be used for ${locations.join(', ')}. Each credential has a list of allowed addresses and cannot be used for any other address.`,
    zh: `凭据 ${credential.name} 不能用于 ${locations.join('、')}：不在该凭据“允许的地址”中。`,
    remedy: {
      en: 'Ask an administrator to add the host’s address to the credential’s allowed addresses in Hosts → Credentials, or enter a new credential of your own.',
      zh: '请联系管理员在“主机 → 凭据”中将主机地址加入此凭据的“允许的地址”，或自行录入新凭据。',
      targets: ['page credentials'],
    },
  });
}

/**
 * Selects a credential for these hosts and returns its name. If the user is permitted to, adds the hosts to its
 * allowed addresses and writes an audit row. Throws CREDENTIAL-ADDRESS and CREDENTIAL-PRIVATE.
 */
export async function chooseCredential(
  tx: Tx,
  credentialId: string,
  hosts: NodeLocation[],
  actor: Actor,
): Promise<string> {
  const credential = await tx.credential.findUniqueOrThrow({ where: { id: credentialId } });
  const { name } = credential;
  if (!mayChoose(credential, actor)) {
    throw new AppError('CREDENTIAL-PRIVATE', {
      en: `You cannot use the credential ${name}, because it belongs to another operator.`,
      zh: `凭据 ${name} 属于其他操作员，您无法使用。`,
    });
  }
  if (!mayAllowAddress(credential, actor)) requireAllowedAddress(credential, hosts);
  const added = outside(credential.addresses, hosts.map(locationOf));
  if (added.length > 0)
    await storeAddresses(tx, credential, withAddresses(credential.addresses, added), actor);
  return name;
}

/**
 * Takes a host's former address off its credential's allowed addresses, because another machine may get it. It stays
 * if this user could not allow it again.
 */
export async function releaseAddress(
  tx: Tx,
  host: NodeLocation & { credentialId: string },
  actor: Actor,
): Promise<void> {
  const credential = await tx.credential.findUniqueOrThrow({ where: { id: host.credentialId } });
  const addresses = withoutAddress(credential.addresses, locationOf(host));
  if (addresses === credential.addresses || !mayAllowAddress(credential, actor)) return;
  await storeAddresses(tx, credential, addresses, actor);
}

async function storeAddresses(
  tx: Tx,
  credential: Credential,
  addresses: string,
  actor: Actor,
): Promise<void> {
  const { id, name } = credential;
  await tx.credential.update({ where: { id }, data: { addresses } });
  const change = { before: { addresses: credential.addresses }, after: { addresses } };
  await writeAudit(tx, actor, { action: 'credential.tie', ...about('credential', id, name), change });
}

/** Saves a credential's allowed addresses (administrators only). Throws HOST-ADDRESS, and CREDENTIAL-IN-USE if a host that uses it would be excluded. */
export async function saveAddresses(raw: SaveAddressesInput, actor: Actor): Promise<void> {
  const input = SaveAddressesInput.parse(raw);
  const addresses = atField('addresses', () => addressList(input.addresses));
  await db().$transaction(async (tx) => {
    const credential = await tx.credential.findUniqueOrThrow({
      where: { id: input.id },
      include: { hosts: { orderBy: { createdAt: 'asc' } } },
    });
    const excluded = outside(addresses, credential.hosts.map(locationOf));
    if (excluded.length > 0) {
      throw new AppError('CREDENTIAL-IN-USE', {
        en: `Hosts still use this credential: ${excluded.join(', ')}.`,
        zh: `仍有主机在使用此凭据：${excluded.join('、')}。`,
        remedy: {
          en: 'Keep these hosts in the credential’s list of allowed addresses, or switch the hosts to another credential first.',
          zh: '请在“允许的地址”中保留这些主机，或先为它们更换凭据。',
        },
      });
    }
    await storeAddresses(tx, credential, addresses, actor);
  });
}

/** Returns the credentials that this user may choose for hosts, plus a host's current one, without secrets. */
export async function credentialChoices(person: Person, present?: string): Promise<CredentialChoice[]> {
  const rows = await db().credential.findMany({ orderBy: { name: 'asc' } });
  return rows
    .filter((row) => row.id === present || mayChoose(row, person))
    .map((row) => ({
      id: row.id,
      name: row.name,
      addresses: row.addresses,
      anywhere: mayAllowAddress(row, person),
    }));
}
