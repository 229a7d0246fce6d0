import { runningCluster } from './support/arrange.ts';
import { findingsInBothThemes } from './support/findings.ts';
import { button, freezeUntil, idIn, MINUTE, open } from './support/freeze.ts';
import { runEnds, runHeading, signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: runningCluster, timezoneId: 'Asia/Shanghai' });

test('a change freeze blocks restarts, scripts and Resume until an administrator overrides it with a reason', async ({
  page,
  arranged,
}) => {
  const clusterId = arranged.clusterId ?? '';
  const dialog = page.getByRole('dialog');
  const reviewRestart = async () => {
    await open(page, `/clusters/${clusterId}`);
    for (const n of [1, 2, 3]) await page.getByLabel(`Select computenode${n}`).check();
    await button(page, 'Rolling restart…').click();
    await dialog.getByLabel('I understand what this means.').check();
  };
  await signIn(page);
  await reviewRestart();
  await button(page, 'Rolling restart').click();
  await button(page, 'Cancel run').click();
  await dialog.getByRole('button', { name: 'Cancel run' }).click();
  await runEnds(page, 'cancelled');
  const runId = idIn(page);

  await freezeUntil(page, clusterId, Date.now() + 180 * MINUTE, false);
  expect(await findingsInBothThemes(page)).toEqual([]);
  const data = { clusterId, alias: 'datanode1', script: '1 + 1' };
  const script = async () => (await page.request.post('/api/runScript', { data })).json();
  expect(await script()).toMatchObject({ error: { code: 'CHANGE-LOCKED' } });
  await page.getByLabel('Reason to unlock').fill('Checking a table');
  await button(page, 'Unlock for one hour').click();
  await expect(button(page, 'Lock now')).toBeVisible();
  expect(await script()).not.toHaveProperty('error');

  await open(page, `/runs/${runId}`);
  await button(page, 'Resume').click();
  await expect(dialog).toContainText('A change freeze blocks this run until');
  await expect(button(page, 'Start now')).toBeDisabled();
  await dialog.getByLabel('Reason to override the freeze').fill('The restart is half done');
  await button(page, 'Start now').click();
  await expect(runHeading(page)).not.toContainText('cancelled');
  await runEnds(page);

  await reviewRestart();
  await expect(button(page, 'Rolling restart')).toBeDisabled();
  await button(page, 'Wait until the freeze ends').click();
  await button(page, 'Schedule').click();
  await button(page, 'Withdraw').click();
  await expect(page.getByText('withdrawn', { exact: true })).toBeVisible();
  await page.goto('/audit');
  await expect(page.getByRole('row').filter({ hasText: 'Override the freeze' })).toContainText(
    'The restart is half done',
  );
});
