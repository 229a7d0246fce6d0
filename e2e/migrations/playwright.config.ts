import { defineConfig } from '@playwright/test';
import journeys from '../../playwright.config.ts';

/** Every migration on five hosts, on demand: `SANDBOX_VERSION=3.00.2 npm run sandbox -- with 5 -- npx playwright test -c e2e/migrations`. */
export default defineConfig({
  ...journeys,
  testDir: '.',
  testMatch: '*.walk.ts',
  globalSetup: '../support/global-setup.ts',
  outputDir: '../../test-results/migrations',
  reporter: 'list',
  timeout: 45 * 60_000,
});
