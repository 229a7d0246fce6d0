// Test files that mock no module share a process, so Deck loads only once (ADR 023). This resets each file's state
// when it finishes.
import { afterAll, vi } from 'vitest';
import { closeAll } from '@/lib/core/async/shutdown';

const env = { ...process.env };

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  closeAll();
  Reflect.deleteProperty(globalThis, 'deckSingletons');
  for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
  Object.assign(process.env, env);
});
