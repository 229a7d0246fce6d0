import { expect, onTestFinished, test, vi } from 'vitest';
import { needsSetupToken } from './setup-token';

test('on loopback, set-up needs the token only where a lost database cannot be told from a first start', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('DECK_KEY_FILE', '');
  expect(needsSetupToken()).toBe(false);
  vi.stubEnv('DECK_DATABASE_URL', 'postgresql://127.0.0.1/deck');
  expect(needsSetupToken()).toBe(false);
  vi.stubEnv('DECK_KEY_FILE', '/etc/deck/key');
  expect(needsSetupToken()).toBe(true);
  vi.stubEnv('DECK_DATABASE_URL', '');
  expect(needsSetupToken()).toBe(false);
});
