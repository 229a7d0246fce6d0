// The demo's tables, and the clients that keep using them.
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from '../support/client.ts';

const DATA_PORT = 8802;
const COMPUTE_PORT = 8803;
const ANSWER_MS = 10_000;
/** Its own account, so that the load survives a new password for admin. The simulator lets only administrators use tables. */
const USER = 'trading';

const SYMBOLS = '`SH600000`SH600036`SH601318`SZ000001`SZ000002`SZ300750';
const rows = (count: number, time: string): string =>
  `table(rand(${SYMBOLS}, ${count}) as sym, ${time} as ts, round(10 + rand(5.0, ${count}), 2) as price, 100 * (1 + rand(50, ${count})) as volume)`;

const TABLES = `db = database("dfs://market", VALUE, ${SYMBOLS})
t = ${rows(60_000, 'now() - 1000 * (1..60000)')}
db.createPartitionedTable(t, "quotes", "sym").append!(t)
db.createPartitionedTable(t, "trades", "sym").append!(${rows(6000, 'now() - 1000 * (1..6000)')})`;

const WRITE = `loadTable("dfs://market", "trades").append!(${rows(30, 'take(now(), 30)')})`;
/** It reads the table that does not grow, so the load stays light. The sleep makes it last long enough for polls to see it. */
const READ =
  'sleep(700); select avg(price), sum(volume) from loadTable("dfs://market", "quotes") group by sym';

/** Repeats a script about every `everyMs`. After any failure it connects to the next site. */
async function repeat(
  sites: string[],
  script: string,
  everyMs: number,
  password: string,
  signal: AbortSignal,
): Promise<void> {
  const pause = (): Promise<void> => sleep(everyMs * (0.5 + Math.random()));
  for (let turn = 0; !signal.aborted; turn += 1) {
    let client: Client | undefined;
    try {
      client = await Client.connect(sites[turn % sites.length] as string, false, ANSWER_MS);
      await client.call('login', [USER, password], ANSWER_MS);
      for (; !signal.aborted; await pause()) await client.script(script, ANSWER_MS);
    } catch {
      await pause();
    } finally {
      client?.close();
    }
  }
}

/** Creates the tables. One writer, and a reader on each data and compute node, then run until `signal` aborts. */
export async function startLoad(hosts: string[], adminPassword: string, signal: AbortSignal): Promise<void> {
  const password = randomBytes(8).toString('hex');
  const sites = (port: number): string[] => hosts.map((host) => `${host}:${port}`);
  const client = await Client.connect(`${hosts[0]}:${DATA_PORT}`, adminPassword);
  try {
    await client.script(`createUser("${USER}", "${password}", NULL, true)`);
    await client.call('login', [USER, password]);
    await client.script(TABLES);
  } finally {
    client.close();
  }
  void repeat(sites(DATA_PORT), WRITE, 2000, password, signal);
  for (const site of [...sites(DATA_PORT), ...sites(COMPUTE_PORT)])
    void repeat([site], READ, 1500, password, signal);
}
