import type { Text } from '@/lib/core/text';

interface Right {
  /** DolphinDB's numeric code for the permission. */
  code: number;
  /** The kind of object that it applies to. */
  scope: 'table' | 'database' | 'prefix' | 'cluster';
  text: Text;
}

const right = (code: number, scope: Right['scope'], en: string, zh: string): Right => ({
  code,
  scope,
  text: { en, zh },
});

/** The permissions that Deck can grant and revoke, by their server names. */
export const rights = {
  TABLE_READ: right(0, 'table', 'Read', '读取'),
  TABLE_INSERT: right(13, 'table', 'Insert', '插入'),
  TABLE_UPDATE: right(14, 'table', 'Update', '更新'),
  TABLE_DELETE: right(15, 'table', 'Delete rows', '删除数据'),
  TABLE_WRITE: right(1, 'table', 'Write (before 2.00.9)', '写入（2.00.9 之前）'),
  DB_READ: right(16, 'database', 'Read all tables', '读取所有表'),
  DB_INSERT: right(18, 'database', 'Insert into all tables', '向所有表插入'),
  DB_UPDATE: right(19, 'database', 'Update all tables', '更新所有表'),
  DB_DELETE: right(20, 'database', 'Delete rows from all tables', '删除所有表的数据'),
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
} as const satisfies Record<string, Right>;
export type RightName = keyof typeof rights;

/** The names of `TABLE_READ` and similar permissions when they apply to all tables. */
const everywhere = /^ACCESS_(READ|INSERT|UPDATE|DELETE)$/;

/** Returns the permission for a name that a server reports, if Deck can revoke it. */
export function knownRight(name: string): RightName | undefined {
  const own = name.replace(everywhere, 'TABLE_$1');
  return own in rights ? (own as RightName) : undefined;
}
