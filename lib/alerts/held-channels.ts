import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import type { Channel } from './send';

const held = () => singleton<{ channels?: Channel[] }>('held-channels', () => ({}));

/** Returns the enabled channels without asking the database. Undefined in a Deck that has not been active. */
export const heldChannels = (): Channel[] | undefined => held().channels;

/** Keeps the enabled channels in memory, with their secrets still encrypted. Call it at boot and after each change. */
export async function holdChannels(): Promise<void> {
  held().channels = await db().alertChannel.findMany({
    where: { enabled: true },
    select: { id: true, kind: true, language: true, config: true, secretSealed: true },
    orderBy: { name: 'asc' },
  });
}
