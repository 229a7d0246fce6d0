import { tsImport } from 'tsx/esm/api';
import { wholeTable } from './live.mjs';
import { base, clusterPassword, hosts, onHost, visit } from './studio.mjs';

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
  return (await page.request.get(`${base}/api/getStatus?clusterId=${clusterId}`)).json();
}

async function until(studio, clusterId, what, check) {
  for (let i = 0; i < 400; i += 1) {
    const status = await statusOf(studio, clusterId);
    if (check(status)) return status;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error(`not seen: ${what}`);
}

/** Returns the controller after this one. */
const other = (alias) => `controller${(Number(alias.at(-1)) % 3) + 1}`;

async function addChannel({ page }) {
  await visit(page, `${base}/alerts/channels`);
  await page.getByRole('button', { name: 'Add channel' }).first().click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('operations');
  await dialog.getByLabel('Address').fill('http://10.0.0.1:8000/alerts');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.waitFor({ state: 'hidden' });
}

const healthy = ({ leader, nodes }) => leader && nodes.every(({ health }) => health === 'running');

/** Captures a dead node on a phone. */
async function nodeDown(studio, clusterId, leader) {
  const eyes = await studio.eyes(`${base}/clusters/${clusterId}`);
  await Promise.all(eyes.map(({ page }) => wholeTable(page)));
  await signal('datanode2', 'KILL');
  for (const { page, take } of eyes) {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('button', { name: /^(Start|启动) datanode2…$/ }).waitFor({ timeout: 60_000 });
    await page.locator('main span.animate-spin').first().waitFor({ state: 'hidden' });
    await take('phone');
    await page.context().close();
  }
  await once(`${hostOf(leader)}:8800`, 'startDataNode', ['datanode2'], clusterPassword);
}

/** Captures the incident of two dead controllers. */
async function quorumLost({ page, both }, leader) {
  const dead = [other(leader), leader];
  for (const alias of dead) await signal(alias, 'KILL');
  await both('26-alerts', `${base}/alerts`, () =>
    page
      .getByRole('row')
      .filter({ hasText: /OUTAGE|服务中断/i })
      .first()
      .locator('summary')
      .click({ timeout: 120_000 }),
  );
  for (const alias of dead) await startController(alias);
}

/** Causes each fault in a healthy cluster, and mends it. */
export async function faults(studio, clusterId) {
  await addChannel(studio);
  const leader = async () => (await until(studio, clusterId, 'everything runs', healthy)).leader;
  await nodeDown(studio, clusterId, await leader());
  await quorumLost(studio, await leader());
  await leader();
}
