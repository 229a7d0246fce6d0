import { expect, test } from 'vitest';
import { databaseUnreachable } from './errors';
import { noteAvailability, unavailableReason } from './unavailable';

test('the browser learns that the database is down, and does not blame it for a proxy’s error', async () => {
  await noteAvailability(Response.json({ error: databaseUnreachable }, { status: 503 }));
  expect(unavailableReason()).toEqual(databaseUnreachable);
  await noteAvailability(new Response('<h1>Service Unavailable</h1>', { status: 503 }));
  expect(unavailableReason()).toBeUndefined();
});
