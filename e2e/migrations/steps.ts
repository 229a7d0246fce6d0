import { expect, type Page } from '@playwright/test';
import type { HandMade } from '../support/by-hand.ts';
import { runEnds } from '../support/pages.ts';
import { setUpByHand } from '../support/typing.ts';

/** The clicks that grow a cluster. */

const NAME = 'market-data';

/** Sets up a cluster by hand and takes it over. Returns the URL of its Scaling page. */
export async function takenOver(page: Page, made: HandMade): Promise<string> {
  await setUpByHand(made);
  await page.goto('/clusters/take-over');
  await page.getByRole('button', { name: 'Scan for clusters' }).click();
  await page.getByLabel('Name in Deck').fill(NAME);
  await page.getByLabel('Password').fill('123456');
  await page.getByRole('button', { name: 'Sign in and review' }).click();
  const signedIn = page.locator('section').filter({ hasText: 'Signed in. The cluster runs version' });
  await expect(signedIn).toBeVisible();
  for (const question of await signedIn.getByRole('checkbox').all()) await question.check();
  await page.getByRole('button', { name: 'Take over' }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  return `${await page.getByRole('link', { name: 'Go to Overview' }).getAttribute('href')}/config/setup`;
}

/** Opens the menu of Scaling that holds the migrations. */
export async function otherChanges(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Other changes' }).click();
  await expect(page.getByRole('menuitem', { name: 'Restore replicas…' })).toBeVisible();
}

/** Fills the editor with a migration's button, and opens the review. */
export async function choose(page: Page, button: string, hosts: string[], replaced?: string): Promise<void> {
  await otherChanges(page);
  await page.getByRole('menuitem', { name: button }).click();
  const dialog = page.getByRole('dialog');
  if (replaced) await dialog.getByLabel('Server to replace').selectOption(replaced);
  for (const host of hosts) await dialog.getByRole('checkbox', { name: host }).check();
  await dialog.getByRole('button', { name: 'Add to pending changes' }).click();
  await page.getByRole('button', { name: 'Review…' }).click();
}

/** Accepts every confirmation in the open review, and starts its run. */
export async function accept(page: Page, verb = 'Apply this change'): Promise<void> {
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Dry run');
  const questions = dialog.getByRole('group', { name: 'Hazards' }).getByRole('checkbox');
  for (const box of await questions.or(dialog.getByLabel('I understand')).all()) await box.check();
  for (const word of await dialog.getByLabel(`Type “${NAME}” to confirm`).all()) await word.fill(NAME);
  await dialog.getByRole('button', { name: verb, exact: true }).click();
  await page.waitForURL('**/runs/*');
}

/** Runs one of the operations of Scaling that change no nodes. */
export async function upkeep(page: Page, setup: string, verb: string): Promise<void> {
  await page.goto(setup);
  const isInMenu = verb === 'Restore replicas';
  if (isInMenu) await otherChanges(page);
  await page.getByRole(isInMenu ? 'menuitem' : 'button', { name: `${verb}…` }).click();
  await accept(page, verb);
  await runEnds(page);
}
