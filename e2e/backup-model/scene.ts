// The cluster, its disks and Deck's clock, as the steps of the test change and read them.
import { db } from '@/lib/platform/db/client';
import { askNode, withNode } from '@/lib/testing/data';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { PARTITIONS, sorted, split, type Table } from './model';

export const DIRECTORY = '/opt/backups';
export const VAULT = '/opt/vault';
const PORT = 8802;

export const ask = (script: string): Promise<unknown> => askNode(addresses[0], PORT, script);

export const exists = async (database: string, name: string): Promise<boolean> =>
  Boolean(await ask(`existsTable("${database}", "${name}")`));

export async function list(script: string): Promise<unknown[]> {
  const result = await withNode(PORT, (session) => session.run(script, { timeoutMs: 60_000 }));
  if (result.form !== 'vector') throw new Error(`${script} returned a ${result.form}`);
  return result.items;
}

export async function rowsOf(database: string, name: string): Promise<number[] | undefined> {
  if (!(await exists(database, name))) return undefined;
  return sorted((await list(`exec v from loadTable("${database}", "${name}")`)).map(Number));
}

export async function write(table: Table, rows: number[]): Promise<void> {
  const { database, name } = split(table);
  const data = `table([${rows.map((row) => row % PARTITIONS)}] as k, [${rows}] as v)`;
  if (!(await exists(database, name)))
    await ask(`database("${database}").createPartitionedTable(${data}, "${name}", "k")`);
  await ask(`loadTable("${database}", "${name}").append!(${data})`);
}

/** Changes one byte of the `at`-th file below a directory, and keeps its size and time. */
export const corrupt = (host: number, dir: string, pattern: string, at: number): Promise<string> =>
  onHost(
    host,
    `f=$(find ${dir} -type f -size +0 -path '${pattern}' 2>/dev/null | sort | awk '{ all[NR] = $0 } END { if (NR) print all[${at} % NR + 1] }')
[ -z "$f" ] || { touch -r "$f" /tmp/stamp; head -c 1 "$f" | tr '\\000-\\377' '\\001-\\377\\000' > /tmp/byte; dd if=/tmp/byte of="$f" conv=notrunc 2>/dev/null; touch -r /tmp/stamp "$f"; echo "$f"; }`,
  );

/** Lets time pass for Deck, by moving its records into the past. */
export async function passDays(days: number): Promise<void> {
  const earlier = (at: Date) => new Date(at.getTime() - days * 86_400_000);
  const dates = ({ takenAt, checkedAt }: { takenAt: Date; checkedAt: Date | null }) => ({
    takenAt: earlier(takenAt),
    checkedAt: checkedAt && earlier(checkedAt),
  });
  for (const row of await db().restorePoint.findMany())
    await db().restorePoint.update({ where: { id: row.id }, data: dates(row) });
  for (const row of await db().offsiteCopy.findMany())
    await db().offsiteCopy.update({ where: { id: row.id }, data: dates(row) });
  for (const { place, lastAt, passStartedAt } of await db().scrubCursor.findMany())
    await db().scrubCursor.update({
      where: { place },
      data: { lastAt: earlier(lastAt), passStartedAt: earlier(passStartedAt) },
    });
}
