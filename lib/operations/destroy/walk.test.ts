import { expect, test } from 'vitest';
import { spentLinks, type Terrain, walk } from './walk';

test.each([
  [['CHUNKS', 'lost+found'], ['/old'], ['/old']],
  [['CHUNKS', 'notes'], ['/old'], []],
  [['CHUNKS', 'backup'], ['/old/CHUNKS', '/old/backup'], ['/old/CHUNKS']],
])('the links of a move go only if nothing stays behind them: %j', async (names, ownLinks, spent) => {
  const terrain: Terrain = {
    list: async () => names.map((name) => ({ name, isDirectory: true, isLink: false })),
    resolve: async (link) => link.replace('/old', '/new'),
    kept: new Map([['/new/backup', 'backup']]),
    mounts: [],
    ownLinks,
  };
  expect(await spentLinks(terrain, [{ dir: '/new', root: '/new', names: ['CHUNKS'], programs: [] }])).toEqual(
    spent,
  );
});

test.each([
  ['recoverLog', ['head.log']],
  ['redoLog', ['head.log', '2853.log']],
  ['CHUNK_METADATA', ['head.log', 'checkpoint.1']],
])('behind the link %s, only the numbered files that DolphinDB writes there go', async (link, gone) => {
  const names = ['head.log', '2853.log', '20261230.log', '2026123008.log', '007.log', 'checkpoint.1'];
  const terrain: Terrain = {
    list: async (dir) =>
      dir === '/home'
        ? [{ name: link, isDirectory: true, isLink: true }]
        : names.map((name) => ({ name, isDirectory: false, isLink: false })),
    resolve: async () => '/outside',
    kept: new Map(),
    mounts: [],
    ownLinks: [],
  };
  const items = await walk(terrain, { dir: '/home', root: '/home', names: [link], programs: [] });
  expect(items.flatMap(({ path, root }) => (root ? path : []))).toEqual(
    gone.map((name) => `/outside/${name}`),
  );
});
