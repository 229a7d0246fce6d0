import { base, either, hosts, spare, visit } from './studio.mjs';

/** Captures retiring a server, in the editor and in the review. */
export async function topology({ page, button, both }, clusterId) {
  const setup = `${base}/clusters/${clusterId}/config/setup`;
  await visit(page, setup);
  await page.getByText('Other changes').click();
  await page.getByRole('menuitem', { name: 'Retire a server…' }).click();
  await page.getByLabel('Server to replace').selectOption(hosts.at(-1));
  await page.getByRole('checkbox', { name: spare }).check();
  await button('Add to pending changes').click();
  const review = button(either('Review…', '预览变更…'));
  await both('topology-editor', setup, () => review.waitFor());
  await both('topology-review', setup, async () => {
    await review.click();
    await page.getByText(/Estimated downtime|预计停机/).waitFor();
  });
  await page.keyboard.press('Escape');
  await button('Discard').click();
}
