import { Client } from '@/e2e/simulator/testing/client';

/** Creates 200 chunks in eight tables. */
export async function createTables(site: string, password: string): Promise<void> {
  const client = await Client.connect(site, password);
  for (const [n, engine] of ['OLAP', 'OLAP', 'TSDB', 'TSDB'].entries()) {
    const sorted = engine === 'TSDB' ? ', sortColumns="v"' : '';
    await client.script(`rows = table(take(1..25, 1000) as k, 1..1000 as v)
      db = database("dfs://bench${n}", VALUE, 1..25, engine="${engine}")
      for (name in ["a", "b"]) db.createPartitionedTable(rows, name, "k"${sorted}).append!(rows)
      1`);
  }
  client.close();
}

const TABLES_PER_DATABASE = 20;
/** Only catches hangs. */
const CREATE_MS = 1_800_000;

/** Creates tables `t1`, `t2` and so on with one script. Each has two days. Further databases get a number after `first`. */
export async function createManyTables(
  site: string,
  password: string,
  first: string,
  count: number,
): Promise<void> {
  const databases = Array.from({ length: Math.ceil(count / TABLES_PER_DATABASE) }, (_, n) => {
    const tables = Math.min(TABLES_PER_DATABASE, count - n * TABLES_PER_DATABASE);
    return `db = database("${first}${n || ''}", VALUE, 2024.01.01..2024.01.02)
      for (n in 1..${tables}) db.createPartitionedTable(rows, "t" + string(n), "day").append!(rows)`;
  });
  const client = await Client.connect(site, password);
  const rows = 'rows = table(2024.01.01..2024.01.02 as day, 1..2 as v)';
  await client.script([rows, ...databases, '1'].join('\n'), CREATE_MS);
  client.close();
}
