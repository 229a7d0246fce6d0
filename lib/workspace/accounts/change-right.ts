import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { isKeptTable, originalName } from '@/lib/core/names/restore-names';
import { show } from '@/lib/core/show';
import type { Actor } from '@/lib/platform/audit/write';
import {
  type CatalogSchema,
  catalogSchemas,
  changeServerRight,
  serverHolder,
} from '@/lib/protocols/dolphindb/accounts';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { ASK, audited, type Changed, onAccount, requireOther } from './change';
import { isCovered, isListed, showsChange, takesAway, twinsOf } from './listed-rights';
import { noSuchAccount } from './no-such-account';
import { isOnNode, namesOf } from './objects';
import { requireVersion } from './require-version';
import { objectOf } from './right-object';
import { CATALOGS, rights, rightsOn } from './rights';
import { savedRights } from './saved';
import { objectWords, type RightChange, type Verified } from './types';

/** Returns the object as the server spells it. Throws ACCOUNT-RIGHT-OBJECT if it does not exist. */
async function existing(
  leader: DdbSession,
  { clusterId, how, right, object }: RightChange,
  isRepeat: boolean,
): Promise<string> {
  const { scope } = rights[right];
  if (scope === 'cluster' || scope === 'prefix' || object === '' || object === '*') return object;
  const isInMemory = scope === 'table' ? !object.startsWith('dfs:') : object.startsWith('oltp://');
  // A table's permission on a database crashes servers before 3.00.2.6.
  const isMisplaced = scope === 'table' && /^oltp:\/\/[^/]*$/.test(object);
  // A restart ends an object in memory, but its denials apply again when it is recreated.
  const isAwaited = isRepeat && how === 'deny';
  if (isInMemory && !isMisplaced && (isAwaited || (await isOnNode(clusterId, object)))) return object;
  const names = isInMemory ? [] : await namesOf(clusterId, leader, scope);
  const typed = scope === 'view' ? object.replace(/^::/, '') : object;
  if (names.includes(typed)) return typed;
  const similar = names.find((name) => name.toLowerCase() === typed.toLowerCase());
  if (similar && (scope === 'catalog' || scope === 'schema')) return similar;
  const { en, zh } = objectWords[scope];
  const missing = {
    en: `The cluster has no ${en.toLowerCase()} named ${show(object)}. No permission was changed.`,
    zh: `集群中不存在 ${show(object)}（${zh}），权限未作任何修改。`,
  };
  throw new AppError('ACCOUNT-RIGHT-OBJECT', {
    ...missing,
    fields: { object: missing },
    remedy: {
      en: 'Choose an object from the list, or create it first. A table is written as dfs://database/table, a shared table as node:name, and a schema as catalog.schema.',
      zh: '请从列表中选择对象，或先创建该对象。数据表写作 dfs://database/table，共享表写作 node:name，schema 写作 catalog.schema。',
    },
  });
}

const described = ({ how, name, right, object }: RightChange): string =>
  `${how}(${[name, right, show(object)].filter(Boolean).join(', ')})`;

const notShown = (change: RightChange): AppError =>
  new AppError('ACCOUNT-RIGHT-UNCHANGED', {
    en: `DolphinDB accepted ${described(change)}, but the permissions that it lists do not show this change.`,
    zh: `DolphinDB 已接受 ${described(change)}，但其列出的权限中没有体现此修改。`,
    remedy: {
      en: 'Look for a permission on all objects or on the whole database in the list, revoke it, and try again.',
      zh: '请查看列表中是否有针对全部对象或整个数据库的权限，撤销后重试。',
    },
  });

const widerApplies = ({ name, right, object }: RightChange): AppError =>
  new AppError('ACCOUNT-RIGHT-WIDER', {
    en: `Revoking ${right} on ${show(object)} would have no effect, because ${name} has a wider entry that covers it.`,
    zh: `撤销 ${show(object)} 上的 ${right} 不会生效，因为 ${name} 有范围更大的权限条目。`,
    remedy: {
      en: 'Revoke the wider entry, and grant the narrower ones that should stay. To exclude only this object from a grant, deny the permission on the Accounts page.',
      zh: '请撤销范围更大的条目，再授予需要保留的权限。如果只想从授权中排除该对象，请在“账户”页对其禁止该权限。',
      targets: ['page accounts'],
    },
  });

async function holderNamed(leader: DdbSession, name: string) {
  const holder = await serverHolder(leader, name, ASK);
  if (!holder) throw noSuchAccount(name);
  return holder;
}

export const schemasOn = async (leader: DdbSession): Promise<CatalogSchema[]> =>
  (hasArrived((await version(leader, ASK)).number, CATALOGS) && (await catalogSchemas(leader, ASK))) || [];

/** Like `changeRight`, without its audit entry and its checks of change control. `isRepeat` if Deck has made it before. */
export async function setRight(
  leader: DdbSession,
  own: string,
  asked: RightChange,
  { isRepeat = false, changed }: { isRepeat?: boolean; changed?: Changed },
): Promise<Verified> {
  const { how, name, right } = asked;
  const { code, since } = rights[right];
  const { number } = await version(leader, ASK);
  requireVersion(number, since, { en: `The permission ${right}`, zh: `${right} 权限` });
  const before = await holderNamed(leader, name);
  if (takesAway(asked, before.rights)) requireOther(before.members, own);
  const schemas = await schemasOn(leader);
  // An entry can outlive its object, and must remain removable.
  const isRemoval = how === 'revoke' && isListed(asked, before, schemas);
  const change = isRemoval ? asked : { ...asked, object: await existing(leader, asked, isRepeat) };
  if (how === 'revoke' && !isListed(change, before, schemas) && isCovered(change, before, schemas))
    throw widerApplies(change);
  await changeServerRight(leader, how, { name, code, object: change.object });
  const readBack = async () => {
    const after = await holderNamed(leader, name);
    changed?.(savedRights(before), savedRights(after));
    return showsChange(change, after, schemas);
  };
  let isShown = await readBack();
  for (const twin of how === 'revoke'
    ? twinsOf(change).filter((each) => rightsOn(number).includes(each))
    : []) {
    if (isShown !== false) break;
    await changeServerRight(leader, how, { name, code: rights[twin].code, object: '*' });
    isShown = await readBack();
  }
  // Servers list a shared table in a spelling of their own.
  const isComparable = rights[right].scope !== 'table' || /^(dfs:|\*$)/.test(change.object);
  if (isShown === false && isComparable) throw notShown(change);
  return { verified: isShown === true };
}

/** A table that a restore has kept holds the rows of its original, so what is taken from that is taken from it too. */
async function keptCopies(
  leader: DdbSession,
  { clusterId, name, how, right, object }: RightChange,
): Promise<string[]> {
  if (how === 'grant' || !right.startsWith('TABLE_') || !object.startsWith('dfs:')) return [];
  const isCopy = (table: string): boolean => isKeptTable(table) && originalName(table) === object;
  if (how === 'deny') return (await namesOf(clusterId, leader, 'table')).filter(isCopy);
  const holder = await holderNamed(leader, name);
  const granted = { ...holder, rights: holder.rights.filter(({ allowed }) => allowed) };
  return [...new Set(granted.rights.flatMap(({ objects }) => objects))].filter(
    (table) => isCopy(table) && isListed({ how, right, object: table }, granted, []),
  );
}

/**
 * Grants, denies or revokes a permission of an account or group, and reads it back. Throws like `accountsOf`, and
 * ACCOUNT-OWN for Deck's account or if that could lose a permission through the group.
 */
export async function changeRight(input: RightChange, actor: Actor): Promise<Verified> {
  const { clusterId, name, how, right } = input;
  const object = objectOf(input);
  const details = { how, right, ...(object && { object }) };
  const change = { ...input, object };
  const { copies, ...result } = await audited(
    'account.right',
    { clusterId, name, details },
    actor,
    (changed) =>
      onAccount(input, async (leader, own) => ({
        copies: await keptCopies(leader, change),
        ...(await setRight(leader, own, change, { changed })),
      })),
  );
  for (const copy of copies) await changeRight({ ...input, object: copy }, actor);
  return result;
}
