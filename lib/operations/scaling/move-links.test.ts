import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { localHost } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { clashes } from './move-link-findings';
import { followMoveLinks } from './move-links';

let root: string;
const sh = (line: string) => execFileSync('sh', ['-ec', line], { cwd: root });

beforeEach(() => {
  root = realpathSync(dirForTest('deck-move-'));
  sh('mkdir -p old/home/n1/storage old/home/n2 old/ssd/chunks old/server new');
});

/** The new host is the directory `new`, which it sees under the name `old`. */
function newHost(): HostConnection {
  const conn = localHost();
  const seen = `${root}/old`;
  const stored = `${root}/new`;
  const exec: HostConnection['exec'] = (command, options) =>
    conn.exec(command.replaceAll(seen, stored), {
      ...options,
      onLine: (stream, line) => options.onLine?.(stream, line.replaceAll(stored, seen)),
    });
  return { ...conn, exec };
}

async function follow(): Promise<string[]> {
  const home = `${root}/old/home/n1`;
  const { targets, roots, findings } = await followMoveLinks({
    alias: 'n1',
    home,
    paths: [home],
    installations: [`${root}/old/server`],
    others: [`${root}/old/home/n2`],
    source: { conn: localHost() },
    target: { conn: newHost() },
  });
  const found = [...targets.map(({ to }) => to), ...roots.map((path) => `content of ${path}`)];
  return [...found, ...findings.map(({ rule }) => rule)].map((each) => each.replace(`${root}/old/`, ''));
}

const link = (target: string, name = 'storage/CHUNKS') => `ln -s ${target} old/home/n1/${name}`;
const CHUNKS = link('"$PWD/old/ssd/chunks"');
const MODULES = `mkdir old/shared; echo a > old/shared/a.dos; ${link('../../shared', 'modules')}`;

test.each([
  ['a directory behind a link moves too', CHUNKS, ['ssd/chunks']],
  ['so does one behind a relative link', link('../../../ssd/chunks'), ['ssd/chunks']],
  [
    'and one behind a link in that directory',
    `${CHUNKS}; mkdir old/hdd; ln -s ../../hdd old/ssd/chunks/db; ln -s . old/hdd/self`,
    ['ssd/chunks', 'hdd'],
  ],
  [
    'a chain moves the content of its end',
    `ln -s ssd/chunks old/hop; ${link('../../../hop')}`,
    ['hop', 'content of hop'],
  ],
  [
    'inner, dangling and looping links move as they are',
    [link('storage', 'a'), link('gone', 'b'), link('c', 'c'), link('..')].join(';'),
    [],
  ],
  [
    'a link that the new host has in place of the directory is used',
    'mkdir new/home new/disk; ln -s ../disk new/home/n1',
    ['content of home/n1'],
  ],
  ['a dangling link on the new host blocks', 'ln -s gone new/home', ['SETUP-MOVE-LINK-DANGLING']],
  [
    'a target that is in use on the new host blocks',
    `${CHUNKS}; mkdir -p new/ssd/chunks/other`,
    ['SETUP-MOVE-LINK-TAKEN'],
  ],
  ['another node’s directory blocks', link('../../n2'), ['SETUP-MOVE-LINK-SHARED']],
  [
    'a target that another node links to blocks',
    `${CHUNKS}; ln -s ../../ssd/chunks old/home/n2/log`,
    ['SETUP-MOVE-LINK-SHARED'],
  ],
  ['a parent directory blocks', link('../..'), ['SETUP-MOVE-LINK-SHARED']],
  [
    'a relative link that would lead elsewhere blocks',
    `${link('../../../ssd/chunks')}; mkdir -p new/a/b; ln -s a/b new/home`,
    ['SETUP-MOVE-LINK'],
  ],
  [
    'a linked file that the new host lacks blocks',
    `touch old/a; ${link('../../a', 'a')}`,
    ['SETUP-MOVE-LINK-OUTSIDE'],
  ],
  ['a directory that may be shared is not moved', MODULES, ['SETUP-MOVE-LINK-OUTSIDE']],
  ['it is accepted once the new host has it', `${MODULES}; cp -r old/shared new`, []],
])('%s', async (_name, arrange, expected) => {
  sh(arrange);
  expect(await follow()).toEqual(expected);
});

test('two nodes cannot bring the same target to one host', () => {
  const move = (alias: string, address: string) => ({
    alias,
    from: { address: alias },
    to: { address },
    paths: [`/${alias}`, '/ssd'],
    linked: [{ link: `/${alias}/CHUNKS`, to: '/ssd' }],
  });
  const found = clashes([move('a', 'h1'), move('b', 'h1'), move('c', 'h2')]);
  expect(found.map(({ alias }) => alias)).toEqual(['a', 'b']);
});
