import 'server-only';
import { changeTracker, db } from './client';
import type { Credential, Host } from './generated/client';

export type LoginHost = Pick<Host, 'address' | 'port' | 'viaId' | 'hostKey' | 'hostKeyType'>;
export type LoginCredential = Omit<Credential, 'kind' | 'ownerId' | 'createdAt' | 'updatedAt'>;
type WithUser = LoginHost & { dedicatedUser: string | null };

/** Returns a host with its credential and the user in the setting `userKey`. Every use of SSH asks, and Prisma would send three statements. */
export async function hostWithCredential(
  hostId: string,
  userKey: string,
): Promise<(WithUser & { credential: LoginCredential }) | undefined> {
  const reads = { Host: { where: { id: hostId } }, Credential: {}, Setting: { where: { key: userKey } } };
  const [row] = await changeTracker().readAs(
    reads,
    () => db().$queryRaw<(WithUser & LoginCredential)[]>`
    SELECT h.address, h.port, h."viaId", h."hostKey", h."hostKeyType", s.value ->> 'user' AS "dedicatedUser",
      c.id, c.name, c.username, c.sudo, c."workAs", c.addresses,
      c."passwordSealed", c."privateKeySealed", c."passphraseSealed", c."sudoPasswordSealed"
    FROM "Host" h JOIN "Credential" c ON c.id = h."credentialId" LEFT JOIN "Setting" s ON s.key = ${userKey}
    WHERE h.id = ${hostId}`,
  );
  if (!row) return undefined;
  const { address, port, viaId, hostKey, hostKeyType, dedicatedUser, ...credential } = row;
  return { address, port, viaId, hostKey, hostKeyType, dedicatedUser, credential };
}
