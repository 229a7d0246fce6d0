import 'server-only';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { agentsOf, controllersOf, dataHoldersOf, ledOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { isAppError } from '@/lib/core/errors/errors';
import { placementsOf } from '@/lib/core/topology/replicas';
import { holdsData } from '@/lib/core/topology/roles';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { Mask } from './mask';
import type { Samples } from './query';
import { maskedError, queryNode, type Unmasked } from './query-node';
import type { QueryReport, QueryRole, RoleResult } from './result';

const ASK_MS = 5000;
/** Five roles must fit into the time for which the command line waits. */
const ROLE_MS = 60_000;

/** Returns the nodes that can stand for each role of the cluster. The leader's list is empty during an election. */
async function candidatesOf(cluster: ResolvedCluster): Promise<[QueryRole, NodeArgs[]][]> {
  const controllers = controllersOf(cluster);
  if (controllers.some(holdsData)) return [['single', controllers]];
  const { leader } =
    controllers.length > 1 ? await askLeader(controllers, ASK_MS) : { leader: controllers[0] };
  const leads = ({ alias }: NodeArgs): boolean => alias === leader?.alias;
  const others: [QueryRole, NodeArgs[]][] = [
    ['follower', controllers.filter((node) => !leads(node))],
    ['agent', agentsOf(cluster)],
    ['datanode', ledOf(cluster).filter(holdsData)],
    ['computenode', ledOf(cluster).filter((node) => !holdsData(node))],
  ];
  return [['leader', controllers.filter(leads)], ...others.filter(([, nodes]) => nodes.length > 0)];
}

/**
 * Runs Deck's read-only queries on one node of each role, one role after another. `functionsError` is why the
 * comparison of functions failed, if it did.
 */
export async function queryCluster(clusterId: string, functionsError?: unknown): Promise<QueryReport> {
  const checkedAt = new Date().toISOString();
  const cluster = await resolveCluster(clusterId);
  const mask = new Mask();
  const { hosts, nodes } = cluster.spec;
  mask.hide([
    cluster.name,
    ...hosts.flatMap(({ name, address }) => [name, address]),
    ...nodes.map(({ alias }) => alias),
  ]);
  const samples: Samples = {
    dataNodes: dataHoldersOf(cluster).map(({ alias }) => alias),
    placements: placementsOf(cluster.spec),
    mask,
  };
  let rejectedLogin: unknown;

  async function open(node: NodeArgs) {
    // A rejected password is not tried on another node.
    if (rejectedLogin) throw rejectedLogin;
    const account = await consoleAccount(clusterId, [node]);
    mask.hide([account.user, account.password]);
    return openSignedIn(node, account, ASK_MS).catch((error: unknown) => {
      if (isDdbError(error, 'DDB-AUTH')) rejectedLogin = error;
      throw error;
    });
  }

  async function queryRole(role: QueryRole, candidates: NodeArgs[]): Promise<Unmasked<RoleResult>> {
    const deadline = performance.now() + ROLE_MS;
    let failure: unknown;
    for (const node of candidates) {
      if (performance.now() > deadline) break;
      try {
        return await queryNode({ role, alias: node.alias, open: () => open(node), deadline }, samples);
      } catch (error) {
        if (!isAppError(error)) throw error;
        failure = error;
      }
    }
    const noLeader = { code: 'DDB-NOT-LEADER', text: 'Deck found no leader' };
    return () => ({
      role,
      answered: false,
      error: failure ? maskedError(failure, mask) : noLeader,
      queries: [],
    });
  }

  const roles: Unmasked<RoleResult>[] = [];
  for (const [role, candidates] of await candidatesOf(cluster)) roles.push(await queryRole(role, candidates));
  return {
    checkedAt,
    roles: roles.map((each) => each(mask)),
    ...(functionsError !== undefined && { functionsError: maskedError(functionsError, mask) }),
  };
}
