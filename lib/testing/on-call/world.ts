// A cluster as it really is, with DolphinDB's rules. It shares no logic with lib/state, which it is there to judge.
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import type { UnfinishedKind } from '@/lib/state/operation-table';
import type { StoppedRun } from '@/lib/state/types';

export interface Host {
  address: string;
  off?: 'for now' | 'for ever';
  ssh?: 'closed' | 'other key';
  /** From Deck, but not from its peers. */
  hidden?: 'as leader' | 'as follower';
  /** From its peers, but not from Deck. */
  cutOff?: boolean;
  emptied?: boolean;
  full?: boolean;
  rebooted?: boolean;
  maintenance?: boolean;
  declared?: boolean;
  skipped?: 'start' | 'stop';
}

export interface Node extends NodeSpec {
  /** A `supervised` node has no process yet, but its service tries to start it. */
  process: 'up' | 'hung' | 'crashed' | 'stopped' | 'supervised' | 'hold file';
  /** Every start fails until a person repairs it. */
  broken?: boolean;
  /** While it is up, it serves clients, but its replies reach Deck late or, until a person looks, not at all. */
  replies?: 'late' | 'never';
}

export interface Open {
  kind: UnfinishedKind;
  run?: Pick<StoppedRun, 'kind' | 'status' | 'resumable' | 'errorCode'>;
  /** Every host's nodes, or those at one address. */
  holds?: string;
}

export interface World {
  spec: ClusterSpec;
  containers: boolean;
  hosts: Host[];
  nodes: Node[];
  /** The data nodes that have each chunk's files. */
  chunks: string[][];
  open?: Open;
  spares: number;
  backup: boolean;
  successor?: 'empty' | 'restored';
  /** Time has passed since the nodes last changed. */
  waited?: boolean;
}

export const votes = ({ role }: NodeSpec): boolean => role === 'controller' || role === 'single';
export const stores = ({ role }: NodeSpec): boolean => role === 'datanode' || role === 'single';
export const needsAgent = ({ role }: NodeSpec): boolean => role === 'datanode' || role === 'computenode';
export const factorOf = ({ spec }: Pick<World, 'spec'>): number =>
  Number(spec.controllerSettings.dfsReplicationFactor ?? 1);
export const canSignIn = ({ off, ssh, hidden }: Host): boolean => !off && !ssh && !hidden;
export const hasLostFiles = ({ off, emptied }: Host): boolean => off === 'for ever' || emptied === true;
export const nodesOn = ({ nodes }: World, { address }: Host): Node[] =>
  nodes.filter(({ host }) => host === address);
export const isHeld = ({ open }: World, { host }: Node): boolean =>
  open?.holds === 'all' || open?.holds === host;

export function hostAt({ hosts }: World, address: unknown): Host {
  const host = hosts.find((each) => each.address === address);
  if (!host) throw new Error(`no host ${address}`);
  return host;
}

export const isOnline = (world: World, node: Node): boolean =>
  node.process === 'up' && !hostAt(world, node.host).cutOff;

export function leaderOf(world: World): Node | undefined {
  const all = world.nodes.filter(votes);
  const online = all.filter((node) => isOnline(world, node));
  if (online.length <= all.length - online.length) return undefined;
  const having = (hidden: Host['hidden']) => online.find(({ host }) => hostAt(world, host).hidden === hidden);
  return having('as leader') ?? having(undefined) ?? online[0];
}

export function reads(world: World): boolean {
  const online = world.nodes.filter((node) => isOnline(world, node)).map(({ alias }) => alias);
  return (
    !!leaderOf(world) && world.chunks.every((holders) => holders.some((alias) => online.includes(alias)))
  );
}

/** It reads and writes with every node and replica, and nothing is left to do. */
export const isWhole = (world: World): boolean =>
  reads(world) &&
  world.nodes.every((node) => isOnline(world, node) && node.replies !== 'never') &&
  world.hosts.every((host) => canSignIn(host) && !host.full && !host.maintenance) &&
  world.chunks.every((holders) => holders.length === factorOf(world)) &&
  (!world.open || world.open.kind === 'open-upgrade');

/** A recovery or a rebuild is under way only because files were lost. */
export function hasLostMajority(world: World): boolean {
  const all = world.nodes.filter(votes);
  const lost = all.filter(({ host }) => hasLostFiles(hostAt(world, host)) || world.open?.holds === host);
  return lost.length >= all.length - lost.length || world.open?.kind === 'recovery';
}

export function dropReplicas(world: World, host: Host): void {
  const lost = nodesOn(world, host).map(({ alias }) => alias);
  world.chunks = world.chunks.map((holders) => holders.filter((alias) => !lost.includes(alias)));
}

/** Copies chunks that still have a replica. With `fromNothing`, the others are restored or created anew. */
export function refill(world: World, fromNothing = false): void {
  const online = world.nodes
    .filter((node) => stores(node) && isOnline(world, node))
    .map(({ alias }) => alias);
  world.chunks = world.chunks.map((holders) =>
    holders.length > 0 || fromNothing
      ? [...new Set([...holders, ...online])].slice(0, factorOf(world))
      : holders,
  );
}

export function soundWorld(spec: ClusterSpec, containers = false): World {
  const data = spec.nodes.filter(stores).map(({ alias }) => alias);
  const pairs = data.flatMap((first, index) => data.slice(index + 1).map((second) => [first, second]));
  return {
    spec,
    containers,
    hosts: spec.hosts.map(({ address }) => ({ address })),
    nodes: spec.nodes.map(({ alias, role, host, port }) => ({ alias, role, host, port, process: 'up' })),
    chunks: factorOf({ spec }) === 1 ? data.map((alias) => [alias]) : pairs,
    spares: 0,
    backup: false,
  };
}

export const copyOf = (world: World): World => ({
  ...world,
  hosts: world.hosts.map((host) => ({ ...host })),
  nodes: world.nodes.map((node) => ({ ...node })),
});
