import { begin } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { startEngine } from '@/lib/runs/boot';
import { getRunView } from '@/lib/runs/queries';
import { stopEngine } from '@/lib/runs/shutdown';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { newPolicy } from '@/lib/testing/table-backups';
import { arrange, readyDraft } from '../e2e/support/arrange';
import { Client } from '../e2e/support/client';
import { hosts, onHost } from '../e2e/support/hosts';
import { until } from '../e2e/support/poll';
import { seconds, verdict } from './measure';
import { benchData } from './status-deck';
import { deployed } from './status-deploy';
import { benchLargeCluster } from './table-backup-pages';

const PARTITIONS = 500;
const ROWS = 2000;
const DIRECTORY = '/opt/dolphindb/table-backups';
const [host = ''] = hosts;

/** Returns the bytes that a backup wrote, counted on disk so that Deck's own accounting is not involved. */
async function backUp(clusterId: string, policyId: string, name: string): Promise<number> {
  await onHost(host, 'touch /tmp/before-backup');
  const took = await seconds(async () => {
    const runId = await begin(tableBackup, { clusterId, policyId }, { accepted: [] }, { userName: 'bench' });
    const ended = async () => {
      const run = await getRunView(runId);
      return ['queued', 'running'].includes(run.status) ? undefined : run;
    };
    const { status, error } = await until('the backup has ended', ended, 300_000);
    if (status !== 'succeeded') throw new Error(JSON.stringify(error));
  });
  // A copy keeps the modification time of the file that the server wrote, and a link keeps that of an older one.
  const written = `find ${DIRECTORY} -type f -newer /tmp/before-backup -printf '%s\\n' | awk '{ n += $1 } END { print n }'`;
  const bytes = Number(await onHost(host, written));
  const used = await onHost(host, `du -sb ${DIRECTORY} | cut -f1`);
  console.log(`  ${name}: ${bytes} bytes written in ${took.toFixed(1)} s; the directory now takes ${used}`);
  return bytes;
}

/** Compares a backup after 1% of the partitions changed with a full one, then times the pages of a large cluster. */
export async function benchTableBackup(): Promise<void> {
  const dataDir = benchData();
  const { clusterId = '' } = await arrange(dataDir, readyDraft);
  await deployed(clusterId);
  await startEngine();
  const client = await Client.connect(`${host}:8802`);
  const rows = PARTITIONS * ROWS;
  const row = (count: number, keys: number) =>
    `table(take(1..${keys}, ${count}) as k, rand(1.0, ${count}) as price, rand(1.0, ${count}) as volume)`;
  await client.script(
    `t = ${row(rows, PARTITIONS)}\ndatabase("dfs://ticks", VALUE, 1..${PARTITIONS}).createPartitionedTable(t, "t", "k").append!(t)`,
    300_000,
  );
  console.log(`\n${PARTITIONS} partitions of ${ROWS} rows`);
  const policyId = await newPolicy(clusterId, { directory: DIRECTORY });
  const full = await backUp(clusterId, policyId, 'full backup');
  await client.script(`loadTable("dfs://ticks", "t").append!(${row(PARTITIONS / 100, PARTITIONS / 100)})`);
  const changed = await backUp(clusterId, policyId, '1% changed');
  console.log(verdict('bytes written, % of a full backup', (100 * changed) / full, { atMost: 3 }));
  client.close();
  await stopEngine();
  await db().cluster.deleteMany();
  await benchLargeCluster(dataDir);
  await db().$disconnect();
}
