import 'server-only';
import { db } from '@/lib/platform/db/client';

/** Returns the present names of hosts by the addresses that a plan recorded, which may be former ones. */
export async function hostNames(
  recorded: { hostId?: string | undefined; address?: string | undefined }[],
): Promise<Map<string, string>> {
  const rows = await db().host.findMany({
    where: { id: { in: [...new Set(recorded.flatMap(({ hostId }) => hostId ?? []))] } },
    select: { id: true, name: true },
  });
  const byId = new Map<string | undefined, string>(rows.map(({ id, name }) => [id, name]));
  const names = new Map<string, string>();
  for (const { hostId, address } of recorded) {
    const name = byId.get(hostId);
    if (address && name) names.set(address, name);
  }
  return names;
}
