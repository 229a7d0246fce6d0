// What each operation needs of a world to succeed, and what it does to it.
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import type { UnfinishedKind } from '@/lib/state/operation-table';
import {
  canSignIn,
  dropReplicas,
  factorOf,
  type Host,
  hasLostFiles,
  hasLostMajority,
  hostAt,
  isHeld,
  isOnline,
  leaderOf,
  type Node,
  needsAgent,
  nodesOn,
  reads,
  refill,
  stores,
  votes,
  type World,
} from './world';

type Input = Record<string, unknown>;

export function need(fact: unknown, what: string): asserts fact {
  if (!fact) throw new Error(`it needs ${what}`);
}

/** A run has met a partition that shows only once nodes run. It fails, and leaves them running. */
export class Surprise extends Error {}

function needLeader(world: World): void {
  const leader = leaderOf(world);
  need(leader && !hostAt(world, leader.host).hidden, 'a leader that Deck reaches');
}

function onlyDuring({ open }: World, ...kinds: UnfinishedKind[]): void {
  need(!open || ['run', ...kinds].includes(open.kind), `the ${open?.kind} to end first`);
}

function launch(world: World, nodes: Node[]): void {
  const cutOff = nodes.map(({ host }) => hostAt(world, host)).filter((host) => host.cutOff);
  need(
    cutOff.every((host) => nodesOn(world, host).every(({ process }) => process !== 'up')),
    'a sound network',
  );
  const knewLeader =
    leaderOf(world) && world.nodes.some((node) => isOnline(world, node) && !hostAt(world, node.host).hidden);
  for (const node of nodes) {
    const host = hostAt(world, node.host);
    need(canSignIn(host) && !host.emptied && !host.full && !host.maintenance, 'sound hosts');
    need(!node.broken && node.process !== 'hung' && !isHeld(world, node), 'nodes that can start');
    node.process = 'up';
    host.skipped = undefined;
  }
  const elected = nodes.length > 0 && !knewLeader && leaderOf(world);
  if (cutOff.length > 0 || (elected && hostAt(world, elected.host).hidden)) throw new Surprise();
}

function start(world: World, nodes: Node[]): void {
  const agents = world.nodes.filter(
    ({ role, host }) => role === 'agent' && nodes.some((node) => needsAgent(node) && node.host === host),
  );
  launch(world, [...nodes, ...agents]);
  needLeader(world);
}

/** A newer run makes the plan of an older one unsafe. */
function supersede(world: World): void {
  const { open } = world;
  if (open?.kind === 'run') world.open = undefined;
  else if (open?.run && open.run.kind !== 'setup' && open.kind !== 'rebuild')
    world.open = { ...open, run: { ...open.run, resumable: false } };
}

const chosen = ({ nodes }: World, { aliases }: Input): Node[] =>
  nodes.filter(({ alias }) => !Array.isArray(aliases) || aliases.includes(alias));

const end = (world: World): void => {
  world.open = undefined;
};

function complete(world: World, isLeftOut: (host: Host) => unknown = () => false): void {
  const { open } = world;
  // Its files are in place before it starts the nodes, and it ends only after that.
  world.open = open && { ...open, holds: undefined };
  try {
    start(
      world,
      world.nodes.filter(({ host }) => !isLeftOut(hostAt(world, host))),
    );
  } finally {
    world.open = open;
  }
  end(world);
}

const isGivenUp = (host: Host): unknown => host.emptied || host.declared;

function reinstall(world: World, host: Host): void {
  need(canSignIn(host), 'a login');
  Object.assign(host, { emptied: undefined, maintenance: undefined, declared: undefined });
  for (const node of nodesOn(world, host)) node.broken = undefined;
}

function rebuild(world: World, { host: address }: Input): void {
  const host = hostAt(world, address);
  onlyDuring(world, 'open-upgrade', 'rebuild');
  need(host.emptied || world.open?.holds === address, 'something to rebuild');
  needLeader(world);
  const others = world.nodes.filter((node) => stores(node) && node.host !== address && !isHeld(world, node));
  need(
    others.every((node) => isOnline(world, node) || hasLostFiles(hostAt(world, node.host))),
    'the surviving replicas',
  );
  if (world.open?.holds === address) end(world);
  supersede(world);
  reinstall(world, host);
  start(world, nodesOn(world, host));
  if (world.nodes.filter(stores).every((node) => isOnline(world, node))) refill(world);
}

function replace(world: World, change: NodeChange): void {
  onlyDuring(world, 'rebuild');
  needLeader(world);
  const lost = world.hosts.filter((host) =>
    nodesOn(world, host).some(({ alias }) => change.remove.includes(alias)),
  );
  need(
    lost.every(({ off }) => off === 'for ever'),
    'the replaced hosts to be gone',
  );
  const staying = world.nodes.filter(({ alias }) => !change.remove.includes(alias));
  need(
    staying.every((node) => isOnline(world, node)),
    'every other node',
  );
  for (const host of lost) dropReplicas(world, host);
  world.spares -= change.hosts.length;
  world.spec = changedSpec(world.spec, change);
  world.hosts = [
    ...world.hosts.filter((host) => !lost.includes(host)),
    ...change.hosts.map(({ address }) => ({ address })),
  ];
  world.nodes = [...staying, ...change.add.map((node): Node => ({ ...node, process: 'stopped' }))];
  complete(world);
  refill(world);
}

function recover(world: World, { from, host: spare }: Input): void {
  const [controller, ...others] = world.nodes.filter(votes);
  const host = hostAt(world, controller?.host);
  onlyDuring(world, 'open-upgrade', 'restore', 'recovery');
  need(others.length === 0 && !world.containers, 'one controller outside containers');
  need(hasLostMajority(world), 'lost metadata');
  const hasRows = world.nodes.some((node) => stores(node) && node.host !== host.address);
  need(
    from === 'tables' ? !hasRows && (world.backup || world.open?.kind === 'recovery') : hasRows,
    'the best source of rows',
  );
  dropReplicas(world, host);
  if (spare) {
    need(host.off === 'for ever' && world.spares > 0, 'a spare for a dead host');
    // The spare takes the host's place in the model.
    world.hosts = world.hosts.map((each) => (each === host ? { address: host.address } : each));
    world.spares -= 1;
  }
  reinstall(world, hostAt(world, host.address));
  complete(world);
  refill(world, from === 'tables');
}

/** A rehearsal has two more controllers, which Deck records only when it is finished as the real switch. */
function adoptControllers(world: World): void {
  const hosts = [8, 9].map((n) => ({ name: `controller${n}`, address: `10.0.0.${n}` }));
  const add = hosts.map(({ name, address }) => ({
    alias: name,
    role: 'controller' as const,
    host: address,
    port: 8800,
  }));
  world.spec = { ...changedSpec(world.spec, { hosts, add, remove: [] }), ha: true };
  world.hosts.push(...hosts.map(({ address }) => ({ address })));
  world.nodes.push(...add.map((node): Node => ({ ...node, process: 'up' })));
}

function replaceLostChunks(world: World): void {
  needLeader(world);
  need(
    world.chunks.some((holders) => holders.length === 0),
    'a lost last replica',
  );
  refill(world, true);
}

function stopFailed(world: World, nodes: Node[]): void {
  const hasFailed = ({ host }: Node): unknown => hostAt(world, host).full;
  need(nodes.every(hasFailed), 'a failed disk');
  for (const node of nodes) node.process = 'stopped';
  const left = world.nodes.filter((node) => stores(node) && isOnline(world, node));
  need(reads(world) && left.length >= factorOf(world), 'other nodes that can serve');
  supersede(world);
}

export function resume(world: World): void {
  need(world.open?.run?.resumable, 'a resumable run');
  need(world.open.run.errorCode !== 'SETUP-HA-WRITTEN', 'to discard writes');
  need(
    !world.hosts.some(({ emptied, address }) => emptied && address === world.open?.holds),
    'what it has installed',
  );
  if (world.open.kind === 'rebuild') rebuild(world, { host: world.open.holds });
  else complete(world);
}

export const effects: Record<string, (world: World, input: Input) => void> = {
  start(world, input) {
    const skipped = input.aliases ? [] : world.hosts.filter((host) => !canSignIn(host));
    start(
      world,
      chosen(world, input).filter(({ host }) => !skipped.includes(hostAt(world, host))),
    );
    for (const host of skipped) host.skipped = 'start';
    supersede(world);
  },
  stop(world, input) {
    if (input.aliases) return stopFailed(world, chosen(world, input));
    need(
      !leaderOf(world) || world.nodes.some(({ process }) => process !== 'up'),
      'a cluster that is not in service',
    );
    for (const node of chosen(world, input).filter(({ host }) => canSignIn(hostAt(world, host)))) {
      node.process = 'stopped';
      hostAt(world, node.host).skipped = undefined;
    }
  },
  restart(world, input) {
    onlyDuring(world, 'open-upgrade', 'rebuild');
    for (const node of chosen(world, input)) node.process = 'stopped';
    start(world, chosen(world, input));
    supersede(world);
  },
  'maintenance-leave'(world, input) {
    const host = hostAt(world, input.host);
    need(host.maintenance && canSignIn(host), 'a reachable host in maintenance');
    host.maintenance = undefined;
    const nodes = nodesOn(world, host).filter((node) => !isHeld(world, node));
    launch(world, nodes.filter(votes));
    if (nodes.length > 0 && leaderOf(world)) start(world, nodes);
    supersede(world);
  },
  'declare-lost'(world, { hosts }) {
    for (const host of (hosts as string[]).map((address) => hostAt(world, address))) {
      need(hasLostFiles(host), 'a host that is really lost');
      host.declared = true;
    }
  },
  setup(world, input) {
    if (input.finishes && !world.spec.ha) adoptControllers(world);
    if (input.undoes || input.finishes) complete(world, isGivenUp);
    else replace(world, input as unknown as NodeChange);
  },
  'rebuild-host': rebuild,
  'recover-controller': recover,
  restore: (world) => complete(world),
  'continue-upgrade': (world) => complete(world),
  'upgrade-rollback': (world) => complete(world),
  'upgrade-finalize': end,
  'upgrade-end'(world) {
    need(world.open?.run?.status !== 'paused', 'a run that is not paused');
    need(world.hosts.some(hasLostFiles), 'a reason to give up');
    end(world);
  },
  'restore-replicas'(world) {
    needLeader(world);
    need(
      world.nodes.filter(stores).every((node) => isOnline(world, node)),
      'every data node',
    );
    refill(world);
  },
  'table-restore': replaceLostChunks,
  'repair-replicas'(world) {
    need(!world.backup, 'the backup to be restored first');
    replaceLostChunks(world);
  },
};
