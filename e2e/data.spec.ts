import { readFileSync } from 'node:fs';
import { leanCluster, viewer } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { hosts } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

/** Browsing a cluster's data and running queries. */

test.use({ scenario: leanCluster, shared: true });

const trades = `
db = database("dfs://trades", VALUE, 2024.01.01..2024.01.09)
t = table(take(2024.01.01 + 0..2, 300) as day, take(\`AAPL\`MSFT, 300) as symbol, 1..300 as price)
db.createPartitionedTable(t, "fills", \`day).append!(t)`;

test('a viewer finds the largest table and the location of its replicas, and an operator reads its rows', async ({
  page,
  arranged,
}) => {
  const cluster = `/clusters/${arranged.clusterId}`;
  const data = await Client.connect(`${hosts[0]}:8802`);
  await data.script(trades);
  await signIn(page, viewer);
  await page.goto(`${cluster}/data?without=datanode1`);
  await expect(page.getByText('All data stays readable while datanode1 is down')).toBeVisible();
  const line = page.getByRole('row').filter({ hasText: 'fills' });
  await expect(line).toContainText(/300.*KB.*3.*OLAP/);
  await line.getByRole('link', { name: 'fills' }).click();
  const day = page.getByRole('row').filter({ hasText: '20240103' });
  await expect(day).toContainText(/complete.*datanode\d.*datanode\d/);
  await expect(page.getByText('You need the operator role to view rows.')).toBeVisible();

  const table = page.url();
  await signIn(page);
  await page.goto(table);
  await page.getByRole('button', { name: 'Show 100 rows' }).click();
  await expect(page.getByRole('cell', { name: 'AAPL' }).first()).toBeVisible();
  await page.goto('/audit');
  await expect(page.getByRole('row').filter({ hasText: 'Read rows of' })).toContainText('fills');

  await page.goto(cluster);
  for (const node of ['datanode1', 'datanode2', 'datanode3'])
    await page.getByRole('row').filter({ hasText: node }).getByRole('checkbox').check();
  await page.getByRole('button', { name: 'Stop…', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('link', { name: 'dfs://trades/fills' })).toBeVisible();
});

test('scripts run whole or in part, can be cancelled, keep their variables, and leave a history without passwords', async ({
  page,
  arranged,
  allowConsole,
}) => {
  allowConsole(/422/);
  await signIn(page);
  await page.goto(`/clusters/${arranged.clusterId}/query`);
  const editor = page.getByRole('textbox', { name: 'Script 1' });
  const run = async (script: string) => {
    await editor.fill(script);
    await page.getByRole('button', { name: /^Run/ }).click();
  };
  await page.getByRole('combobox', { name: 'Node' }).selectOption('computenode1');
  await run('n = 250; password = "Pq7-secret"; t = table(1..n as number); print("made"); t');
  await expect(page.getByText('Rows 1–100 of 250')).toBeVisible();
  await expect(page.getByText('made', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByRole('cell', { name: '101', exact: true })).toBeVisible();
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Export all as CSV' }).click();
  expect(
    readFileSync(await (await download).path(), 'utf8')
      .trim()
      .split('\r\n'),
  ).toHaveLength(251);

  await run('table(2024.01.01 + 0..2 as day, 4..6 as price, 7..9 as qty)');
  await page.getByRole('button', { name: 'Chart', exact: true }).click();
  await page.getByRole('checkbox', { name: 'qty' }).check();
  await expect(page.getByRole('img', { name: 'Chart of price, qty plotted against day' })).toBeVisible();
  await page.getByRole('combobox', { name: 'Type' }).selectOption('Bars');

  await editor.fill('n + 1\nnot a script');
  await editor.press('Control+Home');
  await editor.press('Shift+End');
  await editor.press('Control+Enter');
  await expect(page.getByRole('cell', { name: '251', exact: true })).toBeVisible();

  await run('sleep(600000)');
  await navigate(page, 'Cluster', 'Data', 'Jobs & sessions');
  const running = page.getByRole('row').filter({ hasText: 'sleep(600000)' });
  await expect(running).toContainText('as admin, through Deck');
  await navigate(page, 'Cluster', 'Data', 'Query');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByText(/^Cancelled by /)).toBeVisible();
  await run('n');
  await expect(page.getByRole('cell', { name: '250', exact: true })).toBeVisible();

  await page.reload();
  await expect(editor).toContainText('n');
  await expect(page.getByRole('button', { name: 'Script 2', exact: true })).toHaveCount(0);

  const past = page.getByRole('button', { name: /password = \*\*\*/ });
  await expect(past).toContainText('computenode1');
  await past.click();
  await expect(page.getByRole('textbox', { name: 'Script 2' })).toContainText('password = ***');

  const scripts = page.getByRole('list', { name: 'Scripts' });
  for (let open = 2; open < 13; open++) await scripts.getByRole('button').last().click();
  await expect(
    scripts.getByRole('button', { name: /^Script \d+$/ }),
    'no script gives way to a new one',
  ).toHaveCount(13);
});

test('an administrator creates a DolphinDB account, manages its permissions and groups, then disables and deletes it', async ({
  page,
  arranged,
}) => {
  await signIn(page);
  await page.goto(`/clusters/${arranged.clusterId}/accounts`);
  await expect(page.getByText('Only the initial administrator exists.')).toBeVisible();
  await page.getByRole('button', { name: 'Add account…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('loader');
  await dialog.getByLabel('Password').fill('Loads-data-1');
  await dialog.getByRole('button', { name: 'Add account' }).click();
  await expect(page.getByRole('row').filter({ hasText: 'loader' })).toContainText('none set directly');
  const data = await Client.connect(`${hosts[0]}:8802`);
  await data.script(`if (!existsDatabase("dfs://trades")) {${trades}}`);
  await data.call('login', ['loader', 'Loads-data-1']);
  await page.goto(`/clusters/${arranged.clusterId}/accounts?user=guest#limits`);
  await expect(dialog).toContainText('It is not an account');
  await page.goto(`/clusters/${arranged.clusterId}/accounts?user=gone#limits`);
  await expect(dialog).toContainText('The cluster has no account named gone.');
  await page.goto(`/clusters/${arranged.clusterId}/accounts?user=loader#limits`);
  await dialog.getByLabel('Query result memory (GB)').fill('1.5');
  await dialog.getByRole('button', { name: 'Save limits' }).click();
  const loader = page.getByRole('row').filter({ hasText: 'loader' });
  await expect(loader).toContainText('with limits');
  await page.getByRole('button', { name: 'loader', exact: true }).click();
  const accounts = page.getByRole('region', { name: 'Cluster accounts' });
  await expect(accounts).toContainText('Query result memory (GB): 1.5');
  await page.getByRole('button', { name: 'Limits of loader' }).click();
  await dialog.getByLabel('Query result memory (GB)').fill('');
  await dialog.getByRole('button', { name: 'Save limits' }).click();
  await expect(dialog).toBeHidden();
  await expect(accounts).not.toContainText('Query result memory');
  await page.getByRole('button', { name: 'Permissions of loader' }).click();
  await dialog.getByLabel('Table').fill('dfs://trades/filsl');
  await dialog.getByRole('button', { name: 'Allow' }).click();
  await expect(dialog.getByLabel('Table')).toHaveAccessibleDescription(
    /The cluster has no table named dfs:\/\/trades\/filsl\./,
  );
  await dialog.getByLabel('Table').fill('dfs://trades/fills');
  await dialog.getByRole('button', { name: 'Allow' }).click();
  await expect(dialog.getByRole('listitem')).toHaveText(/allowed TABLE_READ dfs:\/\/trades\/fills/);
  await dialog.getByRole('button', { name: 'Revoke TABLE_READ dfs://trades/fills' }).click();
  await expect(dialog.getByText('No permissions set directly.')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Add group…' }).click();
  await dialog.getByLabel('Group name').fill('loaders');
  await dialog.getByLabel('loader', { exact: true }).check();
  await dialog.getByRole('button', { name: 'Save' }).click();
  const group = page.getByRole('region', { name: 'Groups' }).getByRole('row').filter({ hasText: 'loaders' });
  await expect(group.getByRole('cell').nth(1)).toHaveText('loader');
  await page.getByRole('button', { name: 'Permissions of loaders' }).click();
  await dialog.getByLabel('Table').fill('dfs://trades/fills');
  await dialog.getByRole('button', { name: 'Allow' }).click();
  await expect(dialog.getByRole('listitem')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByLabel('Table', { exact: true })).toHaveCount(1);
  await page.locator('summary', { hasText: 'Access by table' }).click();
  await page.getByLabel('Table', { exact: true }).fill('dfs://trades/fills');
  await expect(page.getByRole('cell', { name: 'allowed via loaders' })).toBeVisible();
  await page.getByRole('button', { name: 'loaders', exact: true }).click();
  await page.getByRole('button', { name: 'Members of loaders' }).click();
  await dialog.getByLabel('loader', { exact: true }).uncheck();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(group.getByRole('cell').nth(1)).toHaveText('—');
  await page.getByRole('button', { name: 'Delete loaders' }).click();
  await dialog.getByRole('button', { name: 'Delete' }).click();
  await expect(page.getByText('No groups yet.')).toBeVisible();
  await page.getByRole('button', { name: 'Disable loader' }).click();
  await dialog.getByRole('button', { name: 'Disable' }).click();
  await expect(page.getByRole('cell', { name: 'loader disabled' })).toBeVisible();
  await expect(data.call('login', ['loader', 'Loads-data-1'])).rejects.toThrow(/incorrect/);
  await page.getByRole('button', { name: 'New password for loader' }).click();
  await dialog.getByLabel(/password/i).fill('Loads-data-1');
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await expect(page.getByRole('cell', { name: 'loader disabled' })).toBeHidden();
  await data.call('login', ['loader', 'Loads-data-1']);
  await page.getByRole('button', { name: 'Delete loader', exact: true }).click();
  await dialog.getByRole('button', { name: 'Delete' }).click();
  await expect(page.getByText('Only the initial administrator exists.')).toBeVisible();
  await expect(data.call('login', ['loader', 'Loads-data-1'])).rejects.toThrow(/incorrect/);
});

test('a rounded number is copied with its exact value', async ({ page, arranged }) => {
  await signIn(page);
  await page.context().grantPermissions(['clipboard-read']);
  await page.goto(`/clusters/${arranged.clusterId}/query`);
  await page.getByRole('textbox', { name: 'Script 1' }).fill('0.30000000000000004');
  await page.getByRole('button', { name: /^Run/ }).click();
  const cell = page.getByTitle('0.30000000000000004', { exact: true }).and(page.getByRole('cell'));
  await expect(cell).toHaveText('0.3');
  await cell.click();
  await cell.selectText();
  await page.keyboard.press('Control+c');
  await expect
    .poll(async () => (await page.evaluate(() => navigator.clipboard.readText())).trim())
    .toBe('0.30000000000000004');
  await expect(cell).toHaveText('0.3');
});
