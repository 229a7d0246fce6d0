import { Client } from './client.ts';
import { until } from './poll.ts';

const databaseUrl = 'dfs://steady';
const PARTITIONS = 6;
const againMs = 200;
/**
 * The pause between writes and between reads. Without it the clients use more resources than the cluster under
 * test.
 */
const restMs = 300;
/** The pause while a test waits for the clients. */
const hurriedMs = 100;
/** The client has no timeout of its own. */
const callMs = 20_000;
/** A client that finds no node for this long has lost its cluster. */
const timeoutMs = 60_000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** A client that behaves like an application: when a call fails, it reconnects to the next data node. */
class Application {
  private client: Client | undefined;
  private at: number;
  /** The number of failures that a reconnect fixed. */
  mended = 0;

  constructor(
    private readonly sites: string[],
    first: number,
  ) {
    this.at = first;
  }

  /** Runs `work`, retrying on another connection if it fails. Rejects if it keeps failing for too long. */
  async call<A>(work: (client: Client) => Promise<A>): Promise<A> {
    const end = Date.now() + timeoutMs;
    for (;;) {
      try {
        this.client ??= await Client.connect(this.sites[this.at % this.sites.length] as string);
        return await work(this.client);
      } catch (error) {
        this.client?.close();
        this.client = undefined;
        this.at += 1;
        this.mended += 1;
        if (Date.now() > end) throw error;
        await pause(againMs);
      }
    }
  }

  close(): void {
    this.client?.close();
  }
}

export interface SteadyEnd {
  /** Rows that were acknowledged. */
  written: number;
  mended: number;
}

/** Repeatedly writes a row and reads the table until stopped. */
export class SteadyClients {
  private running = true;
  private written = 0;
  private read = 0;
  private awaited = 0;
  private readonly writer: Application;
  private readonly reader: Application;
  private readonly work: Promise<unknown>;

  private constructor(sites: string[]) {
    this.writer = new Application(sites, 0);
    this.reader = new Application(sites, 1);
    this.work = Promise.all([this.write(), this.readAll()]);
    this.work.catch(() => {
      this.running = false;
    });
  }

  /** Recreates the table and starts the clients. */
  static async begin(sites: string[]): Promise<SteadyClients> {
    const client = await Client.connect(sites[0] as string);
    await client.script(`if (existsDatabase("${databaseUrl}")) { dropDatabase("${databaseUrl}") }
      db = database("${databaseUrl}", HASH, [INT, ${PARTITIONS}])
      db.createPartitionedTable(table(1..1 as id), "rows", "id")`);
    client.close();
    return new SteadyClients(sites);
  }

  /** A failed call may still have been applied, so existing rows are not written again. */
  private async write(): Promise<void> {
    const table = `loadTable("${databaseUrl}", "rows")`;
    while (this.running) {
      const id = this.written;
      let tried = false;
      await this.writer.call(async (client) => {
        const there =
          tried && Number(await client.script(`exec count(*) from ${table} where id = ${id}`, callMs)) > 0;
        tried = true;
        if (!there) await client.script(`${table}.append!(table(${id}..${id} as id))`, callMs);
      });
      this.written += 1;
      await pause(this.awaited > 0 ? hurriedMs : restMs);
    }
  }

  private async readAll(): Promise<void> {
    while (this.running) {
      const before = this.written;
      const rows = await this.reader.call((client) =>
        client.script(`exec count(*) from loadTable("${databaseUrl}", "rows")`, callMs),
      );
      if (Number(rows) < before) throw new Error(`${rows} rows are read of ${before} acknowledged`);
      this.read += 1;
      await pause(this.awaited > 0 ? hurriedMs : restMs);
    }
  }

  /** Waits until every partition has been written and the table has been read since this call. Rejects like `end`. */
  async getThrough(): Promise<void> {
    const { written, read } = this;
    const further = () => !this.running || (this.written > written + PARTITIONS && this.read > read + 1);
    this.awaited += 1;
    await until('the clients write and read', further).finally(() => {
      this.awaited -= 1;
    });
    if (!this.running) await this.work;
  }

  /** Stops both clients. Rejects if either lost data or lost the cluster. */
  async end(): Promise<SteadyEnd> {
    this.running = false;
    try {
      await this.work;
      return { written: this.written, mended: this.writer.mended + this.reader.mended };
    } finally {
      this.writer.close();
      this.reader.close();
    }
  }

  /** Returns the ids in the table, including duplicates. */
  static async ids(site: string): Promise<number[]> {
    const client = await Client.connect(site);
    const ids = await client.script<Iterable<number>>(
      `exec id from (select id from loadTable("${databaseUrl}", "rows")) order by id`,
    );
    client.close();
    return [...ids].map(Number);
  }
}
