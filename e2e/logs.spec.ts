import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { leanCluster, viewer } from './support/arrange.ts';
import { hosts, onHost, processesOf } from './support/hosts.ts';
import { fillSignIn, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { openStreams } from './support/streams.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: leanCluster });

const [first, second] = hosts as [string, string];
const logDir = '/opt/dolphindb/server/clusterDemo/log';
const log = (page: Page): Locator => page.getByRole('group', { name: /^Log lines/ });
const stampNow = (host: string) => onHost(host, "date '+%F %T.%6N'");
const append = (host: string, file: string, line: string) =>
  onHost(host, `printf '%s\\n' '${line}' >> ${logDir}/${file}`);

/** Opens the logs of these nodes as another page links to them. */
async function open(page: Page, clusterId: string, parameters: string): Promise<void> {
  await page.goto(`/clusters/${clusterId}/logs?${parameters}`);
  await expect(log(page)).toHaveAttribute('aria-busy', 'false');
}

/** Returns the timestamps of the visible lines, in order. */
async function stampsOf(page: Page): Promise<string[]> {
  const rows = await log(page).locator('[data-index]').allTextContents();
  return rows.map((text) => text.slice(0, 23)).filter((text) => /^\d{4}-\d\d-\d\d \d\d:/.test(text));
}

async function stop(host: string, mode: string): Promise<void> {
  const running = async () => (await processesOf(host)).filter((p) => p.command.includes(`-mode ${mode}`));
  for (const { pid } of await running()) await onHost(host, `kill -9 ${pid}`);
  await until(`no ${mode} on ${host}`, async () => (await running()).length === 0);
}

test('logs of running and stopped nodes can be filtered, searched, opened at a time, merged, followed and downloaded', async ({
  page,
  arranged,
  browser,
  deck,
  watch,
}) => {
  const clusterId = arranged.clusterId as string;
  await signIn(page);
  const streams = openStreams(page);
  const runId = arranged.runId as string;
  await page.goto(`/runs/${runId}`);
  await expect.poll(() => streams().sort()).toEqual(['/api/followRun', '/api/live']);

  await test.step('a data node’s log is read through its agent, newest line first', async () => {
    await open(page, clusterId, 'nodes=datanode1');
    await expect(page.getByText('through the server').first()).toBeVisible();
    await expect(page.getByText('Agent agent1 is responding').first()).toBeVisible();
    await expect(log(page)).toContainText('Job scheduler initialization completed.');
    const stamps = await stampsOf(page);
    expect(stamps.length).toBeGreaterThan(5);
    expect([...stamps].sort().reverse()).toEqual(stamps);
  });

  await test.step('the level filter shows only errors, and a known error is explained', async () => {
    const at = await stampNow(first);
    await append(
      first,
      'datanode1.log',
      `${at} <ERROR> :Failed to bind the socket on port 8802 with error code 98`,
    );
    await append(first, 'datanode1.log', '  at a further line of it');
    await page.getByRole('button', { name: 'ERROR', exact: true }).click();
    await expect(log(page)).toContainText('error code 98');
    await expect(log(page)).toContainText('at a further line of it');
    await expect(log(page)).toContainText('Port 8802 is already in use on the host.');
    await expect(log(page)).toContainText('START-PORT-TAKEN');
    await expect(log(page)).not.toContainText('INFO');
    await expect(page.getByText('from the host over SSH').first()).toBeVisible();
    await expect(page.getByText('Matching lines: 1', { exact: true })).toBeVisible();
  });

  await test.step('search text is matched literally on the host and survives a reload', async () => {
    await page.getByRole('button', { name: 'ERROR', exact: true }).click();
    const odd = "$(touch /tmp/pwned) 'quoted' [x].*";
    await append(
      first,
      'datanode1.log',
      `${await stampNow(first)} <WARNING> :${odd.replaceAll("'", `'\\''`)}`,
    );
    await page.getByRole('searchbox', { name: 'Text in the log' }).fill(odd);
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await expect(page.getByText('Matching lines: 1', { exact: true })).toBeVisible();
    await expect(log(page).locator('mark')).toHaveText(odd);
    expect(await onHost(first, 'ls /tmp/pwned 2>&1 || true')).toContain('No such file');
    await page.reload();
    await expect(log(page).locator('mark')).toHaveText(odd);
  });

  await test.step('Go to time jumps to the line written at that time in a large file', async () => {
    const awk = `awk 'BEGIN { for (i = 0; i < 86400; i++) printf "2020-02-03 %02d:%02d:%02d.000001 <INFO> :old line %d\\n", i / 3600, i % 3600 / 60, i % 60, i }'`;
    await onHost(
      first,
      `cd ${logDir}; ${awk} > old; cat datanode1.log >> old; cat old > datanode1.log; rm old`,
    );
    await open(page, clusterId, 'nodes=datanode1');
    // Lines appear once the page is hydrated. Input typed before that is lost.
    await expect(log(page)).toContainText('$(touch');
    await page.getByLabel('Time on the node’s clock').fill('2020-02-03T13:45:07');
    await page.getByRole('button', { name: 'Go to time' }).click();
    await expect(log(page)).toContainText('2020-02-03 13:45:07.000');
    await expect(log(page)).toContainText('2020-02-03 13:45:06.000');
    await page.getByRole('button', { name: 'Newest', exact: true }).click();
    await expect(log(page)).toContainText('$(touch');
    await page.getByRole('button', { name: 'Older lines' }).click();
    await expect(page.getByText(/Loaded lines: [1-9][\d,]{3,}/)).toBeVisible();
  });

  await test.step('logs of several nodes are merged by time, and each line is labelled with its node', async () => {
    const third = hosts.at(-1) as string;
    for (const [host, file] of [
      [second, 'datanode2'],
      [third, 'agent'],
      [first, 'controller'],
      [second, 'datanode2'],
    ] as const)
      await append(host, `${file}.log`, `${await stampNow(host)} <INFO> :told by ${file}`);
    await open(page, clusterId, 'nodes=datanode2,controller1,agent3');
    await expect(page.getByText(/Loaded lines/)).toBeVisible();
    await expect(log(page)).toContainText(/controller1told by controller/);
    const rows = await log(page).locator('[data-index]', { hasText: 'told by' }).allTextContents();
    expect(rows.map((text) => /[a-z]+\d(?=told)/.exec(text)?.[0])).toEqual([
      'datanode2',
      'controller1',
      'agent3',
      'datanode2',
    ]);
    const stamps = await stampsOf(page);
    expect([...stamps].sort().reverse()).toEqual(stamps);
  });

  await test.step('follow mode shows new lines, even after log rotation, and pauses when the user scrolls away', async () => {
    await open(page, clusterId, 'nodes=datanode2&follow=1');
    await expect(page.getByText('Following')).toBeVisible();
    await expect.poll(() => streams().sort()).toEqual(['/api/followLogs', '/api/live']);
    await append(second, 'datanode2.log', `${await stampNow(second)} <INFO> :written while followed`);
    await expect(log(page)).toContainText('written while followed');
    await onHost(second, `cd ${logDir} && mv datanode2.log 20240101000000datanode2.log`);
    await append(second, 'datanode2.log', `${await stampNow(second)} <INFO> :first of the new file`);
    await expect(log(page)).toContainText('A new file starts here');
    await expect(log(page)).toContainText('first of the new file');
    await log(page).evaluate((box) => box.scrollTo(0, 0));
    await append(second, 'datanode2.log', `${await stampNow(second)} <INFO> :written while paused`);
    await page.getByRole('button', { name: /^Scrolling paused · New lines: [1-9]/ }).click();
    await expect(log(page)).toContainText('written while paused');
    await expect(page.getByText(/^Updated/)).toBeVisible();
  });

  await test.step('rotated files are read and searched, including compressed ones', async () => {
    await onHost(
      second,
      `cd ${logDir}; echo '2020-01-01 08:00:00.000001 <ERROR> :The queue is full. RefId: S00010' | gzip > datanode2.log.1.gz; touch -d 2020-01-02 datanode2.log.1.gz`,
    );
    await open(page, clusterId, 'nodes=datanode2');
    await expect(log(page)).toContainText('first of the new file');
    await expect(log(page)).toContainText('written while followed');
    await open(page, clusterId, 'nodes=datanode2&text=S00010');
    await expect(log(page)).toContainText('raise maxCachedBatchJobNum');
  });

  await test.step('logs are read over SSH when the agent and the controller are down', async () => {
    await stop(first, 'agent');
    await stop(first, 'controller');
    await open(page, clusterId, 'nodes=controller1');
    await expect(page.getByText('from the host over SSH').first()).toBeVisible();
    await expect(page.getByText('DolphinDB cannot provide the log').first()).toBeVisible();
    await expect(log(page)).toContainText('Job scheduler initialization completed.');
    await open(page, clusterId, 'nodes=controller1&kind=output');
    await expect(page.getByText('controller.nohup').first()).toBeAttached();
    await open(page, clusterId, 'nodes=datanode1&levels=ERROR');
    await expect(log(page)).toContainText('Port 8802 is already in use on the host.');
  });

  await test.step('a missing log file is reported by name with LOG-MISSING', async () => {
    await onHost(first, `rm -f ${logDir}/datanode1_job.log`);
    await open(page, clusterId, 'nodes=datanode1&kind=job');
    await expect(page.locator('main').getByRole('alert')).toContainText('datanode1_job.log');
    await expect(page.locator('main').getByRole('alert')).toContainText('LOG-MISSING');
  });

  await test.step('a log file can be downloaded, and a large one is compressed', async () => {
    await open(page, clusterId, 'nodes=controller1');
    const save = async () => {
      const link = page.getByRole('link', { name: 'Download' });
      const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
      return { name: download.suggestedFilename(), content: readFileSync(await download.path()) };
    };
    const short = await save();
    expect(short.name).toBe('controller1.log');
    expect(short.content.toString()).toBe(`${await onHost(first, `cat ${logDir}/controller.log`)}\n`);
    await open(page, clusterId, 'nodes=datanode1');
    const long = await save();
    expect(long.name).toBe('datanode1.log.gz');
    expect(gunzipSync(long.content).toString()).toBe(
      `${await onHost(first, `cat ${logDir}/datanode1.log`)}\n`,
    );
  });

  await test.step('the cluster password is masked in the log view and in downloads, and searching for it finds nothing', async () => {
    await append(
      first,
      'controller.log',
      `${await stampNow(first)} <ERROR> :login("admin","123456") failed for 123456`,
    );
    await open(page, clusterId, 'nodes=controller1');
    await expect(log(page)).toContainText('failed for •••');
    await open(page, clusterId, 'nodes=controller1&text=123456');
    await expect(log(page)).toContainText('No lines.');
    await expect(page.getByText('Matching lines: 0')).toBeVisible();
    const answer = await page.request.get(`/api/downloadLog?clusterId=${clusterId}&node=controller1`);
    expect(await answer.text()).not.toContain('123456');
  });

  await test.step('a viewer can read logs, but a guest cannot', async () => {
    const context = await browser.newContext({ baseURL: deck.url });
    const guest = await context.request.get(`/api/readLogs?clusterId=${clusterId}&nodes=datanode2`);
    expect(guest.status()).toBe(401);
    const own = await context.newPage();
    watch(own);
    await own.goto('/sign-in');
    await fillSignIn(own, viewer);
    await own.waitForURL('**/clusters');
    await open(own, clusterId, 'node=datanode2');
    await expect(log(own)).toContainText('first of the new file');
    await context.close();
  });
  expect(deck.log(), 'no signal gathers listeners').not.toContain('MaxListenersExceededWarning');
});
