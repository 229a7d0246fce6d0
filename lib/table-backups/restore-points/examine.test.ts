import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { isAbsent, noticingDamage } from './examine';
import { damagedFiles } from './files';

const damage = { at: 1, files: [], databases: null };

test.each([
  ['cat: /backups/points/p1/manifest.json: Permission denied', true],
  ['manifest.json: FAILED', false],
])('damage that was seen as "%s" is an absence: %s', (seen, expected) => {
  expect(isAbsent({ ...damage, seen, notFound: false })).toBe(expected);
});

test('the stored field decides, whatever the wording', () => {
  expect(isAbsent({ ...damage, seen: 'gone', notFound: true })).toBe(true);
  expect(isAbsent({ ...damage, seen: 'manifest.json: not found', notFound: false })).toBe(false);
});

test('an error lists the files that sha256sum names, and their folders if its output was cut off', () => {
  const filesIn = (...lines: string[]) => damagedFiles(lines.join('\n')).detail.badFiles;
  expect(filesIn('files.tsv: FAILED')).toBeUndefined();
  expect(filesIn('data/a/1: FAILED', 'settings.bin: FAILED', 'sha256sum failed')).toEqual([
    'data/a/1',
    'settings.bin',
  ]);
  expect(filesIn(...Array.from({ length: 10 }, (_, at) => `data/a/${at}: FAILED`))).toContain('data/a/');
});

test('the error for an unreachable host says where else to find the restore point', async () => {
  const read = () => Promise.reject(new AppError('SSH-UNREACHABLE', { en: '', zh: '' }));
  await expect(noticingDamage('p1', read)).rejects.toMatchObject({
    code: 'SSH-UNREACHABLE',
    detail: { remedy: { en: expect.stringContaining('off-site copy') } },
  });
});
