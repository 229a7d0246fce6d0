// Refusals that follow from Deck's own records: unfinished operations and hosts in maintenance.
import type { Finding } from '@/lib/core/findings/finding';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { rowOf } from '../operation-table';
import { isKeptDown, listIn, type Request, scopeOf } from '../scope';
import type { ClusterState, HostState, Scope, Unfinished } from '../types';
import { inMaintenanceRefusal } from './messages';

function admits(open: Unfinished, { operation, input }: Request, { starts, backsUp }: Scope): boolean {
  if (rowOf(operation).during.includes(open.kind)) return true;
  switch (open.kind) {
    case 'upgrade':
    case 'rollback':
      // Neither version starts with an expired licence.
      if (operation === 'licence') return starts.length === 0;
      if (operation !== 'start' || open.kind !== 'upgrade') return false;
      return (
        open.holds.length === 0 ||
        (starts.length > 0 && !starts.some(({ alias }) => open.holds.includes(alias)))
      );
    case 'node-change':
    case 'rehearsal':
      return operation === 'setup' && (input.undoes ?? input.finishes) !== undefined;
    case 'restore':
      return (
        operation === 'restore' &&
        listIn(open.exits.repeat?.input.what).every((part) => listIn(input.what).includes(part))
      );
    case 'rebuild':
      if (operation === 'rebuild-host' || operation === 'recover-controller') return true;
      // Leaving maintenance would wait for replicas that only the rebuild restores.
      return !starts.some(
        ({ alias, host }) =>
          host === open.exits.repeat?.input.host &&
          (operation === 'maintenance-leave' || open.holds.includes(alias)),
      );
    case 'recovery':
      // A backup of the half-recovered controller would pass for the newest copy.
      return operation === 'recover-controller' || (starts.length === 0 && !backsUp);
    default:
      return open.kind === 'run';
  }
}

/** Returns the unfinished operations that keep a request out. */
export function holdsAgainst(state: ClusterState, request: Request): Unfinished[] {
  return state.unfinished.filter((open) => !admits(open, request, scopeOf(state, request)));
}

/** Returns whether a request may start nodes on a host in maintenance, and so ends that maintenance. */
function bringsBack({ operation, input }: Request, { starts }: Scope, address: string): boolean {
  const started = starts.filter(({ host }) => host === address);
  if (started.length === 0) return false;
  if (operation === 'setup') return input.undoes !== undefined && input.ha === undefined;
  // The other hosts must leave maintenance first, which needs no leader.
  if (operation === 'recover-controller') return started.some(holdsMetadata);
  // These start nodes only on the host that they are for.
  return operation === 'maintenance-leave' || operation === 'rebuild-host';
}

export const maintained = ({ name, address }: HostState): Finding =>
  inMaintenanceRefusal({ name: name ?? address });

/** Returns the addresses of the hosts that must not be in maintenance. */
export const hostsToStart = (request: Request, scope: Scope): string[] =>
  [...new Set(scope.starts.map(({ host }) => host))].filter((host) => !bringsBack(request, scope, host));

export const maintenanceRefusals = ({ hosts }: ClusterState, addresses: string[]): Finding[] =>
  hosts.filter((host) => isKeptDown(host) && addresses.includes(host.address)).map(maintained);
