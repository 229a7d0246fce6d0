import type { Page } from '@playwright/test';
import { expectContents, fill } from './migrations/contents.ts';
import { runningCluster, viewer } from './support/arrange.ts';
import { once } from './support/client.ts';
import { findings } from './support/findings.ts';
import { hosts, onEveryHost, onHost, processesOf } from './support/hosts.ts';
import { runView, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { acceptHazards } from './support/review';
import { expect, test } from './support/test.ts';

const [first = '', second = '', third = ''] = hosts;
const controller = `${first}:8800`;
const configDir = '/opt/dolphindb/server/clusterDemo/config';

interface Perf {
  data: { name: string[]; state: number[] };
}

/** Returns node states by alias, read from the first controller with the official client. */
async function states(): Promise<Map<string, number>> {
  const answer = await once<Record<string, unknown>>(controller, 'getClusterPerf', [true]);
  const rows = (Array.isArray(answer) ? answer : (answer as unknown as Perf).data) as
    | { name: string; state: number }[]
    | Perf['data'];
  if (Array.isArray(rows)) return new Map(rows.map(({ name, state }) => [name, state]));
  return new Map(rows.name.map((name, at) => [name, rows.state[at] ?? 0]));
}

/** Returns the group's node list, read with the official client. */
const listed = () => once<string[]>(controller, 'getClusterNodesCfg');

const panel = (page: Page, heading: string) =>
  page.locator('section').filter({ has: page.getByRole('heading', { name: heading }) });

/** Opens the review for restoring a revision's nodes. */
async function bringBack(page: Page, id: string, revision: number) {
  await page.goto(`/clusters/${id}/config/revisions`);
  await page.getByRole('button', { name: `Revert to this revision ${revision}`, exact: true }).click();
  await page.waitForURL(`**/config/setup?back=${revision}`);
  await expect(panel(page, `Revert the nodes to revision ${revision}`)).toBeVisible();
}

async function add(page: Page, role: string, address: string) {
  await page.getByRole('button', { name: 'Add nodes…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Role').selectOption({ label: role });
  for (const box of await dialog.getByRole('group', { name: 'Hosts' }).getByRole('checkbox').all())
    await box.uncheck();
  await dialog.getByLabel(new RegExp(address)).check();
  const memory = dialog.getByLabel('Memory of node 1');
  const proposed = await memory.inputValue();
  await memory.fill('9000');
  await expect(memory).toHaveAttribute('aria-invalid', 'true');
  await memory.fill(proposed);
  await dialog.getByRole('button', { name: 'Add to pending changes' }).click();
  await expect(dialog).toBeHidden();
}

async function apply(page: Page) {
  const button = page.getByRole('button', { name: 'Apply this change' });
  await expect(button).toBeEnabled();
  await button.click();
  await page.waitForURL('**/runs/*');
  const runId = page.url().split('/').at(-1) as string;
  const view = await until('the run ends', async () => {
    const now = await runView(page, runId);
    return ['succeeded', 'failed', 'interrupted'].includes(now.status) && now;
  });
  const steps = view.stages.flatMap((stage: { steps: { key: string; error?: unknown }[] }) => stage.steps);
  expect(steps.filter((step: { error?: unknown }) => step.error)).toEqual([]);
  expect(view.status).toBe('succeeded');
}

test.use({ scenario: runningCluster });

test('nodes are added to a running cluster, then removed and re-added by reverting, without restarting the others', async ({
  page,
  arranged,
}) => {
  await signIn(page);
  const id = arranged.clusterId as string;
  const before = (await processesOf(first)).map(({ instance }) => instance);
  const rowsBefore = await listed();
  const filesBefore = await onEveryHost(`cat ${configDir}/cluster.nodes`);

  await page.goto(`/clusters/${id}/config/setup`);
  await expect(page.getByRole('region', { name: 'Nodes' }).getByRole('row')).toHaveCount(13);
  await test.step('the form for a new host neither submits nor closes the dialog that opened it', async () => {
    const scaling = page.getByRole('dialog', { name: 'Add a host' });
    const adding = page.getByRole('dialog', { name: 'Add hosts' });
    await page.getByRole('button', { name: 'Add a host…' }).click();
    await scaling.getByRole('button', { name: 'New host…' }).click();
    await adding.getByLabel('Addresses').fill('10.0.0.[82-80]');
    await adding.getByRole('button', { name: 'Add and fetch host keys' }).click();
    await expect(adding.getByLabel('Addresses')).toHaveAccessibleDescription(/from low to high/);
    await page.keyboard.press('Escape');
    await expect(adding).toBeHidden();
    await scaling.getByRole('button', { name: 'Cancel' }).click();
    await expect(scaling).toBeHidden();
  });
  await add(page, 'data node', first);
  await add(page, 'compute node', second);
  await expect(page.getByText('Nodes in this change: 2 to add')).toBeVisible();
  await page.reload();
  await expect(page.getByText('Nodes in this change: 2 to add')).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Review…' }).click();
  await expect(page.getByText('online, no downtime')).toBeVisible();
  await expect(page.getByText(`+ ${first}:8804:datanode4,datanode`)).toBeVisible();
  await page.getByRole('button', { name: 'Dry run' }).click();
  await expect(page.getByText(`addNode("${first}", 8804, "datanode4", true, "datanode")`)).toBeAttached();
  expect(await findings(page)).toEqual([]);
  await apply(page);

  await until('the controller sees both online', async () => {
    const now = await states();
    return now.get('datanode4') === 1 && now.get('computenode4') === 1;
  });
  const after = (await processesOf(first)).map(({ instance }) => instance);
  expect(after).toEqual(expect.arrayContaining(before));
  await page.goto(`/clusters/${id}`);
  await expect(page.getByText('datanode4').first()).toBeVisible();

  await test.step('reverting to the revision before the change removes the nodes and moves their replicas to the others', async () => {
    await onHost(first, `sed -i 's/^maxConnections=.*/maxConnections=400/' ${configDir}/controller.cfg`);
    await fill(controller);
    await bringBack(page, id, 1);
    const back = panel(page, 'Revert the nodes to revision 1');
    await expect(back.getByText('datanode4, computenode4')).toBeVisible();
    await expect(back.getByRole('listitem')).toHaveText(['controller.cfg:controller1 maxConnections']);
    await expect(page.getByText(`- ${first}:8804:datanode4,datanode`)).toBeVisible();
    expect(await findings(page)).toEqual([]);
    await page.getByLabel('Type “market-data” to confirm').fill('market-data');
    await apply(page);
    await expectContents(controller, 2);
    await expect.poll(listed).toEqual(rowsBefore);
    await expect.poll(() => onEveryHost(`cat ${configDir}/cluster.nodes`)).toEqual(filesBefore);
    // This version has no removeNode, so it lists the node as offline until the controllers restart.
    await expect.poll(async () => (await states()).get('computenode4')).toBe(0);
    expect((await processesOf(second)).some(({ command }) => command.includes('computenode4'))).toBe(false);
    expect(await onHost(first, `grep ^maxConnections ${configDir}/controller.cfg`)).toBe(
      'maxConnections=400',
    );
  });

  await test.step('reverting to the revision of the change adds the same nodes again', async () => {
    await bringBack(page, id, 2);
    const back = panel(page, 'Revert the nodes to revision 2');
    await expect(back.getByText('datanode4, computenode4')).toBeVisible();
    await expect(
      page.getByText('This change adds datanode4 back to the cluster. Each node will reuse its old data'),
    ).toBeVisible();
    await apply(page);
    await until('the controller sees both online again', async () => {
      const now = await states();
      return now.get('datanode4') === 1 && now.get('computenode4') === 1;
    });
    await expect(async () => {
      for (const rows of await onEveryHost(`cat ${configDir}/cluster.nodes`)) {
        expect(rows).toContain(`${first}:8804:datanode4,datanode`);
        expect(rows).toContain('computenode4');
      }
    }).toPass();
  });

  await test.step('a data node moves to another host and keeps its files', async () => {
    const home = '/opt/dolphindb/server/clusterDemo/data/datanode4';
    await onHost(first, `echo mine > ${home}/kept`);
    await page.goto(`/clusters/${id}/config/setup`);
    await page.getByLabel('Select datanode4').check();
    await page.getByRole('button', { name: 'Move…', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel(new RegExp(second)).check();
    expect(await findings(page)).toEqual([]);
    await dialog.getByRole('button', { name: 'Add to pending changes' }).click();
    await expect(page.getByText('Nodes in this change: 1 to move')).toBeVisible();
    await page.getByRole('button', { name: 'Review…' }).click();
    await expect(page.getByText(`from ${first} to ${second} and verifies every file`)).toBeVisible();
    await acceptHazards(page);
    await page.getByLabel('Type “market-data” to confirm').fill('market-data');
    await apply(page);
    await until('the controller sees it again', async () => (await states()).get('datanode4') === 1);
    await expect
      .poll(async () => (await listed()).filter((row) => row.includes('datanode4')))
      .toEqual([`${second}:8805:datanode4,datanode`]);
    expect(await onHost(second, `cat ${home}/kept`)).toBe('mine');
    expect(await onHost(first, `ls -d ${home}*`)).toBe(`${home}.deck-moved`);
  });

  await test.step('a data node gets another port in place', async () => {
    await page.goto(`/clusters/${id}/config/setup`);
    await page.getByText('Other changes').click();
    await page.getByRole('menuitem', { name: 'Change ports or addresses…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Change ports or addresses' });
    await dialog.getByLabel('Port of datanode1').fill('8801');
    await expect(dialog.getByText(`Port 8801 on ${first} is used by agent1`)).toBeVisible();
    await dialog.getByLabel('Port of datanode1').fill('8812');
    expect(await findings(page)).toEqual([]);
    await dialog.getByRole('button', { name: 'Add to pending changes' }).click();
    await expect(page.getByText('Nodes in this change: 1 with a new port or address')).toBeVisible();
    await page.getByRole('button', { name: 'Review…' }).click();
    await expect(page.getByText(`+ ${first}:8812:datanode1,datanode`)).toBeAttached();
    await page.getByLabel('Type “market-data” to confirm').fill('market-data');
    await apply(page);
    expect(await listed()).toContain(`${first}:8812:datanode1,datanode`);
    await expectContents(controller, 2);
  });

  await test.step('the nodes of a permanently lost host are removed with no attempt to stop them, and its replicas are rebuilt', async () => {
    await onHost(third, `pkill -9 dolphindb; iptables -A INPUT -p tcp -j REJECT --reject-with tcp-reset`);
    await until('the controllers know', async () => {
      const now = await states();
      return ['agent3', 'datanode3', 'computenode3'].every((alias) => now.get(alias) !== 1);
    });
    await expectContents(controller, 1);
    await page.goto(`/clusters/${id}/config/setup`);
    await page.getByLabel('Select agent3').check();
    await page.getByRole('button', { name: 'Remove…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Add to pending changes' }).click();
    await page.getByRole('button', { name: 'Review…' }).click();
    await expect(
      page.getByText(
        `${third} is not responding or has lost its installation, so Deck cannot stop the nodes on that host. Remove agent3, datanode3`,
      ),
    ).toBeVisible();
    await expect(page.getByText(`Deck will not change anything on ${third}`)).toBeVisible();
    await page.getByLabel('Type “market-data” to confirm').fill('market-data');
    await expect(page.getByRole('button', { name: 'Apply this change' })).toBeDisabled();
    await acceptHazards(page);
    await expect(page.getByText(/Stop (agent3|data and compute nodes)/)).toHaveCount(0);
    expect(await findings(page)).toEqual([]);
    await apply(page);
    await expect
      .poll(async () => (await listed()).filter((row) => row.startsWith(third)))
      .toEqual([`${third}:8800:controller3,controller`]);
    await expectContents(controller, 2);
  });

  const { revisions } = await (await page.request.get(`/api/getConfigHistory?clusterId=${id}`)).json();
  expect(
    revisions.map((each: { kind: string; status: string; revertOf?: number }) =>
      [each.kind, each.status, each.revertOf].join(' ').trim(),
    ),
  ).toEqual([
    'setup applied',
    'setup applied',
    'setup applied',
    'setup applied 2',
    'setup applied 1',
    'setup applied',
    'first applied',
  ]);
  await page.goto(`/clusters/${id}/config/revisions`);
  await expect(page.getByRole('row', { name: /nodes, restores #1/ })).toContainText('Revert to revision 1');
  await page.goto('/audit?text=change-nodes');
  await expect(page.getByRole('row', { name: /cluster.change-nodes|market-data/ })).toHaveCount(6);

  await signIn(page, viewer);
  await page.goto(`/clusters/${id}/config/setup`);
  await expect(page.getByRole('cell', { name: 'datanode4', exact: true })).toBeVisible();
  const main = page.getByRole('region', { name: 'Nodes' });
  await expect(main.getByRole('checkbox')).toHaveCount(0);
  await expect(
    page.getByRole('button', { name: /Add nodes|Add a host|Move|Remove|server|replicas/ }),
  ).toHaveCount(0);
  await expect(page.getByText('Other changes')).toHaveCount(0);
});
