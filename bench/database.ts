import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import Database from 'libsql';

const transactions = Number(process.env.BENCH_TRANSACTIONS ?? 100_000);

interface Seen {
  kept: string[];
  files: { after: number; open: number; mb: number }[];
  locks: number;
}

/** Runs the writer in a child process, periodically takes the database lock, and kills the writer while it writes. */
async function writeAndKill(dir: string, database: Database.Database): Promise<Seen> {
  const seen: Seen = { kept: [], files: [], locks: 0 };
  const writer = spawn(
    process.execPath,
    [...process.execArgv, 'bench/database-writer.ts', String(transactions)],
    { env: { ...process.env, DECK_DATA: dir }, stdio: ['ignore', 'pipe', 'inherit'] },
  );
  const exit = once(writer, 'exit');
  const output = createInterface({ input: writer.stdout });
  const ended = once(output, 'close');
  output.on('line', (line) => {
    const [what, ...values] = line.split(' ');
    if (what === 'kept') seen.kept.push(String(values[0]));
    const [after = 0, open = 0, bytes = 0] = values.map(Number);
    if (what === 'files') seen.files.push({ after, open, mb: Math.round(bytes / 1e6) });
  });
  while (seen.files.length < 2 && writer.exitCode === null) {
    await sleep(1000);
    database.exec('BEGIN IMMEDIATE');
    await sleep(100);
    database.exec('ROLLBACK');
    seen.locks++;
  }
  writer.kill('SIGKILL');
  await Promise.all([exit, ended]);
  return seen;
}

/** Counts open files after a tenth of the transactions and after all of them, and checks for acknowledged writes missing from the file. */
export async function benchDatabase(): Promise<void> {
  const dir = mkdtempSync(path.join(os.tmpdir(), 'deck-bench-database-'));
  const file = path.join(dir, 'deck.db');
  execFileSync(process.execPath, ['server/database/migrate.mjs', file]);
  const database = new Database(file, { timeout: 60_000 });
  const start = performance.now();
  const { kept, files, locks } = await writeAndKill(dir, database);
  const seconds = Math.round((performance.now() - start) / 1000);
  const rows = database.prepare('SELECT key FROM Setting').all() as { key: string }[];
  const stored = new Set(rows.map(({ key }) => key));
  const lost = kept.filter((key) => !stored.has(key)).length;
  const undead = [...stored].filter((key) => key.startsWith('never-')).length;
  database.close();
  rmSync(dir, { recursive: true });
  console.log(
    `\ndatabase: ${transactions} transactions, ${locks} foreign locks, then kill -9 (${seconds} s)`,
  );
  for (const { after, open, mb } of files)
    console.log(`  after ${after} transactions: ${open} open files, ${mb} MB`);
  console.log(
    `  ${kept.length} writes acknowledged, ${lost} lost; ${undead} rolled back and there all the same`,
  );
  const steady = files.length === 2 && files[0]?.open === files[1]?.open;
  if (!steady || lost + undead > 0) throw new Error('The database leaks or loses.');
}
