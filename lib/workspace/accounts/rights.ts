import type { Text } from '@/lib/core/text';
import { hasArrived, type Since } from '@/lib/protocols/dolphindb/releases';

/** The kinds of object that a permission applies to. */
export type Scope =
  | 'table'
  | 'database'
  | 'prefix'
  | 'catalog'
  | 'schema'
  | 'view'
  | 'computeGroup'
  | 'cluster';

interface Right {
  /** DolphinDB's numeric code for the permission. */
  code: number;
  scope: Scope;
  text: Text;
  since?: Since | undefined;
}

const introduced =
  (since?: Since) =>
  (code: number, scope: Scope, en: string, zh: string): Right => ({ code, scope, text: { en, zh }, since });

/** These releases split the permission to write, and added permissions on databases and memory limits. */
export const FINER_RIGHTS: Since = ['1.30.21', '2.00.9'];
export const CATALOGS: Since = ['3.00.0'];

const right = introduced();
const finer = introduced(FINER_RIGHTS);
const withCatalogs = introduced(CATALOGS);

/** The permissions that Deck can grant and revoke, by their server names. */
export const rights = {
  TABLE_READ: right(0, 'table', 'Read', '读取'),
  TABLE_INSERT: finer(13, 'table', 'Insert', '插入'),
  TABLE_UPDATE: finer(14, 'table', 'Update', '更新'),
  TABLE_DELETE: finer(15, 'table', 'Delete rows', '删除数据'),
  TABLE_WRITE: right(1, 'table', 'Insert, update and delete rows', '插入、更新和删除数据'),
  DB_READ: finer(16, 'database', 'Read all tables', '读取所有表'),
  DB_INSERT: finer(18, 'database', 'Insert into all tables', '向所有表插入'),
  DB_UPDATE: finer(19, 'database', 'Update all tables', '更新所有表'),
  DB_DELETE: finer(20, 'database', 'Delete rows from all tables', '删除所有表的数据'),
  DB_WRITE: finer(17, 'database', 'Write to all tables', '写入所有表'),
  DBOBJ_CREATE: right(2, 'database', 'Create tables', '创建表'),
  DBOBJ_DELETE: right(3, 'database', 'Delete tables', '删除表'),
  SCRIPT_EXEC: right(6, 'cluster', 'Run scripts', '执行脚本'),
  TEST_EXEC: right(7, 'cluster', 'Run test scripts', '执行测试脚本'),
  DB_OWNER: right(10, 'prefix', 'Create databases and manage one’s own databases', '创建并管理自己的数据库'),
  DB_MANAGE: right(
    4,
    'database',
    'Manage and delete databases, but not create them',
    '管理和删除数据库（不含创建）',
  ),
  VIEW_EXEC: right(5, 'view', 'Run the view', '执行函数视图'),
  VIEW_OWNER: introduced(['1.30.22.4', '2.00.10.4'])(
    23,
    'cluster',
    'Create function views and manage one’s own',
    '创建并管理自己的函数视图',
  ),
  CATALOG_READ: withCatalogs(25, 'catalog', 'Read all tables', '读取所有表'),
  CATALOG_INSERT: withCatalogs(27, 'catalog', 'Insert into all tables', '向所有表插入'),
  CATALOG_UPDATE: withCatalogs(28, 'catalog', 'Update all tables', '更新所有表'),
  CATALOG_DELETE: withCatalogs(29, 'catalog', 'Delete rows from all tables', '删除所有表的数据'),
  CATALOG_WRITE: withCatalogs(26, 'catalog', 'Write to all tables', '写入所有表'),
  CATALOG_MANAGE: withCatalogs(24, 'catalog', 'Add schemas, rename and delete', '添加 schema、重命名和删除'),
  SCHEMA_READ: withCatalogs(33, 'schema', 'Read all tables', '读取所有表'),
  SCHEMA_INSERT: withCatalogs(35, 'schema', 'Insert into all tables', '向所有表插入'),
  SCHEMA_UPDATE: withCatalogs(36, 'schema', 'Update all tables', '更新所有表'),
  SCHEMA_DELETE: withCatalogs(37, 'schema', 'Delete rows from all tables', '删除所有表的数据'),
  SCHEMA_WRITE: withCatalogs(34, 'schema', 'Write to all tables', '写入所有表'),
  SCHEMAOBJ_CREATE: withCatalogs(31, 'schema', 'Create tables', '创建表'),
  SCHEMAOBJ_DELETE: withCatalogs(32, 'schema', 'Delete tables', '删除表'),
  SCHEMA_MANAGE: withCatalogs(30, 'schema', 'Manage and delete', '管理和删除'),
  COMPUTE_GROUP_EXEC: introduced(['3.00.2'])(38, 'computeGroup', 'Connect to its nodes', '连接该组的节点'),
} as const satisfies Record<string, Right>;
export type RightName = keyof typeof rights;

export const rightsOn = (version: string): RightName[] =>
  (Object.keys(rights) as RightName[]).filter((name) => hasArrived(version, rights[name].since));

/** The names of `TABLE_READ` and similar permissions when they apply to all tables. */
const everywhere = /^ACCESS_(READ|INSERT|UPDATE|DELETE)$/;

/** Returns a permission and its objects as users grant them: the server lists `TABLE_READ *` as `ACCESS_READ`. */
export const grantedAs = (right: string, object: string): string =>
  everywhere.test(right)
    ? `${right.replace(everywhere, 'TABLE_$1')} ${object || '*'}`
    : `${right} ${object}`.trim();

/** Returns the permission for a name that a server reports, if Deck can revoke it. */
export function knownRight(name: string): RightName | undefined {
  const own = name.replace(everywhere, 'TABLE_$1');
  return own in rights ? (own as RightName) : undefined;
}
