import { defineConfig } from '@playwright/test';
import journeys from '../../playwright.config.ts';

/** Tests the release on sandbox hosts, on demand. See README.md for the command. */
export default defineConfig({
  ...journeys,
  testDir: '.',
  testMatch: '*.walk.ts',
  globalSetup: '../support/global-setup.ts',
  outputDir: '../../test-results/release',
  reporter: 'list',
  use: { ...journeys.use, ignoreHTTPSErrors: true },
});
