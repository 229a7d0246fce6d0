// Deck's main job, from the wizard to a rollback.
import type { Page } from '@playwright/test';
import { hosts, sandbox } from '../support/hosts.ts';
import { beginShown, runEnds, runView, showOwnRun } from '../support/pages.ts';
import { programs, versions } from '../support/programs.ts';
import { expect, test } from '../support/test.ts';
import { countedByClient, dir, provenByClient, provenOnHosts, signsIn, stateOf } from './evidence.ts';
import {
  editConfigs,
  expectEditsInEffect,
  rebootHosts,
  reviveNode,
  rollBack,
  upgrade,
} from './running-cluster.ts';
import {
  acceptKeys,
  addHosts,
  configurationStep,
  countClicks,
  databaseStep,
  downloadStep,
  firstQuery,
  firstVisit,
  licenceStep,
  newDraft,
  nextStep,
  queryStep,
  seePlan,
  uploadPackage,
  watchRun,
} from './wizard.ts';

interface Versions {
  /** The package to upgrade to. */
  newer: string;
  /** What the nodes of a package report. */
  reported?: (version: string) => string;
}

export async function journey(
  page: Page,
  { newer, reported = (version) => version }: Versions,
): Promise<void> {
  // Reloading with unsaved edits asks for confirmation.
  page.on('dialog', (dialog) => dialog.accept());
  const clicks = await countClicks(page);
  await test.step('the first visit creates the first administrator', () => firstVisit(page));
  await test.step('three hosts are added as an address range', () => addHosts(page));
  await test.step('the host keys are compared and accepted, and the pre-checks run', () => acceptKeys(page));
  const id = await test.step('a new draft is created', () => newDraft(page, 'market-data'));
  await test.step('step 1: the package is uploaded', () => uploadPackage(page, clicks));
  await clicks.aside('what is typed there and not saved', () => downloadStep(page));
  await nextStep(page);
  await test.step('step 2: the licence is set up', () => licenceStep(page, clicks));
  const previewed = await clicks.aside('steps 3 and 4 need nothing more', async () => {
    const licence = page.url();
    await nextStep(page);
    const files = await configurationStep(page);
    await nextStep(page);
    await seePlan(page);
    await page.goto(licence);
    return files;
  });
  const password = await test.step('the run is watched live', () => watchRun(page, clicks));
  const progress = page.url();
  await test.step('the generated password replaces the default one and is not shown again', async () => {
    await expect(signsIn('123456')).rejects.toThrow();
    await signsIn(password);
    const runId = page.url().split('/').at(-1);
    for (const location of [
      ...['getRun', 'downloadRunLog', 'downloadRunScript'].map((name) => `/api/${name}?runId=${runId}`),
      '/audit',
      progress,
      `/clusters/new/${id}/start`,
    ])
      expect(await (await page.request.get(location)).text(), location).not.toContain(password);
  });
  await test.step('the processes, ports and files on the hosts match the preview', () =>
    provenOnHosts(previewed));
  await test.step('the official client sees twelve nodes and one leader', () => provenByClient(password));
  await test.step('the first query returns a result within twelve clicks', async () => {
    await firstQuery(page);
    expect(clicks.way.clicks).toBeLessThanOrEqual(12);
  });
  await page.goto(progress);
  await page.getByRole('link', { name: 'Next: Create a database' }).click();
  await test.step('step 5: the database is created', () => databaseStep(page));
  await nextStep(page);
  await test.step('step 6: the queries are run', () => queryStep(page));
  await test.step('the official client counts the rows on a compute node', () => countedByClient(password));

  await test.step('reopening the wizard shows every step as done', async () => {
    await page.goto('/clusters');
    await expect(page.getByRole('row', { name: /market-data/ })).toContainText('running');
    await page.goto(`/clusters/new/${id}/download`);
    const steps = page.getByRole('navigation', { name: 'Deployment steps' });
    await expect(steps.getByText('done', { exact: true })).toHaveCount(6);
    await expect(steps.getByText('not done')).toHaveCount(0);
  });

  await test.step('deploying again starts no process and writes no file', async () => {
    const before = await Promise.all(hosts.map(stateOf));
    await page.goto(`/clusters/new/${id}/start`);
    expect(await beginShown(page, 'Deploy and start'), 'no other password').toBe('');
    await runEnds(page);
    const run = await runView(page, page.url().split('/').at(-1) as string);
    const steps = run.stages.flatMap(
      (s: { key: string; steps: { status: string; title: { en: string } }[] }) =>
        s.steps.map((step) => ({ stage: s.key, title: step.title.en, status: step.status })),
    );
    const checking = ['check', 'leader', 'agents-online', 'nodes-ready', 'verify', 'compare'];
    const acting = steps.filter((s: { stage: string }) => !checking.includes(s.stage));
    expect(acting.length).toBeGreaterThan(10);
    expect(acting.filter((s: { status: string }) => s.status !== 'skipped')).toEqual([]);
    expect(await Promise.all(hosts.map(stateOf))).toEqual(before);
  });

  // Hosts of the other level have no systemd.
  if (sandbox('LEVEL') === '1')
    await test.step('after all hosts reboot, the rows are served again, untouched', () =>
      rebootHosts(password));
  await test.step('a killed node is shown as down, and comes back by itself', () => reviveNode(page, id));
  await test.step('both config forms are edited', () => editConfigs(page, id, password));
  const deployed = await programs();
  await test.step('the cluster is upgraded', async () => {
    await upgrade(page, id, newer);
    expect(await versions()).toEqual([reported(newer)]);
    await countedByClient(password);
  });
  await test.step('the rollback restores the old binaries, and keeps the edits', async () => {
    await rollBack(page, id);
    expect(await programs()).toEqual(deployed);
    expect(await versions()).toEqual([reported(sandbox('VERSION'))]);
    await provenByClient(password);
    await expectEditsInEffect(password);
  });
  await test.step('every row is read in the console and by the official client', async () => {
    await page.goto(`/clusters/new/${id}/query`);
    await queryStep(page);
    await countedByClient(password);
  });

  await test.step('a second draft on the same hosts avoids the first cluster’s directory and ports, and explains conflicts', async () => {
    await page.goto('/clusters/new');
    const id = await newDraft(page, 'second');
    const directory = page.getByLabel('Installation directory on every host');
    await expect(directory).toHaveValue(`${dir}-2`);
    await directory.fill(dir);
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText(`The cluster market-data already uses ${dir}`)).toBeVisible();
    await showOwnRun(page);
    await expect(page.getByRole('button', { name: 'Distribute and unpack now' })).toBeDisabled();
    await page.goto(`/clusters/new/${id}/configuration`);
    await page.getByText('Edit nodes and ports').click();
    const port = page.getByLabel('Port · controller1');
    await expect(port).toHaveValue('8810');
    await expect(
      page.getByText(/^market-data uses ports 8800, 8801, 8802, 8803 on these hosts/),
    ).toBeVisible();
    // The editor's scripts load on demand, and input before that is lost.
    await expect.poll(() => port.evaluate((each) => Object.keys(each).join())).toContain('__reactProps');
    await port.fill('8800');
    await expect(page.getByText(`The cluster market-data already uses ${hosts[0]}:8800`)).toBeVisible();
    await page.getByRole('button', { name: 'Fix it' }).click();
    await expect(port).toHaveValue('8810');
  });
}
