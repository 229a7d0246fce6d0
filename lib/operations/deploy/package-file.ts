import { hostOf } from '@/lib/cluster/installations/remote';
import { sources } from '@/lib/cluster/records/sources';
import { findingOf, isAppError } from '@/lib/core/errors';
import type { Finding } from '@/lib/core/finding';
import type { ActionContext, HostContext } from '@/lib/runs/action';

/** A restored Deck may know a package without having its file. That blocks a step unless its host has the package. */
export const needsPackageFile =
  <A extends { package: { id: string } }>(isOnHost: (ctx: HostContext, args: A) => Promise<boolean>) =>
  async (ctx: ActionContext, args: A): Promise<Finding[]> => {
    try {
      await sources().packageFile(args.package.id);
      return [];
    } catch (error) {
      // The step itself reports any other failure, if it turns out to need the file.
      if (!isAppError(error)) return [];
      return (await isOnHost(await hostOf(ctx), args)) ? [] : [findingOf(error)];
    }
  };
