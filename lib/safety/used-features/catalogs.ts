// DolphinDB does not say whether new controllers get the catalogs, so Deck warns before and looks afterwards.

import { AppError } from '@/lib/core/errors/errors';
import { type CannotTell, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import type { CatalogSchema } from '@/lib/protocols/dolphindb/accounts';
import { hasCatalogs } from '@/lib/protocols/dolphindb/catalogs';
import { type Check, listed } from './check';

const nameOf = ({ catalog, schema }: CatalogSchema): string => `${catalog}.${schema}`;

const attachAgain: Text = {
  en: 'If a name is missing afterwards, attach it again with createCatalog and createSchema. The data stays reachable by its dfs:// path.',
  zh: '若之后缺少某个名称，请用 createCatalog 和 createSchema 重新挂载。数据始终可以通过 dfs:// 路径访问。',
};

export const catalogsLeftBehind: Check = async ({ change, version }, usage) => {
  if (!change?.ha || change.rehearsal) return [];
  const schemas = await usage.catalogs();
  if (isCannotTell(schemas))
    return version && hasCatalogs(version)
      ? [
          finding.warning('SETUP-HA-CATALOGS-UNKNOWN', {
            en: `Deck could not list the catalogs. ${schemas.because.en} If there are any, the new controllers may not have them.`,
            zh: `Deck 无法列出 catalog。${schemas.because.zh}若集群使用了 catalog，新控制节点上可能不再有它们。`,
            seen: schemas.seen,
            remedy: attachAgain,
          }),
        ]
      : [];
  if (schemas.length === 0) return [];
  return [
    finding.warning('SETUP-HA-CATALOGS', {
      en: 'The new controllers may not have these catalog names, and queries that use them would then fail. After the switch, Deck lists the missing ones with a script that attaches them again.',
      zh: '新控制节点上可能不再有以下 catalog 名称，使用这些名称的查询将失败。切换完成后，Deck 会列出缺少的名称，并给出重新挂载的脚本。',
      seen: listed(schemas.map((each) => `${nameOf(each)} (${each.database})`)),
      covers: schemas.map(nameOf),
      accept: 'read',
      remedy: attachAgain,
    }),
  ];
};

/** Returns the warning of a switch that lost catalog names, or may have. Its details are the whole script. */
export function catalogsLost(
  before: CatalogSchema[],
  now: CatalogSchema[] | CannotTell,
): AppError | undefined {
  const kept = isCannotTell(now) ? [] : now.map(({ database }) => database);
  const lost = before.filter(({ database }) => !kept.includes(database));
  if (lost.length === 0) return undefined;
  const text = (value: string): string => JSON.stringify(value);
  const script = [
    ...[...new Set(lost.map(({ catalog }) => text(catalog)))].map(
      (name) => `if (!existsCatalog(${name})) createCatalog(${name})`,
    ),
    ...lost.map(
      ({ catalog, database, schema }) => `createSchema(${[catalog, database, schema].map(text).join(', ')})`,
    ),
  ];
  return new AppError('SETUP-HA-CATALOGS-LOST', {
    ...(isCannotTell(now)
      ? {
          en: `Deck could not check whether the new controllers have the catalog names. ${now.because.en}`,
          zh: `Deck 未能确认新控制节点上是否有原来的 catalog 名称。${now.because.zh}`,
        }
      : {
          en: 'The new controllers lack some catalog names, so queries that use them fail.',
          zh: '新控制节点上缺少部分 catalog 名称，使用这些名称的查询会失败。',
        }),
    seen: script.join('\n'),
    remedy: {
      en: 'To attach the missing names, run this script on a data node as an administrator. Then check the permissions on those catalogs.',
      zh: '请在数据节点上以管理员身份执行此脚本，重新挂载缺少的名称，然后核对这些 catalog 的权限。',
    },
  });
}
