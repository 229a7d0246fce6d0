import { execFileSync } from 'node:child_process';
import { expect, type Locator, type Page } from '@playwright/test';
import { sandbox } from './hosts.ts';
import { acceptHazards } from './review';

/** Builds a package in the sandbox, and returns its path. */
export function buildZip(version: string, ...more: string[]): string {
  const out = execFileSync('bash', [sandbox('SH'), 'package', version, ...more], { encoding: 'utf8' });
  return out.trim().split('\n').at(-1) ?? '';
}

/** A host's lane in the run on the open page. */
export const laneOf = (page: Page, name: string): Locator =>
  page.locator('[data-lanes]').getByRole('region', { name });

export async function reviewUpgrade(
  page: Page,
  clusterId: string,
  to: string,
  from: string,
  method = 'All at once',
): Promise<void> {
  await page.goto(`/clusters/${clusterId}/upgrade`);
  await page.getByLabel('New package').selectOption({ label: `${to} (${from})` });
  if (method.startsWith('upgrade.sh')) await page.getByText('Use DolphinDB’s upgrade.sh').click();
  await page.getByRole('radio', { name: method }).check();
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByRole('button', { name: `Upgrade to ${to}` })).toBeDisabled();
}

/** Accepts any hazards, types the cluster's name and starts the upgrade. */
export async function beginUpgrade(page: Page, to: string): Promise<void> {
  await page.getByLabel('Type “market-data” to confirm').fill('market-data');
  await acceptHazards(page);
  await page.getByRole('button', { name: `Upgrade to ${to}` }).click();
  await page.waitForURL('**/runs/*');
}
