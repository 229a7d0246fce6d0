import { tsImport } from 'tsx/esm/api';
import { base, either, runEnds, visit } from './studio.mjs';

const { feedZip } = await tsImport('../../lib/testing/packages/plugin-zip.ts', import.meta.url);

const version = process.env.SANDBOX_VERSION;
const subscribe = `
share streamTable(1:0, [\`price], [DOUBLE]) as ticks
def accept(msg) { return size(msg) }
subscribeTable(tableName="ticks", actionName="minuteBars", handler=accept, msgAsTable=true, hash=0)
subscribeTable(tableName="ticks", actionName="riskLimits", handler=accept, msgAsTable=true, hash=1)
1`;

async function runScript(page, clusterId, script) {
  const data = { clusterId, alias: 'datanode1', script };
  const { error } = await (await page.request.post(`${base}/api/runScript`, { data, maxRetries: 2 })).json();
  if (error) throw new Error(JSON.stringify(error));
}

async function streams({ page, both }, clusterId) {
  await runScript(page, clusterId, subscribe);
  await both('streams', `${base}/clusters/${clusterId}/streams`, async () => {
    const flowing = page.getByRole('row').getByText(either('flowing', '消费中')).first();
    // Half a minute of ticks gives the charts something to draw.
    for (let second = 0; second < 30; second += 1) {
      await runScript(page, clusterId, 'ticks.append!(table(take(1.5, 200) as price))\n1');
      await page.waitForTimeout(1000);
    }
    await flowing.waitFor();
  });
}

async function plugins({ page, both, button }, clusterId) {
  const address = `${base}/clusters/${clusterId}/plugins`;
  await visit(page, address);
  await page.getByRole('region', { name: 'Plugins by node' }).waitFor();
  await button('Upload…').click();
  await page.getByLabel('Upload a plugin, module or start-up script').setInputFiles({
    name: `feed-${version}.zip`,
    mimeType: 'application/zip',
    buffer: await feedZip(version),
  });
  await button('Install…').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Install', exact: true }).click();
  await runEnds(page);
  await runScript(page, clusterId, 'loadPlugin("feed")\n1');
  await both('plugins', address, () =>
    page
      .getByRole('row', { name: /feed.*datanode1|datanode1.*feed/ })
      .first()
      .waitFor(),
  );
}

/** Captures subscriptions and a plugin. Both would hold up a later restart or upgrade. */
export async function workloads(studio, clusterId) {
  await streams(studio, clusterId);
  await plugins(studio, clusterId);
}
