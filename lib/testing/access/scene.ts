import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { auth } from '@/lib/identity/auth/auth';
import { createUser } from '@/lib/identity/auth/create-user';
import type { CreateUserInput } from '@/lib/identity/auth/schemas';
import { statusHub } from '@/lib/monitoring/status/hub';
import type { StatusSummary } from '@/lib/monitoring/status/types';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { enforceChangeControl } from '../change-control';
import { storeCluster } from '../rows';
import { planOf } from '../runs/plans';
import type { ClusterFixture } from './rules';

/** Stores a deployed cluster on three loopback addresses, with a run, an alert and more that all carry its name. */
export async function storeTarget(name: string, subnet: number): Promise<ClusterFixture> {
  const spec = defaultHaSpec([1, 2, 3].map((n) => ({ name: `h${n}`, address: `127.0.${subnet}.${n}` })));
  // Nothing listens on port 1.
  const nodes = spec.nodes.map((node) => ({ ...node, port: 1 }));
  const { id: packageId } = await db().package.create({
    data: { fileName: `server-${subnet}.zip`, version: '3.00.2', source: 'upload', createdBy: 'anna' },
  });
  const more = { name, packageId, installDir: `/opt/${name}`, deployedAt: new Date() };
  const stored = { ...spec, nodes };
  const { clusterId, hostIds } = await storeCluster(stored, more);
  const plan = json(planOf({ steps: [{ key: name }] }));
  const run = await db().run.create({
    data: { clusterId, kind: 'start', status: 'failed', plan, requestedBy: name },
  });
  // One id names both the alert and its incident.
  const { id } = await db().alertIncident.create({ data: { clusterId, openedAt: new Date() } });
  const alert = await db().alert.create({
    data: {
      id,
      incidentId: id,
      clusterId,
      rule: 'node-down',
      subject: name,
      severity: 'critical',
      message: { en: name, zh: name },
    },
  });
  const about = { objectType: 'cluster', objectId: clusterId, objectName: name };
  await db().auditEntry.create({
    data: { userName: 'anna', action: 'cluster.script', outcome: 'ok', ...about },
  });
  await db().logPattern.create({
    data: { clusterId, name, text: name, isRegex: false, severity: 'info', enabled: true },
  });
  const certificate = { fingerprint: name, subject: name, issuer: name, validFrom: '', validTo: '' };
  await db().nodeCertificate.create({
    data: {
      clusterId,
      site: `127.0.${subnet}.1:1`,
      trusted: certificate,
      offered: 'plain',
      configured: true,
    },
  });
  await db().configRevision.create({
    data: {
      clusterId,
      number: 1,
      kind: 'first',
      status: 'applied',
      author: name,
      restart: [],
      documents: [],
      changes: [],
    },
  });
  const terms = { expiration: '2099.01.01', maxNodes: 9, maxMemoryGb: 8, maxCores: 2, details: {} };
  const file = { fileName: name, content: Buffer.from(name), sha256: name, client: name, createdBy: 'anna' };
  await db().licence.create({ data: { ...terms, ...file, clusters: { connect: { id: clusterId } } } });
  const hub = statusHub();
  hub.summaries.set(clusterId, { clusterId, name } as unknown as StatusSummary);
  hub.alerts = { open: hub.alerts.open + 1, byCluster: { ...hub.alerts.byCluster, [clusterId]: 1 } };
  return { name, clusterId, runId: run.id, alertId: alert.id, hostId: hostIds[0] ?? '' };
}

/** Puts a second cluster on the first host of a cluster. */
export async function shareHost({ hostId }: ClusterFixture, { clusterId }: ClusterFixture): Promise<void> {
  await db().clusterHost.create({ data: { clusterId, hostId, position: 3 } });
}

/** Locks a cluster's direct changes, and returns a function that lifts the lock. */
export async function lockCluster({
  clusterId,
}: Pick<ClusterFixture, 'clusterId'>): Promise<() => Promise<void>> {
  enforceChangeControl();
  const rules = { approval: true, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] };
  await db().changePolicy.create({ data: { clusterId, rules } });
  return async () => {
    await db().changePolicy.delete({ where: { clusterId } });
  };
}

/** Returns a user's rejected audit entries, oldest first, with their details. */
export async function deniedAttempts(userId: string): Promise<object[]> {
  const rows = await db().auditEntry.findMany({
    where: { userId, outcome: 'refused' },
    orderBy: { id: 'asc' },
  });
  return rows.map(({ action, objectName, details }) => ({ action, objectName, ...(details as object) }));
}

const password = 'a-good-password';

/** Starts a session and returns its cookie. */
export async function signIn(username: string): Promise<string> {
  const { headers } = await (await auth()).api.signInUsername({
    body: { username, password },
    returnHeaders: true,
  });
  return headers
    .getSetCookie()
    .map((cookie) => cookie.split(';')[0])
    .join('; ');
}

/** Creates a user, and returns their id and the cookie of a session. */
export async function addUser(
  input: Omit<CreateUserInput, 'password'>,
): Promise<{ id: string; cookie: string }> {
  const id = await createUser({ ...input, password }, { userName: 'test' });
  return { id, cookie: await signIn(input.username) };
}
