import type { Page } from '@playwright/test';
import { leaderSite } from './faults/cluster.ts';
import { leanCluster } from './support/arrange.ts';
import { once } from './support/client.ts';
import { findings } from './support/findings.ts';
import { hosts, onEveryHost, onHost, sandbox } from './support/hosts.ts';
import { signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: leanCluster, shared: true });

const changed = 'Changed-pass-77';
const sshFailures = async () =>
  (await onEveryHost('journalctl -q --no-pager | grep -c "Failed password for root" || true')).map(Number);
const clusterFailures = async () =>
  (await onEveryHost('grep -c " rejected " /run/simulator-logins || true')).reduce(
    (sum, n) => sum + Number(n),
    0,
  );

test.afterEach(() =>
  onEveryHost(`echo 'root:${sandbox('ROOT_PASSWORD')}' | chpasswd; rm -f /run/simulator-logins`),
);

/** Requests everything that a cluster's tabs poll, all at once. */
async function readEverything(page: Page, clusterId: string): Promise<void> {
  const reads = ['getWork', 'listTables', 'getConfig', 'getLicenceFiles', 'getServices', 'listOutages'];
  const urls = [
    ...reads.map((name) => `/api/${name}?clusterId=${clusterId}`),
    `/api/readLogs?clusterId=${clusterId}&nodes=controller1,agent2,datanode3`,
    `/clusters/${clusterId}/accounts`,
  ];
  await Promise.all(urls.map((url) => page.request.get(url)));
}

test('a password changed outside Deck causes only one failed login, even across a restart, until a user updates it', async ({
  page,
  deck,
  arranged,
  allowConsole,
}) => {
  allowConsole(/Failed to load resource|Failed to fetch|network error/);
  const clusterId = arranged.clusterId as string;
  await signIn(page);
  for (const tab of ['/work', '/logs?nodes=datanode1'])
    await (await page.context().newPage()).goto(`/clusters/${clusterId}${tab}`);
  await page.goto(`/clusters/${clusterId}`);
  const before = await sshFailures();
  const sshSince = async () => (await sshFailures()).map((count, at) => count - (before[at] ?? 0));
  await onEveryHost(`: > /run/simulator-logins; echo 'root:${changed}' | chpasswd`);
  await once(await leaderSite(), 'changePwd', ['123456', changed]);

  await readEverything(page, clusterId);
  await expect(page.getByText('Some logins are paused')).toBeVisible();
  // Open SSH connections outlive the password, so the hosts may reject it only after the first restart.
  await deck.restart();
  await readEverything(page, clusterId);
  await expect.poll(sshSince).toEqual(hosts.map(() => 1));
  await deck.restart();
  await readEverything(page, clusterId);
  await readEverything(page, clusterId);
  expect([await clusterFailures(), await sshSince()]).toEqual([1, hosts.map(() => 1)]);

  await page.goto('/alerts');
  await expect(
    page.getByRole('row').filter({ hasText: 'Cluster market-data rejected the password of admin.' }),
  ).toBeVisible();
  const fix = page
    .getByRole('status')
    .filter({ hasText: 'Some logins are paused' })
    .getByRole('link', { name: 'Fix' });
  const rejected = page.locator('#login');
  const notices = rejected.getByRole('status').filter({ hasText: /rejected the/ });
  const enterPassword = async () => {
    await notices.first().getByRole('button', { name: 'Enter new password…' }).click();
    await page
      .getByRole('dialog')
      .getByLabel(/^Password of/)
      .fill(changed);
    await page.getByRole('button', { name: 'Test and save' }).click();
    await expect(notices).toHaveCount(0);
  };
  await fix.click();
  await expect(page).toHaveURL(`/clusters/${clusterId}/health#login`);
  await page.reload();
  await expect(notices).toHaveCount(1);
  await notices.getByRole('button', { name: 'Try again' }).click();
  await expect(rejected.getByRole('alert').filter({ hasText: 'DDB-AUTH' })).toBeVisible();
  expect(await clusterFailures()).toBe(2);
  await enterPassword();

  await fix.click();
  await expect(page).toHaveURL('/hosts#login');
  await expect(notices).toHaveCount(hosts.length);
  expect(await findings(page)).toEqual([]);
  await enterPassword();
  const work = await page.request.get(`/api/getWork?clusterId=${clusterId}`);
  expect(await work.json()).toMatchObject({ missed: [] });
  await page
    .getByRole('navigation', { name: 'Main' })
    .getByRole('link', { name: /^Alerts/ })
    .click();
  await expect(page.getByRole('heading', { name: 'Alerts', level: 1 })).toBeVisible();
  await expect(page.getByText(/rejected the/)).toHaveCount(0);
  expect([await clusterFailures(), await sshSince()]).toEqual([2, hosts.map(() => 1)]);
});

test('a node’s certificate is pinned, and an administrator compares and accepts a changed one', async ({
  page,
  arranged,
}) => {
  const demo = '/opt/dolphindb/server/clusterDemo';
  const restartAgent = (first: string) =>
    onHost(
      hosts[0] as string,
      `cd ${demo}; ${first}; pid=$(pgrep -f '[-]mode agent'); kill $pid; while [ -e /proc/$pid/exe ]; do sleep 0.1; done
      setsid sh startAgent.sh </dev/null >/dev/null 2>&1`,
    );
  const row = page
    .getByRole('region', { name: 'HTTPS certificates' })
    .getByRole('row')
    .filter({ hasText: 'agent1' });
  const shows = (status: string) =>
    expect(async () => {
      await page.request.get(`/api/readLogs?clusterId=${arranged.clusterId}&nodes=agent1&via=server`);
      await page.goto(`/clusters/${arranged.clusterId}/health`);
      expect(await row.allTextContents()).toEqual([expect.stringContaining(status)]);
    }).toPass();
  await signIn(page);
  await restartAgent(`printf '\\nenableHTTPS=true\\n' >> config/agent.cfg`);
  await shows('Pinned');
  await restartAgent('rm data/agent1/keys/server.crt');
  await shows('Changed');
  await row.getByRole('button', { name: 'Review…' }).click();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Accept certificate' }).click();
  await expect(row).toContainText('Pinned');
  await shows('Pinned');
});
