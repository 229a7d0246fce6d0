import { expect, test } from 'vitest';
import { isBackupDirectory } from './check-location';

test('a backup directory may be hidden, but cannot contain .. or be a system directory', () => {
  const paths = [
    '/opt/dolphindb/.deck/table-backups',
    '/data/x',
    '/data/../etc',
    '/data/./x',
    '/etc',
    'data',
    '/a b',
  ];
  expect(paths.filter(isBackupDirectory)).toEqual(paths.slice(0, 2));
});
