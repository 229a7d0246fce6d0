import 'server-only';
import { hostname } from 'node:os';
import { env } from '@/lib/core/env';
import type { Instance } from '@/lib/platform/db/postgresql/lease-store';

/** Returns this Deck's name and address. */
export function thisInstance(): Instance {
  const { DECK_INSTANCE_NAME, DECK_INSTANCE_URL, DECK_URL } = env();
  return { name: DECK_INSTANCE_NAME || hostname(), url: DECK_INSTANCE_URL || DECK_URL };
}
