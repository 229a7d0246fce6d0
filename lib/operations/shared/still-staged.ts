// Hours or a pause may lie between an upgrade's preparation and its stops.
import { hostOf } from '@/lib/cluster/installations/remote';
import { AppError } from '@/lib/core/errors/errors';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';

const notStaged = (address: string, path: string): AppError =>
  new AppError('UPGRADE-NOT-STAGED', {
    en: `Files that Deck had prepared for the upgrade have disappeared from ${path} on ${address}, so Deck stops no further node.`,
    zh: `Deck 为升级准备的文件已从 ${address} 上的 ${path} 消失，因此 Deck 不再停止任何节点。`,
    remedy: {
      en: 'Click “Replan remaining steps…” on the Maintenance → Upgrade page. Deck then prepares them again.',
      zh: '请在“运维 → 升级”页点击“重新规划剩余步骤…”，Deck 会重新准备这些文件。',
      targets: ['operation continue-upgrade', 'page upgrade'],
    },
  });

/** For the `beforeStop` of the step `own`. Throws if `missingPath` finds that a file which the upgrade needs is gone. */
export async function requireStillStaged(
  ctx: ActionContext,
  { hostId }: PlanStep,
  missingPath: (remote: HostContext) => Promise<string | undefined>,
): Promise<void> {
  // The data nodes stop first, so that stop answers for every host.
  if (ctx.step.hostId && ctx.step.hostId !== hostId) return;
  // A host that does not respond is the business of the other checks.
  const remote = await hostOf(ctx, hostId).catch(() => undefined);
  const path = remote && (await missingPath(remote));
  if (remote && path) throw notStaged(remote.conn.address, path);
}
