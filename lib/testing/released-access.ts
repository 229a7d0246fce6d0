// The data directory `f2b796d-access`, which e2e/compatibility/README.md describes.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, vi } from 'vitest';
import { unpackRelease } from '@/e2e/compatibility/fixtures';
import type { RoleName } from '@/lib/core/access/roles';
import type { AppError } from '@/lib/core/errors/errors';
import { accessOf } from '@/lib/identity/auth/grants';
import { authenticate } from '@/lib/identity/tokens/authenticate';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import * as preflight from '@/lib/runs/preflight';
import { enforceChangeControl } from './change-control';

/** Just after the fixture was written, on a Sunday. */
const WRITTEN_AT = new Date('2026-12-27T09:45:00Z');

export type Secrets = Record<'ci' | 'report' | 'deploy' | 'leaked' | 'metrics' | 'authenticator', string>;

/** Unpacks the fixture, and returns the secrets that it stores only as hashes or encrypted. */
export function unpackAccess(directory: string): Secrets {
  unpackRelease('f2b796d-access', directory);
  return JSON.parse(readFileSync(path.join(directory, 'secrets.json'), 'utf8'));
}

export function migrateDirectory(directory: string): void {
  execFileSync(process.execPath, ['server/database/migrate.mjs', path.join(directory, 'deck.db')], {
    env: { ...process.env, DECK_DATABASE_URL: '' },
  });
}

/** Runs each test at the fixture's time. Its hosts do not exist, so the preflight check is skipped. */
export function atFixtureTime(): void {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['Date'], now: WRITTEN_AT, shouldAdvanceTime: true });
    vi.spyOn(preflight, 'preflightPlan').mockResolvedValue([]);
  });
  afterEach(async () => {
    await stopDeck();
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
}

/** Forgets the database client, the key and the settings, as the end of the process does. */
export async function stopDeck(): Promise<void> {
  const { deckSingletons } = globalThis as { deckSingletons?: Map<string, unknown> };
  if (deckSingletons?.has('db')) await db().$disconnect();
  deckSingletons?.clear();
}

/** Opens a migrated data directory, without starting the engine or any job. */
export async function openDeck(directory: string, databaseUrl = ''): Promise<void> {
  await stopDeck();
  process.env.DECK_DATA = directory;
  process.env.DECK_DATABASE_URL = databaseUrl;
  registerOperations();
  enforceChangeControl();
}

export async function userNamed(username: string): Promise<Actor & { userId: string }> {
  const { id, role } = await db().user.findUniqueOrThrow({ where: { username } });
  return { userId: id, userName: username, role: role as RoleName, access: await accessOf(id) };
}

export const requestTo = (operation: 'restart' | 'stop') =>
  db().changeRequest.findFirstOrThrow({ where: { operation } });

/** Returns `works`, or why a token does not. */
export const tokenAnswer = (secret: string): Promise<string> =>
  authenticate(secret).then(
    () => 'works',
    (error: AppError) => error.text.en,
  );
