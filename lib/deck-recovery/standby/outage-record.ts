// A Deck that loses PostgreSQL restarts after 15 seconds, so what it knows of the outage is also kept in a file.
import 'server-only';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Channel } from '@/lib/alerts/transports/send';
import { dataPath } from '@/lib/core/env';
import { isSystemError } from '@/lib/core/errors/system-errors';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';

/** A time during which Deck could not use its own database. */
export interface DatabaseOutage {
  id: string;
  /** The first failure, in ms since 1970. */
  since: number;
  cause: Text;
  /** It has lasted long enough to be reported. */
  isConfirmed: boolean;
  /** The channels that have not been told yet. Absent in a Deck that was not active when it began. */
  untold?: Channel[];
}

const file = (): string => dataPath('database-outage.json');

function read(): DatabaseOutage | undefined {
  try {
    // The process that wrote it has not seen the database return.
    return { ...(JSON.parse(readFileSync(file(), 'utf8')) as DatabaseOutage), isConfirmed: true };
  } catch (err) {
    if (!isSystemError(err, 'missing'))
      logger().warn({ err }, 'cannot read the record of the last database outage, so it is not reported');
    return undefined;
  }
}

const memory = () => singleton('database-outage', () => ({ outage: read() }));

/** Returns the outage that has not been reported as over. */
export const openOutage = (): DatabaseOutage | undefined => memory().outage;

/** Replaces the record. Pass undefined to remove it. */
export function recordOutage(outage: DatabaseOutage | undefined): void {
  memory().outage = outage;
  try {
    if (outage?.untold) writeFileSync(file(), JSON.stringify(outage), { mode: 0o600 });
    else rmSync(file(), { force: true });
  } catch (err) {
    // A full disk may be the very cause.
    logger().warn({ err }, 'the record of the database outage is kept only in memory');
  }
}
