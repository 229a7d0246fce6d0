import { randomUUID } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { onUnhandledError } from './scripts/check/results.mjs';

const alias = {
  '@': fileURLToPath(new URL('.', import.meta.url)),
  'server-only': fileURLToPath(new URL('./scripts/empty.mjs', import.meta.url)),
};
const shared = {
  resolve: {
    alias: [
      { find: /^@\//, replacement: `${alias['@']}` },
      { find: 'server-only', replacement: alias['server-only'] },
    ],
  },
};
/** These timeouts only catch hangs. They must never fail a test, however busy the machine is. */
const bounds = { testTimeout: 15 * 60_000, hookTimeout: 15 * 60_000, expect: { poll: { timeout: 120_000 } } };
const setupFiles = ['scripts/between-files.ts', 'scripts/loopback-only.ts'];
const globalSetup = ['lib/testing/test-database.ts'];
const exclude = ['**/node_modules/**', '**/.next/**', 'data/**', 'dist/**', 'release/**'];
/** The batches of one `npm test` share their transformed sources. */
const fsModuleCachePath = process.env.TEST_MODULE_CACHE;
/** For `npm run guards`. Each batch writes a report of its own. */
const coverageFolder = process.env.TEST_COVERAGE;
// No test may find the developer's own `deck login`.
process.env.XDG_CONFIG_HOME = '/dev/null';

export default defineConfig({
  test: {
    onUnhandledError,
    coverage: {
      enabled: Boolean(coverageFolder),
      reportsDirectory: `${coverageFolder ?? 'test-results'}/${randomUUID()}`,
      reporter: 'json',
      reportOnFailure: true,
      exclude: ['{app,components,e2e,scripts}/**', 'lib/{testing,platform/db/generated}/**'],
    },
    experimental: { fsModuleCache: Boolean(fsModuleCachePath), fsModuleCachePath },
    projects: [
      {
        ...shared,
        test: {
          name: 'unit',
          setupFiles,
          globalSetup,
          ...bounds,
          // A process per file would double the time that the tests take.
          pool: 'threads',
          include: ['lib/**/*.test.ts', 'e2e/**/*.test.{ts,tsx}', '{scripts,server}/**/*.test.ts'],
          exclude: [...exclude, '**/*.int.test.ts'],
        },
      },
      {
        ...shared,
        test: {
          name: 'integration',
          setupFiles,
          globalSetup,
          include: ['**/*.int.test.ts'],
          exclude,
          ...bounds,
          // These polls ask hosts and nodes.
          expect: { poll: { ...bounds.expect.poll, interval: 200 } },
          fileParallelism: false,
        },
      },
      {
        ...shared,
        test: {
          name: 'cancelled-runs',
          ...bounds,
          testTimeout: 120 * 60_000,
          include: ['e2e/cancelled-runs/*.walk.ts'],
          fileParallelism: false,
        },
      },
    ],
  },
});
