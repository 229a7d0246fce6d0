import { expect, test } from 'vitest';
import type { ClusterPlugins, NodePlugins } from '@/lib/cluster/plugins/view';
import { documentOf } from '@/lib/cluster/revisions/documents';
import type { Role } from '@/lib/core/topology/spec';
import { compareClusters, type Side } from './compare';
import { promotedDocuments } from './promote';

const ROLE: Record<string, Role> = { m: 'controller', d: 'datanode', c: 'computenode', s: 'single' };

/** The first letter of an alias gives the node's role. */
function side(name: string, aliases: string, files: Record<string, string>): Side {
  const [host, port] = name === 'test' ? ['10.0.0.1', 8800] : ['db.example', 9900];
  const nodes = aliases
    .split(' ')
    .map((alias, at) => ({ alias, role: ROLE[alias[0]], host, port: port + at }));
  const documents = Object.entries(files).map(([key, text]) => ({
    ...documentOf(key, text),
    source: 'file' as const,
    hash: `hash of ${key}`,
  }));
  const config = { clusterId: name, revision: 1, ha: false, nodes, documents, overrides: [] };
  return { name, dirs: [`/opt/${name}`], config };
}
const from = (text: string): Side => side('test', 'm1 d1 d2 c1', { 'cluster.cfg': text });
const to = (text: string): Side => side('prod', 'mA dA dB dC cA', { 'cluster.cfg': text });
const rows = (a: Side, b: Side): string[] =>
  compareClusters(a, b).differences.map(({ role, name, locked }) => [role, name, locked].join(' ').trim());

test.each([
  ['workerNum=4\ndataSync=1', '# tuned\r\ndataSync = 1\r\nworkerNum=9\r\nworkerNum=4.0'],
  ['enableHTTPS=true\nlogLevel=warning', 'enableHTTPS=1\nlogLevel=WARNING'],
  ['lanCluster=1\nnewValuePartitionPolicy=skip', ''],
  ['chunkCacheEngineMemSize=2', 'OLAPCacheEngineSize=2'],
  ['d1.workerNum=4\nd2.workerNum=4', 'd%.workerNum=4'],
  ['d1.workerNum=4', 'dB.workerNum=4\ndC.workerNum=4'],
  ['preloadModules=a, b\npreloadModules=c', 'preloadModules=a,b'],
  ['d%.volumes=/opt/test/<ALIAS>/', 'dA.volumes=/opt/prod/dA\nd%.volumes=/opt/prod/<ALIAS>'],
  ['d1.subPort=1\nd2.subPort=2\npublicName=a.example', 'd%.subPort=3'],
  ['feed=10.0.0.1:8801:d1', 'feed=db.example:9902:dB'],
])('%j and %j are alike', (a, b) => {
  expect(rows(from(a), to(b))).toEqual([]);
});

test.each([
  ['metricsToken=Hush-1', 'metricsToken=Hush-22', 'secret'],
  ['feed=https://me:Hush-1@x.example', 'feed=https://me:Hush-2@x.example', 'secret'],
  ['feed=plain', 'feed=user=me;password=Hush-1', 'secret'],
  ['volumes=a', '', 'path'],
  ['', 'startup=mine.dos', 'path'],
  ['feed=/srv/feed', '', 'path'],
  ['subPort=1', '', 'identity'],
  ['feed=d1', '', 'identity'],
  ['s3Endpoint=minio', '', 'identity'],
  ['clusterReplicationMode=master', 'clusterReplicationMode=slave', 'identity'],
  ['d1.workerNum=2', '', 'mixed'],
])('%j against %j cannot be promoted', (a, b, locked) => {
  const found = compareClusters(from(a), to(b));
  const [{ role, name }] = found.differences;
  expect(found.differences[0].locked).toBe(locked);
  expect(JSON.stringify(found)).not.toContain('Hush');
  expect(() => promotedDocuments(from(a), to(b), [{ role, name }])).toThrow(/cannot promote/);
});

test.each([
  [
    'dataSync=1',
    '# note\r\nworkerNum = 4\r\n',
    'datanode computenode',
    '# note\r\nworkerNum = 4\r\ndataSync=1\r\n',
  ],
  ['dataSync=1', 'a=1\n', 'datanode', 'a=1\ndA.dataSync=1\ndB.dataSync=1\ndC.dataSync=1\n'],
  [
    'workerNum=8',
    'workerNum=2\nworkerNum = 4\ndB.workerNum=6\n',
    'datanode computenode',
    'workerNum=2\nworkerNum = 8\ndB.workerNum=8\n',
  ],
  ['workerNum=8', 'workerNum=4\nd%.workerNum=6\n', 'datanode', 'workerNum=4\nd%.workerNum=8\n'],
  ['workerNum=8', 'workerNum=4\n', 'computenode', 'workerNum=4\ncA.workerNum=8\n'],
  [
    'preloadModules=c',
    'preloadModules=a\npreloadModules=b\n',
    'datanode computenode',
    'preloadModules=c\npreloadModules=b\n',
  ],
  ['chunkCacheEngineMemSize=2', 'a=1\n', 'computenode datanode', 'a=1\nchunkCacheEngineMemSize=2\n'],
  ['', 'workerNum=2\nworkerNum=4\ndA.workerNum=6\n', 'datanode computenode', '# no settings\n'],
  ['', 'workerNum=4\nd%.workerNum=6\n# end\n', 'datanode', '# end\ncA.workerNum=4\n'],
])('%j is promoted into %j for %s', (a, b, roles, text) => {
  const name =
    a === '' ? 'workerNum' : a.split('=')[0].replace('chunkCacheEngineMemSize', 'OLAPCacheEngineSize');
  const ticked = roles.split(' ').map((role) => ({ role: role as Role, name }));
  expect(promotedDocuments(from(a), to(b), ticked)).toEqual([
    { key: 'cluster.cfg', text, baseHash: 'hash of cluster.cfg' },
  ]);
  const others = rows(from(a), to(b)).filter((row) => !ticked.some(({ role }) => row === `${role} ${name}`));
  expect(rows(from(a), to(text))).toEqual(others);
});

test('a standalone server is compared with the controllers and data nodes, in both directions', () => {
  const solo = side('test', 's1', {
    'dolphindb.cfg:s1': 'mode=single\nworkerNum=8\nenableClientAuth=true\n',
  });
  const prod = side('prod', 'mA mB dA cA', {
    'controller.cfg:mA': 'mode=controller\nworkerNum=2\ndfsReplicationFactor=2\n',
    'controller.cfg:mB': 'enableClientAuth=0\n',
    'cluster.cfg': 'workerNum=4\n',
  });
  expect(rows(solo, prod)).toEqual(['controller enableClientAuth', 'datanode workerNum']);
  expect(compareClusters(solo, prod).notes).toMatchObject([
    { en: expect.stringContaining('prod has compute') },
  ]);
  expect(promotedDocuments(solo, prod, [{ role: 'controller', name: 'enableClientAuth' }])).toMatchObject([
    { key: 'controller.cfg:mA', text: expect.stringMatching(/=2\nenableClientAuth=true\n$/) },
    { key: 'controller.cfg:mB', text: 'enableClientAuth=true\n' },
  ]);
  expect(promotedDocuments(prod, solo, [{ role: 'datanode', name: 'workerNum' }])).toMatchObject([
    { text: 'mode=single\nworkerNum=4\nenableClientAuth=true\n' },
  ]);
});

const cluster = (name: string, controller: string, nodes: string): Side =>
  side(name, 'm1 d1', { 'controller.cfg:m1': controller, 'cluster.cfg': nodes });
const standalone = (text: string): Side => side('test', 's1', { 'dolphindb.cfg:s1': text });

test.each([
  ['dataSync=1', 'dataSync=1', '', []],
  ['dataSync=1', '', 'dataSync=1', []],
  ['dataSync=1', 'dataSync=1', 'dataSync=0', []],
  ['dataSync=1', '', '', ['controller dataSync']],
  ['', 'dataSync=1', '', ['controller dataSync']],
  ['', '', 'dataSync=1', ['datanode dataSync']],
  ['enableAuditLog=true', 'enableAuditLog=true', '', ['datanode enableAuditLog mixed']],
  ['enableAuditLog=true', '', '', ['datanode enableAuditLog']],
])(
  'a standalone server with %j, against controllers with %j and nodes with %j',
  (own, controller, nodes, found) => {
    expect(rows(cluster('prod', controller, nodes), standalone(own))).toEqual(found);
  },
);

test('dataSync counts for the data nodes if the controllers have it, and is promoted to controller.cfg', () => {
  const synced = cluster('prod', 'dataSync=1', '');
  const plain = cluster('prod', 'a=1\n', '');
  expect(rows(cluster('test', 'dataSync=1', 'dataSync=1'), synced)).toEqual([]);
  expect(rows(cluster('test', '', ''), synced)).toEqual(['controller dataSync']);
  expect(rows(cluster('test', '', 'dataSync=1'), synced)).toEqual(['controller dataSync mixed']);
  expect(
    promotedDocuments(standalone('dataSync=1'), plain, [{ role: 'controller', name: 'dataSync' }]),
  ).toMatchObject([{ key: 'controller.cfg:m1', text: 'a=1\ndataSync=1\n' }]);
});

test('the command line counts, and an unread file is named', () => {
  const a = side('test', 'm1', {});
  const b = side('prod', 'mA', { 'controller.cfg:mA': 'workerNum=2' });
  b.config.overrides.push({ alias: 'mA', name: 'maxMemSize', value: '8' });
  expect(rows(a, b)).toEqual(['controller maxMemSize command-line', 'controller workerNum']);
  Object.assign(b.config.documents[0], { source: 'stored', problem: { en: 'No route.', zh: '' } });
  expect(rows(a, b)).toContain('controller workerNum unread');
  expect(compareClusters(a, b).problems[0].en).toMatch(/controller.cfg:mA of prod.*No route/);
});

test('versions and plugins are compared, and of containers the loaded plugins', () => {
  const having = (node: object): Side => ({
    ...from(''),
    plugins: {
      variant: '',
      nodes: [{ alias: 'd1', server: '3.00.2', ...node } as NodePlugins],
    } as ClusterPlugins,
  });
  const [mysql, hdf5] = ['mysql', 'hdf5'].map((name) => ({ name, version: '3.00.2' }));
  const host = having({ files: { installed: [mysql, hdf5] }, loaded: [mysql] });
  const other = having({ server: '3.00.3', files: { installed: [{ ...mysql, version: '3.00.3' }] } });
  expect(rows(host, other)).toEqual(['DolphinDB', 'mysql', 'hdf5']);
  expect(rows(host, having({ loaded: [mysql] }))).toEqual([]);
  expect(compareClusters(host, having({})).notes[0].en).toContain('Plugins are not compared');
});

const on = (own: Side, version: string | undefined): Side => ({
  ...own,
  plugins: { variant: '', nodes: [{ alias: 'd1', server: version } as NodePlugins] } as ClusterPlugins,
});

test.each([
  ['enableORCA=false', '3.00.4', true],
  ['enableORCA=true', '3.00.4', false],
  ['enableORCA=false', '3.00.5', false],
  ['enableORCA=true', '3.00.5', true],
  ['enableORCA=false', undefined, true],
  ['regularArrayMemoryLimit=2048', '3.00.5', true],
  ['redoLogPurgeInterval=30', '3.00.5', true],
])('%s against the default of version %s differs: %s', (line, server, differs) => {
  const found = rows(on(from(line), '3.00.5'), on(to(''), server));
  expect(found.includes(`datanode ${line.split('=')[0]}`)).toBe(differs);
});

test.each([
  ['3.00.4', 'enableORCA=false', '3.00.5', 'default'],
  [undefined, 'enableORCA=false', '3.00.5', 'default'],
  ['3.00.5', 'enableORCA=true', '3.00.5', undefined],
  ['3.00.4', 'redoLogPurgeInterval=5', '3.00.5', 'default'],
  ['3.00.5', 'redoLogPurgeInterval=5', '3.00.5', undefined],
  ['3.00.4', 'workerNum=5', '3.00.5', undefined],
])('unset in version %s, against %s in %s, has the lock %s', (older, line, newer, locked) => {
  const source = on(from(''), older);
  const target = on(to(line), newer);
  const [name] = line.split('=');
  expect(rows(source, target)).toContain(['datanode', name, locked].join(' ').trim());
  expect(rows(target, source)).toContain(`datanode ${name}`);
  const promote = () => promotedDocuments(source, target, [{ role: 'datanode', name }]);
  if (locked) expect(promote).toThrow(/default/);
  else expect(promote()).toHaveLength(1);
});
