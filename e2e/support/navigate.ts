import { expect, type Page } from '@playwright/test';

async function choose(page: Page, menu: string, label: string): Promise<void> {
  // A count or a mark may follow the label.
  const link = page
    .getByRole('navigation', { name: menu, exact: true })
    .getByRole('link', { name: new RegExp(`^${label}`) });
  const href = await link.getAttribute('href');
  await link.click();
  await page.waitForURL(({ pathname }) => pathname === href);
}

/**
 * Clicks a section of the main menu or of the open cluster, and then one of its pages.
 * For example: `navigate(page, 'Cluster', 'Data', 'Query')`.
 */
export async function navigate(
  page: Page,
  menu: 'Main' | 'Cluster',
  section: string,
  tab?: string,
): Promise<void> {
  const folded = page.getByRole('button', { name: 'Menu', exact: true, expanded: false });
  // A click before the page is hydrated is lost.
  if (menu === 'Main')
    await expect(async () => {
      if (await folded.isVisible()) await folded.click();
      await expect(folded).toBeHidden({ timeout: 1000 });
    }).toPass();
  await choose(page, menu, section);
  if (tab) await choose(page, section, tab);
}
