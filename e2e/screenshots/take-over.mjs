import { base, either, visit } from './studio.mjs';

/** Removes the cluster from Deck and captures how it is discovered again. */
export async function takeOver({ page, button, both }, clusterId) {
  await visit(page, `${base}/clusters/${clusterId}`);
  await page.getByText('Actions', { exact: true }).click();
  await page.getByRole('menuitem', { name: 'Remove from Deck…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill('market-data');
  await dialog.getByRole('button', { name: 'Remove', exact: true }).click();
  await page.waitForURL('**/clusters');
  await both('take-over', `${base}/clusters/take-over`, async () => {
    await button(either('Scan for clusters', '查找集群')).click();
    await page.getByLabel(either('Password', '密码')).scrollIntoViewIfNeeded();
  });
}
