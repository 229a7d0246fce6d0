import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { querying } from '../remote';
import { about } from './finding-subject';
import { type Identity, switchCommand } from './replay';

/** Tries the switch that a start would make. chroot of coreutils 8.22 refuses a group that has no name. */
export async function switchFindings(
  ctx: HostContext,
  node: NodeArgs,
  identity: Identity | undefined,
): Promise<Finding[]> {
  if (!identity) return [];
  const command = `${switchCommand(identity)} true`;
  const { stdout } = await ctx.conn.exec(`${command} 2>&1 && echo SWITCHED; true`, {
    ...querying(ctx, 'try the user and groups'),
    root: true,
  });
  if (/^SWITCHED$/m.test(stdout)) return [];
  return [
    finding.error('LAUNCH-SWITCH-USER', {
      en: `Deck would not be able to start ${node.alias}, because it cannot switch to the node’s user and groups on ${node.address}.`,
      zh: `Deck 无法在 ${node.address} 上切换到 ${node.alias} 的运行用户及其用户组，因此无法启动该节点。`,
      ...about(node),
      seen: `${command}\n${stdout.trim()}`,
      remedy: {
        en: 'If the output names a group that no longer exists, create one with that number, using “groupadd -g”. Or enter your own start command on the Maintenance → Services page.',
        zh: '若输出中的用户组已不存在，请用“groupadd -g”按该编号重新创建。也可在“运维 → 系统服务”页填写自己的启动命令。',
        targets: ['page services'],
      },
    }),
  ];
}
