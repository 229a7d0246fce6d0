// @needs hosts=6 postgresql
// @short a rolling upgrade survives

import { execFileSync } from 'node:child_process';
import { expect, test } from '@playwright/test';
import { loadIntoPostgresql } from '../../lib/platform/db/postgresql/load.ts';
import { storePackages } from '../../lib/platform/db/shared-files.ts';
import { startPostgresql } from '../../lib/testing/postgresql.ts';
import { administrator, leanCluster } from '../support/arrange.ts';
import { once } from '../support/client.ts';
import { deployedCluster } from '../support/deployed.ts';
import { fault, hosts, onHost, sandbox } from '../support/hosts.ts';
import { addingPackage } from '../support/packages.ts';
import { fillSignIn, runEnds, runHeading } from '../support/pages.ts';
import { sitesOn } from '../support/programs.ts';
import { acceptHazards } from '../support/review';
import { root } from '../support/server.ts';
import { SteadyClients } from '../support/steady.ts';
import { type Instance, startInstance } from './decks.ts';

const servers = hosts.slice(0, 3);
const [first, second, database] = hosts.slice(3) as [string, string, string];
const newer = sandbox('VERSION').replace(/\d+$/, (last) => String(Number(last) + 1));

/** Stalls the first unpack until it is killed, and records any call that overlaps a running one. */
const SLOW_UNZIP = `cat >/usr/local/bin/unzip <<'END'
#!/bin/sh
case " $* " in *" -d "*) exec 9>/tmp/unzip.lock; flock -n 9 || touch /tmp/overlap
mkdir /tmp/held 2>/dev/null && sleep 900;; esac
exec /usr/bin/unzip "$@"
END
chmod +x /usr/local/bin/unzip`;

test('a rolling upgrade survives Deck being paused, killed and disconnected, and a PostgreSQL outage', async ({
  page,
}) => {
  const { dir: dataDir, arranged } = await deployedCluster(leanCluster);
  const { clusterId } = arranged;
  const postgresql = await startPostgresql(database);
  const databaseUrl = await postgresql.newDatabase();
  const beforeCommit = async (client) => void (await storePackages(client, dataDir));
  await loadIntoPostgresql(databaseUrl, `${dataDir}/deck.db`, { root, beforeCommit });
  const shared = { databaseUrl, keyFile: `${dataDir}/key` };
  let active = await startInstance({ ...shared, name: 'deck-a', address: first });
  await active.becomes('active');
  let standby = await startInstance({ ...shared, name: 'deck-b', address: second });
  await standby.becomes('standby');

  try {
    await page.goto(`${active.url}/sign-in`);
    await fillSignIn(page, administrator);
    await page.waitForURL('**/clusters');
    // Behind a load balancer both instances share one host name, so the user never signs in again.
    await page
      .context()
      .addCookies((await page.context().cookies()).map((each) => ({ ...each, domain: second })));
    const zip = execFileSync('bash', [sandbox('SH'), 'package', newer], { encoding: 'utf8' })
      .trim()
      .split('\n')
      .at(-1);
    await addingPackage(page, active.url);
    await page.getByLabel('Upload a zip').setInputFiles(zip as string);
    await expect(page.getByRole('row').filter({ hasText: newer })).toBeVisible();
    const sites = servers.map((host) => `${host}:8802`);
    const clients = await SteadyClients.begin(sites);
    await clients.getThrough();
    await onHost(servers[0] as string, SLOW_UNZIP);

    await page.goto(`${active.url}/clusters/${clusterId}/upgrade`);
    await page.getByLabel('New package').selectOption({ label: `${newer} (uploaded)` });
    await page.getByRole('radio', { name: 'Rolling, host by host' }).check();
    await page.getByRole('button', { name: 'Check', exact: true }).click();
    await page.getByLabel('Type “market-data” to confirm').fill('market-data');
    await acceptHazards(page);
    await page.getByRole('button', { name: `Upgrade to ${newer}` }).click();
    await page.waitForURL('**/runs/*');
    const runId = page.url().split('/').at(-1);

    const steps = async () => {
      const { stages } = await (await page.request.get(`${active.url}/api/getRun?runId=${runId}`)).json();
      return stages.flatMap((stage) => stage.steps);
    };
    const done = async () =>
      (await steps()).filter(({ status }) => status === 'succeeded').map(({ key }) => key);
    let acknowledged: string[] = [];
    const whenStopping = async (count: number) => {
      const begun = async () =>
        (await steps()).filter(({ key, status }) => key.startsWith('stop-nodes@') && status !== 'pending')
          .length;
      await expect.poll(begun, { intervals: [400], timeout: 300_000 }).toBeGreaterThanOrEqual(count);
      acknowledged = await done();
    };
    const resume = async () => {
      await page.goto(`${active.url}/runs/${runId}`);
      await runEnds(page, 'interrupted');
      expect(await done()).toEqual(expect.arrayContaining(acknowledged));
      await page.getByRole('button', { name: 'Resume', exact: true }).click();
      await expect(runHeading(page)).not.toContainText('interrupted');
    };
    const failOver = async (what: string, harm: (deck: Instance) => unknown) => {
      await harm(active);
      const from = Date.now();
      await standby.becomes('active');
      console.log(`${what}: the standby was active after ${((Date.now() - from) / 1000).toFixed(1)} s`);
      [active, standby] = [standby, active];
      await resume();
    };

    await expect.poll(() => onHost(servers[0] as string, 'ls /tmp')).toContain('held');
    await failOver('SIGSTOP', (deck) => deck.signal('SIGSTOP'));
    await whenStopping(1);
    standby.signal('SIGCONT');
    await expect.poll(standby.log).toContain('restarting as a standby');
    await failOver('SIGKILL', (deck) => deck.signal('SIGKILL'));
    standby.start();

    await whenStopping(2);
    await failOver('partition', (deck) => fault(deck.address, 'partition'));
    await fault(standby.address, 'heal');

    await whenStopping(3);
    const restarts = active.log().split('restarting as a standby').length;
    await postgresql.stop();
    await active.becomes('no-database');
    // /readyz asks the database itself. Pages know once a renewal of the lease has failed.
    await expect(async () => {
      await page.reload();
      await expect(page.getByText('Deck cannot reach its own database.')).toBeVisible({ timeout: 1000 });
    }).toPass();
    await expect.poll(() => active.log().split('restarting as a standby').length).toBeGreaterThan(restarts);
    await postgresql.start();
    await expect.poll(() => Promise.all([active.state(), standby.state()])).toContain('active');
    if ((await standby.state()) === 'active') [active, standby] = [standby, active];
    await resume();
    await runEnds(page, 'succeeded');

    expect(await onHost(servers[0] as string, 'ls /tmp')).not.toContain('overlap');
    for (const host of servers)
      for (const site of sitesOn(host, leanCluster))
        expect(await once<string>(site, 'version', [], false)).toContain(newer);
    await clients.getThrough();
    const { written } = await clients.end();
    expect(await SteadyClients.ids(sites[0] as string)).toEqual(
      Array.from({ length: written }, (_, id) => id),
    );
    await page.goto(`${active.url}/audit?action=deck.failover`);
    await expect(page.getByText('deck-a became the active Deck').first()).toBeVisible();
  } finally {
    for (const deck of [active, standby]) {
      await test.info().attach(`${deck.name}.log`, { body: deck.log() });
      deck.remove();
    }
    await postgresql.remove();
  }
});
