import 'server-only';
import { announce } from '@/lib/platform/announcements/announce';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Term } from './election';

/** Writes the failover to the audit log and the alert channels. A restart of the same Deck is not a failover. */
export async function announceFailover({ self, previous }: Term, interrupted: number): Promise<void> {
  if (!previous || (previous.name === self.name && previous.url === self.url)) return;
  const runs = {
    en: interrupted > 0 ? ` Interrupted runs: ${interrupted}. You can resume them on the Runs page.` : '',
    zh: interrupted > 0 ? `有 ${interrupted} 个任务被中断，可在“任务”页继续执行。` : '',
  };
  await db().$transaction(async (tx) => {
    const record = { ...about('deck', self.name, self.name), details: { from: previous.name } };
    await writeAudit(tx, { userName: 'system' }, { action: 'deck.failover', ...record });
    await announce(tx, {
      event: 'deck.failover',
      title: { en: `${self.name} is now the active Deck`, zh: `${self.name} 已成为主 Deck` },
      message: {
        en: `The standby Deck server ${self.name} has taken over from ${previous.name}, which was the active Deck server.${runs.en}`,
        zh: `${self.name} 上的备用 Deck 已接替 ${previous.name} 上的原主 Deck。${runs.zh}`,
      },
      path: '/runs',
    });
  });
}
