import type { HostContext } from '@/lib/runs/action';
import type { PackageOnHostArgs } from './args';
import { ownMarker } from './claim';
import { hashOf } from './hash';
import { inspectDirectory, isUnpacked } from './marker';

/** True when the host needs no transfer: every directory has this package unpacked, or the zip is there and is the right one; throws DEPLOY-OCCUPIED. */
export async function packagePresent(ctx: HostContext, args: PackageOnHostArgs): Promise<boolean> {
  const markers = [];
  for (const dir of args.dirs)
    markers.push(ownMarker(ctx.conn.address, dir, await inspectDirectory(ctx, dir), args));
  if (markers.every((marker) => marker && isUnpacked(marker, args.package))) return true;
  if (!markers.every(Boolean)) return false;
  const found = await hashOf(ctx, args.zip);
  // The zip gets its final name only after the transfer is complete.
  return found !== undefined && found === (args.package.sha256 ?? found);
}
