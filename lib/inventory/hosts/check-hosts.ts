import 'server-only';
import pMap from 'p-map';
import { changeLock } from '@/lib/core/access/change-lock';
import { currentAnswers } from '@/lib/core/async/answers';
import { closeAfter } from '@/lib/core/async/closing';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { toAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { isInJob } from '@/lib/core/scheduler/faults';
import { failedWith } from '@/lib/platform/audit/failure';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type Credential, type Host, Prisma } from '@/lib/platform/db/generated/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { hostAccessChanged } from './access-changes';
import { updateHost } from './add-hosts';
import { checkNodePorts, FIRST_PORT, THROUGH_SSH } from './check-node-ports';
import { hostPool, reviewConnection, sharedWith } from './connections';
import { mayBecome } from './credential-schemas';
import { detectSudo } from './detect-sudo';
import { isDraft, openToCluster } from './draft-ports';
import { type OfferedKey, offeredKey } from './host-key';
import { forNodes, isThroughSsh } from './node-address';
import { engineCommand, engineFindings, parseEngine } from './probe/engine';
import { HostFacts } from './probe/facts-schema';
import { applyFix } from './probe/fix';
import { gatherFacts } from './probe/gather';
import { type PlannedUse, preChecks } from './probe/pre-checks';
import type { UpdateHostInput } from './schemas';
import { targetFor } from './target';

const connectMs = 15_000;
const atOnce = 10;
/** Silent hosts must not hold up the saving of a change for longer. Their checks continue. */
const RECHECK_WAIT_MS = 30_000;

/** Runs `work` on an inventory host after a new login. Reviews and background jobs use the shared connection. */
export async function withHost<T>(hostId: string, work: (conn: HostConnection) => Promise<T>): Promise<T> {
  const connect = isInJob() ? sharedWith : currentAnswers() ? reviewConnection : connectHost;
  return closeAfter(await connect(await targetFor(hostId), { timeoutMs: connectMs }), work);
}

const json = (value: unknown) => JSON.parse(JSON.stringify(value));

export async function storeFailure(hostId: string, error: unknown): Promise<void> {
  const { code, text, detail } = toAppError(error);
  const lastError = { code, text, seen: detail.seen || undefined, remedy: detail.remedy };
  const before = await db().host.findUnique({ where: { id: hostId }, select: { lastError: true } });
  if (JSON.stringify(before?.lastError) === JSON.stringify(lastError)) return;
  await db().host.update({ where: { id: hostId }, data: { lastError: json(lastError) } });
}

async function checkEngine(conn: HostConnection): Promise<Finding[]> {
  const { stdout } = await conn.exec(engineCommand, {
    timeoutMs: connectMs,
    label: 'check the container engine',
  });
  return engineFindings(parseEngine(stdout));
}

/** Logs in and returns a host's facts and findings. Throws SSH errors. */
export async function inspectHost(
  hostId: string,
  planned?: PlannedUse,
): Promise<{ facts: HostFacts; findings: Finding[] }> {
  const { clusters, ...host } = await db().host.findUniqueOrThrow({
    where: { id: hostId },
    include: { clusters: { select: { cluster: { select: { deployedAt: true } } } } },
  });
  // An older login has older limits and groups, and would contradict this check later.
  if (!isInJob()) hostPool().renew([host]);
  const target = await targetFor(hostId);
  return withHost(hostId, async (conn) => {
    const directories = [
      ...new Set(
        [planned?.installDir, planned?.backupDirs, planned?.dataPaths].flatMap((each) => each || []),
      ),
    ];
    const facts = await gatherFacts(conn, { directories, login: target.username });
    const free = planned?.ports?.[0] ?? (clusters.length === 0 ? FIRST_PORT : undefined);
    const throughSsh = isThroughSsh(host);
    const { address } = host.nodePorts === 'ssh-address' && !throughSsh ? host : forNodes(host);
    const reached = { address, throughSsh, free };
    // A running cluster has shown that the address works.
    const isProven = !planned && clusters.some(({ cluster }) => cluster.deployedAt);
    const use = { ...planned, ...(!isProven && { address: forNodes(host).address }) };
    const engine = planned?.containers ? await checkEngine(conn) : [];
    return {
      facts,
      findings: [
        ...engine,
        ...(await checkNodePorts(conn, target, reached, facts)),
        ...preChecks(facts, use),
      ],
    };
  });
}

/**
 * Logs in, gathers facts, runs the pre-checks and stores both. A failure is stored with the host instead of thrown.
 * Returns whether it succeeded.
 */
export async function checkHost(hostId: string, planned?: PlannedUse): Promise<boolean> {
  try {
    await detectSudo(hostId);
    const { facts, findings } = await inspectHost(hostId, planned);
    const data = {
      facts: json(facts),
      findings: json(findings),
      factsAt: new Date(),
      lastError: Prisma.DbNull,
    };
    await db().host.update({ where: { id: hostId }, data });
    return true;
  } catch (error) {
    await storeFailure(hostId, error);
    return false;
  }
}

/** Like `updateHost`, and checks a host that has moved, because its stored facts still claim the old address. */
export async function editHost(
  input: UpdateHostInput,
  actor: Actor,
  beforeCheck?: () => Promise<void>,
): Promise<void> {
  const { address, hostKey, credentialId } = await db().host.findUniqueOrThrow({ where: { id: input.id } });
  await updateHost(input, actor);
  await beforeCheck?.();
  if (hostKey && (input.verifiedKey || (input.address ?? address) !== address)) await checkHost(input.id);
  else if (input.credentialId !== credentialId) return hostLoginChanged({ id: input.id });
  await hostAccessChanged({ id: input.id });
}

/** Returns whether a host's last check says nothing about its present login. */
function isOutdated({ lastError, facts, credential }: Host & { credential: Credential }): boolean {
  if (lastError || credential.sudo === 'auto') return true;
  const last = HostFacts.safeParse(facts).data;
  if (!last) return false;
  const hasRoot = last.root === 'yes';
  return last.login !== credential.username || hasRoot !== mayBecome(credential);
}

/** Checks hosts again, and waits for a limited time. Never throws. */
export async function recheckBriefly(hosts: Pick<Host, 'id'>[]): Promise<void> {
  const checks = checkHosts(hosts.map(({ id }) => id));
  await untilAborted(checks, AbortSignal.timeout(RECHECK_WAIT_MS)).catch(() => undefined);
}

/** Call it after any change to the login of these hosts. Checks them again, with the hosts behind them and their clusters. */
export async function hostLoginChanged(where: Prisma.HostWhereInput): Promise<void> {
  const hosts = await db().host.findMany({
    where: { hostKey: { not: null }, OR: [where, { via: where }] },
    include: { credential: true },
  });
  await recheckBriefly(hosts.filter(isOutdated));
  await hostAccessChanged(where);
}

/** Checks many hosts, several at a time. Returns how many were reachable. */
export async function checkHosts(
  hostIds: string[],
  planned?: PlannedUse,
): Promise<{ reached: number; failed: number }> {
  const results = await pMap(hostIds, (id) => checkHost(id, planned), { concurrency: atOnce });
  const reached = results.filter(Boolean).length;
  return { reached, failed: results.length - reached };
}

/** As `checkHosts`, for a user who may just have repaired a login. */
export async function recheckHosts(hostIds: string[]): ReturnType<typeof checkHosts> {
  const result = await checkHosts(hostIds);
  if (result.reached > 0) await hostAccessChanged({ id: { in: hostIds } });
  return result;
}

/** Fetches the key of a host. One that has none yet is never checked, so this records whether it responds. */
export async function fetchKey(hostId: string): Promise<OfferedKey> {
  const where = { id: hostId, hostKey: null };
  try {
    const key = await offeredKey(hostId);
    await db().host.updateMany({ where, data: { lastError: Prisma.DbNull } });
    return key;
  } catch (error) {
    if (await db().host.count({ where })) await storeFailure(hostId, error);
    throw error;
  }
}

/** Applies a safe fix on a host, then checks the host again. Throws if the fix fails. */
export async function fixHost(
  input: { hostId: string; fix: string; planned?: PlannedUse },
  actor: Actor,
): Promise<void> {
  const host = await db().host.findUniqueOrThrow({ where: { id: input.hostId } });
  if (input.fix === THROUGH_SSH) {
    await updateHost(
      { ...host, nodeAddress: undefined, way: { viaId: host.viaId, nodePorts: 'ssh' } },
      actor,
    );
    await checkHost(host.id, input.planned);
    return;
  }
  const record: AuditRecord = {
    action: `host.fix.${input.fix}`,
    ...about('host', host.id, host.name),
  };
  try {
    await changeLock()?.beforeHostChange(host.id, actor.access);
    const { clusterId, installDir, backupDirs, ports } = input.planned ?? {};
    await withHost(host.id, async (conn) =>
      input.fix === 'open-port' && clusterId && ports?.length && (await isDraft(clusterId))
        ? openToCluster(conn, { clusterId, hostId: host.id, ports })
        : applyFix(conn, input.fix, { installDir, backupDirs, ports, address: forNodes(host).address }),
    );
    await writeAudit(db(), actor, record);
  } catch (error) {
    await writeAudit(db(), actor, failedWith(record, error));
    throw error;
  }
  await checkHost(host.id, input.planned);
}

/** Returns whether Deck can sign in to a host now; never throws. */
export const isReached = (hostId: string): Promise<boolean> =>
  withHost(hostId, async () => true).catch(() => false);
