import { isNoResponse } from '@/lib/core/errors/host-failures';
import type { HostSighting } from '@/lib/monitoring/probes/sightings';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import type { Answer, HostAccess, HostState } from '@/lib/state/types';
import { type Observations, unlessRepaired } from './observations';

/** A reboot is named for this long, or until its nodes are back. */
const REBOOT_MS = 15 * 60_000;

const respondsToDeck = ({ health, hidden }: NodeStatus): boolean =>
  !hidden && (health === 'running' || health === 'isolated' || health === 'starting');

function accessOf(nodes: NodeStatus[], ssh: HostSighting | undefined): HostAccess {
  const isSilent =
    nodes.length > 0 && nodes.every(({ health, hidden }) => hidden || health === 'unreachable');
  if (!ssh) return isSilent ? 'unreachable' : 'unknown';
  const isNewer = ({ since }: NodeStatus): boolean => since > ssh.at;
  if (!ssh.error) return isSilent && nodes.some(isNewer) ? 'unreachable' : 'reachable';
  if (!isNoResponse(ssh.error)) return 'no-ssh';
  // A refused port does not count: a firewall or a hypervisor may answer for a host that is off.
  const responding = nodes.filter(respondsToDeck);
  if (responding.length === 0) return 'unreachable';
  return responding.every(isNewer) ? 'unknown' : 'no-ssh';
}

function seenByPeers(nodes: NodeStatus[], access: HostAccess): Answer {
  const running = nodes.filter(({ health }) => health === 'running');
  if (running.some(({ hidden, peersReach }) => (peersReach ?? (hidden ? 'unknown' : 'yes')) === 'yes'))
    return 'yes';
  if (running.length > 0) return running.some(({ peersReach }) => peersReach === 'no') ? 'no' : 'unknown';
  if (nodes.some(({ health }) => health === 'isolated')) return 'no';
  const isMissed = nodes.some(({ health, unconfirmed }) => health !== 'unknown' && !unconfirmed);
  return access === 'unreachable' && isMissed ? 'no' : 'unknown';
}

function rebootOf({ id }: HostState, nodes: NodeStatus[], all: Observations): number | undefined {
  const at = all.boots.find(({ hostId, unplanned }) => hostId === id && unplanned)?.at;
  if (at === undefined) return undefined;
  const stayedDown = nodes.some(
    ({ alias, health, since }) => health === 'stopped' && !all.stopped.has(alias) && since < at + REBOOT_MS,
  );
  return stayedDown || Math.abs(all.now - at) < REBOOT_MS ? at : undefined;
}

/** `nodes` are the host's own. */
export function observedHost(host: HostState, nodes: NodeStatus[], all: Observations): HostState {
  if (nodes.every(({ superseded }) => superseded)) return host;
  const ssh = all.hosts.get(host.id);
  const access = accessOf(nodes, ssh);
  const seen: HostState = { ...host, access, seenByPeers: seenByPeers(nodes, access) };
  if (seen.seenByPeers !== 'yes' && nodes.some(({ health }) => health === 'running')) seen.isHeard = true;
  if (ssh?.error && access !== 'unknown') seen.accessError = ssh.error;
  if (access === 'unreachable') return seen;
  if (nodes.length > 0 && nodes.every(({ cutOff }) => cutOff)) {
    seen.cutOff = true;
    seen.seenByPeers = 'no';
  }
  const isReached = nodes.some(({ health, hidden }) => health === 'running' && !hidden);
  if (ssh?.lostAddress === host.address && !isReached) seen.lacksAddress = true;
  const rebootedAt = rebootOf(host, nodes, all);
  const missing = unlessRepaired(all.tables, all)?.problems.find(({ rule }) => rule === 'databases-missing');
  for (const { alias, health } of nodes) {
    const readiness = all.readiness.get(alias);
    const lacksFiles = health === 'stopped' && (ssh?.emptied || unlessRepaired(readiness, all)?.lacksData);
    if (lacksFiles || missing?.names?.includes(alias)) seen.emptied = true;
    if (readiness?.unwritable) seen.unwritable = true;
  }
  return { ...seen, ...(rebootedAt && { rebootedAt }) };
}
