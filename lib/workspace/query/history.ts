import 'server-only';
import { z } from 'zod';
import { db } from '@/lib/platform/db/client';

export interface PastQuery {
  id: number;
  at: string;
  node: string;
  script: string;
  failed: boolean;
}

const checked = 300;
const max = 100;
const Kept = z.object({ node: z.string(), script: z.string() });

/** Returns a user's distinct scripts, newest first. They come from the audit log, so they contain no passwords. */
export async function historyOf(clusterId: string, userId: string): Promise<PastQuery[]> {
  const rows = await db().auditEntry.findMany({
    where: { action: 'cluster.script', objectId: clusterId, userId },
    orderBy: { id: 'desc' },
    take: checked,
  });
  const seen = new Set<string>();
  return rows
    .flatMap(({ id, at, outcome, details }) => {
      const kept = Kept.safeParse(details);
      const script = kept.data?.script.trim();
      if (!script || seen.has(script)) return [];
      seen.add(script);
      return [
        {
          id,
          at: at.toISOString(),
          node: kept.data?.node ?? '',
          script,
          failed: ['failed', 'refused'].includes(outcome),
        },
      ];
    })
    .slice(0, max);
}
