import type { Page } from '@playwright/test';
import iconv from 'iconv-lite';
import { type HandMade, highAvailability, severalServers } from './support/by-hand.ts';
import { parameter, review } from './support/config.ts';
import { hosts, onHost } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { runEnds, signIn } from './support/pages.ts';
import { showDetails } from './support/review.ts';
import { expect, test } from './support/test.ts';
import { removeByHand, setUpByHand } from './support/typing.ts';

/** Clusters whose files were edited on Chinese Windows are taken over and changed without losing a byte. */

const COMMENT = '# 生产环境，修改前请联系运维';
const gbk = iconv.encode(`${COMMENT}\n`, 'gbk');
const dirs = { raft: '/home/DolphinDB/server/clusterDemo/config', single: '/DolphinDB/server/config' };

/** Adds the comment as the second line of every file, before the round that starts the first node. */
function commented(made: HandMade, dir: string, round: number): HandMade {
  const lines = `cd ${dir}; for f in *.cfg *.nodes; do [ ! -f $f ] || echo ${gbk.toString('base64')} | base64 -d | sed -i '1r /dev/stdin' $f; done`;
  return {
    ...made,
    rounds: made.rounds.toSpliced(
      round,
      0,
      hosts.map((host) => ({ host, lines })),
    ),
  };
}

function withOption(made: HandMade, option: string): HandMade {
  const add = (lines: string) => lines.replace('-mode controller', `-mode controller ${option}`);
  return {
    ...made,
    rounds: made.rounds.map((round) => round.map((each) => ({ ...each, lines: add(each.lines) }))),
  };
}

const all = [
  commented(highAvailability(hosts), dirs.raft, 1),
  commented(withOption(severalServers(hosts), '-maxMemSize 4'), dirs.single, 2),
];

test.use({ scenario: { hosts: true } });
test.beforeEach(() => removeByHand(hosts, all));
test.afterEach(() => removeByHand(hosts, all));

/** Returns the bytes of every config file on every host, one character per byte. */
async function filesIn(dir: string): Promise<string[]> {
  const command = `cd ${dir}; for f in *.cfg *.nodes; do [ ! -f $f ] || { base64 -w0 $f; echo; }; done`;
  const encoded = (await Promise.all(hosts.map((host) => onHost(host, command)))).join('\n').split(/\n+/);
  return encoded.map((each) => Buffer.from(each, 'base64').toString('latin1'));
}

/** Returns the URL of the cluster's Config tabs. */
async function takeOver(page: Page, name: string, port: string): Promise<string> {
  await page.goto('/clusters/take-over');
  await page.getByRole('button', { name: 'Scan for clusters' }).click();
  const panel = page.locator('section').filter({ hasText: port });
  await panel.getByLabel('Name in Deck').fill(name);
  await panel.getByLabel('Password').fill('123456');
  await panel.getByRole('button', { name: 'Sign in and review' }).click();
  await expect(panel.getByText(/^Signed in\. The cluster runs version/)).toBeVisible();
  for (const question of await panel.getByRole('checkbox').all()) await question.check();
  await panel.getByRole('button', { name: 'Take over' }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  const cluster = await page.locator('main a[href^="/clusters/"]').first().getAttribute('href');
  return `${cluster?.match(/^\/clusters\/[^/]+/)?.[0]}/config`;
}

async function apply(page: Page): Promise<void> {
  await review(page).getByRole('button', { name: 'Apply', exact: true }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page, 'succeeded');
}

test('GBK comments survive take-over and changes, and command-line options are shown as overrides', async ({
  page,
}) => {
  await Promise.all(all.map(setUpByHand));
  const before = { raft: await filesIn(dirs.raft), single: await filesIn(dirs.single) };
  expect(
    [...before.raft, ...before.single].filter((text) => text.includes(gbk.toString('latin1'))),
  ).toHaveLength(12 + 5);
  await signIn(page);

  await test.step('under Raft, where the controllers rewrite cluster.cfg', async () => {
    const config = await takeOver(page, 'raft', ':8800');
    await page.goto(`${config}/controller`);
    await parameter(page, 'maxMemSize').fill('7');
    await page.getByRole('link', { name: /^Nodes Config/ }).click();
    await parameter(page, 'Value of TSDBCacheEngineSize').fill('1.8');
    await page.getByRole('button', { name: 'Use 1', exact: true }).click();
    await expect(parameter(page, 'Value of TSDBCacheEngineSize')).toHaveValue('1');
    await parameter(page, 'Value of subExecutors').fill('3');
    await page.keyboard.press('Control+s');
    await showDetails(review(page));
    await expect(
      review(page).getByText(/removes comments when it rewrites these config files/),
    ).toBeVisible();
    await apply(page);
    expect(await filesIn(dirs.raft)).toEqual(
      before.raft.map((text) =>
        text.replace('subExecutors=4', 'subExecutors=3').replace('maxMemSize=8', 'maxMemSize=7'),
      ),
    );
  });

  const config = await takeOver(page, 'single', ':8990');
  await test.step('with a single controller, whose command line overrides maxMemSize', async () => {
    await page.goto(`${config}/controller`);
    await expect(page.getByText('In effect on master: 4 (set in the node’s start command)')).toBeVisible();
    await expect(page.getByText('GBK', { exact: true })).toBeVisible();
    await parameter(page, 'maxMemSize').fill('6');
    await page.getByRole('link', { name: /^Nodes Config/ }).click();
    await parameter(page, 'Value of workerNum').fill('5');
    await page.keyboard.press('Control+s');
    await expect(review(page).getByText(/maxMemSize will not take effect on master/)).toBeVisible();
    await apply(page);
    expect(await filesIn(dirs.single)).toEqual(
      before.single.map((text) =>
        text.replace('workerNum=8', 'workerNum=5').replace('maxMemSize=16', 'maxMemSize=6'),
      ),
    );
    await page.goto(`${config}/revisions`);
    await expect(page.getByText('P1-NODE1 (#2)')).toBeVisible();
    await expect(page.getByText('master (#2)')).toBeHidden();
    await page.goto(`${config}/drift`);
    await expect(page.getByText('master: -maxMemSize 4')).toBeVisible();
  });

  await test.step('the Findings page lists as many errors and warnings as Deck counts', async () => {
    await navigate(page, 'Cluster', 'Config', 'Findings');
    const counted = await page.getByText(/^The configuration has \d+ error/).textContent();
    const [errors = 0, warnings = 0] = counted?.match(/\d+/g)?.map(Number) ?? [];
    expect(errors + warnings).toBeGreaterThan(0);
    await page.getByRole('region', { name: 'Findings' }).waitFor();
    for (const more of await page.getByRole('button', { name: /^Show all/ }).all()) await more.click();
    await expect(page.getByText('warning', { exact: true })).toHaveCount(warnings);
    await expect(page.getByText('error', { exact: true })).toHaveCount(errors);
  });
});
