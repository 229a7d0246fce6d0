// A known host at a new SSH address must not be added a second time.

import type { Host } from '@/lib/api/requests/hosts';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { AppError } from '@/lib/core/errors/errors';
import { type Endpoint, locationOf } from '@/lib/inventory/hosts/address-range';
import type { Context } from './context';
import { EXIT, type Failure, failure } from './failure';
import { finish } from './follow';
import { hostIn, type WantedHost } from './host-records';
import { startOperation } from './start';

interface Move {
  to: Endpoint;
  host: Host;
  /** Other hosts have the same key. */
  isUnclear: boolean;
}

const clusterOf = (host: Host, name?: string) => host.clusters.find((each) => each.name === name);
const roleOf = async ({ api }: Context) => (await api.get<{ role: string | null }>('/token')).role;

async function movesOf(
  wanted: WantedHost[],
  all: Host[],
  cluster: string | undefined,
  context: Context,
): Promise<Move[]> {
  // A host that is named by its nodes' address may have lost its SSH address.
  const listed = wanted.map((each) => {
    const host = hostIn(all, each);
    return host?.nodeAddress === each.address && host.clusters.length > 0 ? undefined : host;
  });
  const absent = all.filter((host) => host.clusters.length > 0 && !listed.includes(host));
  const unknown = wanted.filter((_, at) => !listed[at]);
  if (absent.length === 0 || unknown.length === 0) return [];
  if (!['operator', 'administrator'].includes((await roleOf(context)) ?? '')) return [];
  const moves = unknown.map(async (each): Promise<Move[]> => {
    const { address, via, port = hostIn(all, each)?.port ?? 22 } = each;
    const viaId = via
      ? hostIn(all, { address: via })?.id
      : absent.find((host) => clusterOf(host, cluster))?.viaId;
    const { hosts } = await context.api.query<{ hosts: { id: string; respondsAtStoredAddress: boolean }[] }>(
      '/hosts/recognise',
      { address, port, viaId },
    );
    // Clones share a key, so a host that still responds has moved only if it has opened a second port.
    const matches = absent.filter((host) =>
      hosts.some(
        ({ id, respondsAtStoredAddress }) =>
          id === host.id &&
          (!respondsAtStoredAddress || (host.address === address && clusterOf(host, cluster))),
      ),
    );
    const near = matches.filter((host) => [host.address, host.nodeAddress].includes(address));
    const [host, other] = near.length > 0 ? near : matches;
    return host ? [{ to: { address, port }, host, isUnclear: other !== undefined }] : [];
  });
  return (await Promise.all(moves)).flat();
}

function moved({ host, to, isUnclear }: Move, cluster?: string): Failure {
  const name = (clusterOf(host, cluster) ?? host.clusters[0])?.name ?? '';
  const command = deckCommand.takeOver(locationOf(to), name);
  const way = isUnclear
    ? { en: 'change its SSH address there.', zh: '请在该页修改其 SSH 地址。' }
    : { en: `run "${command}" with an administrator’s token.`, zh: `请使用管理员令牌执行“${command}”。` };
  const error = new AppError('HOST-MOVED', {
    en: `${locationOf(to)} has the SSH host key of a host that Deck knows at ${locationOf(host)}. Nothing was changed.`,
    zh: `${locationOf(to)} 的 SSH 主机密钥与 Deck 中位于 ${locationOf(host)} 的主机相同。未做任何变更。`,
    remedy: {
      en: `If it is a clone, add it on the Hosts page first. If the host has moved, ${way.en}`,
      zh: `若它是克隆的主机，请先在“主机”页添加。若主机地址已变更，${way.zh}`,
      targets: ['page hosts'],
    },
  });
  return failure(error, EXIT.rejected);
}

/** Throws HOST-MOVED if one of these is a known host at a new SSH address. */
export async function refuseMovedHosts(
  wanted: WantedHost[],
  cluster: string | undefined,
  context: Context,
): Promise<void> {
  const [move] = await movesOf(wanted, await context.api.list<Host>('/hosts'), cluster, context);
  if (move) throw moved(move, cluster);
}

/** Stores the new SSH addresses of the hosts of --name, and follows its nodes. Returns undefined if no host has moved. */
export async function followMovedHosts(wanted: WantedHost[], context: Context): Promise<number | undefined> {
  const { api, out, flags } = context;
  const moves = await movesOf(wanted, await api.list<Host>('/hosts'), flags.name, context);
  const [first] = moves;
  if (!first) return undefined;
  const cluster = clusterOf(first.host, flags.name);
  const unclear = moves.find(
    (move) =>
      move.isUnclear ||
      !clusterOf(move.host, flags.name) ||
      moves.some((other) => other !== move && other.host === move.host),
  );
  if (!cluster || unclear || flags['dry-run'] || (await roleOf(context)) !== 'administrator')
    throw moved(unclear ?? first, flags.name);
  for (const { host, to } of moves) {
    await api.post(`/hosts/${host.id}`, to);
    out.line({
      en: `Changed the SSH address of ${host.name} to ${locationOf(to)}.`,
      zh: `已将 ${host.name} 的 SSH 地址改为 ${locationOf(to)}。`,
    });
    if (host.nodeAddress || host.address === to.address) continue;
    const command = deckCommand.changeAddress(cluster.name, host.address, to.address);
    out.progress({
      en: `If its nodes’ files still have ${host.address}, and they need the new address too, run: ${command}`,
      zh: `若其节点的配置文件中仍是 ${host.address}，且也需改为新地址，请执行：${command}`,
    });
  }
  const review =
    moves.some(({ host, to }) => ![host.address, host.nodeAddress].includes(to.address)) &&
    (await api.query<{ findings: { rule: string }[] }>(`/clusters/${cluster.id}/operations/rescan/review`, {
      input: {},
    }));
  if (!review || review.findings.some(({ rule }) => rule === 'RESCAN-NOTHING')) {
    out.result({ cluster });
    return EXIT.ok;
  }
  const command = deckCommand.operation({ operation: 'rescan' }, cluster.name);
  out.progress({ en: `Continuing with: ${command}`, zh: `继续执行：${command}` });
  return finish(
    await startOperation({ clusterId: cluster.id, name: 'rescan', input: {}, follow: true }, context),
    context,
  );
}
