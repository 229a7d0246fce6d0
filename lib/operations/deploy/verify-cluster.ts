import { VerifyArgs } from '@/lib/cluster/installations/args';
import { hashOf } from '@/lib/cluster/installations/hash';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { pollNodes } from '@/lib/cluster/installations/process/node-progress';
import { hostOf } from '@/lib/cluster/installations/remote';
import {
  askControllers,
  ControllerGuard,
  onLeaderInRun,
} from '@/lib/cluster/installations/sessions/controllers';
import { requireVersion } from '@/lib/cluster/installations/sessions/version';
import { offline } from '@/lib/cluster/rollout/await-agents';
import { shell } from '@/lib/core/commands/quote';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { isStandalone } from '@/lib/core/topology/roles';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { loadedLicence } from '@/lib/protocols/dolphindb/licence';
import { retryTimedOut } from '@/lib/protocols/dolphindb/retry';
import type { Action, ActionContext } from '@/lib/runs/action';

/**
 * Waits until the leader reports every node online, and returns its view. Throws VERIFY-OFFLINE with the missing
 * nodes.
 */
export async function requireOnline(
  ctx: ActionContext,
  { controllers, nodes }: Pick<VerifyArgs, 'controllers' | 'nodes'>,
): Promise<LeaderView> {
  const guard = new ControllerGuard(ctx, controllers);
  const all = [...controllers, ...nodes];
  let missing = all;
  let leaders: string[] = [];
  const view = await pollNodes(ctx, { phase: 'start', nodes: () => missing, withinMs: 30_000 }, async () => {
    const now = await askControllers(controllers);
    await guard.check(now);
    missing = offline(now, all);
    leaders = now.nodes.filter(({ isLeader }) => isLeader).map(({ alias }) => alias);
    return missing.length === 0 && guard.complete(now) && leaders.length <= 1 ? now : undefined;
  });
  if (view) return view;
  const seen = [
    ...missing.map(({ alias, address, port }) => `offline: ${alias} ${address}:${port}`),
    `leader: ${leaders.join(', ') || 'none'}`,
  ];
  throw new AppError('VERIFY-OFFLINE', {
    en: `${all.length - missing.length} of ${all.length} nodes are online.`,
    zh: `${all.length} 个节点中有 ${all.length - missing.length} 个在线。`,
    seen: seen.join('\n'),
    remedy: {
      en: 'Check the logs of the offline nodes. If you were deploying the cluster, deploy again. If you were upgrading it, open the Maintenance → Upgrade page and click “Replan remaining steps…”. Deck then starts the offline nodes.',
      zh: '请查看离线节点的日志。若正在部署集群，请重新部署；若正在升级，请在“运维 → 升级”页选择“重新规划剩余步骤…”，以启动离线节点。',
      targets: ['operation continue-upgrade', 'page upgrade'],
    },
  });
}

async function requireLicence(
  ctx: ActionContext,
  { installations, licenceSha256 }: VerifyArgs,
): Promise<void> {
  for (const at of installations) {
    const { hostId, address } = at;
    const path = pathsOf(at).licence;
    const found = await hashOf(await hostOf(ctx, hostId), path);
    if (found === licenceSha256) continue;
    throw new AppError('VERIFY-LICENCE', {
      en: `${path} on ${address} differs from the licence file that Deck installed during this deployment.`,
      zh: `${address} 上的 ${path} 与所部署的授权许可不一致。`,
      seen: found ?? 'no file',
      remedy: { en: 'Deploy again.', zh: '请重新部署。' },
    });
  }
}

/**
 * Verifies the deployed cluster: all nodes online, one leader, one version, the licence in place, Deck's account
 * accepted. Changes nothing, so it runs every time.
 */
export const verifyCluster: Action<VerifyArgs> = {
  name: 'verify-cluster',
  impact: 'routine',
  args: VerifyArgs,
  describe({ controllers, nodes, installations, licenceSha256, version: wanted }) {
    return {
      commands: [
        isStandalone({ nodes: controllers })
          ? '# query the server: getClusterPerf(true), state = 1'
          : shell`# query the leader: getClusterPerf(true), ${controllers.length + nodes.length} nodes with state = 1, one with isLeader = true`,
        shell`# query every node: version() is ${wanted}`,
        ...(licenceSha256 ? installations : []).map(
          (at) =>
            shell`echo ${`${licenceSha256}  ${pathsOf(at).licence}`} | sha256sum -c   # on ${at.address}`,
        ),
        '# sign in with the DolphinDB account that Deck uses, and call license()',
      ],
    };
  },
  async apply(ctx, args) {
    const view = await requireOnline(ctx, args);
    const version = await requireVersion(ctx, args, { isNew: true });
    if (args.licenceSha256) await requireLicence(ctx, args);
    const licence = await retryTimedOut(
      () => onLeaderInRun(ctx, args.clusterId, args.controllers, (session) => loadedLicence(session)),
      ctx.signal,
    ).catch((error: unknown) => {
      // The sign-in has worked, and no node runs without a licence.
      if (!isAppError(error) || !error.detail.cannotTell) throw error;
      ctx.log(error.text, 'err');
      return { expiration: '' };
    });
    const total = args.controllers.length + args.nodes.length;
    const leader = isStandalone(view) ? '' : (view.leader?.alias ?? '');
    ctx.log({
      en: `${total} of ${total} nodes online${leader && `, leader ${leader}`}, version ${version}, licence until ${licence.expiration || 'unknown'}`,
      zh: `${total} / ${total} 个节点在线${leader && `，leader 为 ${leader}`}，版本 ${version}，授权许可有效期至 ${licence.expiration || '未知'}`,
    });
  },
};
