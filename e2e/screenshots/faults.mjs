import { tsImport } from 'tsx/esm/api';
import { wholeTable } from './live.mjs';
import { base, clusterPassword, hosts, onHost } from './studio.mjs';

const demo = '/opt/dolphindb/server/clusterDemo';
const { processesOf } = await tsImport('../support/hosts.ts', import.meta.url);
const { once } = await tsImport('../support/client.ts', import.meta.url);

const hostOf = (alias) => hosts[Number(alias.at(-1)) - 1];

async function signal(alias, kind) {
  const host = hostOf(alias);
  const mode = alias.replace(/\d+$/, '');
  const own = (await processesOf(host)).find(({ command }) => command.includes(`-mode ${mode} `));
  if (!own) throw new Error(`there is no process of ${alias}`);
  await onHost(host, `kill -${kind} ${own.pid}`);
}

const startController = (alias) =>
  onHost(
    hostOf(alias),
    `cd ${demo} && setsid runuser -u dolphindb -- sh startController.sh </dev/null >/dev/null 2>&1 & sleep 0.2`,
  );

/** Fetches Deck's status snapshot with the page's session. */
async function statusOf({ page }, clusterId) {
  return (await page.request.get(`${base}/api/clusters/${clusterId}/status`)).json();
}

async function until(studio, clusterId, what, check) {
  for (let i = 0; i < 400; i += 1) {
    const screenshot = await statusOf(studio, clusterId);
    if (check(screenshot)) return screenshot;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error(`not seen: ${what}`);
}

const cell = (page, alias) =>
  page.getByRole('row').filter({ hasText: alias }).locator('[data-column=state]').first();
const shows = (alias, words) => async (page) => {
  await cell(page, alias).getByText(words).waitFor({ timeout: 60_000 });
};

const kinds = [
  {
    screenshot: 'fault-node-killed',
    cause: () => signal('datanode2', 'KILL'),
    shown: shows('datanode2', /stopped|已停止/),
    mend: (leader) => once(`${hostOf(leader)}:8800`, 'startDataNode', ['datanode2'], clusterPassword),
  },
  {
    screenshot: 'fault-majority-killed',
    cause: async (leader) => {
      await signal(other(leader), 'KILL');
      await signal(leader, 'KILL');
    },
    shown: async (page) => {
      await page
        .getByText(/The quorum is lost|已失去多数派/)
        .first()
        .waitFor({ timeout: 60_000 });
    },
    mend: async (leader) => {
      await startController(leader);
      await startController(other(leader));
    },
  },
];

/** Returns the controller after this one. */
const other = (alias) => `controller${(Number(alias.at(-1)) % 3) + 1}`;

async function addChannel({ page }) {
  await page.goto(`${base}/alerts/channels`);
  await page.getByRole('button', { name: 'Add channel' }).first().click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('operations');
  await dialog.getByLabel('Address').fill('http://10.0.0.1:8000/alerts');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.waitFor({ state: 'hidden' });
}

/** Captures each fault on two open cluster pages, then the alerts raised by the last fault. */
export async function faults(studio, clusterId) {
  await addChannel(studio);
  const healthy = ({ leader, nodes }) => leader && nodes.every(({ health }) => health === 'running');
  for (const { screenshot, cause, shown, mend } of kinds) {
    const { leader } = await until(studio, clusterId, 'everything runs', healthy);
    const eyes = await studio.eyes(`${base}/clusters/${clusterId}`);
    await Promise.all(eyes.map(({ page }) => wholeTable(page)));
    await cause(leader.alias);
    await Promise.all(eyes.map(({ page }) => shown(page)));
    for (const eye of eyes) await eye.take(screenshot);
    if (screenshot === 'fault-node-killed') await onPhone(eyes);
    if (screenshot === 'fault-majority-killed') await alerts(studio);
    await Promise.all(eyes.map(({ page }) => page.context().close()));
    await mend(leader.alias);
  }
  await until(studio, clusterId, 'everything runs', healthy);
}

async function onPhone(eyes) {
  for (const { page, take } of eyes) {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('button', { name: /^(Start|启动) datanode2…$/ }).waitFor();
    await page.locator('main span.animate-spin').first().waitFor({ state: 'hidden' });
    await take('phone');
  }
}

async function alerts({ page, both }) {
  await both('26-alerts', `${base}/alerts`, () =>
    page
      .getByRole('row')
      .filter({ hasText: /OUTAGE|服务中断/ })
      .first()
      .locator('summary')
      .click({ timeout: 60_000 }),
  );
  await both('27-alert-rules', `${base}/alerts/rules`);
  await both('28-alert-channels', `${base}/alerts/channels`);
}
