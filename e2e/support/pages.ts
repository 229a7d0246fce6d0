import { expect, type Locator, type Page } from '@playwright/test';
import { administrator } from './arrange.ts';

/** Signs the browser in by posting the form as it would be without scripts. Leaves the page blank. */
export async function signIn(page: Page, { username, password } = administrator): Promise<void> {
  // An open page would poll while it has no session.
  if (page.url() !== 'about:blank') await page.goto('about:blank');
  await page.context().clearCookies({ name: /session_token/ });
  const form = await (await page.request.get('/sign-in', { maxRetries: 3 })).text();
  const hidden = [...form.matchAll(/name="(\$ACTION[^"]*)"(?: value="([^"]*)")?/g)].map(
    ([, name, value = '']) => [name, value.replaceAll('&quot;', '"')],
  );
  const multipart = { ...Object.fromEntries(hidden), username, password };
  const answer = await page.request.post('/sign-in', { multipart, maxRedirects: 0, maxRetries: 3 });
  expect(answer.headers().location, `${username} signs in`).toBe('/clusters');
}

/** Signs in through the form and waits for the first page. */
export async function signInByForm(
  page: Page,
  account: { username: string; password: string } = administrator,
): Promise<void> {
  await page.goto('/sign-in');
  await fillSignIn(page, account);
  await page.waitForURL('**/clusters');
}

/** Fills in and submits the sign-in form, in either language. */
export async function fillSignIn(page: Page, account: { username: string; password: string }): Promise<void> {
  await page.getByLabel(/^(User name|用户名)$/).fill(account.username);
  await page.getByLabel(/^(Password|密码)$/).fill(account.password);
  await page.getByRole('button', { name: /^(Sign in|登录)$/ }).click();
}

/** The options of a deployment that bring back a node that a test has killed. */
export const RESTARTS = ['Start at boot', 'Restart nodes automatically'];

/** Starts the deployment up to a wizard step from the step's own page; returns the run's id once its page is open. */
export async function startRun(
  page: Page,
  clusterId: string,
  until: 'download' | 'licence' | 'configuration' | 'start' = 'start',
  without: string[] = [],
): Promise<string> {
  const words = {
    download: /^(Distribute and unpack now|立即分发并解压)$/,
    licence: /^(Install the licence now|立即安装授权许可)$/,
    configuration: /^(Write the files now|立即写入配置文件)$/,
  };
  await page.goto(`/clusters/new/${clusterId}/${until}`);
  if (until === 'start') await beginDeployment(page, without);
  else await beginShown(page, words[until]);
  return page.url().split('/').at(-1) as string;
}

/** Says that the new password on show is saved. */
const confirmSaved = (within: Locator): Promise<void> =>
  within.getByRole('checkbox', { name: /I have saved it|我已妥善保存/ }).check();

/** Starts a review's operation and waits for the run's page. Returns the password shown, if any. */
async function confirm(review: Locator, name: RegExp | string): Promise<string> {
  await expect(review.getByRole('button', { name })).toBeEnabled();
  const [field] = await review.getByLabel(/New password for|的新密码/).all();
  const password = (await field?.inputValue()) ?? '';
  if (field) await confirmSaved(review);
  await review.getByRole('button', { name }).click();
  await review.page().waitForURL('**/runs/*');
  return password;
}

/** The title and status of the run on the open page. */
export const runHeading = (page: Page): Locator => page.locator('[data-run-heading]');

/** Unfolds the button that runs a wizard step on its own. */
export async function showOwnRun(page: Page): Promise<void> {
  const title = page.locator('summary', { hasText: /Run this step separately|单独执行此步骤/ });
  if ((await title.locator('..').getAttribute('open')) === null) await title.click();
}

/** Runs the open wizard step on its own, and confirms the review. Returns the password shown, if any. */
export async function beginShown(page: Page, name: RegExp | string): Promise<string> {
  await showOwnRun(page);
  await page.getByRole('button', { name }).click();
  return confirm(page.getByRole('dialog'), name);
}

/** Deploys a draft from step 4. Returns the password shown, if any. `without` names options to clear. */
export async function beginDeployment(page: Page, without: string[] = []): Promise<string> {
  for (const name of without) await page.getByRole('checkbox', { name }).uncheck();
  return confirm(page.getByRole('main'), /^(Deploy and start|部署并启动)$/);
}

/** Waits for the run on the open page to finish. Fails if its status is not the expected one. */
export async function runEnds(page: Page, status = 'succeeded'): Promise<void> {
  // The Upgrade page shows the previous run until the new one has opened.
  await expect(page).toHaveURL(/\/runs\/./);
  const heading = runHeading(page);
  await expect(heading).toContainText(
    /succeeded|finished|failed|cancelled|paused|interrupted|成功|失败|已取消|已中断/,
    {
      timeout: 10 * 60_000,
    },
  );
  const errors = await page.getByRole('alert').allTextContents();
  await expect(heading, errors.join('\n')).toContainText(status);
}

/** Opens the log of the run on the open page, and returns it. */
export async function openLog(page: Page): Promise<Locator> {
  const log = page.getByRole('log', { name: 'Run log' });
  await expect(async () => {
    if (!(await log.isVisible())) await page.locator('summary', { hasText: /^Log$/ }).click();
    await expect(log).toBeVisible({ timeout: 1000 });
  }).toPass();
  return log;
}

/** Fetches the run with the page's session. */
export async function runView(page: Page, runId: string) {
  const answer = await page.request.get(`/api/getRun?runId=${runId}`);
  expect(answer.status()).toBe(200);
  return answer.json();
}
