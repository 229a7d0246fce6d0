import { isDdbError } from './errors';
import type { CallOptions, DdbSession } from './session';
import { readLimits, type UserLimits } from './user-limits';
import type { Cell, DdbValue } from './value';
import { records, texts } from './values';

/** A permission granted or denied to an account. Without `objects` it applies to everything. */
export interface AccountRight {
  /** The server's name for it, e.g. `TABLE_READ`. */
  right: string;
  allowed: boolean;
  objects: string[];
}

export interface ServerAccount {
  name: string;
  isAdmin: boolean;
  groups: string[];
  rights: AccountRight[];
  limits: UserLimits;
}

export interface ServerGroup {
  name: string;
  members: string[];
  rights: AccountRight[];
}

/** A database as a schema of a catalog. */
export interface CatalogSchema {
  catalog: string;
  schema: string;
  /** `dfs://…`. */
  database: string;
}

const list = (cell: Cell | undefined): string[] => {
  if (cell === null || cell === undefined || cell === '') return [];
  const parts =
    typeof cell === 'object' && 'form' in cell ? texts(cell as DdbValue) : String(cell).split(',');
  return parts.map((part) => part.trim()).filter(Boolean);
};

/** Parses the permissions in a row of `getUserAccess`. The columns vary by server version but follow one naming pattern. */
export function readRights(row: Record<string, Cell>): AccountRight[] {
  return Object.entries(row).flatMap(([column, cell]): AccountRight[] => {
    // DB_OWNER is also `allow` when it is limited to prefixes.
    if (column === 'DB_OWNER' && cell === 'allow' && list(row.DB_OWNER_allowed).length > 0) return [];
    if (cell === 'allow' || cell === 'deny')
      return [{ right: column, allowed: cell === 'allow', objects: [] }];
    const about = /^(.+)_(allowed|denied)$/.exec(column);
    const objects = about ? list(cell) : [];
    return objects.length > 0
      ? [{ right: about?.[1] as string, allowed: about?.[2] === 'allowed', objects }]
      : [];
  });
}

/** Returns all accounts except the initial administrator. Call on the leader as an administrator. */
export async function serverAccounts(
  session: DdbSession,
  options: CallOptions = {},
): Promise<ServerAccount[]> {
  const names = texts(await session.call('getUserList', [], options));
  if (names.length === 0) return [];
  return records(await session.call('getUserAccess', [names], options)).map((row) => ({
    name: String(row.userId),
    isAdmin: row.isAdmin === true || row.isAdmin === 1,
    groups: list(row.groups),
    rights: readRights(row),
    limits: readLimits(row),
  }));
}

/** Returns the groups of a cluster. */
export async function serverGroups(session: DdbSession, options: CallOptions = {}): Promise<ServerGroup[]> {
  const names = texts(await session.call('getGroupList', [], options));
  if (names.length === 0) return [];
  return records(await session.call('getGroupAccess', [names], options)).map((row) => ({
    name: String(row.groupName),
    members: list(row.users),
    rights: readRights(row),
  }));
}

/** Returns one user or group, and which permissions the server has columns for. A user has no members. */
export async function serverHolder(
  session: DdbSession,
  name: string,
  options: CallOptions,
): Promise<
  { members: string[]; rights: AccountRight[]; limits: UserLimits; reported: string[] } | undefined
> {
  const isGroup = texts(await session.call('getGroupList', [], options)).includes(name);
  if (!isGroup && !texts(await session.call('getUserList', [], options)).includes(name)) return undefined;
  const value = isGroup
    ? await session.call('getGroupAccess', [[name]], options)
    : await session.call('getUserAccess', [[name]], options);
  const row = records(value).find((each) => (isGroup ? each.groupName : each.userId) === name);
  return (
    row && {
      members: list(row.users),
      rights: readRights(row),
      limits: readLimits(row),
      reported: Object.keys(row).map((column) => column.replace(/_(allowed|denied)$/, '')),
    }
  );
}

export const allCatalogs = async (session: DdbSession, options: CallOptions): Promise<string[]> =>
  texts(await session.call('getAllCatalogs', [], options));

/** Returns the schemas of all catalogs. */
export async function listSchemas(session: DdbSession, options: CallOptions): Promise<CatalogSchema[]> {
  const found: CatalogSchema[] = [];
  for (const catalog of await allCatalogs(session, options)) {
    const rows = records(await session.call('getSchemaByCatalog', [catalog], options));
    found.push(
      ...rows.map(({ schema, dbUrl }) => ({ catalog, schema: String(schema), database: String(dbUrl) })),
    );
  }
  return found;
}

/** Like `listSchemas`, but undefined when the server refuses to list them. */
export async function catalogSchemas(
  session: DdbSession,
  options: CallOptions = {},
): Promise<CatalogSchema[] | undefined> {
  try {
    return await listSchemas(session, options);
  } catch (error) {
    if (!isDdbError(error) || !session.open) throw error;
    return undefined;
  }
}

/**
 * Grants, denies or revokes a permission, given by its number, for an account or group. `object` is a path, `*`, or
 * empty for cluster-wide permissions.
 */
export async function changeServerRight(
  session: DdbSession,
  how: 'grant' | 'deny' | 'revoke',
  { name, code, object }: { name: string; code: number; object: string },
): Promise<void> {
  await session.call(how, object === '' ? [name, code] : [name, code, object]);
}

/** Creates an account. */
export async function createServerAccount(
  session: DdbSession,
  { name, password, groups, isAdmin }: { name: string; password: string; groups: string[]; isAdmin: boolean },
): Promise<void> {
  await session.call('createUser', [name, password, groups, isAdmin]);
}

/** Creates a group. */
export async function createServerGroup(session: DdbSession, name: string, members: string[]): Promise<void> {
  await session.call('createGroup', members.length > 0 ? [name, members] : [name]);
}

/** Adds accounts to a group, or removes them. */
export async function changeServerMembers(
  session: DdbSession,
  how: 'addGroupMember' | 'deleteGroupMember',
  accounts: string[],
  group: string,
): Promise<void> {
  if (accounts.length > 0) await session.call(how, [accounts, group]);
}

/** Deletes a group. Its members keep their own permissions. */
export async function deleteServerGroup(session: DdbSession, name: string): Promise<void> {
  await session.call('deleteGroup', [name]);
}

/** Sets a new password for an account. */
export async function resetServerPassword(
  session: DdbSession,
  name: string,
  password: string,
): Promise<void> {
  await session.call('resetPwd', [name, password]);
}

/** Deletes an account and its permissions. */
export async function deleteServerAccount(session: DdbSession, name: string): Promise<void> {
  await session.call('deleteUser', [name]);
}
