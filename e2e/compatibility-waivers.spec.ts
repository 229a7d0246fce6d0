// @needs hosts=1
import { surprise } from '@/lib/testing/surprises';
import { runningCluster, viewer } from './support/arrange.ts';
import { confirm, dialog, select } from './support/operate.ts';
import { runEnds, signIn } from './support/pages.ts';
import { saveShots } from './support/shots.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: runningCluster });

test('an administrator waives checks in a wait and in a review, and revokes them on the Compatibility page', async ({
  page,
  arranged: { clusterId = '' },
  allowConsole,
}) => {
  const offer = page.getByRole('button', { name: 'Waive this check…' });
  const asking = page.getByRole('dialog', { name: /^Waive the check/ });
  const waive = asking.getByRole('button', { name: 'Waive', exact: true });
  await signIn(page);

  await test.step('a waiver ends a wait that cannot tell', async () => {
    await surprise([{ fn: 'isDataNodeInitialized', op: 'fail', to: 'Syntax Error: unexpected argument' }]);
    await select(page, clusterId, ['datanode1']);
    await page.getByRole('button', { name: 'Rolling restart…', exact: true }).click();
    await confirm(page, 'Rolling restart');
    await page.getByRole('button', { name: 'Skip this wait…' }).click();
    await expect(dialog(page)).toContainText(
      'Skipping covers the check “readiness” for the rest of this run',
    );
    await saveShots(page, 'waive-skip');
    await page.keyboard.press('Escape');
    await saveShots(page, 'waive-wait');
    await offer.click();
    await waive.click();
    await runEnds(page, 'finished with a warning');
    await expect(page.getByRole('main')).toContainText('an administrator has waived the check “readiness”');
    await saveShots(page, 'waive-run');
  });

  await test.step('the confirmation refreshes the review, and neither closes nor starts it', async () => {
    // The review's list of tables needs the same column.
    allowConsole(/422.*\/listTablesOnlyOn/);
    await surprise([{ fn: 'getClusterChunksStatus', op: 'drop', col: 'replicas' }]);
    await select(page, clusterId, ['datanode1']);
    await page.getByRole('button', { name: 'Restart…', exact: true }).click();
    await offer.press('Enter');
    await expect(asking).toContainText('Deck may stop a node that holds the only current replica');
    await saveShots(page, 'waive-confirmation');
    await page.keyboard.press('Escape');
    await expect(offer).toBeFocused();
    for (const box of await dialog(page).getByRole('checkbox').all()) await box.check();
    await offer.press('Enter');
    await waive.press('Enter');
    await expect(asking).toHaveCount(0);
    await expect(dialog(page)).toContainText('An administrator has waived the check “replicas”.');
  });

  const compatibility = `/clusters/${clusterId}/upgrade/compatibility`;
  const waivers = page.getByRole('list', { name: 'Waived checks' }).getByRole('listitem');
  await signIn(page, viewer);
  await page.goto(compatibility);
  await expect(waivers).toContainText([/^replicasin force.*admin/, /^readinessin force.*admin/]);
  await expect(waivers.getByRole('button')).toHaveCount(0);
  await signIn(page);
  await page.goto(compatibility);
  await saveShots(page, 'waive-list');
  for (const check of ['replicas', 'readiness']) {
    const revoke = page.getByRole('button', { name: `Revoke ${check}` });
    await revoke.click();
    await expect(revoke).toHaveCount(0);
  }
  await expect(page.getByText('Waived checks')).toHaveCount(0);
});
