// What the words and flags of `deck accounts grant` and `revoke` stand for. Pure.
import { show } from '@/lib/core/show';
import { type Permission, PRESETS, permissionsOf, permissionsOn } from '@/lib/workspace/accounts/presets';
import { type RightName, rights } from '@/lib/workspace/accounts/rights';
import type { Flags } from '../../usage';
import { UsageError } from '../../usage-error';

/** Returns the tables' whole paths. Without a database, they are paths already. */
function tablesOf({ database = [], table = [] }: Flags): string[] {
  if (database.length > 1)
    throw new UsageError({ en: '--table takes one --database', zh: '--table 只能与一个 --database 同用' });
  return table.map((name) => (database[0] && !name.includes(':') ? `${database[0]}/${name}` : name));
}

/** Throws `UsageError`. */
export function askedPermissions(word: string, object: string | undefined, flags: Flags): Permission[] {
  const { database, table, all } = flags;
  // An unset variable must not widen the change to all objects.
  if ([object, ...(database ?? []), ...(table ?? [])].includes(''))
    throw new UsageError({ en: 'the name of an object is empty', zh: '对象名称为空' });
  if ([object, database ?? table, all].filter(Boolean).length > 1)
    throw new UsageError({
      en: 'give only one of OBJECT, --all, and --database or --table',
      zh: 'OBJECT、--all 以及 --database 或 --table 只能指定其中一种',
    });
  const preset = PRESETS.find((each) => each === word.toLowerCase());
  if (preset && object)
    throw new UsageError({
      en: `${preset} takes --database or --table`,
      zh: `${preset} 的对象须用 --database 或 --table 指定`,
    });
  if (preset)
    return table ? permissionsOf(preset, 'TABLE', tablesOf(flags)) : permissionsOn(preset, database);
  const right = word.toUpperCase() as RightName;
  if (!Object.hasOwn(rights, right)) {
    const names = [...PRESETS, ...Object.keys(rights)];
    throw new UsageError({
      en: `${show(word)} is not a permission: give one of ${names.join(', ')}`,
      zh: `${show(word)} 不是有效的权限，可选值：${names.join('、')}`,
    });
  }
  const { scope } = rights[right];
  if (scope === 'cluster') {
    if (!object && !database && !table) return [{ right, object: '' }];
    throw new UsageError({
      en: `${right} applies to the whole cluster, and takes no object`,
      zh: `${right} 作用于整个集群，不能指定对象`,
    });
  }
  const on = (objects: string[]): Permission[] => objects.map((each) => ({ right, object: each }));
  if (all || object) return on([object ?? '*']);
  if (scope === 'table' && table) return on(tablesOf(flags));
  if (scope === 'database' && database && !table) return on(database);
  const how = scope === 'table' || scope === 'database' ? `--${scope}` : 'OBJECT';
  throw new UsageError({
    en: `${right} takes ${how} or --all`,
    zh: `${right} 的对象须用 ${how} 或 --all 指定`,
  });
}
