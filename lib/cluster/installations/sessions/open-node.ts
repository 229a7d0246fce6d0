import type { NodeArgs } from '@/lib/cluster/records/node';
import { type CannotTell, callAndReply, cannotTellOf, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { singleton } from '@/lib/core/singleton';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import { DdbError, isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import { setInstalledVersion } from '@/lib/protocols/dolphindb/nodes';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { borrowSession } from '@/lib/protocols/dolphindb/session-pool';
import { scalar } from '@/lib/protocols/dolphindb/values';
import { pathsOf } from '../paths';
import { checkIdentity, type ReportedIdentity } from './identity';
import { witness } from './port-verifier';

/** Home directories that SSH confirmed as links to an installation, by host and directory. Links do not change under a running node. */
const links = () => singleton('installation-links', () => new Map<string, string>());

async function queryIdentity(session: DdbSession, timeoutMs: number): Promise<ReportedIdentity> {
  const options = { timeoutMs };
  const alias = String(scalar(await session.call('getNodeAlias', [], options)) ?? '');
  if (!alias) throw unreadableReply('getNodeAlias', 'empty reply');
  const path = async (name: string, args: string[]) => {
    try {
      return String(scalar(await session.call(name, args, options))).replace(/\/+$/, '');
    } catch (error) {
      // Denied to guests, or unknown to this version. A lost connection is inconclusive.
      if (!isDdbError(error) || !session.open) throw error;
      return undefined;
    }
  };
  const home = await path('getHomeDir', []);
  if (home !== undefined) return { alias, home };
  // With enableClientAuth, guests may still read the configuration. A relative path identifies nothing.
  const configured = await path('getConfig', ['home']);
  return configured?.startsWith('/') ? { alias, home: configured } : { alias };
}

/** Returns what the server on a port says about itself, unverified. Throws as `openSession`. */
export async function askIdentity({ host, port }: Site, timeoutMs: number): Promise<ReportedIdentity> {
  const session = await openSession({ host, port, timeoutMs });
  return queryIdentity(session, timeoutMs).finally(() => session.close());
}

/** Like `askIdentity`, but undefined without an answer. That does not prove that no server runs there. */
export const identityAt = (site: Site, timeoutMs: number): Promise<ReportedIdentity | undefined> =>
  askIdentity(site, timeoutMs).catch(() => undefined);

/** Returns the home directory that a node reports, for a host without SSH. Undefined if a different node responds, or none. */
export async function homeOf(site: Site, timeoutMs: number): Promise<string | undefined> {
  const found = await identityAt(site, timeoutMs);
  return found?.alias === site.alias ? found?.home : undefined;
}

function stranger(node: NodeArgs, found: ReportedIdentity, cluster: string | undefined): DdbError {
  const at = `${node.address}:${node.port}`;
  const text = cluster
    ? {
        en: `Deck expected node ${node.alias} at ${at}, but found a node of a different cluster, ${cluster}.`,
        zh: `${at} 属于集群 ${cluster}，不是本集群的 ${node.alias}。`,
      }
    : {
        en: `Another DolphinDB node answers at ${at}, where Deck expected ${node.alias} of this cluster.`,
        zh: `${at} 上应答的是另一个 DolphinDB 节点，不是本集群的 ${node.alias}。`,
      };
  return new DdbError('DDB-OTHER-NODE', {
    ...text,
    seen: `getNodeAlias(): ${found.alias}, getHomeDir(): ${found.home ?? '?'}; ${node.alias}: ${node.dir}`,
    remedy: {
      en: `A different DolphinDB node is using the port of ${node.alias}. Deck will not query or change the conflicting node. Before you start this cluster, stop the conflicting node or give ${node.alias} another port.`,
      zh: `另一个 DolphinDB 节点占用了 ${node.alias} 的端口，Deck 不会查询或修改它。请先停止占用端口的节点再启动本集群，或为 ${node.alias} 更换端口。`,
    },
  });
}

function unproven(
  node: NodeArgs,
  why: CannotTell | undefined,
  reply = 'getHomeDir() needs a login',
): DdbError {
  const at = `${node.address}:${node.port}`;
  return new DdbError('DDB-OTHER-NODE', {
    en: `A DolphinDB node answers at ${at}, but Deck cannot confirm that it is this cluster’s node ${node.alias}.`,
    zh: `无法确认 ${at} 上的节点是否为本集群的 ${node.alias}。`,
    seen: [`${reply}, and the check over SSH failed`, why?.because.en, why?.seen].filter(Boolean).join('\n'),
    remedy: {
      en: 'Deck could not check over SSH which process is using the node’s port. Check the host’s connection on the Hosts page.',
      zh: 'Deck 未能通过 SSH 查看是哪个进程占用了节点端口。请在“主机”页检查该主机的连接。',
      targets: ['page hosts'],
    },
  });
}

/** Uses the port verifier when the node's reported identity is inconclusive. */
async function isOwnProcess(node: NodeArgs, home: string | undefined): Promise<boolean> {
  const location = `${node.hostId} ${node.dir}`;
  if (home && links().get(location) === home) return true;
  const owns = await witness()?.ownsPort(node, { remember: !home });
  if (typeof owns !== 'boolean' && !home) throw unproven(node, owns);
  if (owns === true && home) links().set(location, home);
  return owns === true;
}

async function prove(session: DdbSession, node: NodeArgs, timeoutMs: number): Promise<void> {
  const found = await queryIdentity(session, timeoutMs).catch(
    (error: unknown) => cannotTellOf(error) ?? Promise.reject(error),
  );
  if (isCannotTell(found)) {
    // No waiver covers identity, so the host alone must show it.
    const owns = await witness()?.ownsPort(node, { remember: true });
    if (owns === true) return;
    throw unproven(node, owns || undefined, callAndReply(found));
  }
  const verdict = checkIdentity(node, found);
  if (verdict === 'own') return;
  const cluster = await witness()?.clusterOf(node, found);
  if (verdict === 'unsure' && cluster === undefined && (await isOwnProcess(node, found.home))) return;
  throw stranger(node, found, cluster);
}

/** Opens a guest session after verifying the node's identity, or reuses an idle one unless it must be `unshared`. All reads and writes go through here. Throws DDB-OTHER-NODE for a different or unverifiable node, else as `openSession`. `timeoutMs` applies to each request. With `willAsk`, success does not show that the node responds now. */
export async function openNode(
  node: NodeArgs,
  timeoutMs: number,
  { willAsk = false, unshared = false } = {},
): Promise<DdbSession> {
  const { address: host, port, alias, hostId, dir } = node;
  return borrowSession({
    host,
    port,
    alias,
    installation: { hostId, dir },
    timeoutMs,
    willAsk,
    unshared,
    key: JSON.stringify([host, port, alias, node.role, hostId, dir, pathsOf(node).data]),
    async verify(session) {
      await prove(session, node, timeoutMs);
      setInstalledVersion(session.site, async () => witness()?.installedVersion?.(node));
    },
  });
}
