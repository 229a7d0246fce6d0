import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import type { HostKey } from '@/lib/protocols/ssh/fingerprint';
import { probeHostKey } from '@/lib/protocols/ssh/host-key';
import { viaOf } from './target';

const deadlineMs = 10_000;
const KEY_TYPES = ['ssh-ed25519', 'ecdsa-sha2-nistp256', 'ssh-rsa'];

export interface OfferedKey {
  hostId: string;
  address: string;
  algorithm: string;
  fingerprint: string;
  /** The pinned fingerprint, when there is one and it differs. */
  pinned?: string;
}

/** Fetches the key at an address without logging in. Of the host's keys, it prefers an `expected` one. */
export async function keyAt(
  host: Pick<Host, 'address' | 'port' | 'viaId' | 'hostKeyType'>,
  expected: string[],
  timeoutMs = deadlineMs,
): Promise<HostKey> {
  const via = await viaOf(host);
  const probe = (hostKeyType?: string) =>
    probeHostKey(host.address, host.port, { timeoutMs, via, hostKeyType });
  let key = await probe(host.hostKeyType ?? undefined);
  for (const type of KEY_TYPES.filter((each) => each !== key.algorithm)) {
    if (expected.length === 0 || expected.includes(key.fingerprint)) break;
    const other = await probe(type);
    if (expected.includes(other.fingerprint)) key = other;
  }
  return key;
}

/** Fetches a host's key, so that a user can compare the fingerprint. */
export async function offeredKey(hostId: string, expected: string[] = []): Promise<OfferedKey> {
  const host = await db().host.findUniqueOrThrow({ where: { id: hostId } });
  const key = await keyAt(host, expected);
  const differs = host.hostKey && host.hostKey !== key.fingerprint;
  return {
    hostId,
    address: host.address,
    ...key,
    ...(differs && host.hostKey ? { pinned: host.hostKey } : {}),
  };
}

/** Pins the fingerprint that a user accepted. Throws HOST-KEY-MOVED if the host now presents a different one. */
export async function acceptHostKey(
  input: { hostId: string; fingerprint: string },
  actor: Actor,
): Promise<void> {
  const offered = await offeredKey(input.hostId, [input.fingerprint]);
  if (offered.fingerprint !== input.fingerprint) {
    throw new AppError('HOST-KEY-MOVED', {
      en: `The SSH host key that ${offered.address} now presents is not the key you were asked to accept.`,
      zh: `${offered.address} 当前的 SSH 主机密钥与请您确认的密钥不一致。`,
      seen: offered.fingerprint,
    });
  }
  await db().$transaction(async (tx) => {
    const before = await tx.host.findUniqueOrThrow({ where: { id: input.hostId } });
    await tx.host.update({
      where: { id: input.hostId },
      data: { hostKey: offered.fingerprint, hostKeyType: offered.algorithm },
    });
    const details = { fingerprint: offered.fingerprint, replaced: before.hostKey };
    await writeAudit(tx, actor, {
      action: 'host.accept-key',
      ...about('host', before.id, before.name),
      details,
    });
  });
}
