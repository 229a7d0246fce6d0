import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from '@playwright/test';
import pMap from 'p-map';
import type { RevisionSummary } from '@/lib/cluster/revisions/types';
import { databaseFiles } from '@/lib/testing/test-database';
import { leaderSite } from './faults/cluster.ts';
import { found, needlesOf } from './faults/needles.ts';
import { leanCluster, planted, viewer } from './support/arrange.ts';
import { Client, once } from './support/client.ts';
import { applyEdits, configDir, file, groupLines, parameter, review } from './support/config.ts';
import {
  expectCompactForm,
  expectMarkedField,
  typeInControllerConfig,
  typeInNodesConfig,
} from './support/config-input.ts';
import { findings, findingsInBothThemes, scrollsSideways } from './support/findings.ts';
import { fault, hosts, onHost, processesOf } from './support/hosts.ts';
import { runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { acceptHazards, expectBriefReview, showCode } from './support/review';
import { allRequests } from './support/surface.ts';
import { expect, test } from './support/test.ts';
import { prefer, tour } from './support/tour.ts';

const [first = '', , third = ''] = hosts;

test.use({ scenario: leanCluster });

/** Returns the response of every page and GET route, except streams, which never finish. */
async function readAll(page: Page, clusterId: string): Promise<{ url: string; body: Buffer }[]> {
  const { items: runs } = await (await page.request.get(`/api/listRuns?clusterId=${clusterId}`)).json();
  const numbers = (await revisions(page, clusterId)).map(({ number }) => number);
  const runId = runs[0].id as string;
  const hostId = 'none';
  const routes = allRequests()
    .filter(({ method, name }) => method === 'GET' && !/live$|follow|downloadLog/i.test(name))
    .map(({ name }) => `/api/${name}?clusterId=${clusterId}`);
  const locations = [
    ...tour({ clusterId, runId, hostId }),
    ...numbers.map((number) => `/clusters/${clusterId}/config/revisions/${number}`),
    ...routes.flatMap((address) => {
      if (address.includes('/getRevision?')) return numbers.map((number) => `${address}&number=${number}`);
      if (!/Run(?!s)|WaysOn/.test(address)) return [address];
      return runs.map(({ id }: { id: string }) => `${address}&runId=${id}`);
    }),
  ];
  const read = async (url: string) => ({ url, body: await (await page.request.get(url)).body() });
  return pMap(locations, read, { concurrency: 4 });
}

/** The revisions as the page gets them, newest first. */
async function revisions(page: Page, id: string): Promise<RevisionSummary[]> {
  const answer = await page.request.get(`/api/getConfigHistory?clusterId=${id}`);
  return (await answer.json()).revisions;
}

/** The value that each running controller has. */
const online = async (name: string) =>
  (await Promise.all(hosts.map((host) => once<unknown>(`${host}:8800`, 'getConfig', [name])))).map(String);

const controllerFiles = [1, 2, 3].map((n) => `controller.cfg:controller${n}`).join(', ');

const bar = (page: Page) => page.getByRole('region', { name: 'Pending edits' });

/** Leaves the second data node with the only online replica of some data. */
async function leaveLoneData(): Promise<void> {
  const client = await Client.connect(`${hosts[1]}:8802`);
  await client.script(`db = database("dfs://lone", VALUE, 1..12)
t = table(1..12 as k, 1..12 as v)
db.createPartitionedTable(t, "t", "k").append!(t)`);
  client.close();
  const other = (await processesOf(third)).find(({ command }) => command.includes(':datanode3 '));
  await onHost(third, `kill -9 ${other?.pid}`);
  await until('the leader has noticed', async () => {
    const rows = await once<{ name: string; state: number }[]>(await leaderSite(), 'getClusterPerf', [true]);
    return rows.some(({ name, state }) => name === 'datanode3' && state === 0);
  });
}

/** Opens a second browser on the same console. */
async function secondBrowser(
  browser: Browser,
  url: string,
  watch: (page: Page) => void,
  account?: typeof viewer,
): Promise<Page> {
  const context = await browser.newContext({
    baseURL: url,
    viewport: { width: 1280, height: 720 },
    locale: 'en-GB',
  });
  const page = await context.newPage();
  watch(page);
  await signIn(page, account);
  return page;
}

test('the configuration of a running cluster is edited, reviewed, applied, merged, compared and reverted', async ({
  page,
  arranged,
  deck,
  browser,
  watch,
  allowConsole,
}) => {
  const id = arranged.clusterId ?? '';
  const config = `/clusters/${id}/config`;
  await signIn(page);
  const deployed = await file(first, 'controller.cfg');
  page.on('dialog', (dialog) => dialog.accept());

  await test.step('each form fits two screens, explains its rows, marks a wrong value and keeps the file’s spelling', async () => {
    await page.goto(`${config}/controller`);
    await expectCompactForm(page, 'lanCluster');
    await expectMarkedField(page, 'maxMemSize');
    await page.goto(`${config}/nodes`);
    await expectCompactForm(page, 'Value of lanCluster');
    await expectMarkedField(page, 'Value of maxMemSize');
  });

  await test.step('filters, reloads and a selection of nodes neither lose nor alter typed input', async () => {
    await page.goto(`${config}/nodes`);
    await typeInNodesConfig(page);
    await page.goto(`${config}/controller`);
    await typeInControllerConfig(page);
  });

  await test.step('manually added lines survive an edit byte for byte', async () => {
    await onHost(first, `printf '# kept by hand\\n\\nmyOwn = 1\\n' >> ${configDir}/controller.cfg`);
    const before = await Promise.all(hosts.map((host) => file(host, 'controller.cfg')));
    await page.goto(`${config}/controller`);
    await expect(parameter(page, 'maxConnections')).toHaveValue('512');
    await page.getByRole('button', { name: /^Show all \d+ parameters/ }).click();
    await expect(parameter(page, 'localSite')).toBeDisabled();
    await expect(page.getByRole('link', { name: 'Change the port or address' })).toHaveAttribute(
      'href',
      `${config}/setup`,
    );
    await parameter(page, 'maxConnections').fill('many');
    await expect(page.getByText('maxConnections must be a whole number, not many').last()).toBeVisible();
    await parameter(page, 'maxConnections').fill('512');
    await expect(bar(page)).toBeHidden();
    await parameter(page, 'maxConnections').fill('300');
    await expect(bar(page)).toContainText('3 changes in 3 files');
    await page.reload();
    await expect(parameter(page, 'maxConnections')).toHaveValue('300');
    await page.keyboard.press('Control+s');
    await expect(review(page).getByText('+ maxConnections=300')).toHaveCount(1);
    await expect(review(page)).toContainText(controllerFiles);
    await expect(review(page).getByText('controller3', { exact: true })).toBeVisible();
    await expect(review(page)).toContainText(
      `controller.cfg on ${first}: myOwn was added, as 1. The new revision adopts it.`,
    );
    await page.keyboard.press('Escape');
    await expect(review(page)).toBeHidden();
    await applyEdits(page, 'fewer connections');
    const after = await Promise.all(hosts.map((host) => file(host, 'controller.cfg')));
    expect(after).toEqual(before.map((text) => text.replace('maxConnections=512', 'maxConnections=300')));
    expect(after[0]).toContain('# kept by hand\n\nmyOwn = 1\n');
    await page.goto(`${config}/revisions/2`);
    await expect(page.getByRole('region', { name: /also adopted 1 hand edit/ })).toContainText('myOwn');
  });

  await test.step('a node’s link opens its own file, and nodes that need a restart are flagged', async () => {
    await page.goto(`${config}/controller?node=agent2`);
    await expect(page.getByLabel('What to edit')).toHaveValue('agent2');
    await expect(page.getByRole('button', { name: 'agent.cfg' })).toHaveAttribute('aria-pressed', 'true');
    await page.goto(`${config}/revisions`);
    await expect(page.getByText('3 nodes need a restart')).toBeVisible();
    await expect(page.getByText('controller1 (#2)', { exact: false })).toBeVisible();
    const row = page.getByRole('row', { name: /fewer connections/ });
    await expect(row).toContainText('applied');
    await expect(row).toContainText('maxConnections 512 → 300 · controller.cfg');
  });

  const other = await secondBrowser(browser, deck.url, watch);
  other.on('dialog', (dialog) => dialog.accept());

  await test.step('a line with a wildcard qualifier is saved in the Raft group’s configuration', async () => {
    await other.goto(`${config}/nodes`);
    await other.getByLabel('Value of maxPubConnections').fill('80');
    await other.getByLabel('Value of subExecutors').fill('6');

    await page.goto(`${config}/nodes`);
    await page.getByLabel('Value of maxPubConnections').fill('100');
    await page.getByLabel('Qualifier of the new line').fill('datanode%');
    await page.getByLabel('Name in the new line').fill('workerNum');
    await page.getByLabel('Value in the new line').fill('3');
    await expect(page.getByText('for 3 of 4 nodes')).toBeVisible();
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    await expect(page.getByLabel('Value of datanode%.workerNum')).toHaveValue('3');
    const workers = page.getByRole('listitem').filter({ has: parameter(page, 'Value of workerNum') });
    for (const share of ['1 of 4 nodes', '3 of 4 nodes'])
      await expect(workers.getByText(share), 'the two lines divide the nodes').toHaveCount(1);
    await applyEdits(page, 'workers of data nodes');
    expect(await groupLines()).toEqual(
      expect.arrayContaining(['datanode%.workerNum=3', 'maxPubConnections=100']),
    );
  });

  await test.step('a concurrent editor is shown the conflict and can merge without losing edits', async () => {
    await other.keyboard.press('Control+s');
    const conflict = other.getByRole('region', { name: 'Conflict in cluster.cfg' });
    await expect(conflict).toContainText('admin changed cluster.cfg in revision 3');
    await expect(review(other).getByRole('button', { name: 'Apply', exact: true })).toBeDisabled();
    await conflict.getByLabel('Take mine for maxPubConnections').check();
    await conflict.getByRole('button', { name: 'Use the merged version' }).click();
    await expect(conflict).toBeHidden();
    await review(other).getByRole('button', { name: 'Apply', exact: true }).click();
    await other.waitForURL('**/runs/*');
    await runEnds(other, 'succeeded');
    expect(await groupLines()).toEqual(
      expect.arrayContaining(['datanode%.workerNum=3', 'maxPubConnections=80', 'subExecutors=6']),
    );
    await other.context().close();
  });

  await test.step('two revisions are compared, and the configuration is reverted to revision 1', async () => {
    await page.goto(`${config}/revisions`);
    await page.getByLabel('Choose revision 2').check();
    await page.getByLabel('Choose revision 4').check();
    await page.getByRole('button', { name: 'Compare selected' }).click();
    await expect(page.getByText('+ datanode%.workerNum=3')).toBeVisible();
    await page.goto(`${config}/revisions`);
    await page.getByRole('button', { name: 'Revert to this revision 1', exact: true }).click();
    await expect(review(page).getByText('- datanode%.workerNum=3')).toBeVisible();
    await review(page).getByRole('button', { name: 'Apply', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page, 'succeeded');
    expect(await file(first, 'controller.cfg')).toBe(deployed);
    expect((await groupLines()).join()).not.toContain('datanode%.workerNum');
  });

  await test.step('a change made outside Deck is shown as drift, and the file is restored', async () => {
    const before = await file(first, 'agent.cfg');
    await onHost(first, `sed -i 's/^workerNum=.*/workerNum=1/' ${configDir}/agent.cfg`);
    await page.goto(`${config}/drift`);
    await page.getByRole('button', { name: 'Check now' }).click();
    const panel = page
      .locator('section')
      .filter({ has: page.getByRole('heading', { name: 'agent.cfg:agent1' }) });
    await expect(panel.getByRole('row', { name: /workerNum/ })).toBeVisible();
    await panel.getByRole('button', { name: 'Ignore workerNum' }).click();
    await expect(page.getByText('No drift')).toBeVisible();
    await page.getByText('1 ignored').click();
    await expect(page.getByRole('row', { name: /workerNum.*admin/ })).toBeVisible();
    await page.getByRole('button', { name: 'Check now' }).click();
    await expect(page.getByText('No drift')).toBeVisible();
    await page.getByRole('button', { name: 'Stop ignoring workerNum' }).click();
    await expect(page.getByText('1 ignored')).toBeHidden();
    await panel.getByRole('button', { name: 'Restore' }).click();
    await expect(review(page).getByText('- workerNum=1', { exact: true })).toBeVisible();
    expect(await file(first, 'agent.cfg'), 'nothing is written before the review').not.toBe(before);
    await expect(review(page)).toContainText('This run overwrites 1 hand edit.');
    await acceptHazards(review(page));
    await review(page).getByRole('button', { name: 'Apply', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page, 'succeeded');
    expect(await file(first, 'agent.cfg')).toBe(before);
  });

  await test.step('a change made outside Deck is adopted as a revision, leaving the file unchanged', async () => {
    await onHost(first, `sed -i 's/^workerNum=.*/workerNum=1/' ${configDir}/agent.cfg`);
    const changed = await file(first, 'agent.cfg');
    await page.goto(`${config}/drift`);
    await page.getByRole('button', { name: 'Check now' }).click();
    const panel = page
      .locator('section')
      .filter({ has: page.getByRole('heading', { name: 'agent.cfg:agent1' }) });
    await panel.getByRole('button', { name: 'Adopt' }).click();
    const adopting = page.getByRole('dialog', { name: 'Adopt agent.cfg:agent1' });
    await expect(adopting.getByText('+ workerNum=1', { exact: true })).toBeVisible();
    await expect(adopting.getByText('agent1', { exact: true })).toBeVisible();
    await adopting.getByLabel('Note').fill('set on the host');
    await adopting.getByRole('button', { name: 'Adopt', exact: true }).click();
    await expect(page.getByText('Adopted as a new revision.')).toBeVisible();
    await expect(page.getByText('No drift')).toBeVisible();
    expect(await file(first, 'agent.cfg')).toBe(changed);
    const [adopted] = await revisions(page, id);
    expect(adopted).toMatchObject({
      kind: 'adopt',
      note: 'set on the host',
      keys: ['agent.cfg:agent1'],
      restart: ['agent1'],
    });
    await page.goto(`${config}/revisions`);
    await expect(page.getByText(`agent1 (#${adopted?.number})`, { exact: false })).toBeVisible();
  });

  await test.step('a change restarts only the affected node, after a last-replica confirmation, and leaves no restart flag', async () => {
    await leaveLoneData();
    const before = await Promise.all(hosts.map((host) => processesOf(host)));
    await page.goto(`${config}/nodes`);
    await page.getByLabel('Qualifier of the new line').fill('datanode2');
    await page.getByLabel('Name in the new line').fill('workerNum');
    await page.getByLabel('Value in the new line').fill('3');
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    await page.keyboard.press('Control+s');
    await review(page).getByLabel('Restart these nodes now').check();
    await review(page).getByLabel('Note').fill('workers of one node');
    await showCode(review(page), review(page).getByText('OPERATE-LAST-REPLICA'));
    const applies = review(page).getByRole('button', { name: 'Apply and restart' });
    const word = review(page).getByLabel('Type “datanode2” to confirm');
    await acceptHazards(review(page));
    await word.fill('datanode2');
    await expect(applies).toBeEnabled();
    await word.fill('datanode');
    await expect(applies).toBeDisabled();
    await word.fill('datanode2');
    await applies.click();
    await page.waitForURL('**/runs/*');
    await runEnds(page, 'succeeded');
    const after = await Promise.all(hosts.map((host) => processesOf(host)));
    const kept = new Set(after.flat().map(({ instance }) => instance));
    const gone = before.flat().filter(({ instance }) => !kept.has(instance));
    expect(gone.map(({ command }) => /:(\w+) /.exec(command)?.[1])).toEqual(['datanode2']);
    await page.goto(`${config}/revisions`);
    await expect(page.getByRole('row', { name: /workers of one node/ })).toContainText('applied');
    await expect(page.getByText('datanode2 (#', { exact: false })).toBeHidden();
  });

  await test.step('a parameter is set on the running controllers without changing the config file', async () => {
    await page.goto(`${config}/controller`);
    await page.getByRole('button', { name: 'Set maxConnections now, without a restart' }).click();
    const dialog = page.getByRole('dialog', { name: 'Set maxConnections without restart' });
    await dialog.getByLabel('maxConnections').fill('600');
    await dialog.getByRole('button', { name: 'Set now only' }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page, 'succeeded');
    expect(await file(first, 'controller.cfg')).toBe(deployed);
    expect(await online('maxConnections')).toEqual(['600', '600', '600']);
  });

  await test.step('a parameter is set on the running controllers and saved, with no restart required', async () => {
    await page.goto(`${config}/controller`);
    await page.getByRole('button', { name: 'Set maxConnections now, without a restart' }).click();
    const dialog = page.getByRole('dialog', { name: 'Set maxConnections without restart' });
    await dialog.getByLabel('maxConnections').fill('601');
    await dialog.getByRole('button', { name: 'Set now and save' }).click();
    await expect(review(page).getByText('+ maxConnections=601')).toHaveCount(1);
    await expect(review(page)).toContainText(controllerFiles);
    await expect(review(page).getByLabel('Also set these values on the running nodes')).toBeChecked();
    await expect(review(page).getByText('No node has to be restarted.')).toBeVisible();
    await expectBriefReview(page, 'config change');
    await review(page).getByRole('button', { name: 'Apply', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page, 'succeeded');
    expect(await file(first, 'controller.cfg')).toBe(deployed.replace('=512', '=601'));
    const { marks } = await (await page.request.get(`/api/getConfigHistory?clusterId=${id}`)).json();
    expect(marks).not.toContainEqual(expect.objectContaining({ alias: 'controller1' }));
    expect(await online('maxConnections')).toEqual(['601', '601', '601']);
    expect((await revisions(page, id))[0]).toMatchObject({ kind: 'change', restart: [] });
    await page.goto(`${config}/revisions`);
    await expect(page.getByText('agent1 (#')).toBeVisible();
    await expect(page.getByText('controller1 (#'), 'it runs all that it should').toBeHidden();
  });

  await test.step('the pages are accessible in both themes and do not scroll sideways at 768 or 1280 px', async () => {
    for (const locale of ['zh', 'en'] as const) {
      await prefer(page, deck.url, locale, 'light');
      for (const [address, shown] of [
        ['controller', page.getByLabel('maxConnections', { exact: true })],
        ['nodes', page.getByLabel(/^(Value of maxPubConnections|maxPubConnections 的取值)$/)],
        ['revisions', page.getByRole('row', { name: /fewer connections/ })],
        ['revisions/compare?from=2&to=4', page.getByText('+ datanode%.workerNum=3')],
        ['drift', page.getByText(/^(Last checked:|上次比对)/)],
      ] as const) {
        await page.goto(`${config}/${address}`);
        await shown.waitFor();
        for (const width of [768, 1280]) {
          await page.setViewportSize({ width, height: 720 });
          expect(await scrollsSideways(page), `${address} in ${locale} at ${width} px`).toBe(false);
        }
        if (locale === 'en') expect(await findingsInBothThemes(page), address).toEqual([]);
      }
    }
    await page.goto(`${config}/nodes`);
    await page.getByLabel('Value of maxPubConnections').fill('81');
    await page.keyboard.press('Control+s');
    await review(page).getByText('+ maxPubConnections=81').waitFor();
    expect(await findings(page), 'review').toEqual([]);
    await page.keyboard.press('Escape');
    await bar(page).getByRole('button', { name: 'Discard' }).click();
    await page
      .getByRole('dialog', { name: 'Discard the edits' })
      .getByRole('button', { name: 'Discard' })
      .click();
    await expect(bar(page)).toBeHidden();
  });

  await test.step('a viewer can read the configuration, except its secrets, but cannot change it', async () => {
    const reader = await secondBrowser(browser, deck.url, watch, viewer);
    await reader.goto(`${config}/controller`);
    await expect(parameter(reader, 'maxConnections')).toBeDisabled();
    await reader.keyboard.press('Control+s');
    await expect(review(reader)).toBeHidden();
    await reader.goto(`${config}/nodes`);
    await expect(reader.getByLabel('Value of maxPubConnections')).toBeDisabled();
    await expect(reader.getByLabel('Name in the new line')).toHaveCount(0);
    await reader.getByRole('button', { name: 'Text', exact: true }).click();
    await expect(reader.getByLabel('Text of cluster.cfg')).not.toBeEditable();
    await reader.goto(`${config}/revisions`);
    await expect(reader.getByRole('row', { name: /fewer connections/ })).toBeVisible();
    await expect(reader.getByRole('button', { name: /Revert to this/ })).toHaveCount(0);
    await reader.goto(`${config}/drift`);
    await expect(reader.getByText('Last checked:')).toBeVisible();
    await expect(reader.getByRole('button', { name: /Check now|Adopt|Restore|Ignore/ })).toHaveCount(0);
    const answer = await reader.request.post('/api/previewConfig', {
      data: { clusterId: id, documents: [] },
    });
    expect(answer.status()).toBe(403);

    const answers = await readAll(reader, id);
    const needles = needlesOf(planted);
    const shown = answers.filter(({ body }) => body.includes('metricsToken')).map(({ url }) => url);
    expect(shown, 'the parameters are there').toContain(`/api/getConfig?clusterId=${id}`);
    expect(answers.flatMap(({ url, body }) => found(needles, url, body))).toEqual([]);
    await reader.context().close();
  });

  await test.step('Deck’s database and log contain no configuration secrets', async () => {
    const files = await databaseFiles(deck.database);
    expect(files).toContain(path.join(deck.dataDir, 'deck.db'));
    const kept = files.map((name) => ({ name, body: readFileSync(name) }));
    const all = [...kept, { name: 'output of the server', body: Buffer.from(deck.log()) }];
    expect(all.flatMap(({ name, body }) => found(needlesOf(planted), name, body))).toEqual([]);
  });

  await test.step('an unreachable host’s file is shown read-only from the last saved copy', async () => {
    allowConsole(/Failed to load resource/);
    await fault(third, 'linkdown');
    await page.goto(`${config}/controller`);
    await expect(async () => {
      await page.getByRole('button', { name: 'Reload' }).click();
      await expect(page.getByText('last saved copy', { exact: true }).first()).toBeVisible({
        timeout: 10_000,
      });
    }).toPass();
    await page.getByLabel('What to edit').selectOption('controller3');
    await expect(parameter(page, 'maxConnections')).toBeDisabled();
    await page.getByLabel('What to edit').selectOption('controller1');
    await expect(parameter(page, 'maxConnections')).toBeEnabled();
    await fault(third, 'linkup');
  });
});
