import { existsSync } from 'node:fs';
import { setup as startDatabaseServer } from '../../lib/testing/test-database.ts';

/** Fails with one message, instead of a hundred test failures, if the browser tests cannot run here. */
export default function setup(): Promise<() => Promise<void>> {
  if (!process.env.SANDBOX_HOSTS) {
    throw new Error('No hosts: run `bash e2e/sandbox/sandbox.sh with 3 -- npx playwright test`.');
  }
  if (!existsSync('.next/BUILD_ID')) throw new Error('No production build: run `npm run build`.');
  // The machine's proxy must not see traffic to the hosts.
  for (const name of ['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY']) delete process.env[name];
  return startDatabaseServer();
}
