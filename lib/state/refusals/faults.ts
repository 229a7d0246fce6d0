// Refusals that follow from what was observed: hosts that Deck cannot use, and a missing leader.
import type { Finding } from '@/lib/core/findings/finding';
import { hasMajority } from '@/lib/core/topology/majority';
import { isWorker } from '@/lib/core/topology/nodes';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { rowOf } from '../operation-table';
import { quorumOf } from '../quorum';
import { isKeptDown, isOutOfReach, listIn, type Request, scopeOf, skippedHosts } from '../scope';
import type { ClusterState, HostState, Scope } from '../types';
import { maintained } from './holds';
import { hostEmptied, hostNeeded, noLeader } from './messages';

const REINSTALLING = ['rebuild-host', 'recover-controller'];

/** Returns a refusal for each of these hosts that an operation cannot work on. */
export function hostRefusals(
  { hosts }: ClusterState,
  { operation, planned }: Request,
  used: string[],
): Finding[] {
  const { unreachableHost, starts } = rowOf(operation);
  if (unreachableHost === 'tolerates') return [];
  // A review names the missing files, and lets the user confirm some of them.
  const needsFiles = starts && !planned && !REINSTALLING.includes(operation);
  return hosts
    .filter(({ address }) => used.includes(address))
    .flatMap((host) => {
      if (isOutOfReach(host)) return hostNeeded(host);
      return needsFiles && host.emptied ? hostEmptied(host) : [];
    });
}

/** An operation on the whole cluster leaves hosts out only if the rest can work without them. */
function leftOutRefusals(state: ClusterState, request: Request, scope: Scope): Finding[] {
  const { operation, input } = request;
  const startsAll = ['start', 'restart'].includes(operation) && !input.aliases;
  if (!startsAll) return scope.hosts.length > 0 ? [] : skippedHosts(state, request).map(hostNeeded);
  const away = [...state.hosts.filter(isKeptDown), ...skippedHosts(state, request)];
  const controllers = state.nodes.filter(holdsMetadata);
  const left = controllers.filter(
    ({ host, inContact }) => inContact === 'yes' || !away.some(({ address }) => address === host),
  );
  if (scope.hosts.length > 0 && hasMajority(left.length, controllers.length)) return [];
  const refusal = (host: HostState): Finding => {
    if (isOutOfReach(host)) return hostNeeded(host);
    return host.emptied ? hostEmptied(host) : maintained(host);
  };
  return away.map(refusal);
}

/** The cases that depend on the input. An operation that has a plan has checked them against its own facts. */
function mayNeedLeader({ nodes, hosts }: ClusterState, { operation, input }: Request, scope: Scope): boolean {
  const controllers = nodes.filter(holdsMetadata);
  switch (operation) {
    case 'start':
    case 'restart':
    case 'move-directory': {
      const up = controllers.filter((node) => node.inContact !== 'no' || scope.starts.includes(node));
      return scope.starts.some(isWorker) && !hasMajority(up.length, controllers.length);
    }
    case 'setup':
      return listIn(input.remove).length > 0;
    case 'rebuild-host':
      return hosts.some(({ address, emptied }) => emptied && scope.hosts.includes(address));
    default:
      return false;
  }
}

export function leaderRefusals(state: ClusterState, isNeeded: boolean | undefined): Finding[] {
  return isNeeded && state.nodes.length > 0 && quorumOf(state).majority === 'no' ? [noLeader(state)] : [];
}

export function faultRefusals(state: ClusterState, request: Request): Finding[] {
  const { operation, planned } = request;
  const scope = scopeOf(state, request);
  const needsLeader = rowOf(operation).needsLeader || (!planned && mayNeedLeader(state, request, scope));
  return [
    ...leftOutRefusals(state, request, scope),
    ...hostRefusals(state, request, scope.hosts),
    ...leaderRefusals(state, needsLeader),
  ];
}
