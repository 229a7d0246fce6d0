import 'server-only';
import pMap from 'p-map';
import { CHECK_MS, runCheck } from '@/lib/cluster/installations/remote';
import { foreignAddressIn, foreignCommand } from '@/lib/core/commands/foreign-address';
import { isAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import type { ClusterState, HostState } from '@/lib/state/types';
import type { HostEvidence } from './evidence';

async function lacksAddress({ id, address }: HostState): Promise<boolean> {
  try {
    const output = await withHost(id, (conn) =>
      runCheck({ conn, signal: AbortSignal.timeout(CHECK_MS) }, foreignCommand(address), 'list addresses'),
    );
    return foreignAddressIn(output) !== undefined;
  } catch (error) {
    if (!isAppError(error)) throw error;
    return false;
  }
}

/** Marks the hosts that no longer have their nodes' address. Only those that Deck signs in to at another one can tell. */
export async function withLostAddresses(
  state: ClusterState,
  evidence: Pick<HostEvidence, 'address' | 'signedIn' | 'responding'>[],
): Promise<ClusterState> {
  const silent = evidence.flatMap(({ address, signedIn, responding }) =>
    signedIn && responding?.length === 0 ? address : [],
  );
  const mark = async (host: HostState): Promise<HostState> =>
    host.sshAddress && silent.includes(host.address) && (await lacksAddress(host))
      ? { ...host, lacksAddress: true }
      : host;
  return { ...state, hosts: await pMap(state.hosts, mark, { concurrency: HOSTS_AT_ONCE }) };
}
