import type { Page } from '@playwright/test';
import { runningCluster } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { groupLines } from './support/config.ts';
import { hosts, onHost, processesOf } from './support/hosts.ts';
import { begin, confirm, dialog, select } from './support/operate.ts';
import { openLog, runEnds, runView, signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

/** What restarts do to streams, jobs and plugins. */

test.use({ scenario: runningCluster, shared: true });

const server = '/opt/dolphindb/server';
const hostOf = (alias: string) => hosts[Number(alias.at(-1)) - 1] as string;
const processOf = async (alias: string) =>
  (await processesOf(hostOf(alias))).find(({ command }) => command.includes(`:${alias} `));

async function onNode(alias: string, script: string) {
  const port = alias.startsWith('controller')
    ? 8800
    : new RegExp(`:(\\d+):${alias} `).exec((await processOf(alias))?.command ?? '')?.[1];
  const client = await Client.connect(`${hostOf(alias)}:${port}`);
  return client.script<string>(script).finally(() => client.close());
}

const writeStartup = (alias: string, script: string) =>
  onHost(hostOf(alias), `echo ${btoa(script)} | base64 -d > ${server}/clusterDemo/data/${alias}/startup.dos`);

async function review(page: Page, clusterId: string, aliases: string[], operation: string) {
  await select(page, clusterId, aliases);
  await page.getByRole('button', { name: `${operation}…`, exact: true }).click();
}

async function resume(page: Page, attempt: number) {
  await page.getByRole('button', { name: 'Resume' }).click();
  await expect((await openLog(page)).getByText(`resumed, attempt ${attempt}`)).toBeVisible();
  await page.reload();
}

const subscribe = (action: string) =>
  `subscribeTable(tableName="ticks", actionName="${action}", handler=print)`;
const startup = `share streamTable(1:0, ["x"], [INT]) as ticks\n${subscribe('scripted')}`;

test('a rolling restart names what did not come back, and pauses before the next node', async ({
  page,
  arranged,
}) => {
  const clusterId = arranged.clusterId ?? '';
  await signIn(page);
  await writeStartup('datanode2', startup);
  await onNode('datanode2', `${startup}\n${subscribe('byHand')}`);
  await writeStartup('datanode1', 'throw "no feed today"');
  const second = await processOf('datanode2');

  await review(page, clusterId, ['datanode1', 'datanode2'], 'Rolling restart');
  for (const text of [
    'WORK-LOSS',
    'datanode2/ticks/scripted. A start-up script creates',
    'datanode2/ticks/byHand. No start-up script',
  ])
    await expect(dialog(page)).toContainText(text);
  const runId = await confirm(page, 'Rolling restart');
  await runEnds(page, 'paused');
  await expect(page.getByRole('alert').filter({ hasText: 'WORK-PAUSED' })).toContainText('no feed today');
  expect(await processOf('datanode2')).toEqual(second);

  await test.step('a risk that appeared during the pause is shown before the stop', async () => {
    await onNode('datanode2', 'loadPlugin("mysql")');
    await onNode(
      'datanode2',
      `def pull() { return 1 }\nscheduleJob("pull", "Pull", pull, 17:30m, 2026.01.01, 2099.12.31, 'D')`,
    );
    await resume(page, 2);
    await runEnds(page, 'paused');
    await expect(page.getByRole('alert').filter({ hasText: 'WORK-NEW' })).toContainText(
      'may not start again',
    );
    expect(await processOf('datanode2')).toEqual(second);
    await writeStartup('datanode2', `loadPlugin("mysql")\n${startup}`);
  });

  await resume(page, 3);
  await runEnds(page, 'finished with a warning');
  const gone = 'Not back on datanode2 since it stopped: subscription datanode2/ticks/byHand.';
  await expect(page.getByRole('status').filter({ hasText: 'WORK-MISSING' })).toContainText(gone);
  expect(await runView(page, runId)).toMatchObject({
    status: 'succeeded',
    warning: { code: 'WORK-MISSING' },
  });
  await expect(async () => {
    await page.goto('/alerts');
    await expect(page.getByRole('row').filter({ hasText: gone }).first()).toBeVisible({ timeout: 2000 });
  }).toPass();
});

test('a streaming Raft group keeps its majority, and a returned member catches up first', async ({
  page,
  arranged,
}) => {
  const clusterId = arranged.clusterId ?? '';
  const members = ['computenode1', 'computenode2', 'computenode3'];
  const lines = [
    ...(await groupLines()),
    'streamingHAMode=raft',
    `streamingRaftGroups=2:${members.join(':')}`,
    `persistenceDir=${server}/streams/<ALIAS>`,
  ];
  await onNode(
    await onNode('controller1', 'getActiveMaster()'),
    `saveClusterNodesConfigs(${JSON.stringify(lines)})`,
  );
  await signIn(page);
  await select(page, clusterId, members);
  await begin(page, 'Restart');
  await runEnds(page);
  const onLeader = (script: string) =>
    expect(async () => onNode(await onNode('computenode2', 'getStreamingLeader(2)'), script)).toPass();
  await onLeader('haStreamTable(2, table(1:0, ["x"], [INT]), "orders", 100000)');

  const declare = 'enableTableShareAndPersistence(streamTable(1:0, ["x"], [INT]), "kept")';
  await writeStartup('computenode2', declare);
  await onNode('computenode2', `${declare}\ngo\ninsert into kept values(1)`);
  await select(page, clusterId, ['computenode1']);
  await begin(page, 'Stop');
  await runEnds(page);
  await review(page, clusterId, ['computenode2'], 'Restart');
  await expect(dialog(page)).toContainText('would leave 1 of the 3 members of Raft group 2');
  await expect(dialog(page).getByRole('button', { name: 'Restart', exact: true })).toBeDisabled();
  await expect(dialog(page).getByLabel('I understand what this means.')).toBeHidden();

  await onLeader('insert into orders values(1)');
  const hold = `${server}/simulator-catch-up.hold`;
  await onHost(hostOf('computenode1'), `touch ${hold}`);
  const second = await processOf('computenode2');
  await select(page, clusterId, ['computenode1', 'computenode2']);
  await begin(page, 'Rolling restart');
  const log = await openLog(page);
  await expect(log.getByText('waiting until Raft group 2').first()).toBeVisible({ timeout: 300_000 });
  expect(await processOf('computenode2')).toEqual(second);
  await onHost(hostOf('computenode1'), `rm ${hold}`);
  await runEnds(page);
  expect(await onNode('computenode2', 'size(kept)')).toBe(1);
  expect(await onNode('computenode1', 'size(orders)')).toBe(1);

  await test.step('a persisted table that returns without its rows is named', async () => {
    await onHost(hostOf('computenode2'), `rm -r ${server}/streams/computenode2/kept`);
    await select(page, clusterId, ['computenode2']);
    await begin(page, 'Restart');
    await runEnds(page, 'finished with a warning');
    await expect(page.getByRole('main')).toContainText('kept (returned with 1 row fewer)');
  });
});

// Last, because its node stays in the script.
test('the run says which script it waits for, and an administrator can skip the wait', async ({
  page,
  arranged,
}) => {
  await signIn(page);
  await writeStartup('datanode3', 'sleep(3600000)');
  await select(page, arranged.clusterId ?? '', ['datanode3']);
  const { clusterName } = await runView(page, await begin(page, 'Restart'));
  const waiting = page.getByRole('status').filter({ hasText: 'Deck is waiting for datanode3' });
  await expect(waiting).toContainText('startup.dos', { timeout: 120_000 });
  await waiting.getByRole('button', { name: 'Skip this wait…' }).click();
  await expect(dialog(page)).toContainText('may still lack its stream tables');
  const skip = dialog(page).getByRole('button', { name: 'Skip and continue' });
  await expect(skip).toBeDisabled();
  await dialog(page).getByRole('textbox').fill(clusterName);
  await skip.click();
  await runEnds(page, 'finished with a warning');
  await expect(page.getByRole('status').filter({ hasText: 'may still lack' })).toContainText(
    'chose to continue',
  );
});
