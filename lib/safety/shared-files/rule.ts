import 'server-only';
import pMap from 'p-map';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { distinctFindings } from '@/lib/core/findings/merge-findings';
import { db } from '@/lib/platform/db/client';
import { effectsOf } from '@/lib/runs/registry';
import type { RuleContext, SafetyRule } from '@/lib/runs/rules';
import { sharedBinaries } from './binaries';
import { sharedConfig } from './config';
import { sharedLicence } from './licence';
import { sharedPlugins } from './plugins';

const INSTALLATIONS_AT_ONCE = 20;

async function findingsAt(base: RuleContext, at: ResolvedInstallation): Promise<Finding[]> {
  const effects = base.pending.filter(({ hostId }) => hostId === at.hostId).map((step) => effectsOf(step));
  const puts = base.pending.flatMap((step) =>
    effectsOf(step).puts.filter(({ hostId = step.hostId }) => hostId === at.hostId),
  );
  const installed = effects
    .flatMap(({ installs }) => installs)
    .flatMap(({ dir, path }) => (dir === at.dir ? path : []));
  const isReplaced = !at.project && effects.some(({ replaces }) => replaces.includes(at.dir));
  if (puts.length + installed.length === 0 && !isReplaced) return [];
  // The preflight check reports a host that does not respond, and no step can write there.
  const ctx = await hostOf(base, at.hostId).catch(() => undefined);
  if (!ctx) return [];
  const found: Finding[] = [];
  try {
    if (isReplaced) found.push(...(await sharedBinaries(ctx, at, base.plan)));
    found.push(...(await sharedLicence(ctx, at, puts)));
    found.push(...(await sharedConfig(ctx, at, puts)));
    if (installed.length > 0) found.push(...(await sharedPlugins(ctx, at, installed)));
  } catch (error) {
    if (!isAppError(error)) throw error;
    found.push(asked(findingOf(error), { host: at.address, accept: 'word' }));
  }
  return found;
}

/** Reports the files that a plan changes and that another server uses too. */
export const sharedFilesRule: SafetyRule = {
  name: 'shared-files',
  async review(ctx) {
    const effects = ctx.pending.map((step) => effectsOf(step));
    if (
      effects.every(({ puts, installs, replaces }) => puts.length + installs.length + replaces.length === 0)
    )
      return [];
    // A draft has no files yet, and the claims of other clusters keep it out of their directories.
    if ((await db().cluster.count({ where: { id: ctx.clusterId, deployedAt: null } })) > 0) return [];
    const { installations } = await resolveCluster(ctx.clusterId);
    const found = await pMap(installations, (at) => findingsAt(ctx, at), {
      concurrency: INSTALLATIONS_AT_ONCE,
    });
    return distinctFindings(found.flat());
  },
};
