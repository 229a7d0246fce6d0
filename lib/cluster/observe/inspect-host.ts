import 'server-only';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter } from '@/lib/core/async/closing';
import { silentAddresses } from '@/lib/core/async/silence';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { holdsData } from '@/lib/core/topology/roles';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { repliesLate } from '@/lib/protocols/dolphindb/reply-times';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { type HostEvidence, listedOnline } from './evidence';
import { type Guesses, presume } from './presume';

const LOGIN_MS = 15_000;
const ANSWER_MS = 3000;
const UNREACHABLE = 'SSH-UNREACHABLE';

/** An error is the time-out of a node that accepted the connection. */
type Reply = 'responds' | 'none' | Error;

const keyOf = ({ address, port }: NodeArgs): string => `${address}:${port}`;

async function replyOf(node: NodeArgs): Promise<Reply> {
  try {
    (await openNode(node, ANSWER_MS)).close();
    return 'responds';
  } catch (error) {
    // A node whose certificate Deck rejects has responded too.
    if (isDdbError(error, 'DDB-CERTIFICATE', 'DDB-UNENCRYPTED')) return 'responds';
    return isDdbError(error, 'DDB-TIMEOUT') ? error : 'none';
  }
}

async function readProcesses(
  conn: HostConnection,
  own: ResolvedInstallation[],
): Promise<Pick<HostEvidence, 'ages' | 'halted'>> {
  try {
    const installations = own.map((at) => ({ ...at, nodes: nodesIn(at) }));
    const running = await runningNodes({ conn, signal: AbortSignal.timeout(CHECK_MS) }, installations);
    return {
      ages: new Map(running.map(({ node, process }) => [node.alias, process.ageMs])),
      halted: running.flatMap(({ node, process }) => (process.halted ? node.alias : [])),
    };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return {};
  }
}

/** Returns whether nothing on the host has responded to Deck. */
export const isDead = ({ error, responding, silent }: HostEvidence): boolean =>
  error === UNREACHABLE && responding?.length === 0 && silent?.length === 0;

/** A sound host costs one login and no command. */
export function inspectHost(
  own: [ResolvedInstallation, ...ResolvedInstallation[]],
  view: Promise<LeaderView>,
  guesses?: Guesses,
): Promise<HostEvidence> {
  const [{ hostId, address, watchedOnly }] = own;
  const nodes = own.flatMap(nodesIn);
  const replies = new Map<NodeArgs, Promise<Reply>>();
  const ask = (node: NodeArgs): Promise<Reply> => {
    const reply = replies.get(node) ?? replyOf(node);
    replies.set(node, reply);
    return reply;
  };
  const dataNodes = nodes.filter(holdsData);
  const agents = nodes.filter(({ role }) => role === 'agent');
  // The leader lists a node for some seconds after it has died or hung, and a restart relies on these.
  const direct = Promise.all([...dataNodes, ...agents].map(ask));
  const isSound = async (): Promise<boolean> => {
    const online = listedOnline(await view);
    const silent = (await view).controllers.some(({ host, reachable }) => host === address && !reachable);
    return (
      !silent &&
      nodes.every(({ alias }) => online.has(alias)) &&
      (await direct).every((reply) => reply === 'responds')
    );
  };
  let mayBeDead = !watchedOnly;
  const overSsh = async (): Promise<Pick<HostEvidence, 'signedIn' | 'ages' | 'halted' | 'error'>> => {
    if (watchedOnly) return {};
    const conn = await sharedConnection(hostId, { timeoutMs: LOGIN_MS }).catch(toAppError);
    mayBeDead = isAppError(conn) && conn.code === UNREACHABLE;
    if (isAppError(conn)) return { error: conn.code };
    return closeAfter(conn, async () => ({
      signedIn: true,
      ...(!(await isSound()) && (await readProcesses(conn, own))),
    }));
  };
  const responders = async (): Promise<string[]> => {
    const given = await Promise.all(nodes.map(ask));
    return nodes.flatMap(({ alias }, at) => (given[at] === 'responds' ? alias : []));
  };
  /** A silent node that the leader has dropped, or that is suspended, has failed. No later check waits for it again. */
  const silentNodes = async (halted: string[] = []): Promise<string[]> => {
    const seen = await view;
    const online = listedOnline(seen);
    const silent: string[] = [];
    for (const node of nodes) {
      const reply = await ask(node);
      if (typeof reply === 'string') continue;
      silent.push(node.alias);
      if (halted.includes(node.alias) || (seen.leader && !online.has(node.alias)))
        silentAddresses()?.set(keyOf(node), reply);
    }
    return silent;
  };
  const slowNodes = (): string[] => nodes.flatMap((node) => (repliesLate(keyOf(node)) ? node.alias : []));
  const inspect = async (): Promise<HostEvidence> => {
    const [ssh, responding] = await Promise.all([
      overSsh(),
      isSound().then((sound) => (sound ? undefined : responders())),
    ]);
    const answered = responding ?? (ssh.error ? await responders() : undefined);
    const sample = nodes.find(({ alias }) => answered?.includes(alias) ?? true);
    const version = sample && (await versionOf(sample).catch(() => undefined));
    const silent = answered ? await silentNodes(ssh.halted) : [];
    return { address, ...ssh, responding: answered, silent, slow: slowNodes(), version };
  };
  /** If the first nodes get no TCP connection, the login and the other nodes will hardly get one. */
  const guessDead = async (): Promise<HostEvidence | undefined> => {
    if (await isSound()) return undefined;
    const first = dataNodes.length > 0 ? dataNodes : nodes;
    const given = await Promise.all(first.map(ask));
    const areDropped = first.every((node, at) => given[at] === 'none' && silentAddresses()?.has(keyOf(node)));
    return mayBeDead && areDropped
      ? { address, error: UNREACHABLE, responding: [], silent: [], slow: slowNodes() }
      : undefined;
  };
  return presume(guesses, inspect(), guessDead, isDead);
}
