// @needs hosts=1
import { firstQuery, nextStep } from './journey/wizard.ts';
import { hosts, onHost } from './support/hosts.ts';
import { beginDeployment, runEnds, signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

const [host = ''] = hosts;

/** What a virtual machine of 4 GB reports. */
const SMALL = 's/^MemTotal:.*/MemTotal: 3880000 kB/; s/^MemAvailable:.*/MemAvailable: 3250000 kB/';

test.use({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of the fixtures from the pattern
  scenario: async ({}, use) => {
    // A hook would run after Deck has checked the host.
    await onHost(
      host,
      `sed '${SMALL}' /proc/meminfo > /tmp/meminfo && mount --bind /tmp/meminfo /proc/meminfo`,
    );
    // The name keeps this scenario's cached host facts from other tests.
    await use({ credential: { name: 'small host' }, hosts: [host], package: 'upload' });
    await onHost(host, 'umount /proc/meminfo && rm /tmp/meminfo');
  },
});

test('with only a package and one 4 GB host, the defaults reach a first query', async ({ page }) => {
  const next = async () => {
    const footer = page.locator('.way-on');
    await expect(footer.getByRole('link', { name: 'Next step' })).toBeInViewport({ ratio: 1 });
    expect((await footer.boundingBox())?.height, 'the footer has one line').toBeLessThan(60);
    await nextStep(page);
  };
  await page.setViewportSize({ width: 768, height: 800 });
  await signIn(page);
  await page.goto('/clusters/new');
  await page.getByLabel('Cluster name').fill('trial');
  await page.getByRole('checkbox', { name: host }).check();
  await page.getByRole('button', { name: 'Create draft and continue' }).click();
  await page.waitForURL('**/download');
  await next();
  await expect(page.getByRole('row', { name: 'included in the package' })).toContainText('chosen');
  await next();
  await expect(page.getByRole('radio', { name: 'Standalone server' })).toBeChecked();
  await expect(page.getByLabel('maxMemSize', { exact: true })).toHaveValue('2.6');
  await expect(page.getByText('no errors')).toBeVisible();
  await next();
  await beginDeployment(page);
  await runEnds(page);
  await firstQuery(page);
});
