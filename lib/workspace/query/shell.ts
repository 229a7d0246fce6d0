import 'server-only';
import { z } from 'zod';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodesByAlias } from '@/lib/cluster/records/resolve-nodes';
import { ClusterProgress } from '@/lib/cluster/records/schemas';
import { outcomeAfter } from '@/lib/core/access/change-lock';
import { toAppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { ScriptOutcome } from '@/lib/protocols/dolphindb/script';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import {
  cancelShell,
  noteStopped,
  runInSomeShell,
  type ScriptHooks,
  shellOutcome,
  shellOwners,
  shellPage,
  someShell,
} from '@/lib/protocols/dolphindb/shell';
import { shellVariablePage, shellVariables } from '@/lib/protocols/dolphindb/shell-variables';
import type { DdbValue } from '@/lib/protocols/dolphindb/value';
import { records } from '@/lib/protocols/dolphindb/values';
import { makeRedactor } from '@/lib/protocols/ssh/redact';
import { clusterSecrets } from '@/lib/runs/cluster-secrets';
import { asTable } from './as-table';
import { type Points, pointsOf } from './chart';
import { withoutSecrets } from './clean-script';
import { csvOf } from './csv';
import { type QueryAccount, queryAccount, type Requester, requireScriptsAllowed } from './own-account';

const scriptMs = 180_000;
/** Timeout for metadata queries. */
export const treeMs = 15_000;

async function connectTo({ clusterId, alias }: OnNode, account: QueryAccount): Promise<DdbSession> {
  const [node] = await nodesByAlias(clusterId, [alias]);
  return account.connect(node as NonNullable<typeof node>);
}

/** Queries a node with the user's query account, in a session that is closed afterwards. */
export async function askNode<T>(
  node: OnNode,
  requester: Requester,
  ask: (session: DdbSession) => Promise<T>,
): Promise<T> {
  const session = await connectTo(node, await queryAccount(node.clusterId, requester));
  return ask(session).finally(() => session.close());
}

export interface OnNode {
  clusterId: string;
  alias: string;
  shellId?: string | undefined;
}

const locationOf = ({ clusterId, alias }: OnNode) => `${clusterId} ${alias}`;

/** Returns the names of the Deck users with sessions on a node, keyed by server session id. */
export async function usersOnNode(clusterId: string, alias: string): Promise<Map<string, string>> {
  const owners = shellOwners(locationOf({ clusterId, alias }));
  if (owners.size === 0) return owners;
  const users = await db().user.findMany({
    where: { id: { in: [...owners.values()] } },
    select: { id: true, name: true },
  });
  const names = new Map(users.map(({ id, name }) => [id, name]));
  return new Map([...owners].map(([session, owner]) => [session, names.get(owner) ?? '']));
}

/** Returns the id of the Deck user who has this session on a node. */
export const ownerOn = (clusterId: string, alias: string, sessionId: string): string | undefined =>
  shellOwners(locationOf({ clusterId, alias })).get(sessionId);

/** Records who is cancelling a session's work, so that the script's owner can be informed. */
export const noteStoppedOn = (node: Omit<OnNode, 'shellId'>, sessionId: string, by: string): void =>
  noteStopped(locationOf(node), sessionId, by);

/** Opens a shell on a node, or reuses the requested one if it is still alive. Throws as `openShell`. */
export async function openClusterShell(wanted: OnNode, requester: Requester): Promise<{ shellId: string }> {
  const account = await queryAccount(wanted.clusterId, requester);
  const shell = {
    shellId: wanted.shellId,
    owner: requester.id,
    place: locationOf(wanted),
    login: account.own?.id,
  };
  return { shellId: await someShell(shell, () => connectTo(wanted, account)) };
}

export const Script = z.string().min(1).max(100_000);

export interface ScriptRequest extends OnNode {
  script: string;
  /** Which wizard step this completes when it succeeds. */
  completes?: 'database' | 'query' | undefined;
  /** The caller ends the session after this script. */
  isOneOff?: boolean;
}

export interface ScriptAnswer extends ScriptOutcome {
  shellId: string;
}

async function remember(request: ScriptRequest): Promise<void> {
  if (!request.completes) return;
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: request.clusterId } });
    const progress = ClusterProgress.parse(cluster.progress ?? {});
    const mark = { at: new Date().toISOString(), node: request.alias };
    await tx.cluster.update({
      where: { id: cluster.id },
      data: { progress: { ...progress, [request.completes as string]: mark } },
    });
  });
}

/** Characters of a script that are kept for the user's history and the audit log. */
const keptChars = 10_000;

/**
 * Runs a script on one node with the user's query account. Returns its printed output and the first page of its
 * result. The session stays open for the next script. Writes an audit entry.
 */
export async function runClusterScript(
  request: ScriptRequest,
  requester: Requester,
  actor: Actor,
  hooks: ScriptHooks = {},
): Promise<ScriptAnswer> {
  const { name } = await resolveCluster(request.clusterId);
  const account = await queryAccount(request.clusterId, requester);
  const { own } = account;
  const mask = makeRedactor([...(await clusterSecrets(request.clusterId)), ...(own ? [own.password] : [])]);
  const details = {
    node: request.alias,
    ...(own && { account: own.user }),
    script: withoutSecrets(request.script.trim(), mask, keptChars),
  };
  // Audit first, so that the user is on record even if Deck stops before the script finishes.
  const id = await writeAudit(db(), actor, {
    action: 'cluster.script',
    ...about('cluster', request.clusterId, name),
    outcome: 'begun',
    details,
  });
  const end = async (outcome: 'ok' | 'failed' | 'refused', more?: object): Promise<void> => {
    const data = { outcome, details: { ...details, ...more, ...(actor.note && { note: actor.note }) } };
    await db().auditEntry.update({ where: { id }, data });
    actor.outcomes?.add(outcome);
  };
  try {
    await requireScriptsAllowed(request.clusterId, own?.user);
    const { shellId, script, isOneOff } = request;
    const connect = () => connectTo(request, account);
    const wanted = {
      shellId,
      owner: requester.id,
      script,
      isOneOff,
      place: locationOf(request),
      login: own?.id,
    };
    const answer = await runInSomeShell(wanted, connect, { ...hooks, timeoutMs: scriptMs });
    await remember(request);
    await end('ok');
    return answer;
  } catch (error) {
    // The statements before the failed one have run.
    announce(['accounts'], [request.clusterId]);
    await end(
      outcomeAfter(error),
      isDdbError(error, 'DDB-CANCELLED') ? { outcome: error.text } : { code: toAppError(error).code },
    );
    throw error;
  }
}

/** Returns a page of the shell's last result, or of one of its table variables. */
export async function scriptPage(
  input: { shellId: string; variable?: string | undefined; offset: number; limit: number },
  owner: string,
): Promise<DdbValue> {
  const { shellId, variable, offset, limit } = input;
  return variable
    ? shellVariablePage(shellId, owner, variable, { offset, limit })
    : shellPage(shellId, owner, { offset, limit });
}

/** Returns the databases and tables that one node sees. */
export async function clusterDatabases(
  node: OnNode,
  requester: Requester,
): Promise<{ path: string; tables: string[] }[]> {
  return askNode(node, requester, (session) => databaseTree(session, { timeoutMs: treeMs }));
}

export interface Variable {
  name: string;
  form: string;
  type: string;
  rows: number;
  /** Bytes. */
  memory: number;
}

/** Helpers that the client library defines for its own use. */
const helpers = ['jsrpc', 'pnode_run', 'invoke'];

/** Returns the variables of a shell; throws SHELL-GONE. */
export async function variablesOf(shellId: string, owner: string): Promise<Variable[]> {
  return records(await shellVariables(shellId, owner))
    .filter(({ name }) => !helpers.includes(String(name)))
    .map(({ name, form, type, rows, bytes }) => ({
      name: String(name),
      form: String(form),
      type: String(type),
      rows: Number(rows ?? 0),
      memory: Number(bytes ?? 0),
    }));
}

/** Cancels the script running in a shell. Throws SHELL-GONE. */
export async function cancelScript(shellId: string, requester: Requester, actor: Actor): Promise<void> {
  const [clusterId = '', node] = (await cancelShell(shellId, requester.id, requester.name)).split(' ');
  await writeAudit(db(), actor, {
    action: 'cluster.script-cancel',
    ...about('cluster', clusterId, (await resolveCluster(clusterId)).name),
    details: { node },
  });
}

/** Returns the outcome of a shell's last script once it has finished. Throws SHELL-GONE, or the script's own error. */
export const lastAnswer = async (shellId: string, owner: string): Promise<ScriptAnswer> => ({
  ...(await shellOutcome(shellId, owner)),
  shellId,
});

/** Returns one batch of a shell's last result. Throws SHELL-GONE. */
export const exportPage = (shellId: string, owner: string, offset: number): DdbValue =>
  shellPage(shellId, owner, { offset, limit: 5000 });

/** Returns a shell's whole last result as CSV, in batches of rows. Throws SHELL-GONE. */
export const resultCsv = (shellId: string, owner: string): Generator<string> =>
  csvOf((offset) => exportPage(shellId, owner, offset));

/** Returns a shell's last result as chart points, or undefined if it is not tabular. Throws SHELL-GONE. */
export const resultPoints = (shellId: string, owner: string): Points | undefined =>
  pointsOf((offset, limit) => asTable(shellPage(shellId, owner, { offset, limit })));
