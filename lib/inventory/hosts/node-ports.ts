import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Duplex } from 'node:stream';
import { isAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { openSocket } from '@/lib/protocols/ssh/open-socket';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { locationOf } from './address-range';
import { formerAddresses, forNodes, isThroughSsh, perNodeAddress } from './node-address';
import { routeTo } from './route';
import { targetFor } from './target';

/** Nodes are polled every second or two, so avoid decrypting the credentials for each poll. */
const KNOWN_MS = 1000;

/** Returns the hosts whose nodes Deck reaches through SSH, keyed by node address. */
export async function hostsThroughSsh(): Promise<Map<string, string>> {
  const hosts = await db().host.findMany({
    where: { OR: [{ nodePorts: 'ssh' }, { nodeAddress: { not: null } }] },
    select: { id: true, address: true, nodeAddress: true, nodePorts: true, ...formerAddresses },
  });
  return new Map(
    hosts
      .flatMap(perNodeAddress)
      .filter(isThroughSsh)
      .map(forNodes)
      .map(({ id, address }) => [address, id]),
  );
}

/** Returns the ssh command that forwards a node's port to the user's computer. Undefined if Deck reaches the node without a tunnel. */
export async function tunnelCommand({
  host,
  port,
}: {
  host: string;
  port: number;
}): Promise<string | undefined> {
  const id = (await hostsThroughSsh()).get(host);
  if (!id) return undefined;
  const [last, ...before] = await routeTo(db(), id);
  if (!last) return undefined;
  const jumps = before.length > 0 ? ['-J', before.map(locationOf).reverse().join(',')] : [];
  const ssh = last.port === 22 ? [] : ['-p', String(last.port)];
  const site = host.includes(':') ? `[${host}]` : host;
  return ['ssh', '-N', '-L', `${port}:${site}:${port}`, ...jumps, ...ssh, last.address].join(' ');
}

/** Returns the SSH addresses at which Deck connects to nodes directly, keyed by node address. */
export async function directAddresses(): Promise<Map<string, string>> {
  const hosts = await db().host.findMany({ where: { nodePorts: 'ssh-address' }, include: formerAddresses });
  return new Map(
    hosts
      .flatMap(perNodeAddress)
      .filter((host) => !isThroughSsh(host))
      .map((host) => [forNodes(host).address, host.address]),
  );
}

/** This connection does not use SSH, so its failure must read like that of any direct one. */
function asSystemError(error: unknown): never {
  if (error instanceof Error && error.cause) throw error.cause;
  const { seen = 'timed out', systemError = 'ETIMEDOUT' } = isAppError(error) ? error.detail : {};
  throw Object.assign(new Error(seen), { code: systemError });
}

const routedHosts = sharedValue('node-routes', () => Promise.all([hostsThroughSsh(), directAddresses()]));

class Routes {
  readonly readAt = performance.now();
  private readonly hosts = routedHosts();
  private readonly targets = new Map<string, Promise<SshTarget>>();

  /** Connects to a node's port. Returns undefined if the caller should use the node's own address. */
  async open(address: string, port: number, timeoutMs: number): Promise<Duplex | undefined> {
    const [tunnelled, direct] = await this.hosts;
    const other = direct.get(address);
    if (other) return openSocket({ address: other, port }, { timeoutMs }).catch(asSystemError);
    const id = tunnelled.get(address);
    if (!id) return undefined;
    const target = this.targets.get(id) ?? targetFor(id);
    this.targets.set(id, target);
    return openThrough(await target, { address, port }, { timeoutMs });
  }
}

const cache = () => singleton<{ routes?: Routes | undefined }>('node-ports', () => ({}));

/** Makes the next connection read the routes from the inventory again. */
export function forgetRoutes(): void {
  cache().routes = undefined;
}

const unstored = () =>
  singleton('unstored-node-addresses', () => new AsyncLocalStorage<Map<string, string>>());

/** Runs `work` with the hosts' routes applied to node addresses that are not stored yet, given by host id. */
export const withNodeAddresses = <T>(addresses: Map<string, string>, work: () => Promise<T>): Promise<T> =>
  unstored().run(addresses, work);

async function openOn(
  id: string,
  address: string,
  port: number,
  timeoutMs: number,
): Promise<Duplex | undefined> {
  const host = await db().host.findUniqueOrThrow({ where: { id } });
  if (isThroughSsh({ ...host, nodeAddress: address }))
    return openThrough(await targetFor(id), { address, port }, { timeoutMs });
  if (host.nodePorts === 'direct') return undefined;
  return openSocket({ address: host.address, port }, { timeoutMs }).catch(asSystemError);
}

/** Enables the inventory's routes for connections to node ports. */
export function startNodePorts(): void {
  setTunnel(({ host, port }, timeoutMs) => {
    const [id] = [...(unstored().getStore() ?? [])].find(([, address]) => address === host) ?? [];
    if (id) return openOn(id, host, port, timeoutMs);
    const held = cache();
    if (!held.routes || performance.now() - held.routes.readAt > KNOWN_MS) held.routes = new Routes();
    return held.routes.open(host, port, timeoutMs);
  });
}
