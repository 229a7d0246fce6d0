import { BackupManifest } from '../lib/cluster/backup-files/manifest.ts';
import { leanCluster, viewer } from './support/arrange.ts';
import { findings, findingsInBothThemes } from './support/findings.ts';
import { hosts, onEveryHost, onHost, processesOf, sandbox } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { runEnds, signIn } from './support/pages.ts';
import { ask, programs, versions } from './support/programs.ts';
import { acceptHazards, expectBriefReview, showCode, showDetails, showSteps } from './support/review';
import { expect, test } from './support/test.ts';
import { beginUpgrade, buildZip, laneOf, reviewUpgrade } from './support/upgrade.ts';

/** Full upgrades: with `upgrade.sh`, then finalized; and to a release that does not start, then rolled back. */

test.use({ scenario: leanCluster });

const newer = '2.00.12.1';
const broken = '2.00.13.1';
const server = '/opt/dolphindb/server';
let zip = '';

test.beforeAll(() => {
  zip = buildZip(newer);
  buildZip(broken, '--broken');
});

const rows = async () => Number(await ask('exec count(*) from loadTable("dfs://kept", "t")'));
const startScript = `${server}/clusterDemo/startController.sh`;
const noted = '/opt/dolphindb/before-start';
/** Makes every host record its files' hashes just before its controller starts. */
const noteHashes = `sed -i '2i find "$PWD" -type f -exec sha256sum {} + > ${noted}' ${startScript}`;

/** Returns the metadata hashes in a host's newest backup and those on disk before the last start, as sha256sum lines. */
async function metadata(host: string): Promise<{ kept: string[]; found: string[] }> {
  const newest = 'cat "$(ls -t /opt/dolphindb/.deck/backups/*/manifest.json | head -1)"';
  const { items } = BackupManifest.parse(JSON.parse(await onHost(host, newest)));
  const parts = items.filter(({ kind }) => kind !== 'programs' && kind !== 'configuration');
  const kept = parts.flatMap(({ path, entries }) =>
    entries.flatMap((each) => (each.sha256 ? [`${each.sha256}  ${path}/${each.path}`] : [])),
  );
  const whole = parts.filter(({ only, except }) => !only && !except).map(({ path }) => `${path}/`);
  const lines = (await onHost(host, `cat ${noted}`)).split('\n');
  const found = lines.filter(
    (line) => kept.includes(line) || whole.some((path) => line.slice(66).startsWith(path)),
  );
  return { kept: kept.toSorted(), found: found.toSorted() };
}

test('a cluster is upgraded with upgrade.sh, verified and finalized, and rolled back if a new version cannot start', async ({
  page,
  arranged,
  browser,
  deck,
}) => {
  const id = arranged.clusterId as string;
  const history = page.getByRole('region', { name: 'Earlier upgrades' });
  await signIn(page);
  await ask(`t = table(1..6 as k, 1..6 as v)
database("dfs://kept", VALUE, 1..6).createPartitionedTable(t, "t", "k").append!(t)`);
  const [old] = await versions(leanCluster);
  const before = await programs();
  const own = () =>
    onEveryHost(`cd ${server} && sha256sum dolphindb.lic dolphindb.cfg clusterDemo/config/controller.cfg`);
  const ownBefore = await own();
  // The script is unchanged, except that it records that it ran to the end.
  await onEveryHost(`echo 'echo "$mode $version" >> ../../ran' >> ${server}/clusterDemo/upgrade.sh`);

  await page.goto('/settings/general');
  await page.getByRole('button', { name: 'Edit…' }).first().click();
  await page.getByLabel('Base address').fill(sandbox('DOWNLOADS'));
  const form = page.locator('form').filter({ has: page.getByLabel('Base address') });
  await form.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByText('Saved.')).toBeVisible();
  await page.goto(`/clusters/${id}`);
  await navigate(page, 'Cluster', 'Maintenance', 'Upgrade');
  await page.getByLabel('Version', { exact: true }).fill('2.00.10.1');
  await page.getByRole('button', { name: 'Add version' }).click();
  await expect(page.getByText('it is not a newer version')).toBeVisible();
  await page.getByLabel('Version', { exact: true }).fill(broken);
  await page.getByRole('button', { name: 'Add version' }).click();
  const chosen = page.getByLabel('New package').locator('option:checked');
  await expect(chosen).toHaveText(`${broken} (hosts download it)`);
  await page.getByRole('button', { name: 'Add another…' }).click();
  await page.getByLabel('Upload a zip').setInputFiles(zip);
  await expect(chosen).toHaveText(`${newer} (uploaded)`);
  await expect(page.getByRole('radio')).toHaveCount(2);
  await expect(page.getByRole('radio', { name: 'All at once' })).toBeChecked();

  await reviewUpgrade(page, id, newer, 'uploaded', 'upgrade.sh, online');
  await expect(page.getByText('rates this upgrade as compatibility level 2')).toBeVisible();
  await showDetails(page);
  await expect(page.getByText('Last metadata backup: none. Last table backup: none')).toBeVisible();
  const plan = page.getByRole('list', { name: 'Order' });
  await showSteps(page);
  for (const step of ['Stop data and compute nodes', 'Back up', 'Run upgrade.sh'])
    await expect(plan.getByText(step).first()).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await beginUpgrade(page, newer);
  await runEnds(page);
  await expect(page.getByText('verified, not finalized')).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(900);
  expect(await versions(leanCluster)).toEqual([newer]);
  expect(await rows()).toBe(6);
  expect(await own()).toEqual(ownBefore);
  expect(new Set(await onEveryHost('cat /opt/dolphindb/ran'))).toEqual(new Set([`1 ${newer}`]));
  const log = await page.request.get(`/api/downloadRunLog?runId=${page.url().split('/').at(-1)}`);
  expect((await log.text()).match(/DownLoadSuccess/g)).toHaveLength(hosts.length);

  await page.goto(`/clusters/${id}/upgrade`);
  await expect(page.getByText('verified, not finalized')).toBeVisible();
  const dialog = page.getByRole('dialog');
  await page.goto(`/clusters/${id}/backups`);
  await page.getByRole('button', { name: 'Take a backup…' }).click();
  await dialog.getByLabel('Note').fill('new version');
  await dialog.getByRole('button', { name: 'Take the backup' }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  await page.goto(`/clusters/${id}/backups`);
  await page
    .getByRole('row', { name: /new version/ })
    .getByRole('button', { name: 'Restore…' })
    .click();
  await expect(dialog.getByText('UPGRADE-OPEN')).toBeVisible();
  await expect(dialog.getByLabel('Type “market-data” to confirm')).toHaveCount(0);
  await page.goto(`/clusters/${id}/upgrade`);
  await ask('loadTable("dfs://kept", "t").append!(table(1..6 as k, 1..6 as v))');
  const back = dialog.getByRole('button', { name: 'Roll back', exact: true });
  await page.getByRole('button', { name: 'Roll back…' }).click();
  await expect(dialog.getByText('Data will be lost', { exact: true })).toBeVisible();
  await expect(dialog.getByText('dfs://kept')).toBeVisible();
  await expectBriefReview(page, 'a rollback that loses data');
  await expect(back).toBeDisabled();
  await dialog.getByLabel('Type “market-data” to confirm').fill('market-data');
  await expect(back).toBeDisabled();
  await acceptHazards(dialog);
  await expect(back).toBeEnabled();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: 'Finalize…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Finalize' }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  await page.goto(`/clusters/${id}/upgrade`);
  await expect(history.getByRole('row').filter({ hasText: `${old} → ${newer}` })).toContainText(
    /(?<!not )finalized/,
  );

  const good = await programs();
  expect(good).not.toEqual(before);
  await onEveryHost(noteHashes);
  await reviewUpgrade(page, id, broken, 'hosts download it');
  await expectBriefReview(page, 'an upgrade of all hosts at once');
  await showCode(page, page.getByText('V-UPG-02'));
  await expect(page.getByRole('link', { name: 'docs.dolphindb.cn/en/' })).toHaveAttribute(
    'href',
    /compatibility_levels/,
  );
  await expect(
    page.getByText(`does not know how compatible DolphinDB ${newer} is with ${broken}`),
  ).toBeVisible();
  await showSteps(page);
  await expect(plan.getByText('Replace the binaries').first()).toBeVisible();
  await beginUpgrade(page, broken);
  await runEnds(page, 'failed');
  await page.goto(`/clusters/${id}`);
  await expect(page.getByRole('button', { name: 'Start all' })).toBeDisabled();
  await page.goto(`/clusters/${id}/upgrade`);
  for (const host of hosts) await expect(laneOf(page, host)).toContainText(broken);
  await expect(page.getByRole('button', { name: 'Resume', exact: true })).toBeVisible();
  const ways = page.getByRole('region', { name: 'Next step' }).getByRole('button');
  await expect(ways.first()).toHaveText('Roll back…');
  await expect(page.getByText('could not allocate memory').filter({ visible: true })).toHaveCount(1);
  await expect(page.getByText(/<INFO>|raise maxMemSize/).filter({ visible: true })).toHaveCount(0);
  expect(await findings(page)).toEqual([]);

  const context = await browser.newContext({ baseURL: deck.url, locale: 'en-GB' });
  const other = await context.newPage();
  await signIn(other, viewer);
  await other.goto(`/clusters/${id}/upgrade`);
  await expect(laneOf(other, hosts[0])).toContainText(broken);
  await expect(other.getByRole('button', { name: /Resume|Roll back|Finalize|Check/ })).toHaveCount(0);
  await context.close();

  await page.getByRole('button', { name: 'Replan remaining steps…' }).click();
  await showDetails(dialog);
  await expect(dialog.getByText('The whole cluster will be stopped')).toBeVisible();
  const goOn = dialog.getByRole('button', { name: 'Run remaining steps', exact: true });
  await expect(goOn).toBeDisabled();
  await dialog.getByLabel('Type “market-data” to confirm').fill('market-data');
  await expect(goOn).toBeEnabled();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('button', { name: 'Replan remaining steps…' })).toBeFocused();
  await page.getByRole('button', { name: 'Close upgrade without rollback…' }).click();
  const found = dialog.getByRole('region', { name: 'Current state of each host' });
  for (const host of hosts)
    await expect(found.getByRole('row').filter({ hasText: host })).toContainText('new version');
  expect(await findingsInBothThemes(page)).toEqual([]);
  await expect(dialog.getByRole('button', { name: 'Close without rollback' })).toBeDisabled();
  await dialog.getByRole('button', { name: 'Close', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Close upgrade without rollback…' })).toBeFocused();

  await page.getByRole('button', { name: 'Roll back…' }).click();
  await expect(dialog.getByText('No data is lost', { exact: true })).toBeVisible();
  await expect(dialog).toContainText('The cluster is unavailable already.');
  await expect(dialog).not.toContainText('plan for the downtime');
  await expectBriefReview(page, 'a rollback during an outage');
  await showSteps(dialog);
  await expect(dialog.getByText('Restore the backup').first()).toBeVisible();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await expect(back).toBeDisabled();
  await dialog.getByLabel('Type “market-data” to confirm').fill('market-data');
  await back.click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  expect(await versions(leanCluster)).toEqual([newer]);
  expect(await programs()).toEqual(good);
  for (const marker of await onEveryHost('cat /opt/dolphindb/.deck.json'))
    expect(JSON.parse(marker).package.version).toBe(newer);
  expect(await rows()).toBe(12);
  expect((await Promise.all(hosts.map((host) => processesOf(host)))).flat()).toHaveLength(10);
  for (const host of hosts) {
    const { kept, found } = await metadata(host);
    expect(kept.length).toBeGreaterThan(5);
    expect(found, `metadata of ${host} as it was before its start`).toEqual(kept);
  }
  await page.goto(`/clusters/${id}/upgrade`);
  await expect(history.getByRole('row').filter({ hasText: `${newer} → ${broken}` })).toContainText(
    'rolled back',
  );
  await expect(chosen).toHaveText('Choose a package');
  await expect(page.getByText('raise maxMemSize')).toBeVisible();
  await page.getByLabel('New package').selectOption({ label: `${broken} (failed last time)` });
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible();
});
