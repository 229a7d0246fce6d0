import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createReadStream } from 'node:fs';
import type { Socket } from 'node:net';
import { basename } from 'node:path';
import { Readable } from 'node:stream';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { startLoginGuard } from '@/lib/cluster/records/rejected-logins';
import { startNodePolicies } from '@/lib/cluster/records/session-policies';
import { forbids } from '@/lib/core/findings/finding';
import { addHosts } from '@/lib/inventory/hosts/add-hosts';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { acceptHostKey, offeredKey } from '@/lib/inventory/hosts/host-key';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { acceptUpload, registerDownload } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { wireSources } from '@/lib/operations/shared/sources';
import { applyRepair } from '@/lib/operations/take-over/apply-repair';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { discoveryView } from '@/lib/operations/take-over/view';
import { saveDownloadBase } from '@/lib/platform/settings/settings';
import { registerOperations } from '@/lib/registry/register';
import { startEngine } from '@/lib/runs/boot';
import { stopEngine } from '@/lib/runs/shutdown';
import { zipOf } from '@/lib/testing/packages';
import { freshDatabase } from '@/lib/testing/runs/database';
import { admin } from '@/lib/testing/world';
import { onHost, sandbox } from '../support/hosts';
import { until } from '../support/poll';
import type { Combination } from './choices';
import { LOGINS } from './cluster';
import type { SceneNode } from './scene';

export interface Deck {
  /** Stops the engine and drops its connections, as the end of Deck's process does. */
  exit(): Promise<void>;
  /** Exits and removes the database. */
  remove(): Promise<void>;
}

/** Starts Deck's engine over an empty database. */
export async function openDeck(): Promise<Deck> {
  const sockets = new Set<Socket>();
  let hasExited = false;
  const drop = (socket: Socket): void => void (hasExited && socket.remotePort === 22 && socket.destroy());
  const track = (message: unknown): void => {
    const { socket } = message as { socket: Socket };
    sockets.add(socket);
    // A call that was under way may connect after the exit, which a process that has ended cannot do.
    socket.once('connect', () => drop(socket));
  };
  subscribe('net.client.socket', track);
  const close = await freshDatabase();
  wireSources();
  startNodePorts();
  await startLoginGuard();
  startNodePolicies();
  startPortVerifier();
  registerOperations();
  await startEngine();
  await saveDownloadBase(sandbox('DOWNLOADS'), admin);
  const exit = async (): Promise<void> => {
    await stopEngine();
    hasExited = true;
    sockets.forEach(drop);
  };
  return {
    exit,
    async remove() {
      await exit();
      await close();
      unsubscribe('net.client.socket', track);
      Reflect.deleteProperty(globalThis, 'deckSingletons');
    },
  };
}

/** Prints what is left of SSH sessions: their sshd, a job that ends one, or a user's systemd that is about to stop. */
const LEFTOVERS = `
ps -eo args | grep -E '^sshd: [^ ]+(@| \\[priv)'
systemctl list-jobs --no-legend | grep -E 'session-|user@'
for s in $(loginctl list-sessions --no-legend | awk '{print $1}'); do
  loginctl show-session $s -p Service -p State --value | xargs | grep -E '^sshd (active|online)'
done
for u in $(loginctl list-users --no-legend | awk '{print $1}'); do
  [ "$(loginctl show-user $u -p Sessions -p Linger --value | xargs)" = no ] && systemctl is-active user@$u.service | grep -x active
done; true`;

/** Waits until the hosts have cleaned up after every SSH session. */
export async function untilLoggedOut(hosts: string[]): Promise<void> {
  for (const host of hosts)
    await until(`no SSH session is left on ${host}`, async () => (await onHost(host, LEFTOVERS)) === '');
}

/** Adds the credential of a login. Returns its id. */
export function addCredential(login: Combination['login']): Promise<string> {
  const { owner: _, ...user } = LOGINS[login];
  const password = sandbox(`${user.username.toUpperCase()}_PASSWORD`);
  return createCredential({ ...user, name: login, kind: 'password', password }, admin);
}

/** Adds hosts by their IP addresses, as on the Hosts page. Returns their ids. */
export async function addInventory(credentialId: string, addresses: string[]): Promise<string[]> {
  const ids = await addHosts({ addresses: addresses.join(' '), port: 22, credentialId }, admin);
  for (const hostId of ids)
    await acceptHostKey({ hostId, fingerprint: (await offeredKey(hostId)).fingerprint }, admin);
  await checkHosts(ids);
  return ids;
}

/** Uploads the package of a version, or registers it for download. Returns its id. */
export async function addPackage(from: Pick<Combination, 'package'>, version: string): Promise<string> {
  if (from.package === 'downloaded') return registerDownload({ version, arch: 'x86_64' }, admin);
  const body = Readable.toWeb(createReadStream(zipOf(version))) as ReadableStream<Uint8Array>;
  return acceptUpload(await receiveFile(body, undefined), basename(zipOf(version)), admin);
}

/** Scans the hosts and applies the repairs that the take-over page offers. Returns the id of the cluster that has this node. */
export async function scanAndRepair(hostIds: string[], node: SceneNode, scansLeft = 4): Promise<string> {
  const { clusters } = discoveryView(await discoverClusters(hostIds));
  const found = clusters.find(({ nodes }) => nodes.some(({ port }) => port === node.port));
  if (!found) throw new Error('the cluster was not found');
  const repairs = found.findings.filter(forbids).flatMap(({ repair }) => repair ?? []);
  if (repairs.length === 0 || scansLeft === 0) return found.id;
  for (const repair of repairs) await applyRepair(repair, admin);
  return scanAndRepair(hostIds, node, scansLeft - 1);
}
