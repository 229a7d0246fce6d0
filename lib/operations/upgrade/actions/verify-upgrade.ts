import { programsCommand, programsOf } from '@/lib/cluster/installations/image';
import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { hostOf } from '@/lib/cluster/installations/remote';
import { requireVersion } from '@/lib/cluster/installations/sessions/version';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isStandalone } from '@/lib/core/topology/roles';
import { requireOnline } from '@/lib/operations/deploy/verify-cluster';
import type { Action, ActionContext } from '@/lib/runs/action';
import { VerifyUpgradeArgs } from '../args';

async function requirePrograms(
  ctx: ActionContext,
  { version }: VerifyUpgradeArgs,
  at: VerifyUpgradeArgs['installations'][number],
): Promise<void> {
  const { hostId, address, dir } = at;
  const remote = await hostOf(ctx, hostId);
  const state = await inspectDirectory(remote, dir);
  const recorded = state.kind === 'marked' ? state.marker.package : undefined;
  const now = await programsOf(remote, at);
  if (recorded?.version === version && now === recorded.binarySha256) return;
  throw new AppError('UPGRADE-PROGRAMS', {
    en: `The DolphinDB executable on ${address} does not match version ${version}.`,
    zh: `${address} 上的可执行文件不是 ${version} 版本。`,
    seen: `recorded ${recorded?.version ?? 'nothing'} ${recorded?.binarySha256 ?? ''}, seen ${now ?? 'no file'}`,
  });
}

/**
 * Verifies that every node is online and reports this version, and that every host has its executable (V-UPG-01).
 * Read-only, so it is never skipped.
 */
export const verifyUpgrade: Action<VerifyUpgradeArgs> = {
  name: 'verify-upgrade',
  impact: 'routine',
  args: VerifyUpgradeArgs,
  effects: ({ version }) => ({ version }),
  describe: ({ controllers, nodes, version, installations }) => ({
    commands: [
      shell`# getClusterPerf(true), ${controllers.length + nodes.length} nodes with state = 1`,
      shell`# on every node: version() is ${version}`,
      ...installations.map((at) => programsCommand(at) + shell`   # on ${at.address}, as recorded`),
    ],
  }),
  async apply(ctx, args) {
    const view = await requireOnline(ctx, args);
    const version = await requireVersion(ctx, args);
    await Promise.all(args.installations.map((at) => requirePrograms(ctx, args, at)));
    if (isStandalone({ nodes: args.controllers }))
      return ctx.log({
        en: `the server is online with version ${version}`,
        zh: `节点在线，版本为 ${version}`,
      });
    const total = args.controllers.length + args.nodes.length;
    const leader = view.leader?.alias ?? '';
    ctx.log({
      en: `${total} of ${total} nodes online with version ${version}, leader ${leader}`,
      zh: `${total} / ${total} 个节点以版本 ${version} 在线，leader 为 ${leader}`,
    });
  },
};
