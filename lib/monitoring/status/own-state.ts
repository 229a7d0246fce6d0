import 'server-only';
import { env } from '@/lib/core/env';
import { type DailyBackupState, dailyBackupState } from '@/lib/platform/db/daily-backup';

export interface OwnState {
  /** The certificate of built-in HTTPS; `isDue` from 30 days before it expires. */
  certificate?: { expires: Date; isDue: boolean };
  backup: DailyBackupState;
  isDemo: boolean;
}

/** Returns what the console and /metrics report about Deck itself. */
export function ownState(): OwnState {
  // Set by server/tls.mjs, which runs outside Next's bundle.
  const { deckCertificate } = globalThis;
  return { certificate: deckCertificate, backup: dailyBackupState(), isDemo: env().DECK_DEMO === '1' };
}
