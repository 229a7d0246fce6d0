import { leanCluster, viewer } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { hosts, onHost, processesOf } from './support/hosts.ts';
import { begin, dialog, select } from './support/operate.ts';
import { runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { expectBriefReview, showSteps } from './support/review';
import { expect, test } from './support/test.ts';

/** Operating a running cluster from the overview: restarting selected nodes, rejections with a remedy, and services. */

test.use({ scenario: leanCluster });

const [first = ''] = hosts;

const processOf = async (host: string, alias: string) =>
  (await processesOf(host)).find(({ command }) => command.includes(`:${alias} `));
const managed = async (host: string, role: string) =>
  (await processesOf(host)).find(({ command }) => command.includes(`-mode ${role}`));

test('selected nodes are restarted, unsafe operations are blocked with a reason, and a viewer gets no controls', async ({
  page,
  arranged,
  browser,
  deck,
}) => {
  const clusterId = arranged.clusterId ?? '';
  await signIn(page);

  await test.step('a rolling restart of all nodes shows the order and requires confirmation', async () => {
    await page.goto(`/clusters/${clusterId}`);
    await page.getByText('Actions', { exact: true }).click();
    await page.getByRole('menuitem', { name: 'Rolling restart of all…' }).click();
    await expectBriefReview(page, 'a rolling restart');
    const order = await showSteps(dialog(page));
    for (const alias of ['datanode1', 'computenode1', 'agent3', 'controller1'])
      await expect(order).toContainText(alias);
    const go = dialog(page).getByRole('button', { name: 'Rolling restart', exact: true });
    await expect(go).toBeDisabled();
    await dialog(page).getByLabel('I understand what this means.').check();
    await expect(go).toBeEnabled();
  });

  await test.step('a restart shows its plan first, then replaces only the selected node’s process', async () => {
    const before = await processOf(first, 'datanode1');
    const other = await processOf(first, 'computenode1');
    await select(page, clusterId, ['datanode1']);
    await page.getByRole('button', { name: 'Restart…', exact: true }).click();
    await expectBriefReview(page, 'a restart');
    await expect(dialog(page).getByText('To restart: datanode1.')).toBeVisible();
    await expect(await showSteps(dialog(page))).toContainText('Stop datanode1');
    await expect(dialog(page)).toContainText('Clients connected to datanode1 will be disconnected');
    await expect(dialog(page).getByRole('button', { name: 'Restart', exact: true })).toBeDisabled();
    await page.keyboard.press('Escape');
    await begin(page, 'Restart');
    await runEnds(page);
    const after = await processOf(first, 'datanode1');
    expect(after?.started).not.toBe(before?.started);
    expect((await processOf(first, 'computenode1'))?.pid).toBe(other?.pid);
  });

  await test.step('stopping a majority of the controllers is blocked', async () => {
    await select(page, clusterId, ['controller1', 'controller2']);
    await page.getByRole('button', { name: 'Stop…', exact: true }).click();
    await expect(dialog(page)).toContainText('OPERATE-MAJORITY');
    await expect(dialog(page).getByRole('button', { name: 'Stop', exact: true })).toBeDisabled();
    await page.keyboard.press('Escape');
  });

  await test.step('starting a node whose agent is down offers to start the agent first, and the run starts both', async () => {
    const client = await Client.connect(`${hosts[1]}:8800`);
    const leader = await client.ask<string>('getActiveMaster');
    client.close();
    const site = `${hosts[Number(leader.at(-1)) - 1]}:8800`;
    const controller = await Client.connect(site);
    await controller.call('stopDataNode', ['datanode1']);
    await until('the node is gone', async () => !(await processOf(first, 'datanode1')));
    await select(page, clusterId, ['datanode1']);
    await page.getByRole('button', { name: 'Start…', exact: true }).click();
    await expect(await showSteps(dialog(page))).toContainText('Start datanode1');
    const agent = await managed(first, 'agent');
    await onHost(first, `kill ${agent?.pid}`);
    await until('the leader has noticed', async () => {
      const rows = await controller.ask<{ name: string; state: number }[]>('getClusterPerf', [true]);
      return rows.some(({ name, state }) => name === 'agent1' && state === 0);
    });
    controller.close();
    await dialog(page).getByRole('button', { name: 'Start', exact: true }).click();
    await expect(dialog(page).getByRole('alert')).toContainText('The operation did not start.');
    await expect(dialog(page).getByText('datanode1 cannot be started')).toHaveCount(1);
    await expect(dialog(page)).toContainText('OPERATE-AGENT-DOWN');
    await dialog(page).getByRole('button', { name: 'Start the agents first' }).click();
    await expect(await showSteps(dialog(page))).toContainText('Start agent1');
    await dialog(page).getByRole('button', { name: 'Start', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page);
    expect(await managed(first, 'agent')).toBeDefined();
    expect(await processOf(first, 'datanode1')).toBeDefined();
  });

  await test.step('service files are previewed, and then the services are installed', async () => {
    await page.goto(`/clusters/${clusterId}/services`);
    await expect(page.getByText('not installed')).toHaveCount(6);
    await page.getByRole('button', { name: 'Install…' }).click();
    await dialog(page).getByRole('button', { name: 'Dry run' }).click();
    await dialog(page)
      .locator('summary', { hasText: 'Install services: ddbcontroller-opt-dolphindb.service' })
      .first()
      .click();
    await expect(dialog(page).getByText('KillMode=process').first()).toBeVisible();
    await dialog(page).getByRole('button', { name: 'Install', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page);
    expect(await onHost(first, 'systemctl is-enabled ddbagent-opt-dolphindb.service')).toBe('enabled');
    await page.goto(`/clusters/${clusterId}/services`);
    await expect(page.getByText('starts at boot')).toHaveCount(6);
  });

  await test.step('enabling automatic restart of data and compute nodes saves the setting and lists the controllers to restart', async () => {
    await expect(page.getByText('they stay down until you start them')).toBeVisible();
    await page.getByRole('button', { name: 'Restart them automatically' }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page);
    await page.goto(`/clusters/${clusterId}/services`);
    // Before 2.00.12, a running controller cannot take the new interval.
    await expect(
      page.getByText('Automatic restart of data and compute nodes is on in the saved configuration.'),
    ).toContainText(/restart controller\d, controller\d, controller\d\./);
  });

  await test.step('start and stop commands are reviewed, saved and listed', async () => {
    await page.locator('summary', { hasText: 'Start and stop commands' }).click();
    await page.getByRole('button', { name: 'Edit the commands of agent1' }).click();
    await dialog(page).getByLabel('Stop command', { exact: true }).fill('pkill dolphindb');
    await dialog(page).getByLabel('Start command', { exact: true }).fill('sh startAgent.sh');
    await dialog(page).getByRole('button', { name: 'Review' }).click();
    await expect(dialog(page).getByText('would stop other nodes too')).toBeVisible();
    await dialog(page).getByRole('button', { name: 'Back' }).click();
    await dialog(page).getByLabel('Stop command', { exact: true }).fill('./stop-agent <now>');
    await dialog(page).getByRole('button', { name: 'Review' }).click();
    await expect(dialog(page).getByRole('button', { name: 'Dry run' })).toBeVisible();
    await dialog(page).getByRole('button', { name: 'Save' }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page);
    await page.goto(`/clusters/${clusterId}/services`);
    await expect(page.getByText('./stop-agent <now>')).toBeVisible();
  });

  await test.step('a viewer sees the services but no action buttons', async () => {
    const context = await browser.newContext({ baseURL: deck.url });
    const other = await context.newPage();
    await signIn(other, viewer);
    await other.goto(`/clusters/${clusterId}`);
    await expect(other.getByRole('grid')).toContainText('datanode1');
    await expect(
      other.getByRole('button', { name: /^(Start|Stop|Restart|Rolling restart)( all)?…?$/ }),
    ).toHaveCount(0);
    await other.goto(`/clusters/${clusterId}/services`);
    await expect(other.getByText('starts at boot')).toHaveCount(6);
    await expect(other.getByRole('button', { name: 'Install…' })).toHaveCount(0);
    await context.close();
  });
});
