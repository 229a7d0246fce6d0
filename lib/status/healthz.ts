import 'server-only';
import { db } from '@/lib/db/client';
import { hasDiskSpace } from '@/lib/db/disk-space';
import { isEngineOpen } from '@/lib/runs/engine';
import { untilAborted } from '@/lib/until-aborted';
import { statusHub } from './hub';

const DATABASE_MS = 2000;

export interface Healthz {
  ok: boolean;
  /** The database responds within two seconds and has disk space. */
  database: boolean;
  /** The engine accepts runs. */
  engine: boolean;
  /** Clusters are being polled. */
  status: boolean;
}

async function databaseAnswers(): Promise<boolean> {
  return untilAborted(db().setting.count(), AbortSignal.timeout(DATABASE_MS)).then(
    () => true,
    () => false,
  );
}

/** Returns this process's health. It includes no cluster data, so it is safe to expose publicly. */
export async function healthz(): Promise<Healthz> {
  const parts = {
    database: hasDiskSpace() && (await databaseAnswers()),
    engine: isEngineOpen(),
    status: statusHub().started,
  };
  return { ok: Object.values(parts).every(Boolean), ...parts };
}
