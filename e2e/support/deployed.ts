import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient } from '@libsql/client';
import { newDataDir } from '@/lib/testing/empty-database';
import { leaderSite, wholeCluster } from '../faults/cluster.ts';
import { type Arranged, arrange, type Scenario } from './arrange.ts';
import { Client } from './client.ts';
import { hosts as allHosts, killEverything, onEveryHost, onHost, pipe, sandbox } from './hosts.ts';
import { until } from './poll.ts';
import { root } from './server.ts';

/** The cluster is on the first three hosts, or on the only one. */
const hosts = allHosts.slice(0, 3);

const UNUSED_MS = 3 * 3_600_000;

/** Deployed clusters, each with its matching data directory, are kept beside the sandbox's packages until the build changes. */
function locationOf(scenario: Scenario): string {
  const hash = createHash('sha256').update(readFileSync(path.join(root, '.next/BUILD_ID')));
  for (const file of ['arrange.ts', 'arrange-main.ts', 'deployed.ts'])
    hash.update(readFileSync(path.join(import.meta.dirname, file)));
  hash.update(readFileSync(path.join(sandbox('PACKAGES'), `DolphinDB_Linux64_V${sandbox('VERSION')}.zip`)));
  hash.update(JSON.stringify([scenario, sandbox('VERSION'), hosts]));
  return path.join(sandbox('CACHE'), 'deployed', hash.digest('hex').slice(0, 16));
}

/** Removes cached clusters that are too old for any test run to be using. */
function sweep(folder: string): void {
  for (const name of readdirSync(folder)) {
    const old = path.join(folder, name);
    if (Date.now() - statSync(old).mtimeMs > UNUSED_MS) rmSync(old, { recursive: true, force: true });
  }
}

/** Deploys the cluster, stops it, and caches its files from the hosts and from Deck. */
async function keep(location: string, scenario: Scenario): Promise<void> {
  mkdirSync(path.dirname(location), { recursive: true });
  sweep(path.dirname(location));
  const dir = mkdtempSync(`${location}-`);
  const dataDir = newDataDir();
  const arranged = await arrange(dataDir, { ...scenario, hosts });
  await onEveryHost(killEverything);
  await Promise.all(
    hosts.map((host) => pipe(host, 'tar -C /opt -cf - dolphindb', '>', `${dir}/${host}.tar`)),
  );
  cpSync(dataDir, `${dir}/data`, { recursive: true, preserveTimestamps: true });
  rmSync(dataDir, { recursive: true });
  writeFileSync(`${dir}/arranged.json`, JSON.stringify(arranged));
  try {
    renameSync(dir, location);
  } catch (error) {
    // another sandbox was faster
    if (!existsSync(location)) throw error;
    rmSync(dir, { recursive: true });
  }
}

/** Every sandbox has its own host keys, and its own copy of the nodes' directories. */
async function adaptRecords(dataDir: string): Promise<void> {
  const database = createClient({ url: `file:${dataDir}/deck.db` });
  for (const host of hosts) {
    const shown = await onHost(host, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub');
    const args = [shown.split(' ')[1] ?? '', host];
    await database.execute({ sql: 'UPDATE Host SET hostKey = ? WHERE address = ?', args });
  }
  // The copies were made after a stop. Deck did not see it, and would doubt that they are complete.
  await database.execute(
    `UPDATE NodeData SET record = replace(record, '"contents":{', '"contents":{"final":true,')`,
  );
  // Deck would take these hosts and processes for a reboot and a crash of those that it saw.
  await database.execute(
    `DELETE FROM Setting WHERE key LIKE 'probe:%:boots' OR key LIKE 'probe:%:starts' OR key LIKE 'probe:%:memory'`,
  );
  database.close();
}

/** Starts the nodes that were put on the hosts, in the same order as Deck. */
async function start({ draft }: Scenario): Promise<void> {
  const script = (name: string) => `setsid sh ${name} </dev/null >/dev/null 2>&1`;
  const line = `cd /opt/dolphindb/server/clusterDemo && ${script('startController.sh')} && ${script('startAgent.sh')}`;
  await Promise.all(hosts.map((host) => onHost(host, line)));
  await wholeCluster(2 * hosts.length);
  const { DdbVectorString } = await import('dolphindb');
  const nodes = hosts
    .flatMap((_, at) => [`datanode${at + 1}`, `computenode${at + 1}`])
    .filter((alias) => !draft?.without?.includes(alias));
  // A leader that was elected a moment ago does not know of the agents yet.
  await until('the leader starts the nodes', async () => {
    const leader = await Client.connect(await leaderSite());
    try {
      await leader.call('startDataNode', [new DdbVectorString(nodes)]);
      return true;
    } finally {
      leader.close();
    }
  });
  await wholeCluster(2 * hosts.length + nodes.length);
}

/** Puts the cluster of the scenario on clean hosts and starts it; returns a data directory in which Deck has deployed it. */
export async function deployedCluster(scenario: Scenario): Promise<{ dir: string; arranged: Arranged }> {
  const location = locationOf(scenario);
  if (!existsSync(location)) await keep(location, scenario);
  utimesSync(location, new Date(), new Date());
  await Promise.all(
    hosts.map((host) =>
      pipe(host, 'rm -rf /opt/dolphindb; tar -C /opt -xf -', '<', `${location}/${host}.tar`),
    ),
  );
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-e2e-'));
  cpSync(`${location}/data`, dir, { recursive: true, preserveTimestamps: true });
  await Promise.all([adaptRecords(dir), start(scenario)]);
  return { dir, arranged: JSON.parse(readFileSync(`${location}/arranged.json`, 'utf8')) };
}
