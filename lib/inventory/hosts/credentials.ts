import 'server-only';
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { differences } from '@/lib/core/changes/differences';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Credential } from '@/lib/platform/db/generated/client';
import { secretMark } from '@/lib/platform/secrets/cipher';
import { seal } from '@/lib/platform/secrets/seal';
import { keyDigest, usableKey } from '@/lib/protocols/ssh/private-key';
import { hostLoginChanged } from './check-hosts';
import { CredentialInput, type CredentialRow } from './credential-schemas';
import { forgetFoundSudo } from './found-sudo';
import { savedCredential } from './saved';
import { secretsOf } from './target';

/** An administrator's credentials are shared with everyone; an operator's are private to that operator. */
export const ownerOf = ({ role, userId }: Actor): string | null =>
  role === 'administrator' ? null : (userId ?? null);

type NamedCredential = CredentialInput & { name: string };

/** Returns `wanted`, with a number added if a credential other than `ownId` has that name. */
export async function freeName(wanted: string, ownId?: string): Promise<string> {
  const rows = await db().credential.findMany({ select: { id: true, name: true } });
  const names = new Set(rows.filter(({ id }) => id !== ownId).map(({ name }) => name));
  let name = wanted;
  for (let number = 2; names.has(name); number++) name = `${wanted} ${number}`;
  return name;
}

/** Validates a credential, converts its key to a form that ssh2 reads, and fills in the default name. */
export async function parseCredential(raw: CredentialInput, ownId?: string): Promise<NamedCredential> {
  const input = CredentialInput.parse(raw);
  const key = input.kind === 'key' ? await usableKey(input.privateKey ?? '', input.passphrase) : {};
  return { ...input, ...key, name: input.name || (await freeName(input.username.slice(0, 50), ownId)) };
}

/** Returns a credential's database row, with its secrets encrypted. */
function rowOf(id: string, input: NamedCredential, actor: Actor) {
  const put = (field: string, value: string | undefined) =>
    value ? seal(value, `credential:${id}:${field}`) : null;
  const byPassword = input.kind === 'password';
  const sudoPassword = input.sudo === 'password' ? (input.sudoPassword ?? input.password) : undefined;
  return {
    name: input.name,
    username: input.username,
    kind: input.kind,
    sudo: input.sudo,
    workAs: input.workAs ?? null,
    ownerId: ownerOf(actor),
    passwordSealed: put('password', byPassword ? input.password : undefined),
    privateKeySealed: put('privateKey', byPassword ? undefined : input.privateKey),
    passphraseSealed: put('passphrase', byPassword ? undefined : input.passphrase),
    sudoPasswordSealed: put('sudoPassword', sudoPassword),
  };
}

/** Stores an encrypted credential with no allowed addresses yet. Throws CREDENTIAL-KEY for an unreadable key and CREDENTIAL-NAME for a taken name. */
export async function createCredential(raw: CredentialInput, actor: Actor): Promise<string> {
  const input = await parseCredential(raw);
  if (await db().credential.findUnique({ where: { name: input.name } })) {
    throw new AppError('CREDENTIAL-NAME', {
      en: `A credential named ${input.name} already exists.`,
      zh: `名为 ${input.name} 的凭据已存在。`,
    });
  }
  const id = randomUUID();
  await db().$transaction(async (tx) => {
    await tx.credential.create({ data: { id, ...rowOf(id, input, actor) } });
    const { username, kind, sudo, workAs } = input;
    const details = { username, kind, sudo, ...(workAs && { workAs }) };
    await writeAudit(tx, actor, {
      action: 'credential.create',
      ...about('credential', id, input.name),
      details,
    });
  });
  return id;
}

/** A converted key holds random bytes, so its text cannot be compared. */
async function comparable(row: Parameters<typeof secretsOf>[0]): Promise<object> {
  const { privateKey, passphrase, ...others } = secretsOf(row);
  return {
    ...others,
    privateKey: privateKey && (await keyDigest(privateKey, passphrase).catch(() => privateKey)),
  };
}

/** Returns the id of an equal credential. It compares only those that the actor may send anywhere, so it cannot be used to guess another user's password. */
export async function equalCredential(raw: CredentialInput, actor: Actor): Promise<string | undefined> {
  const wanted = { id: '', ...rowOf('', await parseCredential(raw), actor) };
  const { name, username, kind, sudo, workAs, ownerId } = wanted;
  const rows = await db().credential.findMany({
    where: { username, kind, sudo, workAs, ownerId, ...(raw.name && { name }) },
    orderBy: { createdAt: 'asc' },
  });
  const secrets = await comparable(wanted);
  for (const row of rows) if (isDeepStrictEqual(await comparable(row), secrets)) return row.id;
  return undefined;
}

/** Replaces a credential's login and secrets untested, for all hosts that use it. See `replaceCredential`. */
export async function updateCredential(id: string, raw: CredentialInput, actor: Actor): Promise<void> {
  const input = await parseCredential(raw, id);
  const data = rowOf(id, input, actor);
  const before = await db().credential.findUniqueOrThrow({ where: { id } });
  // Secrets that cannot be decrypted must stay replaceable.
  const secrets = differences(await comparable(before).catch(() => null), await comparable({ id, ...data }));
  await db().$transaction(async (tx) => {
    const after = await tx.credential.update({ where: { id }, data });
    await forgetFoundSudo(tx, id);
    await writeAudit(tx, actor, {
      action: 'credential.update',
      ...about('credential', id, input.name),
      ...(secrets.length > 0 && { details: { changed: secrets.flatMap(({ field }) => field) } }),
      change: { before: savedCredential(before), after: savedCredential(after) },
    });
  });
  await hostLoginChanged({ credentialId: id });
}

/** Removes a credential; throws CREDENTIAL-IN-USE while hosts need it. */
export async function deleteCredential(id: string, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const found = await tx.credential.findUniqueOrThrow({
      where: { id },
      include: { hosts: { select: { name: true }, orderBy: { createdAt: 'asc' } } },
    });
    if (found.hosts.length > 0) {
      const names = found.hosts.map((h) => h.name).join(', ');
      throw new AppError('CREDENTIAL-IN-USE', {
        en: `Hosts still use this credential: ${names}.`,
        zh: `仍有主机在使用此凭据：${names}。`,
      });
    }
    await tx.credential.delete({ where: { id } });
    await forgetFoundSudo(tx, id);
    const change = { before: savedCredential(found), after: null };
    await writeAudit(tx, actor, {
      action: 'credential.delete',
      ...about('credential', id, found.name),
      change,
    });
  });
}

export const markOfCredential = (row: Credential): string =>
  secretMark(row.passwordSealed, row.privateKeySealed, row.passphraseSealed, row.sudoPasswordSealed);

/** Returns all credentials without their secrets. */
export async function listCredentials(): Promise<CredentialRow[]> {
  const rows = await db().credential.findMany({
    orderBy: { name: 'asc' },
    include: { _count: { select: { hosts: true } } },
  });
  const owners = await db().user.findMany({
    where: { id: { in: rows.flatMap(({ ownerId }) => ownerId ?? []) } },
    select: { id: true, name: true, username: true },
  });
  return rows.map((row) => {
    const { id, name, username, kind, sudo, workAs, addresses, ownerId, _count } = row;
    const owner = owners.find((user) => user.id === ownerId);
    return {
      id,
      name,
      username,
      kind,
      sudo,
      addresses,
      hosts: _count.hosts,
      secretMark: markOfCredential(row),
      ...(workAs && { workAs }),
      ...(owner && { owner: owner.username ?? owner.name }),
    };
  });
}
