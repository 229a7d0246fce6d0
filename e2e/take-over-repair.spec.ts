import { findings, scrollsSideways } from './support/findings.ts';
import { hosts } from './support/hosts.ts';
import { runEnds, signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';
import { removeByHand, setUpByHand } from './support/typing.ts';
import { withNamesAsDdb } from './support/with-names.ts';

const made = withNamesAsDdb(hosts);

test.use({ scenario: { hosts: true } });
test.beforeEach(() => removeByHand(hosts, [made]));
test.afterEach(() => removeByHand(hosts, [made]));

test('wrong-user and unresolvable host name errors are fixed on the take-over page, and Stop all shows as stopped', async ({
  page,
}) => {
  await setUpByHand(made);
  await signIn(page);
  await page.goto('/clusters/take-over');
  await page.getByRole('button', { name: 'Scan for clusters' }).click();
  const errors = page.getByText('error', { exact: true });
  const dialog = page.getByRole('dialog');

  await test.step('the two problems are shown as separate errors, each with a button to fix it', async () => {
    await expect(errors).toHaveCount(2);
    expect(await findings(page)).toEqual([]);
    expect(await scrollsSideways(page)).toBe(false);
    await page.getByRole('button', { name: 'Use the cluster’s addresses' }).click();
    await expect(errors).toHaveCount(1);
    await page.getByRole('button', { name: 'Change login…' }).click();
    await expect(dialog).toContainText(hosts.join(', '));
    await dialog.getByRole('button', { name: 'Save and scan again' }).click();
    await expect(dialog).toBeHidden();
    await page.getByRole('button', { name: 'Work as ddb' }).click();
    await expect(errors).toHaveCount(0);
    await expect(page.getByText(/\/opt\/ddb\/current -> \/opt\/ddb\/2\.00\.11\.3/)).toBeVisible();
  });

  await test.step('the cluster is taken over and monitored', async () => {
    await page.getByLabel('Name in Deck').fill('named');
    await page.getByLabel('Password').fill('123456');
    await page.getByRole('button', { name: 'Sign in and review' }).click();
    await expect(page.getByText(/^Signed in\. The cluster runs version/)).toBeVisible();
    for (const question of await page.getByRole('checkbox', { checked: false }).all()) await question.check();
    await page.getByRole('button', { name: 'Take over' }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page);
    await page.goto('/clusters');
    await page.getByRole('link', { name: 'named', exact: true }).click();
    await expect(page.getByText('all 5 nodes running')).toBeVisible();
  });

  await test.step('a finished Stop all is not reported as a failure', async () => {
    const overview = page.url();
    await page.getByText('Actions', { exact: true }).click();
    await page.getByRole('menuitem', { name: 'Stop all…' }).click();
    await dialog.getByLabel('Type “named” to confirm').fill('named');
    await dialog.getByRole('button', { name: 'Stop', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page);
    await page.goto(overview);
    await expect(page.getByText('The cluster is stopped', { exact: true })).toBeVisible();
    await expect(page.getByText(/quorum is lost|without its only controller/)).toHaveCount(0);
    await expect(page.getByRole('button', { name: 'Start all' })).toBeEnabled();
  });
});
