import 'server-only';
import { z } from 'zod';
import { consoleAccount, typedPassword } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { PASSWORD, passwordRule } from '@/lib/cluster/records/password';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { changeLock } from '@/lib/core/access/change-lock';
import { allowRetry } from '@/lib/core/access/login-guard';
import { withAddresses } from '@/lib/inventory/hosts/address-range';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { onProvenLeader } from './leader';

const options = { timeoutMs: 10_000, electionMs: 10_000 };

export const RenewAccountInput = z.object({
  clusterId: z.string().max(100),
  password: z.string().regex(PASSWORD, passwordRule),
});
export type RenewAccountInput = z.infer<typeof RenewAccountInput>;

/**
 * Changes the password of the account that Deck uses on a cluster, and stores it encrypted, allowed for the
 * cluster's nodes only. Throws the errors of `consoleAccount` and the leader; the old password then remains valid.
 */
export async function renewAccount(input: RenewAccountInput, actor: Actor): Promise<void> {
  const { clusterId, password } = RenewAccountInput.parse(input);
  await changeLock()?.beforeChange(clusterId);
  const cluster = await resolveCluster(clusterId);
  const controllers = controllersOf(cluster);
  const old = await consoleAccount(clusterId, controllers);
  // An earlier attempt may have had either password rejected.
  await allowRetry(clusterId);
  const change = (from: string, to: string) =>
    onProvenLeader(
      controllers,
      { user: old.user, password: from },
      (session) => session.call('changePwd', [from, to]),
      options,
    );
  await change(old.password, password).catch((error: unknown) => {
    if (!isDdbError(error, 'DDB-AUTH')) throw error;
    // An earlier attempt may have changed the password without receiving the response.
    return onProvenLeader(controllers, { user: old.user, password }, async () => undefined, options);
  });
  try {
    await db().$transaction(async (tx) => {
      const locations = withAddresses(
        '',
        cluster.spec.nodes.map(({ host }) => host),
      );
      await tx.cluster.update({
        where: { id: clusterId },
        data: typedPassword(clusterId, password, locations),
      });
      await writeAudit(tx, actor, {
        action: 'cluster.change-password',
        ...about('cluster', clusterId, cluster.name),
        details: { account: old.user, passwordFor: locations },
      });
    });
  } catch (error) {
    // A password that only the cluster knows would lock Deck out.
    await change(password, old.password);
    throw error;
  }
}
