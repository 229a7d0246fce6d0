// What each reader must say about the scratch table. The table has just been read whole, so a comparison may expect
// one good replica of each partition, but never that all are good.
import pMap from 'p-map';
import type { ReaderName } from '@/lib/core/dolphindb/readers';
import { heldCounts, listedCounts } from '@/lib/protocols/dolphindb/chunk-census';
import { CHUNK_STATES } from '@/lib/protocols/dolphindb/chunk-conditions';
import { parseReplicas, recoveryTasks, tallyChunks } from '@/lib/protocols/dolphindb/chunks';
import { recoveryStatuses, type ScratchChunk, scratchKey } from '@/lib/protocols/dolphindb/known-answers';
import { isDataNodeReady } from '@/lib/protocols/dolphindb/nodes';
import {
  among,
  CHUNK_ID,
  databaseChunks,
  type LocalChunk,
  listedGroups,
  localChunks,
  localTablets,
  suspectChunks,
} from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { timeOfQuery, waitsBehind, webWorkers } from '@/lib/protocols/dolphindb/side-by-side';
import { hasTablets, someTablets } from '@/lib/protocols/dolphindb/table-probes';
import { ROWS, SCRATCH } from './scratch-table';

export interface TestedNode {
  alias: string;
  session: DdbSession;
}

/** One round of comparisons. The first ones fill in `chunks` and `held`. */
export interface Bench {
  leader: DdbSession;
  /** All data nodes. The first has read the table. */
  nodes: [TestedNode, ...TestedNode[]];
  /** A second session on the first. */
  spare: DdbSession;
  isStandalone: boolean;
  chunks: ScratchChunk[];
  held: Map<string, Map<string, LocalChunk>>;
  hasPassed(reader: ReaderName): boolean;
}

/** A reply that cannot be right. */
export class Mismatch extends Error {}
/** A reply that a fault or a transaction could explain. */
export class Undecided extends Error {}

interface Comparison {
  /** The readers that supply its known answer. */
  needs?: ReaderName[];
  compare(bench: Bench): Promise<void> | void;
}

const MOST_SUSPECTS = 2000;
/** The short one spares a sound server the wait. */
const SLEEP_MS = { short: 300, long: 3000 };
const TASK_STATUSES = ['Waiting', 'In-Progress', 'Finished', 'Aborted', 'Abort'];
const LISTED: ReaderName[] = ['states', 'versions', 'replicas'];

const shown = (value: unknown): string => JSON.stringify(value).slice(0, 200);

function expectThat(isTrue: boolean, expected: string, seen: unknown): void {
  if (!isTrue) throw new Mismatch(`expected ${expected}, received ${shown(seen)}`);
}

const expectSame = (what: string, expected: unknown, seen: unknown): void =>
  expectThat(JSON.stringify(expected) === JSON.stringify(seen), `${what} ${shown(expected)}`, seen);

/** A recovery may raise one version too, so only the ends are compared. */
const expectRising = (versions: number[]): void =>
  expectThat(Number(versions[0]) < Number(versions.at(-1)), 'versions that rise with each write', versions);

const onNodes = <T>({ nodes }: Bench, read: (node: TestedNode) => Promise<T>): Promise<T[]> =>
  pMap(nodes, read, { concurrency: 8 });

const idsOf = ({ chunks }: Bench): string[] => chunks.map(({ id }) => id);
const aliasesOf = ({ nodes }: Bench): string[] => nodes.map(({ alias }) => alias);
const holdersOf = (chunk: ScratchChunk): string[] => parseReplicas(chunk).map(({ alias }) => alias);
const currentOf = (chunk: ScratchChunk): string[] =>
  parseReplicas(chunk).flatMap(({ alias, isCorrupted, isStale }) => (isCorrupted || isStale ? [] : alias));
const copiesOf = ({ held }: Bench, { id }: ScratchChunk): LocalChunk[] =>
  [...held.values()].flatMap((own) => own.get(id) ?? []);

function requireSettled({ chunks }: Bench): void {
  const busy = chunks.find(({ state }) => state !== 'COMPLETE' && CHUNK_STATES.includes(state));
  if (busy) throw new Undecided(`a scratch partition is ${busy.state}`);
}

/** In the order in which they run. */
export const comparisons: Record<ReaderName, Comparison> = {
  chunks: {
    compare({ chunks }) {
      expectSame(
        'the partitions',
        [...ROWS.keys()],
        chunks.map(({ key }) => key),
      );
      const ids = chunks.map(({ id }) => id);
      expectThat(new Set(ids.filter((id) => CHUNK_ID.test(id))).size === ids.length, 'distinct ids', ids);
    },
  },
  states: {
    needs: ['chunks'],
    compare(bench) {
      requireSettled(bench);
      const states = bench.chunks.map(({ state }) => state);
      expectThat(states.includes('COMPLETE'), 'the state COMPLETE', states);
    },
  },
  versions: {
    needs: ['chunks'],
    compare(bench) {
      requireSettled(bench);
      expectRising(bench.chunks.map(({ version }) => version));
    },
  },
  'node-chunks': {
    needs: ['chunks'],
    async compare(bench) {
      await onNodes(bench, async ({ alias, session }) =>
        bench.held.set(alias, await localChunks(session, idsOf(bench))),
      );
      requireSettled(bench);
      const counts = bench.chunks.map((chunk) => copiesOf(bench, chunk).length);
      expectThat(!counts.includes(0), 'at least one replica of each partition', counts);
    },
  },
  replicas: {
    needs: ['chunks'],
    compare(bench) {
      requireSettled(bench);
      const { chunks, held } = bench;
      const aliases = aliasesOf(bench);
      for (const chunk of chunks) {
        const isNamed = holdersOf(chunk).every((alias) => aliases.includes(alias));
        const isRight = isNamed && currentOf(chunk).length > 0;
        expectThat(isRight, `a data node’s alias with version ${chunk.version}`, chunk.replicas);
      }
      const isWhole = (chunk: ScratchChunk): boolean =>
        [...held].every(([alias, own]) => !own.has(chunk.id) || holdersOf(chunk).includes(alias));
      expectThat(chunks.some(isWhole), 'every node that holds the partition', chunks[0]?.replicas);
    },
  },
  details: {
    needs: ['chunks'],
    async compare(bench) {
      requireSettled(bench);
      const listed = await databaseChunks(bench.leader, SCRATCH.database);
      const writable = listed.filter(({ id, readOnly }) => idsOf(bench).includes(id) && !readOnly);
      expectThat(writable.length > 0, `${ROWS.length} writable partitions`, writable.length);
    },
  },
  tally: {
    needs: LISTED,
    async compare(bench) {
      const online = aliasesOf(bench);
      const away = bench.chunks.flatMap(holdersOf).slice(0, 1);
      const outages = [
        { away, online },
        { away: online, online, oneByOne: true },
      ];
      const groups = [`iif(${among(idsOf(bench))}, string(chunkId), "") as id`];
      const { rows } = await tallyChunks(bench.leader, outages, { groups });
      for (const chunk of bench.chunks) {
        const current = currentOf(chunk);
        const isLone = [current.every((alias) => away.includes(alias)), current.length < 2];
        const { n, n0, n1, n2 } = rows.find(({ id }) => id === chunk.id) ?? {};
        expectSame('the counts', [1, 0, ...isLone.map(Number)], [n, n0, n1, n2].map(Number));
      }
    },
  },
  census: {
    needs: LISTED,
    async compare(bench) {
      const aliases = aliasesOf(bench);
      const { byNode, withoutReplica } = await listedCounts(bench.leader, aliases, idsOf(bench), {});
      expectSame(
        'the partitions by node',
        aliases.map((alias) => bench.chunks.filter((chunk) => holdersOf(chunk).includes(alias)).length),
        aliases.map((alias) => byNode[alias]?.[SCRATCH.database] ?? 0),
      );
      expectSame('the partitions without a replica', 0, withoutReplica[SCRATCH.database] ?? 0);
    },
  },
  suspects: {
    needs: LISTED,
    async compare(bench) {
      const groups = aliasesOf(bench).map((alias) => [{ alias }]);
      const wanting = async (copies: number): Promise<string[]> =>
        (await suspectChunks(bench.leader, [{ copies, groups }], MOST_SUSPECTS)).suspects.map(({ id }) => id);
      const found = await wanting(1);
      const isRight = ({ id }: ScratchChunk): boolean => !found.includes(id);
      const sound = bench.chunks.filter((chunk) => currentOf(chunk).length === holdersOf(chunk).length);
      if (sound.length === 0) throw new Undecided('no scratch partition has only good replicas');
      expectThat(sound.some(isRight), 'no suspect among sound partitions', sound.length);
      const short = (await wanting(groups.length + 1)).length;
      expectThat(short >= ROWS.length, `at least ${ROWS.length} chunks that lack a replica`, short);
    },
  },
  holders: {
    needs: ['replicas'],
    async compare({ leader, chunks }) {
      const groups = (await listedGroups(leader)).map(({ holders }) => holders.join());
      for (const holders of chunks.map((chunk) => holdersOf(chunk).sort().join()))
        expectThat(groups.includes(holders), `the holders ${holders}`, groups);
    },
  },
  'node-states': {
    needs: ['node-chunks'],
    compare(bench) {
      const states = bench.chunks.flatMap((chunk) => copiesOf(bench, chunk)).map(({ state }) => state);
      expectThat(states.includes(0), 'the state 0', states);
    },
  },
  'node-versions': {
    needs: ['node-chunks'],
    compare(bench) {
      const own = bench.chunks.map((chunk) => copiesOf(bench, chunk).map(({ version }) => version));
      if (!bench.hasPassed('versions')) return expectRising(own.map((each) => Math.max(...each)));
      const listed = bench.chunks.map(({ version }) => version);
      const agrees = listed.every((version, at) => own[at]?.includes(version));
      expectThat(agrees, `the versions ${shown(listed)}`, own);
    },
  },
  'node-partitions': {
    needs: ['node-chunks'],
    async compare(bench) {
      const expected = aliasesOf(bench).map((alias) => bench.held.get(alias)?.size ?? 0);
      const counts = await onNodes(
        bench,
        async ({ session }) => (await heldCounts(session, idsOf(bench), {})).held[SCRATCH.database] ?? 0,
      );
      const isRight = counts.some((count, at) => count > 0 && count === expected[at]);
      expectThat(isRight, `the partitions by node ${shown(expected)}`, counts);
    },
  },
  tablets: {
    async compare(bench) {
      const holds = await onNodes(bench, ({ session }) => hasTablets(session));
      expectThat(holds.includes(true), `${ROWS.length} partitions`, 0);
    },
  },
  rows: {
    needs: ['tablets'],
    async compare(bench) {
      const expectRows = (counts: number[][]): void =>
        expectThat(
          ROWS.every((rows, key) => counts[key]?.includes(rows)),
          `the row counts ${shown(ROWS)}`,
          counts,
        );
      const byPath = (await onNodes(bench, ({ session }) => someTablets(session, SCRATCH))).flat();
      expectRows(
        ROWS.map((_, key) => byPath.flatMap(({ path, rows }) => (scratchKey(path) === key ? rows : []))),
      );
      if (!bench.hasPassed('chunks')) return;
      const byId = await onNodes(bench, ({ session }) => localTablets(session, { ids: idsOf(bench) }));
      expectRows(idsOf(bench).map((id) => byId.flatMap((own) => own.get(id)?.rows ?? [])));
    },
  },
  recovery: {
    async compare({ leader, isStandalone }) {
      if (isStandalone) throw new Undecided('a standalone server has no replica to recover from');
      const open = await recoveryTasks(leader);
      // The leader keeps listing a task that has ended, so these include the statuses of any that were counted.
      const statuses = await recoveryStatuses(leader);
      if (statuses.length === 0) return expectSame('the number of open tasks', 0, open);
      const isKnown = statuses.some((status) => TASK_STATUSES.includes(status));
      expectThat(isKnown, `a status among ${TASK_STATUSES.join(', ')}`, statuses);
    },
  },
  readiness: {
    async compare({ nodes: [{ session }] }) {
      expectSame('a node that serves queries to say', true, await isDataNodeReady(session));
    },
  },
  workers: {
    async compare({ nodes: [{ session }], spare }) {
      for (const ms of Object.values(SLEEP_MS)) if (!(await waitsBehind(spare, session, ms))) return;
      const isBusy = (await timeOfQuery(session)) > SLEEP_MS.short || (await webWorkers(session)) > 1;
      if (isBusy) throw new Undecided('the node has no free worker');
      throw new Mismatch('expected a query to run beside another, but it waited with webWorkerNum=1');
    },
  },
};
