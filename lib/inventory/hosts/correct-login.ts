// Corrects the login and address of hosts that have no deployed cluster yet, such as after a typing error.
import 'server-only';
import { atField } from '@/lib/core/input/at-field';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { type Host, Prisma } from '@/lib/platform/db/generated/client';
import { requireFreeNodeAddress } from './add-hosts';
import { type Endpoint, locationOf, requireAddress } from './address-range';
import { chooseCredential, mayAllowAddress } from './allowed-addresses';
import { requireNoBackupCopies, requireNothingAside } from './backup-uses';
import { assignCredential, freeHosts } from './change-login';
import { checkHosts } from './check-hosts';
import { hostPool } from './connections';
import type { CredentialInput } from './credential-schemas';
import { createCredential, equalCredential, ownerOf, updateCredential } from './credentials';
import { forNodes, isThroughSsh } from './node-address';
import { forgetRoutes } from './node-ports';
import { settingsOf } from './queries';
import { requireAdministrator } from './route';
import type { CorrectLoginInput } from './schemas';
import { nameAfterMove, requireMovable } from './ssh-address';
import { droppingRejected, isTypedForHosts, unprovenCredentials } from './tried-logins';

/** Lets the drafts of a host follow its nodes' address, within the transaction that changes it. */
export type FollowAddress = (tx: Tx, hostId: string, from: string, to: string) => Promise<void>;

/** Another machine may answer at the new address, so nothing that Deck knew of the old one holds. */
const UNKNOWN = {
  hostKey: null,
  hostKeyType: null,
  facts: Prisma.DbNull,
  findings: Prisma.DbNull,
  factsAt: null,
  lastError: Prisma.DbNull,
};

/** Allows the credential at the host's new address instead of the mistyped one. */
async function moveCredential(tx: Tx, host: Host, to: Endpoint, actor: Actor): Promise<void> {
  const credential = await tx.credential.findUniqueOrThrow({ where: { id: host.credentialId } });
  if (mayAllowAddress(credential, actor)) {
    const addresses = credential.addresses.split(', ').filter((each) => each !== locationOf(host));
    await tx.credential.update({ where: { id: credential.id }, data: { addresses: addresses.join(', ') } });
  }
  await chooseCredential(tx, credential.id, [to], actor);
}

/** Returns whether anything changed. */
async function readdress(
  host: Host,
  { addresses, port = host.port, nodeAddress: typed }: CorrectLoginInput,
  actor: Actor,
  follow: FollowAddress,
): Promise<boolean> {
  const to = {
    address: atField(`addresses.${host.id}`, () => requireAddress(addresses?.[host.id] ?? host.address)),
    port,
  };
  const nodes = atField('nodeAddress', () => requireAddress((typed ?? host.nodeAddress) || to.address));
  const nodeAddress = nodes === to.address ? null : nodes;
  const from = forNodes(host).address;
  const moves = locationOf(to) !== locationOf(host);
  if (!moves && nodes === from) return false;
  await db().$transaction(async (tx) => {
    const isJumpHost = (await tx.host.count({ where: { viaId: host.id } })) > 0;
    if (
      isJumpHost ||
      host.viaId ||
      isThroughSsh({ ...host, ...to, nodeAddress }) ||
      host.nodePorts !== 'direct'
    )
      requireAdministrator(actor);
    await requireMovable(tx, host, to);
    await requireNothingAside(tx, host);
    if (nodes !== from) await atField('nodeAddress', () => requireFreeNodeAddress(tx, host.id, nodes));
    if (moves) await requireNoBackupCopies(tx, host);
    if (moves) await moveCredential(tx, host, to, actor);
    const name = await nameAfterMove(tx, host, host.name, to);
    const before = await settingsOf(tx, host.id);
    await tx.host.update({
      where: { id: host.id },
      data: { ...to, name, nodeAddress, ...(moves && UNKNOWN) },
    });
    if (nodes !== from) await follow(tx, host.id, from, nodes);
    const change = { before, after: await settingsOf(tx, host.id) };
    await writeAudit(tx, actor, { action: 'host.update', ...about('host', host.id, name), change });
    hostPool().renew([host]);
  });
  forgetRoutes();
  return true;
}

async function applyLogin(ids: string[], login: CredentialInput | string, actor: Actor): Promise<void> {
  if (typeof login === 'string') return assignCredential(ids, login, actor);
  // Another user's credential also serves that user's hosts, which must not get this secret.
  const mistyped = (await unprovenCredentials(ids)).filter(
    (each) => each.ownerId === ownerOf(actor) && (each.username === login.username || isTypedForHosts(each)),
  );
  const equal = await equalCredential(login, actor);
  let id = equal;
  const [first] = mistyped;
  if (!id && first) {
    const keepsName = login.username === first.username;
    await updateCredential(first.id, { ...(keepsName && { name: first.name }), ...login }, actor);
    id = first.id;
  }
  id ??= await createCredential(login, actor);
  const affected = new Set([...ids, ...mistyped.flatMap(({ hosts }) => hosts.map((host) => host.id))]);
  const moving = (await freeHosts([...affected])).filter(({ credentialId }) => equal || credentialId !== id);
  await assignCredential(
    moving.map((host) => host.id),
    id,
    actor,
  );
}

/**
 * Gives hosts another address or login, and checks them. A credential that works on no host is corrected for all its
 * hosts, or gives way to an equal one. Throws HOST-IN-USE for a host of a deployed cluster, and like `chooseCredential`.
 */
export async function correctLogin(
  input: CorrectLoginInput,
  actor: Actor,
  follow: FollowAddress = async () => {},
): Promise<void> {
  const { ids, login } = input;
  await droppingRejected(ids, actor, async () => {
    const changed: string[] = [];
    // First, so that a new login is never sent to the mistyped address.
    for (const host of await freeHosts(ids))
      if (await readdress(host, input, actor, follow)) changed.push(host.id);
    if (login) await applyLogin(ids, login, actor);
    await checkHosts((await freeHosts(changed)).flatMap(({ id, hostKey }) => (hostKey ? id : [])));
  });
}
