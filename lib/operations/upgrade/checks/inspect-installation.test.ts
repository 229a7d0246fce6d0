import { expect, test } from 'vitest';
import { measureCommand } from '@/lib/cluster/backup-files/measure';
import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { backupItems } from '@/lib/operations/metadata-backup/items';
import { inspectCommand, parseInspection } from './inspect-installation';

test('parses every section of the inspection output, and omits a malformed one', () => {
  const output = `@@arch
x86_64
@@free
1000
@@base
looked
writable
@@basefree
70
@@tools
unzip
@@hash
${'a'.repeat(64)}  -
@@marker
{"cluster":{"id":"c1"}}

@@before
{"cluster":{"id":"c0"}}

@@licence
YWJj
ZGVm
`;
  expect(parseInspection(output)).toEqual({
    arch: 'x86_64',
    freeBytes: 1000 * 1024,
    base: { writable: true, same: false, freeBytes: 70 * 1024 },
    missingTools: ['unzip'],
    binarySha256: 'a'.repeat(64),
    marker: '{"cluster":{"id":"c1"}}',
    oldMarker: '{"cluster":{"id":"c0"}}',
    licence: 'YWJjZGVm',
  });
  expect(parseInspection('@@base\nlooked\n@@basefree\n7\n').base).toEqual({
    writable: false,
    same: false,
    freeBytes: 7 * 1024,
  });
  expect(parseInspection('@@free\nno such file\n')).toEqual({ missingTools: [] });
});

test('escapes a quote in the directory name so that it stays one shell argument', () => {
  expect(inspectCommand({ dir: "/opt/it's" })).toContain(`'/opt/it'\\''s/server/dolphindb'`);
});

test('the inspection never traverses the data under clusterDemo, which may hold millions of files', () => {
  const spec = defaultHaSpec(['10.0.0.1'].map((address) => ({ name: 'P1', address })));
  const cluster = { id: 'c', name: 'c', installDir: '/opt/dolphindb', spec };
  const [at] = resolveLayout(cluster, [{ id: 'h1', address: '10.0.0.1' }]).installations;
  if (!at) throw new Error('no installation');
  const items = backupItems(at, { ha: true, documents: [] }, '', true);
  const walks = measureCommand(items)
    .split('\n')
    .filter((line) => /\b(du|find) /.test(line));
  expect(walks).toHaveLength(items.length);
  const bounded =
    /-maxdepth 1|-path '?\.\/clusterDemo'?.* -prune|\/(raft|dfsMeta|sysmgmt|CHUNK_METADATA|config)'? &&/;
  expect(walks.filter((line) => !bounded.test(line))).toEqual([]);
});
