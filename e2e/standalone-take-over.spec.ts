// @needs hosts=1
import type { Page } from '@playwright/test';
import { runningCluster } from './support/arrange.ts';
import { file, inTerminal, unpacked } from './support/by-hand.ts';
import { findings, scrollsSideways } from './support/findings.ts';
import { hosts, onEveryHost, processesOf } from './support/hosts.ts';
import { dialog, select } from './support/operate.ts';
import { runEnds, signIn } from './support/pages.ts';
import { processOf, rowsOf, startWithRows, underUnit } from './support/standalone-by-hand.ts';
import { expect, test } from './support/test.ts';

const [host = ''] = hosts;
const config = (path: string, port: number) =>
  file(path, `localSite=localhost:${port}:local${port}\nmode=single\nmaxMemSize=2`);
const servers = [
  {
    host,
    port: 8848,
    by: 'start script',
    lines: [unpacked('/opt/script'), inTerminal('/opt/script/server', 'sh startSingle.sh')],
  },
  {
    host,
    port: 7848,
    by: 'shell command',
    // From the cluster's own binaries.
    lines: [
      'mkdir /opt/plain',
      config('/opt/plain/plain.cfg', 7848),
      inTerminal(
        '/opt/dolphindb/server',
        'LD_LIBRARY_PATH=$PWD nohup ./dolphindb -console 0 -home ../../plain -config ../../plain/plain.cfg -logFile ../../plain/plain.log &',
      ),
    ],
  },
  {
    host,
    port: 7858,
    by: 'ddbquotes.service',
    lines: [
      unpacked('/opt/unit'),
      config('/opt/unit/server/dolphindb.cfg', 7858),
      underUnit('/opt/unit/server', 'simple', '/opt/unit/server/dolphindb -console 0 -mode single'),
    ],
  },
];

test.use({ scenario: runningCluster });

const panelOf = (page: Page, port: number) =>
  page.locator('section').filter({ has: page.getByRole('heading', { name: `local${port}` }) });

async function scan(page: Page): Promise<void> {
  await page.goto('/clusters/take-over');
  await page.getByRole('button', { name: /^(Scan for clusters|查找集群)$/ }).click();
  await expect(page.getByRole('heading', { name: /local\d+/ })).toHaveCount(servers.length);
}

/** The cluster's processes and marker, and everyone's binaries, scripts, licences, config files and units. */
async function untouched() {
  const processes = (await Promise.all(hosts.map((each) => processesOf(each)))).flat();
  const files = await onEveryHost(
    `find /opt /etc/systemd/system -type f -regextype posix-extended -not -path '*/.deck/*' -regex '.*([.](cfg|nodes|sh|lic|service)|/dolphindb|/dolphindb/.deck.json)' -printf '%p %T@ %s\\n' | sort`,
  );
  return { nodes: processes.filter(({ command }) => command.includes('-mode')), files };
}

test('standalone servers beside a cluster are taken over, and each restarts alone the way it was started', async ({
  page,
}) => {
  await Promise.all(servers.map(startWithRows));
  const processes = () => Promise.all(servers.map(processOf));
  const original = await processes();
  const before = await untouched();
  expect(before.nodes.length).toBeGreaterThan(hosts.length);
  expect(before.files[0]).toContain('/opt/dolphindb/.deck.json');
  await signIn(page);

  await test.step('each is offered and taken over without a restart', async () => {
    for (const { port, by } of servers) {
      await scan(page);
      const panel = panelOf(page, port);
      await expect(panel.getByRole('cell', { name: by, exact: true })).toBeVisible();
      await panel.getByLabel('Name in Deck').fill(`server-${port}`);
      await panel.getByLabel('Password').fill('123456');
      await panel.getByRole('button', { name: 'Sign in and review' }).click();
      await expect(panel.getByText(/^Signed in\. The server runs version/)).toBeVisible();
      if (by === 'shell command') {
        await expect(panel).toContainText('TAKE-SHARED-BINARIES');
        expect(await findings(page)).toEqual([]);
        expect(await scrollsSideways(page)).toBe(false);
      } else await expect(panel).not.toContainText(/controller|agent|leader|replica/i);
      for (const question of await panel.getByRole('checkbox').all()) await question.check();
      await panel.getByRole('button', { name: 'Take over' }).click();
      await page.waitForURL('**/runs/*');
      await runEnds(page);
    }
    expect(await processes()).toEqual(original);
  });

  await scan(page);
  await expect(page.getByText('Already in Deck:')).toHaveCount(servers.length + 1);
  const links = await Promise.all(
    servers.map(({ port }) =>
      panelOf(page, port)
        .getByRole('link', { name: `server-${port}` })
        .getAttribute('href'),
    ),
  );

  for (const [at, server] of servers.entries())
    await test.step(`the server started by ${server.by} comes back with its rows`, async () => {
      const earlier = await processes();
      await select(page, links[at]?.split('/').at(-1) ?? '', [`local${server.port}`]);
      await page.getByRole('button', { name: 'Restart…', exact: true }).click();
      await dialog(page).getByLabel(`Type “server-${server.port}” to confirm`).fill(`server-${server.port}`);
      for (const question of await dialog(page).getByRole('checkbox').all()) await question.check();
      await dialog(page).getByRole('button', { name: 'Restart', exact: true }).click();
      await page.waitForURL('**/runs/*');
      await runEnds(page);
      const now = await processes();
      expect(now.map(({ pid }, index) => pid !== earlier[index]?.pid)).toEqual(
        servers.map((each) => each === server),
      );
      expect(now[at]?.launch).toBe(original[at]?.launch);
      expect(await rowsOf(server)).toBe(6);
      expect(await untouched()).toEqual(before);
    });
});
