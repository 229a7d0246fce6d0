import 'server-only';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import type { HostContext } from '@/lib/runs/action';
import { stillAside } from './findings';
import { asideIn, records } from './on-host';
import { strandedRecord } from './record';

/** Returns a blocker if a host has files that the cluster came back without. They must not mix with newer ones. */
export async function strandedOn(ctx: HostContext, hostId: string): Promise<Finding[]> {
  const roots = (await strandedRecord(ctx.clusterId))?.roots.filter((each) => each.hostId === hostId) ?? [];
  if (!roots[0]) return [];
  const paths = roots.map(({ root }) => asideIn(root, ctx.clusterId));
  const present = await records(ctx, false, [shell`find ${paths} -maxdepth 0 -type d -print0`]);
  return present.length > 0 ? [stillAside(roots[0].address, present)] : [];
}
