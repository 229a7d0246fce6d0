// Applies what a review has found to the recorded state. Pure.
import { isNoResponse, isSshFailure } from '@/lib/core/errors/host-failures';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { evaluateNode, SILENT_TIMES } from '@/lib/state/node/evaluate';
import type { NodeObservations } from '@/lib/state/node/observations';
import type { Answer, ClusterState, HostAccess, NodeState } from '@/lib/state/types';
import type { PeerReport } from './peers';

/** Whatever is absent was not checked. */
export interface HostEvidence {
  address: string;
  signedIn?: boolean;
  /** The code of the SSH error. */
  error?: string;
  /** The age of each node's process in ms, by alias. */
  ages?: Map<string, number> | undefined;
  /** The nodes whose process is suspended. */
  halted?: string[];
  /** The nodes that accept a connection, but do not reply in time. */
  silent?: string[];
  /** The nodes that have replied late recently. */
  slow?: string[];
  /** The nodes that respond to Deck. */
  responding?: string[] | undefined;
  /** Of one of them. */
  version?: string | undefined;
  peers?: PeerReport | undefined;
}

/** Returns the nodes that the controllers in contact report as online. A node that has just died is still among them. */
export function listedOnline({ leader, hiddenLeader, nodes, controllers }: LeaderView): Set<string> {
  const rows = leader || hiddenLeader ? nodes : [];
  const online = new Set(rows.flatMap(({ alias, online }) => (online ? alias : [])));
  if (hiddenLeader) online.add(hiddenLeader);
  for (const { alias = '', reachable, cutOff } of controllers) {
    if (cutOff) online.delete(alias);
    else if (reachable) online.add(alias);
  }
  return online;
}

function accessOf({ signedIn, error, responding }: HostEvidence): HostAccess {
  // With any other error, Deck has not even tried to connect.
  if (!error || !isSshFailure(error)) return signedIn ? 'reachable' : 'unknown';
  return isNoResponse(error) && !responding?.length ? 'unreachable' : 'no-ssh';
}

function processOf(alias: string, { ages, halted }: HostEvidence): NodeObservations['process'] {
  const ageMs = ages?.get(alias);
  if (ageMs === undefined) return ages && { state: 'none' };
  return { state: halted?.includes(alias) ? 'frozen' : 'running', ageMs };
}

/** A review looks once, so its observations have no history, and their times do not matter. */
function observationsOf(
  node: NodeState,
  host: HostEvidence,
  isOnline: boolean,
  isLed: boolean,
): NodeObservations {
  const once = { at: 0, since: 0, times: SILENT_TIMES };
  const responds = host.responding?.includes(node.alias) ?? true;
  const accepts = responds || host.silent?.includes(node.alias);
  const reached = host.peers?.listening.includes(node.alias) ?? false;
  // A peer's test is newer than the last heartbeat.
  const isRefuted = !accepts && !reached && !host.ages && (host.peers?.seen ?? 'unknown') !== 'unknown';
  const isListed = isOnline && !isRefuted;
  // A review cannot wait to see whether a node joins.
  const cutOff = !isOnline && (isLed || holdsMetadata(node));
  return {
    now: 0,
    row: isListed || isLed ? { state: Number(isListed), from: 'leader' } : undefined,
    // A review does not tell a refusal from silence, which proves less.
    port: { result: accepts ? 'accepts' : 'silent', ...once },
    call: accepts ? { result: responds ? 'answers' : 'overdue', ...once } : undefined,
    process: processOf(node.alias, host),
    hostAnswers: reached,
    peers: responds ? { reached, cutOff } : reached ? { reached } : undefined,
  };
}

export function withEvidence(recorded: ClusterState, view: LeaderView, found: HostEvidence[]): ClusterState {
  const online = listedOnline(view);
  const isOverruled = ({ address, peers }: HostEvidence): boolean =>
    Boolean(peers?.unproven) &&
    recorded.nodes.some(({ host, alias }) => host === address && online.has(alias));
  const evidence = new Map<string, HostEvidence>(
    found.map((host) => [host.address, isOverruled(host) ? { ...host, peers: undefined } : host]),
  );
  const hasTimedOut = (node: NodeState): boolean =>
    view.controllers.some(({ alias, error }) => alias === node.alias && error?.code === 'DDB-TIMEOUT');
  // New controllers may be serving the data nodes, and Deck has no record of them yet.
  const mayHaveSuccessors =
    !view.leader &&
    recorded.unfinished.some(({ kind }) => kind === 'node-change' || kind === 'rehearsal') &&
    recorded.nodes.some(
      (node) => holdsData(node) && evidence.get(node.host)?.responding?.includes(node.alias),
    );
  /** Returns whether the controllers' replies leave a node's contact open. */
  const isUntold = (node: NodeState, { responding }: HostEvidence): boolean =>
    (mayHaveSuccessors && holdsMetadata(node) && !responding?.includes(node.alias)) ||
    (!view.leader &&
      !online.has(node.alias) &&
      (!responding || (responding.includes(node.alias) && hasTimedOut(node))));
  const nodes = recorded.nodes.map((node): NodeState => {
    const host = evidence.get(node.host);
    if (!host) return node;
    const verdict = evaluateNode(observationsOf(node, host, online.has(node.alias), Boolean(view.leader)));
    const now = { ...node, condition: verdict.condition, inContact: verdict.inContact };
    if (host.peers?.seen === 'no') now.inContact = 'no';
    else if (!verdict.suspended && isUntold(node, host)) now.inContact = 'unknown';
    if (now.condition === 'down' && ['held', 'stopped'].includes(node.condition))
      now.condition = node.condition;
    if (now.condition === 'running' && host.version) now.version = host.version;
    if (now.condition === 'running' && host.slow?.includes(node.alias)) now.condition = 'slow';
    return now;
  });
  const hosts = recorded.hosts.map((host) => {
    const own = evidence.get(host.address);
    if (!own) return host;
    const isSeen = nodes.some((node) => node.host === host.address && node.inContact === 'yes');
    const seenByPeers: Answer = isSeen ? 'yes' : (own.peers?.seen ?? 'unknown');
    return { ...host, access: accessOf(own), ...(own.error && { accessError: own.error }), seenByPeers };
  });
  const { untold } = view;
  return {
    ...recorded,
    hosts,
    nodes,
    leader: leaderOf(view, nodes.filter(holdsMetadata)),
    ...(untold && { untold }),
  };
}

function leaderOf(view: LeaderView, controllers: NodeState[]): ClusterState['leader'] {
  const possible = controllers.filter(({ inContact }) => inContact !== 'no');
  if (!hasMajority(possible.length, controllers.length)) return null;
  const named = view.leader?.alias ?? view.hiddenLeader;
  if (possible.some(({ alias }) => alias === named)) return named;
  return possible.some(({ inContact }) => inContact === 'unknown') ? undefined : null;
}
