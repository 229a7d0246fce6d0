import 'server-only';
import { randomUUID } from 'node:crypto';
import { NO_ROLE } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { accessChanged, storeAccess } from '@/lib/identity/auth/grants';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { endAccess } from './end-access';
import type { Limits } from './limits';
import type { Loss } from './losses';
import { accessFor } from './mapping';
import { providerNames } from './providers';
import type { Mapping, ProviderId } from './schemas';
import { encryptFor } from './secrets';

/** Someone whom a directory or provider has just authenticated. */
export interface Identity {
  source: ProviderId;
  subject: string;
  name: string;
  groups: string[];
  refreshToken?: string;
}

/** The settings that decide a user's access. */
type Rules = { mappings: Mapping[] } & Partial<Limits>;

/** An active or paused user of a directory or provider, as Deck last saw them. */
export interface KnownUser {
  id: string;
  name: string;
  subject: string;
  groups: string[];
  refreshTokenSealed: string | null;
  confirmedAt: Date;
  /** Deck has disabled the user, and enables them again if a check confirms them. */
  isPaused: boolean;
  lost?: Loss;
}

/** What a check found. Groups that are not `confirmed` are the stored ones. */
export type Checked = { user: KnownUser } & ({ lost: Loss } | { groups: string[]; confirmed: boolean });

export const providerActor = (source: ProviderId): Actor => ({ userName: `Deck (${providerNames[source]})` });

/** Removes what would let one name pass for another: full-width letters, invisible characters and extra spaces. */
export const cleanName = (name: string): string =>
  name
    .normalize('NFKC')
    .replace(/[\p{Cc}\p{Cf}]/gu, '')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, 100);

const nameColumns = (name: string) => ({ name, username: name.toLowerCase(), displayUsername: name });

/** Returns whether the user may have this name. Someone who was removed from the directory gives it up. */
async function freeName(tx: Tx, name: string, id: string): Promise<boolean> {
  const holder = await tx.user.findUnique({
    where: { username: name.toLowerCase() },
    include: { externalIdentity: true },
  });
  if (!holder || holder.id === id) return true;
  if (!holder.disabledAt || !holder.externalIdentity?.removedAt) return false;
  await tx.user.update({
    where: { id: holder.id },
    data: nameColumns(`${holder.name} (${holder.id.slice(0, 8)})`),
  });
  return true;
}

const isDisabledByAdministrator = (known: {
  removedAt: Date | null;
  user: { disabledAt: Date | null };
}): boolean =>
  known.user.disabledAt !== null && known.user.disabledAt.getTime() !== known.removedAt?.getTime();

/** The columns of a user whom the provider has just confirmed. They resume paused API tokens. */
const confirmation = () => ({ confirmedAt: new Date(), removedAt: null, lostAt: null, lostReason: null });

async function enable(tx: Tx, id: string, name: string, actor: Actor): Promise<void> {
  await tx.user.update({ where: { id }, data: { disabledAt: null } });
  await writeAudit(tx, actor, {
    action: 'user.update',
    ...about('user', id, name),
    details: { disabled: false },
    change: { before: { disabled: true }, after: { disabled: false } },
  });
}

const nameTaken = (name: string) =>
  new AppError('SIGN-IN-NAME-TAKEN', {
    en: `Deck already has a different user named ${show(name)}.`,
    zh: `Deck 中已有另一个名为 ${show(name)} 的用户。`,
    remedy: {
      en: 'Your company account has the same name as an existing Deck user. If that user is you, sign in the way you did before. Otherwise, ask an administrator to delete the existing user, then sign in again.',
      zh: '请使用 Deck 中已有的同名用户登录，或请管理员删除该用户后再重新登录。',
    },
  });

/**
 * Creates or updates the user of an identity, with the roles of their groups, and returns the user's id.
 * Only the subject links the two, so a local user of the same name is never taken over.
 * Throws SIGN-IN-NO-ROLE, SIGN-IN-NAME-TAKEN and SIGN-IN-DISABLED.
 */
export async function admit(identity: Identity, rules: Rules): Promise<string> {
  const { source, subject, groups, refreshToken } = identity;
  const actor = providerActor(source);
  const access = accessFor(source, rules.mappings, groups);
  if (!access) {
    const known = await db().externalIdentity.findUnique({ where: { subject } });
    if (known) await endAccess(known, 'no-group', rules, actor);
    throw new AppError('SIGN-IN-NO-ROLE', {
      en: 'None of your groups has a role in Deck. Ask an administrator for access.',
      zh: '您所属的用户组在 Deck 中都没有角色，请联系管理员开通权限。',
    });
  }
  const name = cleanName(identity.name) || subject.slice(-40);
  const { id, changed } = await db().$transaction(async (tx) => {
    const known = await tx.externalIdentity.findUnique({ where: { subject }, include: { user: true } });
    if (known && isDisabledByAdministrator(known))
      throw new AppError('SIGN-IN-DISABLED', {
        en: 'An administrator has disabled your account in Deck.',
        zh: '您的 Deck 账户已被管理员停用。',
      });
    const id = known?.id ?? randomUUID();
    const isFree = await freeName(tx, name, id);
    if (known) {
      if (isFree) await tx.user.update({ where: { id }, data: nameColumns(name) });
      if (known.user.disabledAt) await enable(tx, id, name, actor);
    } else {
      if (!isFree) throw nameTaken(name);
      await tx.user.create({
        data: { id, source, role: NO_ROLE, email: `${id}@external.deck.invalid`, ...nameColumns(name) },
      });
      await writeAudit(tx, actor, { action: 'user.create', ...about('user', id, name) });
    }
    const data = {
      groupNames: groups,
      ...confirmation(),
      refreshTokenSealed: refreshToken ? encryptFor('refreshToken', id, refreshToken) : null,
    };
    await tx.externalIdentity.upsert({ where: { id }, create: { id, subject, ...data }, update: data });
    return { id, changed: await storeAccess(tx, id, access, actor) };
  });
  if (changed) await accessChanged(id, actor);
  return id;
}

/** Returns the users of a provider who are active or paused. */
export async function knownUsers(source: ProviderId): Promise<KnownUser[]> {
  const rows = await db().externalIdentity.findMany({
    where: { user: { source }, OR: [{ user: { disabledAt: null } }, { lostAt: { not: null } }] },
    include: { user: { select: { name: true, disabledAt: true } } },
    orderBy: { id: 'asc' },
  });
  return rows
    .filter((row) => !isDisabledByAdministrator(row))
    .map((row) => ({
      ...row,
      name: row.user.name,
      groups: row.groupNames as string[],
      isPaused: row.user.disabledAt !== null,
      lost: (row.lostReason as Loss | null) ?? undefined,
    }));
}

/** Applies what a check found: new roles, the end of a pause, or a loss. A sign-in since the check started wins. */
export async function applyCheck(
  source: ProviderId,
  rules: Rules,
  checked: Checked,
  actor: Actor,
): Promise<void> {
  const { id, confirmedAt } = checked.user;
  if ('lost' in checked) return endAccess(checked.user, checked.lost, rules, actor);
  const access = accessFor(source, rules.mappings, checked.groups);
  if (!access) return endAccess(checked.user, 'no-group', rules, actor);
  const changed = await db().$transaction(async (tx) => {
    const known = await tx.externalIdentity.findFirst({
      where: { id, confirmedAt },
      include: { user: true },
    });
    if (!known || isDisabledByAdministrator(known)) return false;
    if (checked.confirmed) {
      await tx.externalIdentity.update({
        where: { id },
        data: { groupNames: checked.groups, ...confirmation() },
      });
      if (known.user.disabledAt) await enable(tx, id, known.user.name, actor);
    }
    return storeAccess(tx, id, access, actor);
  });
  if (changed) await accessChanged(id, actor);
}
