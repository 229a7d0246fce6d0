import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { perform } from '@/lib/api/perform';
import { type AnyRequest, type Caller, pathFields } from '@/lib/api/request';
import { requestNamed } from '@/lib/api/requests';
import { versionOf } from '@/lib/core/changes/versions';
import { accessOf } from '@/lib/identity/auth/grants';
import { db } from '@/lib/platform/db/client';
import type { ClusterFixture } from './access/rules';

/** Put this into every secret of an input. It must appear in no value that Deck shows or audits. */
export const SECRET = 'hush-4711';

type Fields = Record<string, unknown>;

interface Inputs {
  /** Two inputs for the same object. The first changes it, and the second changes it again. */
  first: Fields;
  second: Fields;
  /** The path below /api/v1 that returns its version. In a list, some item must have it. */
  readAt?: string;
}

/** The default export of each file in `saves`: how to make each request that has `replaces`. A case is called once per test. */
export type SaveCases = Record<string, (target: ClusterFixture) => Inputs | Promise<Inputs>>;

export async function loadSaveCases(): Promise<SaveCases> {
  const dir = path.join(import.meta.dirname, 'saves');
  const files = readdirSync(dir).map(async (file) => (await import(path.join(dir, file))).default);
  return Object.assign({}, ...(await Promise.all(files)));
}

async function callerOf(userId: string): Promise<Caller> {
  const access = await accessOf(userId);
  if (!access) throw new Error(`there is no user ${userId}`);
  return { userId, userName: userId, role: 'administrator', access };
}

/** Makes a request as the console does for a signed-in user. Throws its error. */
export async function asUser(
  userId: string,
  name: string,
  fields: Fields,
  http = new Request('http://deck'),
): ReturnType<typeof perform> {
  const request = requestNamed(name) as AnyRequest;
  const actor = await callerOf(userId);
  const inPath = pathFields(request).filter((field) => fields[field] !== undefined);
  return perform(request, {
    user: { id: userId, sessionId: 'test', name: userId, role: actor.role, access: actor.access },
    actor,
    http,
    source: undefined,
    params: Object.fromEntries(inPath.map((field) => [field, String(fields[field])])),
    fields,
    parse: (schema) => schema.parse(fields) as Fields,
  });
}

const errorOf = (attempt: Promise<unknown>): Promise<{ code?: string; detail?: Fields }> =>
  attempt.then(
    () => ({}),
    (error) => error,
  );

/** Returns what a save would replace, which is learnt as a form learns it: from a refusal. */
export async function currentValue(userId: string, name: string, fields: Fields): Promise<unknown> {
  const error = await errorOf(asUser(userId, name, { ...fields, note: undefined, version: 'none' }));
  expect(error).toMatchObject({ code: 'SAVE-OUTDATED' });
  return (error.detail as { current: { value: unknown } }).current.value;
}

/** Makes the first save from two forms that were opened together. Returns the version that is current afterwards. */
export async function expectOutdatedRefused(
  userId: string,
  name: string,
  { first, second }: Inputs,
): Promise<string> {
  const version = versionOf(await currentValue(userId, name, first));
  const { saved } = await asUser(userId, name, { ...first, version });
  expect(versionOf(saved), 'the first input must change something').not.toBe(version);
  expect(await errorOf(asUser(userId, name, { ...second, version }))).toMatchObject({
    code: 'SAVE-OUTDATED',
    detail: { current: { version: versionOf(saved), value: saved } },
  });
  expect(await errorOf(asUser(userId, name, second)), 'the console must send a version').toMatchObject({
    issues: [{ path: ['version'] }],
  });
  expect(await currentValue(userId, name, second)).toEqual(saved);
  expect(JSON.stringify(saved)).not.toContain(SECRET);
  return versionOf(saved);
}

/** Makes the second save with a note, once outdated and once current, and checks the entries of both. */
export async function expectAudited(userId: string, name: string, { first, second }: Inputs): Promise<void> {
  const save = async (fields: Fields) =>
    asUser(userId, name, { ...fields, version: versionOf(await currentValue(userId, name, fields)) });
  await save(first);
  const note = `CHG-${name}`;
  await errorOf(asUser(userId, name, { ...second, version: 'old', note }));
  await save({ ...second, note });
  const all = await db().auditEntry.findMany({ where: { userId }, orderBy: { id: 'asc' } });
  const [refusal, ...changes] = all.filter(({ details }) => (details as Fields | null)?.note === note);
  expect(refusal).toMatchObject({ outcome: 'refused', details: { code: 'SAVE-OUTDATED' } });
  const withValues = changes.filter(({ details }) => 'changes' in (details as Fields));
  expect(withValues.length, 'an entry must have the values before and after').toBeGreaterThan(0);
  for (const { outcome } of changes) expect(outcome).toBe('ok');
  expect(JSON.stringify(all)).not.toContain(SECRET);
}
