import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import { until } from '@/lib/testing/ssh/sandbox';
import { addresses, consoleAccount } from './sandbox';

/** Signs in to the node at a port of a host (the first host by default). Returns the result of `use`. */
export async function withNode<T>(
  port: number,
  use: (session: DdbSession) => Promise<T>,
  host = addresses[0] as string,
  account?: { user: string; password: string },
): Promise<T> {
  const session = await openSession({ host, port, timeoutMs: 60_000 });
  try {
    const { user, password } = account ?? (await consoleAccount());
    await session.login(user, password);
    return await use(session);
  } finally {
    session.close();
  }
}

/** Runs a script on a node; returns a scalar's value. */
export const askNode = (host: string | undefined, port: number, source: string) =>
  withNode(port, async (session) => scalar(await session.run(source, { timeoutMs: 60_000 })), host);

/** Runs a script on the data node of the second host, or of the only one; returns a scalar's value. */
export async function script(source: string): Promise<unknown> {
  const value = await withNode(8802, (session) => session.run(source, { timeoutMs: 120_000 }), addresses[1]);
  return value.form === 'scalar' ? value.value : undefined;
}

/** Waits until that data node responds. */
export const untilAnswering = () => until(() => script('1').catch(() => false), 'a data node that answers');

/** Creates table `t` in a new database: twelve rows in twelve partitions, whose values add up to 78. */
export async function createTable(database: string): Promise<void> {
  await script(`db = database("${database}", VALUE, 1..12)
t = table(1..12 as k, 1..12 as v)
db.createPartitionedTable(t, "t", "k").append!(t)`);
}

/** Writes the same rows again. */
export async function appendRows(database: string): Promise<void> {
  await script(`t = table(1..12 as k, 1..12 as v)\nloadTable("${database}", "t").append!(t)`);
}

export const rowsIn = async (database: string) =>
  Number(await script(`exec count(*) from loadTable("${database}", "t")`));

export const dropTable = (database: string) => script(`dropDatabase("${database}")`);

/** Delay between writes. Each one rewrites the Raft group's files, which a real cluster does far less often. */
const WRITE_EVERY_MS = 500;
/** A write that a test holds open for this long is followed sooner, so that its chunks are nearly always busy. */
const HELD_MS = 1000;
const AFTER_HELD_MS = 200;

/** Writes the rows repeatedly until `end` is called. */
export function steadyWrites(database: string): { readonly writes: number; end(): Promise<void> } {
  let running = true;
  let writes = 0;
  const work = (async () => {
    while (running) {
      const began = Date.now();
      try {
        await appendRows(database);
        writes++;
      } catch (error) {
        // A replica's node stopped during the write (REP-02).
        if (!inspect(error).includes('transaction was rolled back')) throw error;
      }
      await sleep(Date.now() - began < HELD_MS ? WRITE_EVERY_MS : AFTER_HELD_MS);
    }
  })();
  work.catch(() => undefined);
  return {
    get writes() {
      return writes;
    },
    async end() {
      running = false;
      await work;
    },
  };
}
