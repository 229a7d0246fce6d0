import { readFileSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { RULES_FILE } from '@/e2e/simulator/surprise-rule';
import { setSources } from '@/lib/cluster/records/sources';
import { sha256 } from '@/lib/core/hashes/sha256';
import { defaultHaSpec, placedSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { DeployInput } from '@/lib/operations/deploy/plan';
import { type BackupStore, setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { connectAs, onHost } from '@/lib/testing/ssh/sandbox';
import { packageOf, sandboxVersion, zipOf } from './packages';

const env = (name: string) => process.env[name] ?? '';

/** Addresses of the sandbox's hosts; empty outside it. */
export const addresses = env('SANDBOX_HOSTS').split(' ').filter(Boolean);

export const consoleAccount = async () => ({ user: 'admin', password: '123456' });

export const licenceFile = (name: string) => readFileSync(join(env('SANDBOX_LICENCES'), `${name}.lic`));

const servers = addresses.map((address, at) => ({ name: `P${at + 1}`, address }));

/**
 * Returns a cluster with each role on the first hosts, one node per host. The default is the smallest one with high
 * availability. Every review and run asks about each node, so add only the nodes that the test needs.
 */
export function sandboxSpec({ controllers = 3, dataNodes = 2, computeNodes = 0 } = {}): ClusterSpec {
  return placedSpec(servers.slice(0, Math.max(controllers, dataNodes)), {
    controllers: servers.slice(0, controllers),
    data: servers.slice(0, dataNodes),
    compute: servers.slice(0, computeNodes),
  });
}

/** A deployment of the tutorial's cluster to the sandbox's hosts. */
export function deployInput(
  change: Partial<DeployInput['cluster']> & { licence?: string } = {},
): DeployInput {
  const { licence = 'enterprise', ...cluster } = change;
  const spec = defaultHaSpec(servers);
  return {
    cluster: { id: 'c1', name: 'demo', installDir: '/opt/dolphindb', spec, ...cluster },
    hosts: addresses.map((address) => ({ id: `host-${address}`, address })),
    package: packageOf(sandboxVersion),
    licence: { id: licence, sha256: sha256(licenceFile(licence)) },
  };
}

/** Points the actions' sources, such as package files, at the sandbox. */
export function useSandboxSources(): void {
  setSources({
    async packageFile(id) {
      const path = zipOf(id);
      return { path, sizeBytes: (await stat(path)).size, sha256: sha256(await readFile(path)) };
    },
    licenceContent: async (id) => licenceFile(id),
    consoleAccount,
  });
}

/** Installs a backup store that records nothing. `own` overrides its methods. */
export function useSandboxBackups(own: Partial<BackupStore> = {}): void {
  setBackupStore({
    isRecorded: async () => false,
    record: async () => {},
    noteVerification: async () => {},
    forget: async () => {},
    ...own,
  });
}

/** Runs a shell line as root on every host; returns their outputs. */
export const everywhere = (line: string) => Promise.all(addresses.map((_, host) => onHost(host, line)));

const killNodes =
  'kill -9 $(pgrep -f "[d]olphindb.*-mode ") 2>/dev/null; while pgrep -f "[d]olphindb.*-mode " >/dev/null; do sleep 0.1; done';

/** Stops what a test started on all hosts and removes what it unpacked. */
export async function emptyHosts(): Promise<void> {
  await everywhere(`${killNodes}; rm -rf /opt/dolphindb* ${RULES_FILE}`);
}

/** Stops what a test started and resets the installations, so that the next deployment starts clean. */
export async function forgetStarts(): Promise<void> {
  await everywhere(
    `${killNodes}; cd /opt/dolphindb/server/clusterDemo 2>/dev/null && rm -rf data log *.nohup && mkdir data log; true`,
  );
}

/** Connects plans to the sandbox's hosts. */
interface Connect {
  (hostId: string): Promise<HostConnection>;
  /** Reconnects to a host that was down. */
  again(address: string): Promise<void>;
}

/** Connects to the sandbox's hosts, requiring at least `least`. Empties them before and after a file's tests and later hooks. */
export function sandboxHosts(least: number): Connect {
  const connections = new Map<string, HostConnection>();
  const again = async (address: string) => {
    connections.get(`host-${address}`)?.close();
    connections.set(`host-${address}`, await connectAs(addresses.indexOf(address), 'root', { sudo: 'none' }));
  };
  beforeAll(async () => {
    if (addresses.length < least) throw new Error(`needs the sandbox with ${least} hosts`);
    useSandboxSources();
    await Promise.all(addresses.map(again));
    await emptyHosts();
  });
  afterAll(async () => {
    await emptyHosts();
    for (const connection of connections.values()) connection.close();
  });
  const connect = async (hostId: string) => connections.get(hostId) as HostConnection;
  return Object.assign(connect, { again });
}
