import 'server-only';
import { lookup } from 'node:dns/promises';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { shell } from '@/lib/core/commands/quote';
import type { ConfigDocument } from '@/lib/core/config/document';
import { sitesIn } from '@/lib/core/config/readdress';
import { AppError } from '@/lib/core/errors/errors';
import { unresolvedByDeck } from '@/lib/core/errors/name-lookup';
import { type CannotTell, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { isIp, isLoopback } from '@/lib/core/lint/addresses';
import { addressProblem } from '@/lib/core/topology/address';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import type { Host } from '@/lib/platform/db/generated/client';
import { allMembers, type FoundCluster, type Member, type SeenHost } from '../take-over/clusters';
import type { Seen } from '../take-over/discover';
import { ownerOf } from '../take-over/owner';

const LOOKUP_MS = 5000;

/** Resolves a name on the machine that will connect to it. */
async function resolved(row: Host, name: string): Promise<string[] | CannotTell> {
  if (isIp(name)) return [name];
  if (row.nodePorts === 'direct') {
    const found = untilAborted(
      lookup(name, { all: true }),
      AbortSignal.timeout(LOOKUP_MS),
      () => new Error('timed out'),
    );
    const { en, zh } = unresolvedByDeck(name);
    return found.then(
      (all) => all.map(({ address }) => address),
      (error: Error) => ({ because: { en, zh }, seen: error.message }),
    );
  }
  const { stdout, timedOut } = await withHost(row.id, (conn) =>
    conn.exec(shell`getent ahosts ${name}`, { timeoutMs: LOOKUP_MS, check: false, partial: true }),
  );
  return (
    stdout.match(/^\S+/gm) ?? {
      because: {
        en: `Host ${row.name} cannot resolve the name ${name}.`,
        zh: `主机 ${row.name} 无法解析主机名 ${name}。`,
      },
      seen: timedOut ? 'name lookup timed out' : 'name not found',
    }
  );
}

/** Returns whether an address or name belongs to this host. */
export async function leadsTo(
  row: Host,
  { addresses = [] }: Pick<SeenHost, 'addresses'>,
  address: string,
): Promise<boolean | CannotTell> {
  if (address === row.address || isLoopback(address)) return true;
  const all = addressProblem(address) ? [] : await resolved(row, address);
  if (isCannotTell(all)) return all;
  const isOwn = (ip: string): boolean =>
    ip === row.address || addresses.includes(ip) || (row.nodePorts !== 'direct' && isLoopback(ip));
  return all.length > 0 && all.every(isOwn);
}

/** A standalone server need not name its address, so it follows its host. */
async function serverAddress(
  row: Host,
  { host, started, site }: Member,
  stored: ConfigDocument[],
): Promise<string> {
  const written = started.site?.host ?? 'localhost';
  const named = isLoopback(written) ? [] : [written];
  const wasEdited = written !== (sitesIn(stored).get(site.alias)?.host ?? written);
  for (const address of wasEdited ? [...named, host.address] : [host.address, ...named])
    if ((await leadsTo(row, host, address)) === true) return address;
  return row.address;
}

/** Returns the new node addresses by host id. Throws RESCAN-ADDRESS for one that may lead to another machine. */
export async function newAddresses(
  found: FoundCluster,
  rows: Host[],
  stored: ConfigDocument[],
): Promise<Map<string, string>> {
  const moved = new Map<string, string>();
  for (const member of allMembers(found)) {
    const { host, site, started } = member;
    const row = rows.find(({ id }) => id === host.id) as Host;
    const address = isStandaloneNode(started) ? await serverAddress(row, member, stored) : site.host;
    if (address === host.address) continue;
    const leads = await leadsTo(row, host, address);
    if (leads !== true)
      throw new AppError('RESCAN-ADDRESS', {
        en: `${site.alias} is configured with ${address}, which is not an address of its host ${host.name}. Deck did not send its password there.`,
        zh: `${site.alias} 配置的地址 ${address} 不属于其所在主机 ${host.name}。Deck 未向该地址发送密码。`,
        seen: host.addresses?.join(', '),
        ...(leads && {
          en: `${leads.because.en} Deck cannot tell whether it leads to the host of ${site.alias}, and did not send its password there.`,
          zh: `${leads.because.zh}Deck 无法确定它是否指向 ${site.alias} 所在的主机，因此未向其发送密码。`,
          seen: leads.seen,
        }),
        remedy: {
          en: 'Correct localSite and restart the node. If it is a name, make it resolve to this host on Deck’s machine too. Then scan again.',
          zh: '请更正 localSite 并重启节点。若使用主机名，请确保它在 Deck 所在机器上也解析到该主机。然后重新扫描。',
        },
      });
    moved.set(host.id, address);
  }
  return moved;
}

/** A host has one node address, which no other host has. Throws HOST-EXISTS and RESCAN-NEIGHBOUR. Pure. */
export function requireFree(
  cluster: ResolvedCluster,
  moved: Map<string, string>,
  rows: Host[],
  seen: Seen,
): void {
  for (const [id, address] of moved) {
    const other = rows.find(
      (row) => row.id !== id && (moved.get(row.id) ?? forNodes(row).address) === address,
    );
    if (other)
      throw new AppError('HOST-EXISTS', {
        en: `${other.name} already has the address ${address}.`,
        zh: `${other.name} 已使用地址 ${address}。`,
        remedy: {
          en: 'If it is a second entry for the same machine, remove it from the Hosts page. If it has moved too, scan its cluster first.',
          zh: '若它是同一台机器的重复条目，请在“主机”页将其移除；若它的地址也已变更，请先重新扫描其所属集群。',
          targets: ['page hosts'],
        },
      });
  }
  for (const each of seen.clusters) {
    const { here } = ownerOf(each, seen.known);
    const left = allMembers(each).find(
      ({ host, site, started }) =>
        !isStandaloneNode(started) && (moved.get(host.id) ?? site.host) !== site.host,
    );
    if (here && here.id !== cluster.id && left)
      throw new AppError('RESCAN-NEIGHBOUR', {
        en: `The cluster ${here.name} still uses ${left.site.host} on ${left.host.name}. Deck needs all nodes of a host to use the same address.`,
        zh: `集群 ${here.name} 在 ${left.host.name} 上仍使用 ${left.site.host}，而 Deck 要求同一主机上的节点使用相同的地址。`,
        remedy: {
          en: 'Give both clusters the same address, then scan each again.',
          zh: '请为两个集群配置相同的地址，再分别重新扫描。',
        },
      });
  }
}
