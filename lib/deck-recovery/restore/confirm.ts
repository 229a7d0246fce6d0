import 'server-only';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import type { Locale, Text } from '@/lib/core/text';
import { announce } from '@/lib/platform/announcements/announce';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { HOLD_SETTING, holdKey, type RestoreHold, restoreHold } from '@/lib/platform/settings/restore-hold';
import { json } from '@/lib/runs/store';
import { type HeldItem, heldItems } from './held-items';
import { comparisonWords, holdSummary, RECOVERY_PATH } from './words';

const REMIND_MS = 86_400_000;
/** Chat robots reject long messages. */
const MAX_LINES = 15;

export const ConfirmInput = z.object({
  /** Identifies the restore that the administrator has reviewed. */
  restoredAt: z.string().max(40),
  items: z
    .array(z.object({ kind: z.string().max(20), id: z.string().max(100) }))
    .min(1)
    .max(20_000),
});
export type ConfirmInput = z.infer<typeof ConfirmInput>;

const keyOf = ({ kind, id }: HeldItem): string => holdKey(kind, id);

async function store(tx: Tx, hold: RestoreHold): Promise<void> {
  await tx.setting.update({ where: { key: HOLD_SETTING }, data: { value: json(hold) } });
}

function listOf(items: HeldItem[], left: number): Text {
  const lines = (locale: Locale): string =>
    [
      ...items.slice(0, MAX_LINES).map(({ kind, title, cluster }) => {
        return kind === 'request' ? `${title[locale]} (${cluster?.name})` : title[locale];
      }),
      ...(items.length > MAX_LINES ? ['…'] : []),
    ].join('\n');
  return { en: `${lines('en')}\nStill on hold: ${left}.`, zh: `${lines('zh')}\n仍有 ${left} 项挂起。` };
}

const notHeld = (): AppError =>
  new AppError('RESTORE-NOT-HELD', {
    en: 'This is no longer on hold, or Deck has been restored again since you opened the page.',
    zh: '该项已不再挂起，或在您打开页面之后 Deck 又被恢复过。',
    remedy: { en: 'Reload to get the current state.', zh: '请刷新以获取当前状态。' },
  });

/** Releases items from the hold. The caller checks the administrator role. Throws RESTORE-NOT-HELD. */
export async function confirmHeld({ restoredAt, items }: ConfirmInput, actor: Actor): Promise<void> {
  const waiting = await heldItems(await restoreHold());
  await db().$transaction(async (tx) => {
    const hold = await restoreHold(tx);
    if (hold?.restoredAt !== restoredAt) throw notHeld();
    const held = new Set(hold.held);
    const wanted = new Set(items.map(({ kind, id }) => `${kind}:${id}`));
    const chosen = waiting.filter((item) => wanted.has(keyOf(item)) && held.delete(keyOf(item)));
    if (chosen.length === 0) throw notHeld();
    const left = waiting.filter((item) => held.has(keyOf(item))).length;
    await store(tx, { ...hold, held: left > 0 ? [...held] : [] });
    for (const { id, provider } of hold.changes ?? [])
      if (provider && chosen.some((item) => item.id === id))
        await tx.signInProvider.updateMany({ where: { id: provider }, data: { enabled: true } });
    for (const { kind, id, title, detail, cluster } of chosen)
      await writeAudit(tx, actor, {
        action: 'deck.restore-confirm',
        ...(cluster && about('cluster', cluster.id, cluster.name)),
        ...(kind === 'user' && about('user', id)),
        ...(kind === 'token' && about('api-token', id)),
        details: {
          title,
          ...(kind === 'request' && { requestId: id }),
          ...(kind === 'setting' && { note: detail }),
        },
      });
    await announce(tx, {
      event: 'deck.restore-confirm',
      title: {
        en: `${actor.userName} confirmed what was on hold after the restore of Deck`,
        zh: `${actor.userName} 已确认 Deck 恢复后挂起的内容`,
      },
      message: listOf(chosen, left),
      path: RECOVERY_PATH,
    });
  });
}

/** Tells the alert channels of a restore, and again every day until everything is confirmed: disks fill meanwhile. */
export async function announceHold(now = new Date()): Promise<void> {
  const seen = await restoreHold();
  if (!seen?.held.length) return;
  if (seen.announcedAt && Math.abs(now.getTime() - Date.parse(seen.announcedAt)) < REMIND_MS) return;
  const { length } = await heldItems(seen);
  await db().$transaction(async (tx) => {
    const hold = await restoreHold(tx);
    if (!hold?.held.length) return;
    await store(tx, { ...hold, announcedAt: now.toISOString(), ...(length === 0 && { held: [] }) });
    if (length === 0) return;
    const comparison = comparisonWords[hold.comparison];
    await announce(tx, {
      event: 'deck.restore',
      title: { en: 'Deck was restored from a backup', zh: 'Deck 已从备份恢复' },
      message: {
        en: `The backup was taken at ${hold.backupAt}. ${comparison.en} ${holdSummary.en} Still on hold: ${length}.`,
        zh: `备份时间为 ${hold.backupAt}。${comparison.zh}${holdSummary.zh}仍有 ${length} 项挂起。`,
      },
      path: RECOVERY_PATH,
    });
  });
}
