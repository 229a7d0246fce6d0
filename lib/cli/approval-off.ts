import { forceApprovalOff } from '@/lib/change-control/emergency';
import { show } from '@/lib/core/show';
import { pick } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { existingDataDirectory, keepOwner } from './data-directory';
import type { Invocation } from './invocation';
import { localActor } from './local-actor';
import { printable } from './printable';
import { UsageError } from './usage-error';

const MAX_CHARACTERS = 500;

/** Turns off second approval when no second user is available. Takes no lock, so Deck and its runs can keep going. */
export async function approvalOff({ argument: name, flags, locale }: Invocation): Promise<number> {
  const reason = flags.reason?.trim();
  if (name === undefined || !reason)
    throw new UsageError({
      en: 'usage: deck approval-off CLUSTER --reason TEXT',
      zh: '用法：deck approval-off CLUSTER --reason TEXT',
    });
  if (reason.length > MAX_CHARACTERS)
    throw new UsageError({
      en: `--reason takes at most ${MAX_CHARACTERS} characters`,
      zh: `--reason 最多 ${MAX_CHARACTERS} 个字符`,
    });
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  const cluster = await db().cluster.findUnique({ where: { name }, select: { id: true } });
  if (!cluster)
    throw new UsageError({ en: `There is no cluster ${show(name)}.`, zh: `集群 ${show(name)} 不存在。` });
  const actor = localActor('approval-off', flags);
  const done = {
    en: `Second approval is off for ${name}. Deck has audited this and queued a message to the alert channels. Turn it on again under Maintenance → Change control.`,
    zh: `已关闭 ${name} 的双人审批。此操作已记入审计日志，并将通知各告警渠道。请在“运维 → 变更管控”中重新启用。`,
  };
  const unchanged = { en: `Second approval is already off for ${name}.`, zh: `${name} 未启用双人审批。` };
  console.log(
    printable(pick((await forceApprovalOff(cluster.id, reason, actor)) ? done : unchanged, locale)),
  );
  return 0;
}
