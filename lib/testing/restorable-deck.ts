import { cpSync, mkdirSync } from 'node:fs';
import { beforeAll, beforeEach, vi } from 'vitest';
import { processRequests } from '@/lib/change-control/scheduler';
import { confirmHeld } from '@/lib/deck-recovery/restore/confirm';
import { type HeldItem, heldItems } from '@/lib/deck-recovery/restore/held-items';
import { restoreBackup } from '@/lib/deck-recovery/restore/restore-backup';
import { heldNotes } from '@/lib/deck-recovery/restore/words';
import type { Actor } from '@/lib/platform/audit/write';
import { type HeldKind, restoreHold } from '@/lib/platform/settings/restore-hold';
import { writeBackup } from '@/server/database/backup.mjs';
import {
  atFixtureTime,
  migrateDirectory,
  openDeck,
  requestTo,
  type Secrets,
  stopDeck,
  unpackAccess,
  userNamed,
} from './released-access';
import { dirForFile, dirForTest } from './temp-dir';

interface Deck {
  /** Holds `f2b796d.zip`, a backup of the fixture in that version's format. */
  template: string;
  secrets: Secrets;
  work: string;
  data: string;
  /** Empty for SQLite. */
  url: string;
}

/** Opens a migrated copy of the fixture `f2b796d-access` for each test. */
export function withRestorableDeck() {
  const template = dirForFile('deck-recovery-');
  const deck = { template } as Deck;
  atFixtureTime();
  beforeAll(async () => {
    deck.secrets = unpackAccess(`${template}/data`);
    await writeBackup(`${template}/data`, `${template}/f2b796d.zip`);
    migrateDirectory(`${template}/data`);
  });
  beforeEach(async () => {
    deck.work = dirForTest('deck-restore-');
    deck.data = `${deck.work}/data`;
    deck.url = '';
    cpSync(`${template}/data`, deck.data, { recursive: true });
    await openDeck(deck.data);
  });
  return {
    deck,
    async backUp(name = 'b'): Promise<string> {
      await writeBackup(deck.data, `${deck.work}/${name}.zip`);
      vi.setSystemTime(Date.now() + 60_000);
      return `${deck.work}/${name}.zip`;
    },
    /** Restores as the command does, opens the result, and returns what the command would print. */
    async restore(file: string, into = deck.data, administrator = 'admin'): Promise<string> {
      await stopDeck();
      mkdirSync(into, { recursive: true });
      const choose = async () => administrator;
      const { held } = await restoreBackup(file, into, { root: '.', force: true, choose });
      deck.data = into;
      await openDeck(into, deck.url);
      return heldNotes(held)
        .map(({ en }) => en)
        .join('\n');
    },
  };
}

export const admin = (): Promise<Actor & { userId: string }> => userNamed('admin');
export const items = async (): Promise<HeldItem[]> => heldItems(await restoreHold());

/** Confirms what is held of these kinds, or everything. */
export async function confirm(...kinds: HeldKind[]): Promise<void> {
  const chosen = (await items()).filter(({ kind }) => kinds.length === 0 || kinds.includes(kind));
  await confirmHeld({ restoredAt: (await restoreHold())?.restoredAt ?? '', items: chosen }, await admin());
}

/** Runs the scheduler at the approved request's time, and returns its state. */
export async function atStartTime(lateMs = 0): Promise<string> {
  vi.setSystemTime(((await requestTo('stop')).startAt?.getTime() ?? 0) + lateMs);
  await processRequests();
  return (await requestTo('stop')).state;
}
