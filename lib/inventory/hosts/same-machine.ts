// Proves that a new SSH address leads to a known host. Cloned machines share a host key, so the key is only the first check.
import 'server-only';
import { closeAfter } from '@/lib/core/async/closing';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';
import { locationOf } from './address-range';
import { keyAt } from './host-key';
import { HostFacts } from './probe/facts-schema';
import { gatherFacts } from './probe/gather';
import { provedAt, targetFor, targetOf, viaOf } from './target';

const LOGIN = { timeoutMs: 15_000 };
const ELSEWHERE = { timeoutMs: 5000 };

const Identity = HostFacts.pick({ machineId: true, hostname: true, addresses: true });
const identityOf = (facts: HostFacts): string => JSON.stringify(Identity.parse(facts));

const notSame = (host: Host, to: Host, { en, zh }: Text): AppError =>
  new AppError('HOST-NOT-SAME', {
    en: `Deck cannot confirm that ${locationOf(to)} is the host ${host.name}. ${en}`,
    zh: `Deck 无法确认 ${locationOf(to)} 就是主机 ${host.name}。${zh}`,
    remedy: {
      en: 'Check the address and port. If they are right, for example after a reinstall, run ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub on the host and enter the SHA256 value in “Verified fingerprint”.',
      zh: '请核对地址和端口。若确认无误（例如主机已重装），请在该主机上执行 ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub，并将 SHA256 值填入“已核实的指纹”。',
      targets: ['field verifiedKey'],
    },
  });

/** Returns undefined if the host does not respond at its stored address. */
const identityNow = (hostId: string): Promise<string | undefined> =>
  targetFor(hostId)
    .then(async (target) => identityOf(await closeAfter(await connectHost(target, ELSEWHERE), gatherFacts)))
    .catch(() => undefined);

async function hasInstallations(conn: HostConnection, hostId: string): Promise<boolean> {
  const rows = await db().installation.findMany({
    where: { hostId, watchedOnly: false, cluster: { deployedAt: { not: null } } },
  });
  if (rows.length === 0) return true;
  const command = rows.map(({ dir }) => shell`[ -e ${dir} ]`).join(' || ');
  return (await conn.exec(command, { ...LOGIN, check: false })).exitCode === 0;
}

/** Returns why the machine behind `conn` is only a clone of the host. */
async function cloneEvidence(conn: HostConnection, host: Host): Promise<Text | undefined> {
  const [facts, atOldAddress] = await Promise.all([gatherFacts(conn), identityNow(host.id)]);
  if (atOldAddress === identityOf(facts)) return undefined;
  if (atOldAddress)
    return {
      en: `It has the same host key, but a different machine still responds at ${locationOf(host)}.`,
      zh: `其主机密钥相同，但 ${locationOf(host)} 上仍有另一台机器在应答。`,
    };
  const before = Identity.safeParse(host.facts).data?.machineId;
  if (before && before !== facts.machineId)
    return {
      en: 'It has the same host key but another machine ID, as a clone would.',
      zh: '其主机密钥相同但 machine-id 不同，可能是克隆的虚拟机。',
    };
  const twins = await db().host.findMany({ where: { hostKey: host.hostKey, id: { not: host.id } } });
  const seen = await Promise.all(twins.map(({ id }) => identityNow(id)));
  const twin = twins[seen.indexOf(identityOf(facts))];
  if (twin)
    return {
      en: `Deck already has that machine as ${twin.name}.`,
      zh: `该机器已在 Deck 中，名称为 ${twin.name}。`,
    };
  if (await hasInstallations(conn, host.id)) return undefined;
  return {
    en: 'It has the same host key, but none of the host’s DolphinDB directories.',
    zh: '其主机密钥相同，但没有该主机的任何 DolphinDB 目录。',
  };
}

/** Returns the key to pin at the new address. `verified` is a fingerprint by which an administrator vouches for the machine. Throws HOST-NOT-SAME and SSH errors. */
export async function proveSameMachine(
  host: Host,
  to: Host,
  verified?: string,
): Promise<Pick<SshTarget, 'hostKey' | 'hostKeyType'>> {
  const hostKey = verified ?? host.hostKey;
  // Without a pinned key, the host gets no secret at any address.
  if (!hostKey) return {};
  const { fingerprint, algorithm } = await keyAt(to, [hostKey]);
  if (fingerprint !== hostKey)
    throw notSame(host, to, {
      en: 'It has another host key, so Deck did not sign in.',
      zh: '其主机密钥不同，因此 Deck 未登录。',
    });
  const key = { hostKey, hostKeyType: algorithm };
  const credential = await db().credential.findUniqueOrThrow({ where: { id: to.credentialId } });
  // Anyone can present a public key. The handshake proves it before the login is sent.
  const conn = await connectHost(targetOf(provedAt({ ...to, ...key, credential }), await viaOf(to)), LOGIN);
  const evidence = await closeAfter(conn, async () => (verified ? undefined : cloneEvidence(conn, host)));
  if (evidence) throw notSame(host, to, evidence);
  return key;
}

/** Returns the clusters' hosts whose pinned key is presented at this address. Sends no secret there. */
export async function hostsWithKeyAt(
  at: Pick<Host, 'address' | 'port' | 'viaId'>,
): Promise<{ id: string; respondsAtStoredAddress: boolean }[]> {
  const hosts = await db().host.findMany({
    where: { hostKey: { not: null }, clusters: { some: { cluster: { deployedAt: { not: null } } } } },
    orderBy: { name: 'asc' },
  });
  const offered = async (where: Parameters<typeof keyAt>[0]): Promise<string | undefined> =>
    (await keyAt(where, [], ELSEWHERE.timeoutMs).catch(() => undefined))?.fingerprint;
  const types = [...new Set(hosts.map(({ hostKeyType }) => hostKeyType))];
  const keys = await Promise.all(types.map((hostKeyType) => offered({ ...at, hostKeyType })));
  return Promise.all(
    hosts
      .filter(({ hostKey }) => keys.includes(hostKey ?? ''))
      .map(async (host) => ({
        id: host.id,
        respondsAtStoredAddress: (await offered(host)) === host.hostKey,
      })),
  );
}
