import type { Duplex } from 'node:stream';
import { singleton } from '@/lib/core/singleton';

/**
 * Opens a connection to a node's port by an alternative route. Returns undefined if the caller should connect
 * directly. Throws AppError within the timeout (ms).
 */
export type Tunnel = (node: { host: string; port: number }, timeoutMs: number) => Promise<Duplex | undefined>;

const held = () => singleton<{ tunnel?: Tunnel }>('node-detour', () => ({}));

/** Sets how Deck reaches node ports that it cannot connect to directly. */
export function setTunnel(tunnel: Tunnel): void {
  held().tunnel = tunnel;
}

/** Call this before connecting directly to any node's port. */
export const openNodeTunnel: Tunnel = async (node, timeoutMs) => held().tunnel?.(node, timeoutMs);
