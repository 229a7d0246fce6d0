import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { Client } from '@/e2e/simulator/testing/client';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { firstAccount } from '@/lib/cluster/records/console-account';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { db } from '@/lib/platform/db/client';
import { storeCluster } from '../rows';

let port = 8848;

/** Starts a simulated server for one test, runs a script on it as `admin`, and stores it as a cluster. Each test file needs its own address. */
export async function startStandalone(
  address: string,
  script: string,
): Promise<{ clusterId: string; alias: string }> {
  const spec = standaloneSpec({ name: 'P1', address }, ++port);
  const alias = spec.nodes[0]?.alias ?? '';
  const site = `${address}:${port}`;
  const sandbox = new Sandbox('3.00.3');
  onTestFinished(() => sandbox.destroy());
  const at = sandbox.install('single', {});
  writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${site}:${alias}\n`);
  sandbox.startSingle(at);
  const client = await until('the server answers', () => Client.connect(site));
  await client.script(script).finally(() => client.close());
  const more = { name: `single-${port}`, installDir: dirname(at.server), deployedAt: new Date() };
  const { clusterId } = await storeCluster(spec, more);
  await db().cluster.update({ where: { id: clusterId }, data: firstAccount(clusterId) });
  return { clusterId, alias };
}
