import { expect, test } from 'vitest';
import { treeWithoutSystemTables } from './database-tree';
import type { DdbSession } from './session';

test.each([
  ['3.00.4.3', []],
  ['3.00.5', [false]],
])('on %s, the lists of databases and tables get the arguments %j', async (release, expected) => {
  const asked: unknown[] = [];
  const call = async (name: string, args: unknown[]) => {
    if (name === 'version')
      return { form: 'scalar', type: 'STRING', value: `${release} 2026.01.01 LINUX x86_64` };
    asked.push(args);
    return { form: 'void' };
  };
  await treeWithoutSystemTables({ call } as unknown as DdbSession);
  expect(asked).toEqual([expected, expected]);
});
