import 'server-only';
import type { ConnectOptions, HostConnection, SshTarget } from '@/lib/protocols/ssh/types';

/** The engine's dependencies on the rest of Deck. Tests supply their own. */
export interface RunDeps {
  /** Returns a host's address and decrypted login. Throws AppError. */
  targetFor(hostId: string): Promise<SshTarget>;
  connectHost(target: SshTarget, options: ConnectOptions): Promise<HostConnection>;
  /** Secrets of the cluster itself that must not reach the log. */
  clusterSecrets(clusterId: string): Promise<string[]>;
  /** Log lines kept for each step. */
  logCapLines: number;
  /** How long the engine waits for a step after aborting it. */
  stopGraceMs: number;
  /** How long a step that can be repeated waits for a host that it has lost. */
  reconnectMs: number;
}

/** A review's state, checks and dry run need only one login to each host. */
export const reviewDeps = (): RunDeps => ({
  ...productDeps(),
  connectHost: async (target, options) =>
    (await import('@/lib/inventory/hosts/connections')).reviewConnection(target, options),
});

/** Returns the production dependencies. Modules load on first use, so that nothing opens at import. */
export function productDeps(): RunDeps {
  return {
    targetFor: async (hostId) => (await import('@/lib/inventory/hosts/target')).targetFor(hostId),
    connectHost: async (target, options) =>
      (await import('@/lib/protocols/ssh/connect')).connectHost(target, options),
    clusterSecrets: async (clusterId) => (await import('./cluster-secrets')).clusterSecrets(clusterId),
    logCapLines: 5000,
    stopGraceMs: 15_000,
    reconnectMs: 30_000,
  };
}
