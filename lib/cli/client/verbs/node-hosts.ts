// The hosts that a command puts nodes on.

import { hostAddress } from '@/lib/api/names/select';
import type { Cluster } from '@/lib/api/requests/clusters';
import type { Scaling } from '@/lib/api/requests/scaling';
import { isAppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { type Claims, noClaims } from '@/lib/core/topology/claims';
import type { HostSpec } from '@/lib/core/topology/spec';
import { targetsOf } from '@/lib/operations/scaling/node-addresses';
import { requireCapability } from '@/lib/state/refusals/layout';
import { hostKeyFlags, loginFlags } from '../../commands/clusters';
import { UsageError } from '../../usage-error';
import type { Context } from '../context';
import { ensureHosts } from '../ensure-hosts';
import { EXIT, failure } from '../failure';
import { readSecret } from '../secret-source';
import { hostsIn, LOGIN_FLAGS } from '../take-over-flags';
import { givenLogin, sharedLogin } from './joining-login';

export type Room = Scaling & { claims: Claims };

/** Reads what new nodes could use. Refuses a standalone server before any host is added for it. */
export async function roomOf({ id }: Cluster, { api }: Context): Promise<Room> {
  const found = await api.get<Scaling>(`/clusters/${id}/scaling`);
  try {
    requireCapability(found.spec, 'scaling');
  } catch (error) {
    throw isAppError(error) ? failure(error, EXIT.rejected) : error;
  }
  return { ...found, claims: { ...noClaims, ...found.claims } };
}

/** Returns the address that nodes have on a host, which is given by any of its names or addresses. */
export function addressOf(word: string, { hosts }: Room): string | undefined {
  try {
    return hostAddress(hosts, word);
  } catch (error) {
    throw isAppError(error) ? failure(error, EXIT.usage) : error;
  }
}

function unknownHost(word: string, { hosts }: Room): UsageError {
  const known = hosts
    .map(({ name, address }) => (name === address ? name : `${name} (${address})`))
    .join(', ');
  return new UsageError({
    en: `Deck has no host ${show(word)}. Its hosts: ${known}. To add a host, give its address with --ssh-user USER and --ssh-key FILE or --ssh-password-file FILE, or with --credential NAME`,
    zh: `Deck 中没有主机 ${show(word)}。现有主机：${known}。如需添加主机，请给出其地址，并加上 --ssh-user USER 和 --ssh-key FILE（或 --ssh-password-file FILE），或加上 --credential NAME`,
  });
}

/** Adds new hosts to Deck, signs in and returns their ids by word. Without an SSH flag, and in the cluster, hosts keep their logins. */
async function connect(words: string[], room: Room, context: Context): Promise<Map<string, string>> {
  const { flags } = context;
  const hasFlag = [...loginFlags, ...hostKeyFlags].some((flag) => flags[flag]);
  const joining = [...new Set(words)].filter((word) => {
    const found = addressOf(word, room);
    // A word without a dot or colon is more likely a mistyped name than a new address.
    if (!hasFlag) return !found && /[.:]/.test(word);
    return !room.spec.hosts.some(({ address }) => address === found);
  });
  if (joining.length === 0) return new Map();
  const given = await givenLogin(room, context);
  const unknown = joining.filter((word) => !addressOf(word, room));
  const shared = given || unknown.length === 0 ? undefined : await sharedLogin(room, context);
  if (!hasFlag && !shared) return new Map();
  const wanted = joining.flatMap((word) =>
    hostsIn(word, flags).map((host) => ({
      ...host,
      login: unknown.includes(word) ? (given ?? shared) : given,
    })),
  );
  const hosts = await ensureHosts(wanted, { dryRun: flags['dry-run'], loginHint: LOGIN_FLAGS }, context);
  if (hosts.includes(undefined))
    throw new UsageError({
      en: 'a dry run adds no hosts, so Deck cannot review this change. Leave out --dry-run. Deck then adds the hosts, and shows its review before it changes the cluster',
      zh: '试运行不会添加主机，因此 Deck 无法检查此变更。请去掉 --dry-run，Deck 会先添加主机，并在变更集群前显示检查结果',
    });
  // Deck may store an address in another spelling. A word that stands for several hosts selects none.
  return new Map(
    hosts.length === joining.length ? joining.map((word, at) => [word, hosts[at]?.id ?? word]) : [],
  );
}

interface Chosen {
  room: Room;
  /** One for each word. */
  hosts: HostSpec[];
  /** Those that are not in the cluster yet. */
  joining: HostSpec[];
}

/** Finds the named hosts, and gives those that join their names in the cluster. */
export async function chooseHosts(
  cluster: Cluster,
  words: string[],
  before: Room,
  context: Context,
): Promise<Chosen> {
  const ids = await connect(words, before, context);
  const room = ids.size ? await roomOf(cluster, context) : before;
  const addresses = words.map((word) => addressOf(ids.get(word) ?? word, room));
  const targets = targetsOf(
    room,
    { hosts: [] },
    addresses.flatMap((address) => address ?? []),
  );
  const hosts = words.map((word, at) => {
    const host = targets.find(({ address }) => address === addresses[at]);
    if (!host) throw unknownHost(word, room);
    return host;
  });
  const joining = targets.filter((host) => !room.spec.hosts.some(({ address }) => address === host.address));
  return { room, hosts, joining };
}

/** Only an administrator may send Deck's stored password to a new host without knowing it. */
export async function passwordIn({ flags }: Context): Promise<string | undefined> {
  const file = flags['password-file'];
  return file && readSecret({ file }, '--password-file');
}
