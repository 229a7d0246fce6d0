import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { ANNOUNCEMENTS, accepts } from '@/lib/platform/announcements/routing';
import { db } from '@/lib/platform/db/client';
import type { Channel } from '../transports/send';

const held = () => singleton<{ channels?: Channel[] }>('held-channels', () => ({}));

/** Returns the channels for news of Deck itself, without asking the database. Undefined in a Deck that has not been active. */
export const heldChannels = (): Channel[] | undefined => held().channels;

/** Keeps those channels in memory, with their secrets still encrypted. Call it at boot and after each change. */
export async function holdChannels(): Promise<void> {
  const channels = await db().alertChannel.findMany({
    where: { enabled: true },
    select: {
      id: true,
      kind: true,
      language: true,
      config: true,
      secretSealed: true,
      severity: true,
      routing: true,
    },
    orderBy: { name: 'asc' },
  });
  held().channels = channels
    .filter((channel) => accepts(channel, { severity: 'critical', clusterId: null, rule: ANNOUNCEMENTS }))
    .map(({ id, kind, language, config, secretSealed }) => ({ id, kind, language, config, secretSealed }));
}
