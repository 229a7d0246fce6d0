import 'server-only';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { db } from '@/lib/platform/db/client';
import { hasDiskSpace } from '@/lib/platform/db/disk-space';
import { canWrite } from '@/lib/platform/db/write-check';
import { isEngineOpen } from '@/lib/runs/engine';
import { statusHub } from './hub';

const DATABASE_MS = 2000;

export interface Healthz {
  ok: boolean;
  /** The database responds within two seconds, has accepted a write recently and has disk space. */
  database: boolean;
  /** The engine accepts runs. */
  engine: boolean;
  /** Clusters are being polled. */
  status: boolean;
}

async function databaseWorks(): Promise<boolean> {
  const signal = AbortSignal.timeout(DATABASE_MS);
  return untilAborted(db().setting.count(), signal).then(
    () => canWrite(signal),
    () => false,
  );
}

/** Returns this process's health. It includes no cluster data, so it is safe to expose publicly. */
export async function healthz(): Promise<Healthz> {
  const parts = {
    database: hasDiskSpace() && (await databaseWorks()),
    engine: isEngineOpen(),
    status: statusHub().started,
  };
  return { ok: Object.values(parts).every(Boolean), ...parts };
}

/** Returns whether this process should get requests. */
export async function readiness(): Promise<'active' | 'starting' | 'no-database'> {
  const { database, engine, status } = await healthz();
  // With a full disk the console still works and reports the problem.
  if (!database && hasDiskSpace()) return 'no-database';
  return engine && status ? 'active' : 'starting';
}
