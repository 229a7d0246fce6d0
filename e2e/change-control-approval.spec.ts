// @needs hosts=1 slapd rsyslog

import { execFileSync } from 'node:child_process';
import { rsyslog } from '../lib/testing/rsyslog.ts';
import { startDirectory } from '../lib/testing/sign-in/slapd.ts';
import { runningCluster } from './support/arrange.ts';
import { bundled } from './support/bundle.ts';
import { findingsInBothThemes } from './support/findings.ts';
import { button, fillFreeze, freezeUntil, idIn, MINUTE, open, save } from './support/freeze.ts';
import { sandbox } from './support/hosts.ts';
import { addingPackage } from './support/packages.ts';
import { runEnds, runView, signIn, signInByForm } from './support/pages.ts';
import { versions } from './support/programs.ts';
import { showSteps } from './support/review';
import { root } from './support/server.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: runningCluster, timezoneId: 'Asia/Shanghai' });

const newer = '2.00.12.1';
const dana = { username: 'dana', password: 'password-of-dana' };
const omar = { username: 'omar', password: 'password-of-omar' };

test('a directory user requests an upgrade during a freeze, a second user approves it for later, and it starts after the window', async ({
  page,
  arranged,
  browser,
  deck,
  watch,
}) => {
  const clusterId = arranged.clusterId ?? '';
  const zip = execFileSync('bash', [sandbox('SH'), 'package', newer], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .at(-1);
  const directory = await startDirectory();
  const syslog = await rsyslog();
  const signedIn = async (account: typeof dana) => {
    const own = await (
      await browser.newContext({ baseURL: deck.url, timezoneId: 'Europe/London' })
    ).newPage();
    watch(own);
    await signInByForm(own, account);
    return own;
  };
  try {
    await test.step('an administrator connects the directory and syslog, and turns on approval', async () => {
      const members = [
        await directory.addUser('dana', dana.password),
        await directory.addUser('omar', omar.password),
      ];
      const group = await directory.addGroup('dba', members);
      await signIn(page);
      await open(page, '/settings/audit-forwarding');
      await button(page, 'Set up…').click();
      await page.getByLabel('Host', { exact: true }).fill('127.0.0.1');
      await page.getByLabel('Use TLS').uncheck();
      await page.getByLabel('TCP port').fill(String(syslog.port));
      await save(page);
      await open(page, '/settings/sign-in/ldap');
      await page.getByLabel('Servers', { exact: true }).fill(directory.url);
      await page.getByLabel('CA certificate', { exact: true }).fill(String(directory.ca));
      await page.getByLabel('Bind DN', { exact: true }).fill(directory.bindDn);
      await page.getByLabel('Bind password', { exact: true }).fill(directory.bindPassword);
      await page.getByLabel('User base DN', { exact: true }).fill(directory.userBase);
      const groupField = page.getByLabel('Group', { exact: true });
      if (!(await groupField.isVisible())) await button(page, 'Add group').click();
      await groupField.fill(group);
      await page.getByLabel('Role', { exact: true }).selectOption('operator');
      await page.getByLabel('Let users sign in this way').check();
      await save(page);
      await addingPackage(page);
      await page.getByLabel('Upload a zip').setInputFiles(zip ?? '');
      await expect(page.getByRole('row').filter({ hasText: newer })).toBeVisible();
      await freezeUntil(page, clusterId, Date.now() + 180 * MINUTE, true);
    });

    const requestId = await test.step('dana requests the upgrade', async () => {
      const hers = await signedIn(dana);
      await open(hers, `/clusters/${clusterId}/upgrade`);
      await hers.getByLabel('New package').selectOption({ label: `${newer} (uploaded)` });
      await button(hers, 'Check').click();
      await expect(hers.getByText('A change freeze blocks this run until')).toBeVisible();
      await expect(hers.getByLabel('Reason to override the freeze')).toHaveCount(0);
      await hers.getByLabel('Note or ticket').fill('CHG-1042');
      await hers.getByLabel('Type “market-data” to confirm').fill('market-data');
      for (const box of await hers.getByRole('checkbox').all()) await box.check();
      await button(hers, 'Request approval').click();
      await expect(button(hers, 'Withdraw')).toBeVisible();
      await expect(hers.getByRole('button', { name: /^Approve/ })).toHaveCount(0);
      const id = idIn(hers);
      await hers.context().close();
      return id;
    });

    const end = await test.step('omar approves it for the end of the freeze', async () => {
      const his = await signedIn(omar);
      await his.goto('/runs');
      await his
        .getByRole('region', { name: 'Requests' })
        .getByRole('link', { name: /^Upgrade market-data/ })
        .click();
      await expect(his.getByText('CHG-1042')).toBeVisible();
      await expect(his.getByText('1 request needs your approval.')).toBeVisible();
      await expect(his.getByText('This review shows the cluster as it is now.')).toBeVisible({
        timeout: MINUTE,
      });
      await expect(await showSteps(his)).toContainText('Replace the binaries');
      await expect(button(his, 'Approve and start now')).toBeDisabled();
      expect(await findingsInBothThemes(his)).toEqual([]);
      // The window is shortened only now, so that the steps above cannot outlast it.
      await fillFreeze(page, clusterId, Date.now() + 30 * MINUTE, true);
      await button(page, 'Save').click();
      await expect(page.getByText('This freeze is shortened or removed')).toBeVisible();
      await expect(page.getByRole('columnheader', { name: 'After' })).toBeVisible();
      // The administrator let both directory users in today, so neither can approve this.
      const command = ['approval-off', 'market-data', '--reason', 'No second user', '--data', deck.dataDir];
      const main = await bundled('lib/cli/main.ts');
      execFileSync(process.execPath, ['--conditions=react-server', main, ...command], {
        cwd: root,
        env: { ...process.env, ...deck.database },
      });
      await expect(page.getByText('no longer valid', { exact: true })).toBeVisible({ timeout: MINUTE });
      const soon = Math.ceil((Date.now() + 45_000) / MINUTE) * MINUTE;
      await freezeUntil(page, clusterId, soon, true);
      await open(his, `/runs/requests/${requestId}`);
      await button(his, 'Wait until the freeze ends').click();
      await button(his, 'Approve for later').click();
      await expect(his.getByText('scheduled', { exact: true })).toBeVisible();
      await his.context().close();
      return soon;
    });

    await test.step('the upgrade starts after the freeze window, even though Deck was restarted', async () => {
      await page.goto('about:blank');
      await deck.kill9();
      await deck.restart();
      await page.goto(`/runs/requests/${requestId}`);
      await page.getByRole('link', { name: 'Open the run' }).click({ timeout: 4 * MINUTE });
      await page.waitForURL(/\/runs\/\w+$/);
      await runEnds(page);
      expect(Date.parse((await runView(page, idIn(page))).startedAt)).toBeGreaterThanOrEqual(end);
      expect(await versions()).toEqual([newer]);
    });

    await test.step('the audit log and syslog show who did what', async () => {
      await page.goto('/audit?text=change.');
      for (const [what, who] of [
        ['Request approval for “Upgrade', 'dana'],
        ['Approve “Upgrade', 'omar'],
        ['started as requested', 'dana'],
      ] as const)
        await expect(
          page
            .getByRole('row')
            .filter({ hasText: what })
            .getByRole('cell', { name: new RegExp(`^${who}`) }),
        ).toBeVisible();
      const forwarded = () =>
        new Set(syslog.messages().map(({ entry }) => `${entry.userName.split(' ')[0]} ${entry.action}`));
      await expect
        .poll(() => [...forwarded()].filter((line) => /change\.|run\.succeeded/.test(line)))
        .toEqual([
          'admin change.rules',
          'dana change.request',
          'admin change.request',
          'approval-off change.emergency',
          'schedule change.void',
          'omar change.approve',
          'dana change.started',
          'dana run.succeeded',
        ]);
    });
  } finally {
    await Promise.all([directory.remove(), syslog.close()]);
  }
});
