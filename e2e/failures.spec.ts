import path from 'node:path';
import type { Page } from '@playwright/test';
import { wholeCluster } from './faults/cluster.ts';
import { expectFailure, speak } from './faults/messages.ts';
import { pressResume, resume } from './faults/runs.ts';
import { readyDraft } from './support/arrange.ts';
import { fault, hosts, onEveryHost, onHost, sandbox } from './support/hosts.ts';
import { runEnds, signIn, startRun } from './support/pages.ts';
import { openedRow } from './support/rows.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: { ...readyDraft, licence: 'expired', draft: { wizard: true } } });

const last = hosts.at(-1) as string;
const changed = 'sandbox-Root-2';

const fingerprint = () => onHost(last, `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub | cut -d' ' -f2`);

async function uploadLicence(page: Page, clusterId: string, name: string): Promise<void> {
  await page.goto(`/clusters/new/${clusterId}/licence`);
  await page.getByLabel('Upload dolphindb.lic').setInputFiles(path.join(sandbox('LICENCES'), `${name}.lic`));
  await expect(
    page.getByRole('row', { name: `${name}.lic` }).getByText('chosen', { exact: true }),
  ).toBeVisible();
}

test.afterEach(() => onEveryHost(`echo 'root:${sandbox('ROOT_PASSWORD')}' | chpasswd`));

test('deployment errors are reported in both languages, and the deployment continues once each is fixed', async ({
  page,
  arranged,
}) => {
  const clusterId = arranged.clusterId as string;
  await signIn(page);

  await test.step('errors in the review block the deployment from starting', async () => {
    for (const [locale, word] of [
      ['zh', '部署并启动'],
      ['en', 'Deploy and start'],
    ] as const) {
      await page.goto(`/clusters/new/${clusterId}/start`);
      await speak(page, locale);
      await expect(page.getByText('V-LIC-01').first()).toBeVisible();
      await expect(page.getByRole('button', { name: word })).toBeDisabled();
    }
    const { items: runs } = await (await page.request.get('/api/listRuns')).json();
    expect(runs).toEqual([]);
    await uploadLicence(page, clusterId, 'too-small');
    // Deck has shrunk its own layout to this licence, so the user insists on the full one.
    await page.goto(`/clusters/new/${clusterId}/configuration`);
    await expect(page.getByRole('radio', { name: 'Fitted to your hosts and licence' })).toBeChecked();
    await page
      .getByRole('group', { name: 'Common layouts' })
      .getByRole('radio', { name: 'High availability' })
      .check();
    await expect(page.getByText('V-RES-06').first()).toBeVisible();
    await page.getByRole('link', { name: 'Next step' }).click();
    await expect(page.getByText('Fix the errors in this step first.').first()).toBeVisible();
    await page.getByRole('button', { name: 'Save configuration' }).click();
    await expect(page.getByRole('button', { name: 'Saved' })).toBeVisible();
    await page.goto(`/clusters/new/${clusterId}/start`);
    await expect(page.getByText('V-RES-06').first()).toBeVisible();
    await expect(page.getByRole('button', { name: 'Deploy and start' })).toBeDisabled();
    await uploadLicence(page, clusterId, 'enterprise');
  });

  await onEveryHost(`echo 'root:${changed}' | chpasswd`);
  const runId = await startRun(page, clusterId);

  await test.step('a wrong SSH password fails the run and is corrected on Hosts', async () => {
    await expectFailure(page, runId, { code: 'SSH-AUTH', names: ['root', /10\.0\.0\.8[0-2]/] });
    await page.goto('/hosts');
    await page
      .getByRole('row', { name: /sandbox root/ })
      .getByRole('button', { name: 'Replace' })
      .click();
    await page.getByRole('dialog').getByLabel('Password', { exact: true }).fill(changed);
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByText('Credential saved.')).toBeVisible();
  });

  await test.step('the draft and its steps lead back to the failed deployment', async () => {
    const progress = `**/clusters/new/${clusterId}/runs/${runId}`;
    await page.goto(`/clusters/${clusterId}`);
    await page.waitForURL(progress);
    await page
      .getByRole('navigation', { name: 'Deployment steps' })
      .getByRole('link', { name: 'Licence' })
      .click();
    await page.getByRole('link', { name: 'See why' }).click();
    await page.waitForURL(progress);
    await runEnds(page, 'failed');
  });

  await test.step('a changed host key fails the run, and is compared and accepted on the Hosts page', async () => {
    const before = await fingerprint();
    await fault(last, 'rekey');
    await page.goto(`/runs/${runId}`);
    await pressResume(page, runId);
    await expectFailure(page, runId, {
      code: 'SSH-HOST-KEY-CHANGED',
      names: [last, before, await fingerprint()],
    });
    await page.goto('/hosts');
    await page.getByRole('button', { name: 'Check all' }).click();
    await page.getByRole('row', { name: last }).getByRole('button', { name: 'Compare key' }).click();
    await expect(page.getByText('A pinned key has changed')).toBeVisible();
    await page.getByRole('button', { name: 'They match: accept and check' }).click();
    await expect(page.getByText('Host keys pinned, hosts checked.')).toBeVisible();
    await page.goto('/audit?action=host.accept-key');
    await expect(await openedRow(page.getByRole('row').filter({ hasText: last }).first())).toContainText(
      'Replaced',
    );
  });

  await test.step('the deployment is resumed, and finishes', async () => {
    await page.goto(`/runs/${runId}`);
    await resume(page, runId);
    await runEnds(page);
    await wholeCluster();
  });
});
