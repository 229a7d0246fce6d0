import { expect, test } from 'vitest';
import { checkLocation, isBackupDirectory } from './check-location';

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

const bucket = {
  kind: 's3',
  endpoint: 'https://s3.example.com',
  region: 'eu-1',
  bucket: 'backups',
  prefix: 'deck',
  pathStyle: false,
  accessKey: 'deck',
};

test('a valid location is kept as it is', () => {
  expect(checkLocation(bucket)).toEqual(bucket);
});

test.each([
  [{ kind: 'host', directory: '/data/../etc' }, 'dedicated directory', 'directory'],
  [{ endpoint: 'https://s3.example.com/backups' }, 'without a path', 'endpoint'],
  [{ bucket: 'backups/deck' }, 'name of the bucket', 'bucket'],
  [{ prefix: 'deck/../other' }, 'in the prefix', 'prefix'],
  [{ accessKey: 'a b' }, 'without spaces', 'accessKey'],
  [{ region: 'eu 1' }, 'without spaces', 'region'],
])('a location with %j is rejected at its field', (change, words, field) => {
  const check = () => checkLocation({ ...bucket, ...change });
  expect(check).toThrow(new RegExp(`^OFFSITE-LOCATION: .*${words}`));
  const fields = { [`location.${field}`]: expect.anything() };
  expect(check).toThrow(expect.objectContaining({ detail: expect.objectContaining({ fields }) }));
});
