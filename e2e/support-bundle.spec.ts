// @needs hosts=1 unzip
import { execFileSync } from 'node:child_process';
import { runningCluster } from './support/arrange.ts';
import { hosts, onHost, processesOf } from './support/hosts.ts';
import { signIn } from './support/pages.ts';
import { saveShots } from './support/shots.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: runningCluster });

test('a restart of a hanging node offers stack traces, which a bundle shows and downloads', async ({
  page,
  arranged,
}) => {
  const [host] = hosts as [string];
  const dialog = page.getByRole('dialog');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const trace = async () => {
    await button('Take stack trace…').click();
    await expect(dialog).toContainText('pauses datanode1');
    await button('Pause and trace').click();
  };
  const pid = (await processesOf(host)).find(({ command }) => command.includes('-mode datanode'))?.pid;
  await signIn(page);
  await page.goto(`/clusters/${arranged.clusterId}`);
  await onHost(host, `kill -STOP ${pid}`);
  try {
    await page.getByText('Actions', { exact: true }).click();
    await page.getByRole('menuitem', { name: 'Rolling restart of all…' }).click();
    await dialog.getByRole('link', { name: 'Take a stack trace of datanode1' }).click({ timeout: 60_000 });
    await trace();
    await expect(page.getByText('apt-get install elfutils gdb')).toBeVisible();
    await onHost(
      host,
      `printf '#!/bin/sh\\necho "#0  0x01 in wait ()"' > /usr/local/bin/pstack; chmod +x /usr/local/bin/pstack`,
    );
    await trace();
    await expect(page.getByText('Best time for the next trace')).toBeVisible();
  } finally {
    await onHost(host, `kill -CONT ${pid}; rm -f /usr/local/bin/pstack`);
  }

  await page.getByLabel('Time range').selectOption('Custom');
  await button('Collect').click();
  await page.getByRole('button', { name: /datanode1\/stack-/ }).click({ timeout: 60_000 });
  await expect(dialog.getByRole('textbox')).toHaveValue(/in wait/);
  const shown = await dialog.getByRole('textbox').inputValue();
  await saveShots(page, 'support-file');
  await page.keyboard.press('Escape');
  await saveShots(page, 'support-bundle');
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download zip' }).click();
  expect(execFileSync('unzip', ['-p', await (await download).path(), '*/stack-*']).toString()).toBe(shown);
  await button('Discard').click();
  await expect(page.getByRole('link', { name: 'Download zip' })).toBeHidden();
});
