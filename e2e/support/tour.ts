import type { Page } from '@playwright/test';
import type { Seeded } from './day-of-use/seed.ts';

export interface InstallPaths {
  clusterId: string;
  hostId: string;
  runId: string;
}

/** Every page of a cluster, below its address. */
export const clusterPages = [
  '',
  '/health',
  '/health/reports',
  '/health/support',
  '/query',
  '/streams',
  '/work',
  '/plugins',
  '/data?without=datanode1',
  '/data/replicas',
  '/config/controller',
  '/config/nodes',
  '/config/setup',
  '/config/revisions',
  '/config/revisions/1',
  '/config/revisions/compare?from=1&to=1',
  '/config/drift',
  '/config/findings',
  '/config/compare',
  '/logs?nodes=controller1,agent2',
  '/licence',
  '/services',
  '/backups',
  '/backups/tables',
  '/backups/points',
  '/backups/drills',
  '/backups/offsite',
  '/upgrade',
  '/upgrade/compatibility',
  '/runs',
  '/runs/change-control',
  '/console/controller2',
];

/** Pages that the configuration e2e test already checks with axe, in both themes and at 1280 px. */
export const seenElsewhere = /\/config\/(controller|nodes|revisions|drift)$/;

/** Returns the addresses of the console's pages, chosen so that each has content. */
export function tour({ clusterId, hostId, runId }: InstallPaths): string[] {
  const steps = ['download', 'licence', 'configuration', 'start', `runs/${runId}`, 'database', 'query'];
  return [
    '/clusters',
    '/clusters/new',
    '/clusters/take-over',
    ...steps.map((step) => `/clusters/new/${clusterId}/${step}`),
    ...clusterPages.map((page) => `/clusters/${clusterId}${page}`),
    `/clusters/${clusterId}/accounts`,
    `/clusters/${clusterId}/data/table?database=dfs://deck_sample&name=testTB`,
    '/alerts',
    '/alerts/history',
    '/alerts/silences',
    '/alerts/rules',
    '/alerts/channels',
    '/hosts',
    `/hosts/${hostId}`,
    '/packages',
    '/runs',
    `/runs/${runId}`,
    '/audit',
    ...['account', 'users', 'general', 'monitoring'].map((page) => `/settings/${page}`),
    '/settings/health',
    '/settings/recovery',
    '/settings/tokens',
    '/settings/audit-forwarding',
    ...['sign-in', 'sign-in/ldap', 'sign-in/oidc', 'two-factor'].map((page) => `/settings/${page}`),
    '/settings/offsite',
    '/manual/upgrade',
    '/forbidden?needs=administrator',
    '/no-such-page',
  ];
}

/** Returns the address of every console page. Some need the records of a day of use. */
export function wholeTour(paths: InstallPaths, { drillId, requestId }: Seeded): string[] {
  const { clusterId, runId } = paths;
  const ofCluster = [
    'move',
    `backups/drills/${drillId}`,
    `config/nodes/runs/${runId}`,
    `upgrade/runs/${runId}`,
  ];
  return [
    ...tour(paths),
    ...ofCluster.map((page) => `/clusters/${clusterId}/${page}`),
    `/runs/requests/${requestId}`,
  ];
}

/** Opens a page and waits until it has its heading and nothing on it is still being fetched. */
export async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.locator('main :is(h1, p)').first().waitFor();
  // If there is a leader, this page would redirect to DolphinDB's console.
  if (address.includes('/console/')) {
    const stay = page.getByRole('button', { name: /^(Stay here|留在此页)$/ });
    await stay
      .or(page.getByText(/^(Deck found no leader controller|目前没有已知的 leader)/))
      .first()
      .waitFor();
    if (await stay.isVisible()) await stay.click();
  }
  await page.locator('main span.animate-spin').first().waitFor({ state: 'hidden' });
}

/** Sets language and theme as the switches would. */
export async function prefer(
  page: Page,
  url: string,
  locale: 'en' | 'zh',
  theme: 'light' | 'dark',
): Promise<void> {
  await page.context().addCookies([
    { name: 'deck-locale', value: locale, url },
    { name: 'deck-theme', value: theme, url },
  ]);
}
