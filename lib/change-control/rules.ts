import 'server-only';
import { db, type Tx } from '@/lib/platform/db/client';
import { freezeAt, freezesFrom } from './calendar';
import { ChangeRules } from './policy-schema';

const NO_RULES: ChangeRules = {
  approval: false,
  lockDirect: true,
  timeZone: 'UTC',
  windows: [],
  exceptions: [],
};

export interface StoredRules extends ChangeRules {
  /** Whether an administrator has ever saved the settings. */
  saved: boolean;
  /** Changes outside runs are allowed until this time, in ms since 1970. */
  unlockedUntil: number | null;
}

/** Returns a cluster's change control settings. */
export async function rulesOf(clusterId: string, client: Tx = db()): Promise<StoredRules> {
  const row = await client.changePolicy.findUnique({ where: { clusterId } });
  if (!row) return { ...NO_RULES, saved: false, unlockedUntil: null };
  const until = row.unlockedUntil?.getTime() ?? 0;
  return { ...ChangeRules.parse(row.rules), saved: true, unlockedUntil: until > Date.now() ? until : null };
}

/** Returns the freeze in force at a moment, if any. */
export const freezeOf = (rules: ChangeRules, at = Date.now()) => freezeAt(freezesFrom(rules, at), at);

/** Returns whether the rules hold anything back, now or later. */
export const isInUse = ({ approval, windows, exceptions }: ChangeRules): boolean =>
  approval || windows.length > 0 || exceptions.some(({ kind }) => kind === 'frozen');
