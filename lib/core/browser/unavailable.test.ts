import { afterEach, expect, test, vi } from 'vitest';
import { databaseUnreachable } from '@/lib/core/errors/errors';
import { fetchJson } from '@/lib/core/http/fetch-json';
import { noteAvailability, unavailableReason } from './unavailable';

afterEach(() => vi.unstubAllGlobals());

async function answer(response: Response): Promise<void> {
  vi.stubGlobal('fetch', async () => response);
  await fetchJson('/api/liveNow').catch(noteAvailability);
}

test('the browser learns that the database is down, and does not blame it for a proxy’s error', async () => {
  await answer(Response.json({ error: databaseUnreachable }, { status: 503 }));
  expect(unavailableReason()).toEqual(databaseUnreachable);
  await answer(new Response('<h1>Service Unavailable</h1>', { status: 503 }));
  expect(unavailableReason()).toBeUndefined();
});
