import { expect, test } from 'vitest';
import { permissionLine } from '@/lib/workspace/accounts/presets';
import { readArguments } from '../../commands/arguments';
import { askedPermissions } from './asked-permissions';

function asked(line: string): string {
  const { words, flags } = readArguments(line.split(' '));
  return askedPermissions(words[0], words[1], flags).map(permissionLine).join(', ');
}

test.each([
  ['read-only', 'TABLE_READ *'],
  ['Writer --database dfs://a', 'DB_READ dfs://a, DB_WRITE dfs://a'],
  ['writer --database dfs://a --table t', 'TABLE_READ dfs://a/t, TABLE_WRITE dfs://a/t'],
  ['table_insert --table dfs://a/t --table one:quotes', 'TABLE_INSERT dfs://a/t, TABLE_INSERT one:quotes'],
  ['DB_MANAGE --all', 'DB_MANAGE *'],
  ['CATALOG_READ market', 'CATALOG_READ market'],
  ['SCRIPT_EXEC', 'SCRIPT_EXEC'],
])('%s stands for %s', (line, permissions) => expect(asked(line)).toBe(permissions));

test.each([
  ['reader', 'give one of read-only, writer'],
  ['read-only dfs://a', 'takes --database or --table'],
  ['read-only --database=', 'is empty'],
  ['read-only --database dfs://a --all', 'only one of'],
  ['writer --database dfs://a --database dfs://b --table t', 'one --database'],
  ['DB_MANAGE', 'takes --database or --all'],
  ['DB_READ --database dfs://a --table t', 'takes --database or --all'],
  ['TABLE_READ --database dfs://a', 'takes --table or --all'],
  ['SCRIPT_EXEC --database dfs://a', 'takes no object'],
])('%s is refused', (line, message) => expect(() => asked(line)).toThrow(message));
