import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { dirForTest } from '@/lib/testing/temp-dir';
import { distinctVolumes } from './added-volumes';
import { listingCommand, parseListing } from './listing';
import { learned, matches, refreshed, requiringProof } from './recognise';

const VOLUME = { parameter: 'volumes', path: '/data', essential: true };
const FILES = ['db/1', 'db/2', 'db/3'];

/** What a host prints of a disk. Every fresh XFS disk gives CHUNKS the same inode. */
function disk({ born = '0', device = '2064', generation = '', uuid = '' }, files = FILES) {
  const mount = device === '2064' ? '8:16' : '8:32';
  return parseListing(
    [VOLUME],
    [
      ['DIR', '262272', born, device, '/data/CHUNKS'],
      ['MOUNT', '8:1 covered'],
      ['MOUNT', `${mount} ${uuid}`],
      ['MARK', '99 ------ /other /data/CHUNKS/.'],
      ['MARK', generation && `${generation} ------ /data/CHUNKS/.`],
      ...files.map((name) => ['E0', '10', '1700000500', name]),
    ],
  );
}

const seen = (list) => learned([], [[VOLUME]], list, { isSameProcess: false, since: 0 });
const storedEarlier = (id) =>
  seen(disk({})).map((dir) => ({ ...dir, contents: { id, files: dir.contents.files } }));

/** The verdict before a start, for a node that was last seen running. */
function afterCrash(known, list) {
  const [match] = matches(refreshed(known, list, true), [[VOLUME]], list);
  return requiringProof(match, list).verdict;
}

describe.each([
  ['generations', { generation: '17' }, { generation: '18' }],
  ['UUIDs', { uuid: 'a' }, { uuid: 'b' }],
  ['whole seconds', { born: '1700000000' }, { born: '1700000090' }],
  ['one second and UUIDs', { born: '1700000000', uuid: 'a' }, { born: '1700000000', uuid: 'b' }],
  ['a snapshot with a new UUID', { generation: '17', uuid: 'a' }, { generation: '17', uuid: 'b' }],
])('with %s', (_, original, other) => {
  const known = seen(disk(original));

  test.each([
    ['an unrelated volume', ['other/1'], 'missing'],
    ['a partial copy', ['db/1'], 'stale'],
    ['a copy that may lack the last writes', FILES, 'stale'],
  ])('%s is noticed, and the sample is kept', (_, files, verdict) => {
    expect(afterCrash(known, disk(other, files))).toBe(verdict);
    expect(refreshed(known, disk(other, files), true)).toEqual(known);
  });

  test('the original passes with another device number, and without these marks', () => {
    expect(afterCrash(known, disk({ ...original, device: '2080' }))).toBe('same');
    expect(afterCrash(known, disk({}))).toBe('same');
  });

  test('two disks of one node stay two', () => {
    expect(distinctVolumes([...known, ...seen(disk(other))])).toHaveLength(2);
  });
});

describe.each([
  ['no marks', seen(disk({})), {}],
  ['one second', seen(disk({ born: '1700000000' })), { born: '1700000000' }],
  ['an earlier version’s sample', storedEarlier('262272 2064'), { generation: '18' }],
])('with %s, the files decide', (_, known, marks) => {
  test.each([
    [['other/1'], 'missing'],
    [['db/1'], 'stale'],
    [[...FILES, 'db/4'], 'same'],
  ])('%j: %s', (files, verdict) => {
    expect(afterCrash(known, disk(marks, files))).toBe(verdict);
  });

  test('only the process that Deck saw may have replaced all files', () => {
    const list = disk(marks, ['other/1']);
    expect(refreshed(known, list, false)).toEqual(known);
    expect(refreshed(known, list, false, true)[0].contents.files).toEqual(list(VOLUME).files);
  });
});

test('a proven original may have lost all sampled files', () => {
  expect(afterCrash(seen(disk({ generation: '17' })), disk({ generation: '17' }, ['new/1']))).toBe('same');
});

test.each([
  ['262272 2064', {}],
  ['262272 2064', { device: '2080' }],
  ['262272 2064', { born: '1700000000.123000000' }],
  ['262272 1700000000', { born: '1700000000', device: '2080' }],
  ['262272 1700000000', { born: '1700000000.123000000' }],
  ['262272 1700000000.123000000', { born: '1700000000' }],
  ['262272 1700000000,123000000', { born: '1700000000.123000000', device: '2080' }],
])('the stored id “%s” still matches the unchanged disk %j', (id, marks) => {
  const list = disk({ ...marks, generation: '17', uuid: 'a' });
  expect(afterCrash(storedEarlier(id), list)).toBe('same');
  const [dir] = learned(storedEarlier(id), [[VOLUME]], list, { isSameProcess: true, since: 0 });
  expect([dir.lostAt, dir.contents.marks.generation]).toEqual([undefined, 17]);
});

test('a stored id with whole seconds tells a copy from the original', () => {
  expect(afterCrash(storedEarlier('262272 1700000000'), disk({ born: '1700000090' }))).toBe('stale');
});

test.each([
  ['echo "18446744073709551615 ---- $2"', 2 ** 32 - 1],
  ['echo "   17 ---- $2"', 17],
  ['echo "lsattr: Inappropriate ioctl for device" >&2', undefined],
])('the generation is read from: %s', (answer, generation) => {
  const dirs = [{ ...VOLUME, path: `${dirForTest('deck-data-')}/it's 新` }];
  const command = `mkdir -p "$1/CHUNKS"; lsattr() { ${answer}; }\n${listingCommand(dirs)}`;
  const output = execFileSync('sh', ['-c', command, 'sh', dirs[0].path], { encoding: 'utf8' });
  const rows = output.split('\n').map((line) => line.split('\t'));
  expect(parseListing(dirs, rows)(dirs[0]).marks.generation).toBe(generation);
  expect(output).not.toContain('UNREAD');
});

test('directories of one device share one look at its mount, and keep their own generations', () => {
  const root = dirForTest('deck-data-');
  const dirs = ['a', 'absent', 'b c'].map((name) => ({ ...VOLUME, path: `${root}/${name}` }));
  const command = `mkdir -p a/CHUNKS 'b c/CHUNKS'
findmnt() { echo "$(stat -c %Hd:%Ld .) uuid-1"; }
lsattr() { shift; for d; do echo "$((n += 1))   ---- $d"; done; }\n${listingCommand(dirs)}`;
  const output = execFileSync('sh', ['-c', command], { cwd: root, encoding: 'utf8' });
  const list = parseListing(
    dirs,
    output.split('\n').map((line) => line.split('\t')),
  );
  expect(dirs.map((dir) => list(dir)?.marks)).toMatchObject([
    { generation: 1, uuid: 'uuid-1' },
    undefined,
    { generation: 2, uuid: 'uuid-1' },
  ]);
  expect(output.match(/^MOUNT/gm)).toHaveLength(1);
});
