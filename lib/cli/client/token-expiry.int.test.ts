// @needs hosts=0
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { withClient } from '@/lib/testing/client-context';
import { freshDatabase } from '@/lib/testing/runs/database';
import { runClient } from './main';

beforeAll(() => freshDatabase());
const contextFor = withClient();
afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

const inDays = (days: number): Date => new Date(Date.now() + days * 86_400_000);

test.each([
  [-80, 10, 1],
  [-60, 30, 0],
  [0, 1, 0],
])('a token that is valid from day %i to day %i gets %i notes, outside the JSON', async (from, to, notes) => {
  await db().apiToken.updateMany({ data: { createdAt: inDays(from), expiresAt: inDays(to) } });
  for (const [name, value] of Object.entries(contextFor().env)) vi.stubEnv(name, value);
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect(await runClient(['status'], { json: true }, 'en')).toBe(0);
  expect(JSON.parse(stdout.mock.calls.join(''))).toEqual({ clusters: [] });
  expect(stderr.mock.calls.filter(([line]) => /token expires.*DECK_TOKEN/.test(String(line)))).toHaveLength(
    notes,
  );
});
