import { arrange, readyDraft } from '@/e2e/support/arrange';
import { until } from '@/e2e/support/poll';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { roundMs, runProbe } from '@/lib/health/probes/rounds';
import { keepHostConnections } from '@/lib/inventory/hosts/connections';
import { probeNames, probeResults } from '@/lib/monitoring/probes/results';
import { startStatus } from '@/lib/monitoring/status/manager';
import { statusOf } from '@/lib/monitoring/status/status';
import { verdict } from './measure';
import { createTables } from './sample-tables';
import { benchData } from './status-deck';
import { deployed } from './status-deploy';

const HOSTS = 3;
/** Includes one round with the whole check. */
const ROUNDS = 10;

/** Measures the CPU time of Health's probes, and scales it to a round of 50 hosts. */
export async function benchProbes(): Promise<void> {
  console.log('\nprobing 12 nodes on three hosts…');
  const { clusterId = '' } = await arrange(benchData(), readyDraft);
  const { host, port } = (await deployed(clusterId)).nodes.find(({ role }) => role === 'datanode')!;
  await createTables(`${host}:${port}`, (await consoleAccount(clusterId, [{ address: host }])).password);
  keepHostConnections();
  await startStatus();
  await until('a leader', async () => statusOf(clusterId)?.leader ?? undefined, 60_000);
  const names = probeNames;
  const used = new Map<string, number>();
  // The first rounds warm up the code.
  for (let round = -3 * ROUNDS; round < ROUNDS; round++) {
    for (const name of names) {
      const before = process.cpuUsage();
      await runProbe(name, clusterId, false);
      const { user, system } = process.cpuUsage(before);
      const { problems = [], gaps = [] } = probeResults(clusterId)[name] ?? {};
      if (problems.length + gaps.length > 0) throw new Error(JSON.stringify([problems, gaps]));
      if (round >= 0) used.set(name, (used.get(name) ?? 0) + (user + system) / 1000 / ROUNDS / HOSTS);
    }
  }
  for (const [name, ms] of used) console.log(`  ${name}: ${ms.toFixed(1)} ms per host and round`);
  const perHost = [...used.values()].reduce((sum, ms) => sum + ms);
  console.log(verdict('% of one core at 50 hosts', (100 * 50 * perHost) / roundMs(50), { atMost: 3 }));
  process.exit(0);
}
