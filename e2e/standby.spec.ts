// @needs hosts=1 postgresql
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { loadIntoPostgresql } from '../lib/platform/db/postgresql/load.ts';
import { newDataDir } from '../lib/testing/empty-database.ts';
import { POSTGRESQL_PASSWORD, startPostgresql } from '../lib/testing/postgresql.ts';
import { startInstance } from './standby/decks.ts';
import { administrator, arrange, readyDraft } from './support/arrange.ts';
import { cleanHosts, sandbox } from './support/hosts.ts';
import { addingPackage } from './support/packages.ts';
import { beginDeployment, fillSignIn, runEnds } from './support/pages.ts';
import { root } from './support/server.ts';

test('on PostgreSQL, a standby takes over with the session and the uploaded package, and deploys a cluster', async ({
  page,
}) => {
  await cleanHosts();
  const dataDir = newDataDir();
  const { clusterId } = await arrange(dataDir, readyDraft);
  const postgresql = await startPostgresql();
  const databaseUrl = await postgresql.newDatabase();
  await loadIntoPostgresql(databaseUrl, `${dataDir}/deck.db`, { root });
  const beats = new Set<string | undefined>();
  const monitor = createServer((request, response) => response.end(void beats.add(request.url))).listen(
    0,
    '127.0.0.1',
  );
  await once(monitor, 'listening');
  const start = (name: string) => {
    const env = { DECK_HEARTBEAT_URL: `http://127.0.0.1:${(monitor.address() as AddressInfo).port}/${name}` };
    return startInstance({ name, databaseUrl, keyFile: `${dataDir}/key`, env });
  };
  const a = await start('deck-a');
  await a.becomes('active');
  const b = await start('deck-b');

  try {
    await page.goto(`${a.url}/sign-in`);
    await fillSignIn(page, administrator);
    await page.waitForURL('**/clusters');
    await addingPackage(page, a.url);
    const zip = path.join(sandbox('PACKAGES'), `DolphinDB_Linux64_V${sandbox('VERSION')}.zip`);
    const uploaded = page.waitForResponse('**/api/uploadPackage*');
    await page.getByLabel('Upload a zip').setInputFiles(zip);
    expect((await uploaded).status()).toBe(200);

    await b.becomes('standby');
    expect((await page.goto(`${b.url}/clusters`))?.status()).toBe(503);
    await expect(page.getByText('The active server is deck-a.')).toBeVisible();
    await expect(page.getByRole('link')).toHaveAttribute('href', a.url);
    const statusOf = async (url: string) => (await fetch(url)).status;
    const routes = [`${a.url}/readyz`, `${b.url}/readyz`, `${b.url}/healthz`];
    expect(await Promise.all(routes.map(statusOf))).toEqual([200, 503, 200]);
    await expect.poll(() => [...beats]).toEqual(['/deck-a']);

    await a.stop();
    await expect(page.getByRole('heading', { name: 'Clusters' })).toBeVisible();
    await page.goto(`${b.url}/clusters/new/${clusterId}/start`);
    await beginDeployment(page);
    await runEnds(page);
    await page.goto(`${b.url}/audit`);
    await expect(page.getByText('deck-b became the active Deck')).toBeVisible();
    expect([...beats]).toEqual(['/deck-a', '/deck-b']);

    await page.goto('about:blank');
    await postgresql.stop();
    await b.becomes('no-database');
    // /readyz asks the database itself. Pages know once a renewal of the lease has failed.
    await expect.poll(() => statusOf(`${b.url}/sign-in`)).toBe(503);
    await page.goto(`${b.url}/audit`);
    await expect(page.getByText('Deck cannot reach its own database.')).toBeVisible();
    await postgresql.start();
    await expect(page.getByText('deck-b became the active Deck')).toBeVisible();
    for (const password of [POSTGRESQL_PASSWORD, encodeURIComponent(POSTGRESQL_PASSWORD)])
      expect(a.log() + b.log()).not.toContain(password);
  } finally {
    for (const deck of [a, b]) {
      await test.info().attach(`${deck.name}.log`, { body: deck.log() });
      deck.remove();
    }
    monitor.close();
    await postgresql.remove();
  }
});
