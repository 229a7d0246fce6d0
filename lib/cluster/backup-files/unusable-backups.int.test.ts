// @needs hosts=0
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as markers from '@/lib/cluster/installations/marker';
import { sha256 } from '@/lib/core/hashes/sha256';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { replying, scriptedContext } from '@/lib/testing/stubs';
import { dirForTest } from '@/lib/testing/temp-dir';
import { copyOf, manifestOf, needManifest, requireSpace } from './files';
import { replaceLostFiles } from './project-files';

test.each([
  ['the wanted backup', 'b1', 'done'],
  ['another backup', 'b2', 'BACKUP-GONE'],
  ['nothing', undefined, 'BACKUP-GONE'],
])('reading the manifest of a directory that holds %s', async (_, id, expected) => {
  const place = dirForTest('deck-backup-');
  const about = { clusterId: 'c1', clusterName: 'prod', host: 'h1', dir: place, at: '', version: '3.00.4' };
  if (id)
    put(manifestOf(place), JSON.stringify({ form: 1, id, consistency: 'stopped', items: [], ...about }));
  expect(await outcome(needManifest(localContext(), { id: 'b1', place }))).toBe(expected);
});

test.each([
  ['intact', 'A=1\n', 'done'],
  ['changed', 'A=2\n', 'BACKUP-DAMAGED'],
])('restoring a lost Compose file whose copy is %s', async (_, copy, expected) => {
  const dir = dirForTest('deck-project-');
  const place = `${dir}/backup`;
  const entries = [{ path: '.env', type: 'file', mode: '600', size: 4, sha256: sha256('A=1\n') }];
  const item = { key: 'configuration.server', path: dir, only: ['.env'], present: true, entries };
  put(`${copyOf(place, item)}/.env`, copy);
  replying(markers, 'inspectDirectory', { kind: 'marked', marker: { package: { image: 'ddb:v3.00.4' } } });
  expect(await outcome(replaceLostFiles(localContext(), { dir, place } as never, [item as never]))).toBe(
    expected,
  );
  expect(existsSync(`${dir}/.env`)).toBe(expected === 'done');
});

test('a manifest that is cut off counts as damage', async () => {
  const place = dirForTest('deck-backup-');
  put(manifestOf(place), '{"form":');
  expect(await outcome(needManifest(localContext(), { id: 'b1', place }))).toBe('BACKUP-DAMAGED');
});

test.each([
  [200, 'done'],
  [100, 'BACKUP-NO-SPACE'],
])('a backup of 100 MiB on a disk with %i MiB free ends with %s', async (free, expected) => {
  const ctx = scriptedContext(() => ({ stdout: `${free * 1024}\n` }));
  expect(await outcome(requireSpace(ctx, '/backup', [{ size: 100 * 2 ** 20 } as never]))).toBe(expected);
});
