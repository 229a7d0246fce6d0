import 'server-only';
import { db } from '@/lib/platform/db/client';

/** Returns the keys of the findings that users accepted for a run. */
export async function acceptedFor(runId: string): Promise<string[]> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { accepted: true } });
  return Array.isArray(run?.accepted) ? run.accepted.map(String) : [];
}

/** Records the reasons of a pause. Only a user continues the run, and thereby accepts them. */
export async function accept(runId: string, keys: string[]): Promise<void> {
  await db().run.update({
    where: { id: runId },
    data: { accepted: [...(await acceptedFor(runId)), ...keys] },
  });
}
