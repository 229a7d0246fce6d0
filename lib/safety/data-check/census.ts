import 'server-only';
import { setMaxListeners } from 'node:events';
import pMap from 'p-map';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { onNode } from '@/lib/cluster/installations/sessions/old-tables';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { withoutExited } from '@/lib/cluster/rollout/exited-nodes';
import { outagesOf, type Scan } from '@/lib/cluster/rollout/last-scan';
import { toAppError } from '@/lib/core/errors/errors';
import { hasMajority } from '@/lib/core/topology/majority';
import {
  databasesBeyond,
  heldCounts,
  heldWithSample,
  listedCounts,
  newestChunks,
  type SampledChunk,
  totalOf,
} from '@/lib/protocols/dolphindb/chunk-census';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { failureOf, readTables } from './read-tables';
import type { Census, Recount } from './types';

const NODES_AT_ONCE = 8;
const CALL_MS = 120_000;
const CONNECT_MS = 3000;

export interface CensusScope {
  cluster: ResolvedCluster;
  /** The nodes that stop or have returned. */
  aliases: string[];
  allTables: boolean;
  /** Otherwise, how long to read tables. */
  readMs: number;
  before?: Census;
  /** An earlier census, for the approximate numbers. */
  known?: Census;
  /** The leader's scan also serves the next check for the stop of these nodes. */
  next?: { leaving: NodeArgs[]; offer(scan: Scan): void } | undefined;
  signal: AbortSignal;
}

const idsOf = (part: { sample: SampledChunk[] } | undefined): string[] =>
  part?.sample.map(({ id }) => id) ?? [];

export async function notRunning(nodes: NodeArgs[]): Promise<string[]> {
  const ask = async (node: NodeArgs): Promise<string[]> => {
    const session = await openNode(node, CONNECT_MS).catch(() => undefined);
    session?.close();
    return session ? [] : [node.alias];
  };
  return (await pMap(nodes, ask, { concurrency: NODES_AT_ONCE })).flat();
}

class Counter {
  private readonly found: Recount = {
    nodes: {},
    failures: [],
    listed: [],
    kept: {},
    readErrors: [],
    down: [],
  };
  private readonly options: CallOptions;

  constructor(private readonly scope: CensusScope) {
    setMaxListeners(0, scope.signal);
    this.options = { timeoutMs: CALL_MS, signal: scope.signal };
  }

  async count(): Promise<Recount> {
    const { cluster, aliases, before } = this.scope;
    const controllers = controllersOf(cluster);
    const view = await askControllers(controllers);
    const leader = controllers.find(({ alias }) => alias === view.leader?.alias);
    if (!leader) {
      const down = controllers.filter((_, at) => !view.controllers[at]?.reachable).map(({ alias }) => alias);
      const failure = {
        subject: cluster.name,
        code: 'DDB-NOT-LEADER',
        seen: `no answer: ${down.join(', ') || 'leader'}`,
      };
      return {
        ...this.found,
        failures: [failure],
        down: hasMajority(controllers.length - down.length, controllers.length) ? [] : down,
      };
    }
    const { nodes } = await withoutExited(view, cluster.installations);
    const isOnline = ({ alias }: NodeArgs): boolean => nodes.some((row) => row.alias === alias && row.online);
    const holders = dataHoldersOf(cluster);
    const own = holders.filter((node) => aliases.includes(node.alias) && (before || isOnline(node)));
    const readers = own.length > 0 ? own : await this.anyReader(holders, isOnline);
    // If the nodes' counts are kept or compared, the leader counts last, so that whatever left a node in the meantime
    // is known as dropped or moved. It does not wait for the tables.
    const isCompared = before?.catalogue?.atStop || readers.some(({ alias }) => aliases.includes(alias));
    const { counted, read } = this.askNodes(readers);
    const listed = (isCompared ? counted : Promise.resolve()).then(() =>
      this.on(leader, (session) => this.askLeader(session, leader, view)),
    );
    await Promise.all([read, listed]);
    if (!this.found.catalogue) this.found.nodes = {};
    const bare = totalOf(this.found.catalogue?.withoutReplica ?? {});
    const errors = this.found.readErrors.length;
    if (errors > 0 || (before && bare > 0)) this.found.down = await notRunning(holders);
    if (errors > 0) {
      const { down } = this.found;
      const apart = holders.filter((node) => !isOnline(node) && ![...down, ...aliases].includes(node.alias));
      this.found.hasCutOff = apart.length > 0;
      down.push(...apart.map(({ alias }) => alias));
    }
    const up = holders.map(({ alias }) => alias).filter((alias) => !this.found.down.includes(alias));
    if (errors > 0 && up.length > 0 && up.length < holders.length)
      await this.on(leader, async (session) => {
        this.found.waiting = await databasesBeyond(session, up, this.options);
      });
    return this.found;
  }

  /** A new leader lists a node as offline until its first heartbeat. */
  private async anyReader(holders: NodeArgs[], isOnline: (node: NodeArgs) => boolean): Promise<NodeArgs[]> {
    const online = holders.find(isOnline);
    if (online) return [online];
    const down = await notRunning(holders);
    return holders.filter(({ alias }) => !down.includes(alias)).slice(0, 1);
  }

  private async noting(node: NodeArgs, work: Promise<void>): Promise<void> {
    await work.catch((error: unknown) => this.found.failures.push(failureOf(node.alias, toAppError(error))));
  }

  private on(node: NodeArgs, work: (session: DdbSession) => Promise<void>): Promise<void> {
    return this.noting(node, onNode(this.scope.cluster.id, node, work));
  }

  /** `counted` resolves once every node has counted its chunks or failed, and `read` once they have read the tables too. */
  private askNodes(nodes: NodeArgs[]): { counted: Promise<unknown>; read: Promise<unknown> } {
    const done = new Map<NodeArgs, () => void>();
    const counted = Promise.all(nodes.map((node) => new Promise<void>((resolve) => done.set(node, resolve))));
    const ask = (node: NodeArgs, at: number): Promise<void> =>
      this.on(node, async (session) => {
        await this.noting(node, this.countHeld(session, node));
        done.get(node)?.();
        await this.readThrough(session, node, at === 0);
      }).finally(done.get(node));
    return { counted, read: pMap(nodes, ask, { concurrency: NODES_AT_ONCE }) };
  }

  private async readThrough(session: DdbSession, node: NodeArgs, isFirst: boolean): Promise<void> {
    const { found, scope } = this;
    if (!session.open || !(isFirst || scope.before)) return;
    const held = found.nodes[node.alias]?.held;
    const chunks = held ? totalOf(held) : Number.POSITIVE_INFINITY;
    const changed = scope.before?.catalogue?.sample.flatMap(({ path }) => path ?? []);
    const which = {
      all: scope.allTables && isFirst,
      forMs: isFirst ? scope.readMs : 0,
      chunks,
      before: scope.before?.reads,
      changed,
    };
    const { readable, errors, skipped, isWhole } = await readTables(session, which, this.options);
    found.failures.push(...skipped);
    found.readErrors.push(...errors);
    const unreadable = new Set(found.readErrors.map(({ subject }) => subject));
    const read = new Set([...(found.reads?.readable ?? []), ...readable]);
    found.reads = {
      readable: [...read].filter((name) => !unreadable.has(name)),
      unreadable: [...unreadable],
      isWhole: isWhole || found.reads?.isWhole === true,
    };
  }

  private async countHeld(session: DdbSession, { alias }: NodeArgs): Promise<void> {
    const { found, options, scope } = this;
    const ids = [scope.before?.nodes[alias], scope.before?.catalogue].flatMap(idsOf);
    const known = scope.before ?? scope.known;
    const counts =
      known?.nodes[alias]?.held ?? (known?.catalogue?.leader ? known.catalogue.chunks : undefined);
    const { held, named, sample } = scope.aliases.includes(alias)
      ? await heldWithSample(session, ids, counts && totalOf(counts), options)
      : { ...(await heldCounts(session, ids, options)), sample: [] };
    found.kept[alias] = named;
    found.nodes[alias] = { held, listed: {}, sample };
  }

  private async askLeader(session: DdbSession, { alias: leader }: NodeArgs, view: LeaderView): Promise<void> {
    const { found, options } = this;
    const { before, aliases, cluster, next } = this.scope;
    const parts = [before?.catalogue, ...Object.values(before?.nodes ?? {}), ...Object.values(found.nodes)];
    const ids = parts.flatMap(idsOf);
    const began = performance.now();
    const outages = outagesOf(next?.leaving ?? [], view);
    const { byNode, named, tally, ...counts } = await listedCounts(
      session,
      Object.keys(found.nodes),
      ids,
      options,
      outages,
    );
    next?.offer({ view, tally, began, ended: performance.now() });
    found.listed = named;
    const holders = new Map(found.listed.map((chunk) => [chunk.id, chunk.holders]));
    for (const [alias, node] of Object.entries(found.nodes)) {
      node.listed = byNode[alias] ?? {};
      node.sample = node.sample
        .map((chunk) => ({ ...chunk, holders: holders.get(chunk.id) ?? [] }))
        .filter((chunk) => chunk.holders.includes(alias));
    }
    const goesDown = !before && controllersOf(cluster).every(({ alias }) => aliases.includes(alias));
    found.catalogue = { leader, ...counts, sample: goesDown ? await newestChunks(session, options) : [] };
  }
}

/** Counts chunks on the leader and on some data nodes, and reads tables through those nodes. Failed requests are part of the result. */
export const takeCensus = (scope: CensusScope): Promise<Recount> => new Counter(scope).count();
