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
