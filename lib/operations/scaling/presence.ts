// Whether a host that seems lost is still there. That Deck cannot reach it proves nothing.
import 'server-only';
import { z } from 'zod';
import { missingCommand, showsMissing } from '@/lib/cluster/installations/missing';
import { CHECK_MS, runCheck } from '@/lib/cluster/installations/remote';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { askPeers, type PeerReport } from '@/lib/cluster/observe/peers';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import { declaredLostOf } from '@/lib/cluster/records/lost-hosts';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import { refusalOf, toAppError } from '@/lib/core/errors/errors';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import type { Action } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import type { ClusterState } from '@/lib/state/types';
import { ASK_MS } from './findings';

type Layout = Pick<ResolvedCluster, 'installations'>;

/** A host that rejects a login or presents a different key is `there`. It should be fixed, not treated as lost. */
export function presenceOf({ installations }: Layout, host: string): Promise<'there' | 'empty' | 'silent'> {
  const own = installations.filter(({ address }) => address === host);
  return withHost(own[0]?.hostId ?? '', async (conn) => {
    const ctx = { conn, signal: AbortSignal.timeout(CHECK_MS) };
    const outputs = await Promise.all(
      own.map((at) => runCheck(ctx, missingCommand(at), `inspect ${at.dir}`)),
    );
    return outputs.length > 0 && outputs.every(showsMissing) ? ('empty' as const) : ('there' as const);
  }).catch((error: unknown) => (isNoResponse(toAppError(error).code) ? 'silent' : 'there'));
}

/** Returns the addresses of the hosts that neither Deck nor a peer reaches, or that were declared lost. Pure. */
export const unreachableIn = ({ hosts }: ClusterState): string[] =>
  hosts.flatMap(({ address, access, seenByPeers, declaredLost }) =>
    declaredLost || (access === 'unreachable' && seenByPeers !== 'yes') ? address : [],
  );

/** Returns the addresses of the hosts that have lost their installation, or were declared lost and have not returned. */
export async function goneForGood(cluster: ResolvedCluster): Promise<string[]> {
  const declared = await declaredLostOf(cluster.id);
  const gone = cluster.hosts.map(async ({ id, address }) => {
    const presence = await presenceOf(cluster, address);
    return presence === 'empty' || (presence === 'silent' && declared.includes(id)) ? address : [];
  });
  return (await Promise.all(gone)).flat();
}

export const leftOut = (host: string): Finding =>
  finding.warning('SETUP-WITHOUT-HOST', {
    en: `Deck ends the unfinished change without ${host}. Its nodes stay down, and its files may no longer fit the cluster.`,
    zh: `Deck 将在没有 ${host} 的情况下结束未完成的变更。该主机的节点保持停止，其文件可能不再与集群一致。`,
    host,
    accept: 'read',
    remedy: {
      en: 'Keep the host off, and replace it afterwards.',
      zh: '请让该主机保持关机，并在完成后将其替换。',
    },
  });

const seenByPeers = (host: string, aliases: string[]): Finding =>
  finding.error('SETUP-HOST-LIVES', {
    en: `${host} is not lost. The cluster’s other hosts still reach these nodes there: ${aliases.join(', ')}.`,
    zh: `${host} 并未丢失，集群的其他主机仍能连接其上的节点：${aliases.join('、')}。`,
    host,
    seen: aliases.join(', '),
    remedy: {
      en: 'Restore Deck’s access to the host: check the firewalls and routes between them. To give the host up, turn it off first.',
      zh: '请检查 Deck 与该主机之间的防火墙和路由，恢复连接。如确要弃用该主机，请先将其关机。',
    },
  });

const unwitnessed = (host: string): Finding =>
  finding.warning('LOST-HOST-UNCONFIRMED', {
    en: `${host} may be running and accepting writes right now. Deck cannot reach it, and has no other host of the cluster to ask.`,
    zh: `${host} 此刻可能仍在运行并接受写入。Deck 无法连接该主机，也没有集群中的其他主机可供询问。`,
    host,
    remedy: {
      en: 'Before you continue, check on the host’s own console that it is off, or disconnect it.',
      zh: '继续之前，请通过该主机自身的控制台确认其已关机，或断开其网络。',
    },
  });

/** For when Deck can sign in to no peer. A leader's list lags by a heartbeat, so it comes second. */
async function leaderReport(cluster: Layout, host: string): Promise<PeerReport> {
  const { leader, nodes } = await askLeader(controllersOf(cluster), ASK_MS);
  if (!leader) return { seen: 'unknown', listening: [] };
  const listening = cluster.installations
    .filter(({ address }) => address === host)
    .flatMap(nodesIn)
    .map(({ alias }) => alias)
    .filter((alias) => nodes.some((node) => node.online && node.alias === alias));
  return { seen: listening.length > 0 ? 'yes' : 'no', listening };
}

/** Returns a blocker for each of these hosts that a peer sees, and a warning where nobody can be asked. */
export async function peerFindings(cluster: Layout, hosts: string[]): Promise<Finding[]> {
  if (hosts.length === 0) return [];
  const found = [...(await askPeers(cluster, hosts))].map(async ([host, report]) => {
    const { seen, listening } = report.seen === 'unknown' ? await leaderReport(cluster, host) : report;
    if (seen === 'no') return [];
    return seen === 'yes' ? seenByPeers(host, listening) : unwitnessed(host);
  });
  return (await Promise.all(found)).flat();
}

/** Addresses and no host ids, because the run must not connect to a lost host. */
const Args = z.object({ hosts: z.array(z.string()) });

export const requireUnseen: Action<z.infer<typeof Args>> = {
  name: 'require-unseen',
  impact: 'routine',
  args: Args,
  describe: ({ hosts }) => ({ commands: [shell`# fail if another host reaches a node on ${hosts}`] }),
  async apply(ctx, { hosts }) {
    const found = await peerFindings(await resolveCluster(ctx.clusterId), hosts);
    const seen = found.filter(({ severity }) => severity === 'error');
    if (seen.length > 0) throw refusalOf(seen);
    for (const { message } of found) ctx.log(message, 'err');
  },
};

export function unseenStages(hosts: string[]): PlanStage[] {
  const title = {
    en: 'Check that no other host reaches the lost nodes',
    zh: '确认其他主机均无法连接丢失的节点',
  };
  return hosts.length > 0 ? [clusterStage(requireUnseen, title, { hosts }, MINUTE)] : [];
}
