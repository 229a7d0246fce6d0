import { execFileSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { leaderSite } from './faults/cluster.ts';
import { leanCluster } from './support/arrange.ts';
import { once } from './support/client.ts';
import { findings, findingsInBothThemes } from './support/findings.ts';
import { hosts, sandbox } from './support/hosts.ts';
import { addingPackage } from './support/packages.ts';
import { runEnds, runHeading, runView, signIn } from './support/pages.ts';
import { sitesOn } from './support/programs.ts';
import { expectBriefReview, hazards } from './support/review';
import { SteadyClients } from './support/steady.ts';
import { expect, test } from './support/test.ts';
import { laneOf } from './support/upgrade.ts';

/** A rolling upgrade from the page while a client writes and another reads: paused after the first host, resumed, finalized. */

test.use({ scenario: leanCluster });

const old = sandbox('VERSION');
const newer = old.replace(/\d+$/, (last) => String(Number(last) + 1));
const dataSites = hosts.map((host) => `${host}:8802`);
let zip = '';

test.beforeAll(() => {
  const out = execFileSync('bash', [sandbox('SH'), 'package', newer], { encoding: 'utf8' });
  zip = out.trim().split('\n').at(-1) ?? '';
});

/** Returns the distinct versions of each host's nodes. */
async function versions(): Promise<string[][]> {
  const onHost = async (host: string) => {
    const reported = await Promise.all(
      sitesOn(host, leanCluster).map((site) => once<string>(site, 'version', [], false)),
    );
    return [...new Set(reported.map((text) => text.split(' ')[0] as string))];
  };
  return Promise.all(hosts.map(onHost));
}

interface SeenStep {
  key: string;
  host?: string;
  status: string;
  startedAt?: string;
}

async function stepsOf(page: Page, runId: string, action: string): Promise<SeenStep[]> {
  const { stages } = (await runView(page, runId)) as { stages: { steps: SeenStep[] }[] };
  return stages.flatMap(({ steps }) => steps).filter(({ key }) => key.startsWith(`${action}@`));
}

test('a rolling upgrade under continuous reads and writes, paused and resumed, fails no request and loses no row', async ({
  page,
  arranged,
  allowConsole,
}) => {
  const clusterId = arranged.clusterId as string;
  await signIn(page);
  await addingPackage(page);
  await page.getByLabel('Upload a zip').setInputFiles(zip);
  await expect(page.getByRole('row').filter({ hasText: newer })).toBeVisible();
  const leader = (await leaderSite()).split(':')[0];
  const clients = await SteadyClients.begin(dataSites);
  await clients.getThrough();

  await page.goto(`/clusters/${clusterId}/upgrade`);
  await page.getByLabel('New package').selectOption({ label: `${newer} (uploaded)` });
  const rolling = page.getByRole('radio', { name: 'Rolling, host by host' });
  await expect(rolling).toBeChecked();
  await expect(rolling).toHaveAccessibleDescription(/^recommended/);
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  const act = page.getByRole('button', { name: `Upgrade to ${newer}` });
  await expect(act).toBeDisabled();
  await expect(
    page.getByText('run together for a while. DolphinDB publishes no compatibility level for patches'),
  ).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await expect(page.getByText('as the nodes stop in turn')).toBeVisible();
  await expect(page.getByText('Some clients will be affected')).toBeVisible();
  await expect(page.getByLabel('Type “market-data” to confirm')).toBeInViewport();
  await expect(hazards(page)).toHaveCount(0);
  await expectBriefReview(page, 'a rolling upgrade');
  await page.getByLabel('Type “market-data” to confirm').fill('market-data');
  await act.click();
  await page.waitForURL('**/upgrade/runs/*');
  const runId = page.url().split('/').at(-1) as string;

  const stops = await stepsOf(page, runId, 'stop-nodes');
  expect(stops.at(-1)?.host).toBe(leader);
  await expect
    .poll(async () => (await stepsOf(page, runId, 'stop-nodes'))[0]?.status)
    .toMatch(/running|succeeded/);
  await page.getByRole('button', { name: 'Pause before the next host' }).click();
  await expect(page.getByText('Pausing before the next host')).toBeVisible();
  await runEnds(page, 'paused');
  await clients.getThrough();
  expect(await findings(page)).toEqual([]);
  const first = hosts.indexOf(stops[0]?.host as string);
  expect(await versions()).toEqual(hosts.map((_, at) => [at === first ? newer : old]));
  const lane = (name) => laneOf(page, name);
  await expect(lane(hosts[first])).toContainText(`done${newer}`);
  await expect(lane(leader)).toContainText(`waiting${old}`);
  await expect(lane(leader).getByRole('listitem')).toHaveText(
    ['Wait', 'Stop', 'Back up', 'Replace', 'Start', 'Recover'].map((phase) => `${phase}, waiting`),
  );
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(900);

  await page.goto(`/clusters/${clusterId}/upgrade`);
  await expect(page.getByText('This cluster is running two versions')).toBeVisible();
  await expect(lane(hosts[first])).toContainText(newer);
  await expect(lane(leader)).toContainText(old);
  await expect(page.getByRole('region', { name: 'Nodes now' }).getByText('running')).toHaveCount(10);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(900);
  expect(await findings(page)).toEqual([]);

  await page.getByRole('button', { name: 'Roll back…' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByText('No data is lost', { exact: true })).toBeVisible();
  await expectBriefReview(page, 'a rollback');
  const keeps = dialog.getByRole('checkbox', { name: 'Keep the current metadata' });
  await expect(keeps).toBeChecked();
  const back = dialog.getByRole('button', { name: 'Roll back', exact: true });
  await dialog.getByLabel('Type “market-data” to confirm').fill('market-data');
  await expect(back).toBeEnabled();
  // While the review fails, the effect of the other choice is unknown.
  allowConsole(/net::ERR_FAILED \(.*\/reviewOperation\)$/);
  await page.route('**/api/reviewOperation', (route) => route.abort());
  await keeps.uncheck();
  await expect(dialog.getByText('Deck did not respond.')).toBeVisible();
  await expect(back).toBeDisabled();
  await page.unroute('**/api/reviewOperation');
  await keeps.check();
  await dialog.getByLabel('Type “market-data” to confirm').fill('market-data');
  await expect(back).toBeEnabled();
  await keeps.uncheck();
  await expect(
    dialog.getByText('After this rollback, the metadata will be inconsistent across hosts'),
  ).toBeVisible();
  await expect(dialog.getByText(/^Data (may|will) be lost$/)).toBeVisible();
  await expect(dialog.getByLabel('Type “market-data” to confirm')).toBeVisible();
  await expect(back).toBeDisabled();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Cancel' }).click();

  await page.getByRole('button', { name: 'Resume', exact: true }).click();
  await page.waitForURL('**/runs/*');
  await expect(runHeading(page)).not.toContainText('paused');
  await runEnds(page, 'succeeded');
  await clients.getThrough();
  const { written, mended } = await clients.end();

  expect(await versions()).toEqual(hosts.map(() => [newer]));
  const begun = await stepsOf(page, runId, 'stop-nodes');
  const order = begun.toSorted((a, b) => (a.startedAt ?? '').localeCompare(b.startedAt ?? ''));
  expect(order.map(({ host }) => host).at(-1)).toBe(leader);
  expect(mended).toBeGreaterThan(0);
  expect(await SteadyClients.ids(dataSites[0] as string)).toEqual(
    Array.from({ length: written }, (_, id) => id),
  );
  await expect(page.getByText('verified, not finalized')).toBeVisible();

  await page.goto(`/clusters/${clusterId}/config/nodes`);
  await page.getByLabel('Value of maxPubConnections').fill('99');
  await page.getByRole('button', { name: 'Review', exact: true }).click();
  await dialog.getByRole('button', { name: 'Apply', exact: true }).click();
  await page.waitForURL('**/config/nodes/runs/*');
  await runEnds(page);
  await page.getByRole('link', { name: 'Back to the settings' }).click();
  await expect(page.getByLabel('Value of maxPubConnections')).toHaveValue('99');
  await page.goto(`/clusters/${clusterId}/upgrade`);
  await page.getByRole('button', { name: 'Roll back…' }).click();
  await expect(dialog.getByRole('listitem').filter({ hasText: 'will not be undone' })).toContainText(
    'maxPubConnections',
  );
  await expect(dialog.getByText('edits will be undone')).toHaveCount(0);
});
