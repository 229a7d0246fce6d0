import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { finishLogins, setRejectionStore, takeLoginSlot } from './login-guard';

const login = (scope) => ({ kind: 'ssh' as const, scope, user: 'root', secret: 'old' });
const forget = () => globalThis.deckSingletons?.delete('login-guard');

async function isDone(promise) {
  let done = false;
  void promise.then(() => {
    done = true;
  });
  await vi.advanceTimersByTimeAsync(0);
  return done;
}

beforeEach(() => {
  forget();
  vi.useFakeTimers();
});
afterEach(() => {
  forget();
  vi.useRealTimers();
});

test('a shutdown waits until the rejection of a login in progress is stored', async () => {
  const writes = [];
  const save = () => new Promise<void>((resolve) => writes.push(resolve));
  setRejectionStore({ hash: (text) => text, save, remove: async () => {} }, []);
  const slot = await takeLoginSlot(login('a'));
  const finished = finishLogins();
  expect(await isDone(finished)).toBe(false);
  void slot.reject('denied');
  expect(await isDone(finished)).toBe(false);
  writes[0]();
  expect(await isDone(finished)).toBe(true);
});

test('no login starts once Deck is shutting down', async () => {
  const slot = await takeLoginSlot(login('a'));
  const queued = takeLoginSlot(login('a'));
  const finished = finishLogins();
  slot.end();
  expect(await isDone(finished)).toBe(true);
  expect([await isDone(queued), await isDone(takeLoginSlot(login('b')))]).toEqual([false, false]);
});

test('a host that never responds does not prevent the shutdown', async () => {
  await takeLoginSlot(login('a'));
  const finished = finishLogins();
  await vi.advanceTimersByTimeAsync(5000);
  expect(await isDone(finished)).toBe(true);
});
