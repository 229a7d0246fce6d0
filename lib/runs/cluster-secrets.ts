import 'server-only';
import { secretsIn } from '@/lib/core/config/secret-values';
import { db } from '@/lib/platform/db/client';
import { unseal } from '@/lib/platform/secrets/seal';

/** Returns a cluster's own secrets (its console password and those in its configuration), so that a run's log can mask them. */
export async function clusterSecrets(clusterId: string): Promise<string[]> {
  const cluster = await db().cluster.findUnique({
    where: { id: clusterId },
    select: { consolePasswordSealed: true, nextPasswordSealed: true, spec: true },
  });
  const passwords = [cluster?.consolePasswordSealed, cluster?.nextPasswordSealed].flatMap((sealed) =>
    sealed ? [unseal(sealed, `cluster:${clusterId}:consolePassword`)] : [],
  );
  // Values that were added on a host are not in the spec.
  const drift = await db().configDrift.findUnique({ where: { clusterId }, select: { items: true } });
  return [...passwords, ...secretsIn([cluster?.spec, drift?.items])];
}
