import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sha256 } from '@/lib/core/hashes/sha256';
import { localContext, localHost } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { copyFiles } from './copy-files';
import { surveyFindings } from './findings';
import { arrivalsIn } from './sources';
import { survey } from './survey';

const PACKAGE = {
  dolphindb: 'binary',
  'libDolphinDB.so': 'library',
  'dolphindb.dos': 'init',
  'plugins/mysql/PluginMySQL.txt': 'mysql',
  'marketHoliday/XSHG.csv': 'date\n2025.01.01\n',
};
let base: string;
const at = (name: string) => join(base, name);
const text = (name: string) => readFileSync(at(name), 'utf8');

function write(dir: string, files: Record<string, string>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(at(`${dir}/${name}`)), { recursive: true });
    writeFileSync(at(`${dir}/${name}`), content);
  }
}

function installation(name: string, worker: string): ResolvedInstallation {
  const location = { hostId: name, address: name, dir: at(name) };
  const node = (alias: string, role: NodeArgs['role']) => ({ ...location, alias, role, port: 1 });
  return {
    ...location,
    number: 1,
    files: {},
    agent: node(`agent-${name}`, 'agent'),
    nodes: [node(worker, 'datanode')],
  };
}

/** Reviews and runs the addition of `worker` to the installation `new`; node1 is in `old`. */
async function arrive(worker: string, { cfg = '', agentCfg = '', fresh = true } = {}) {
  const source = installation('old', 'node1');
  const target = installation('new', worker);
  const documents = [
    { key: 'cluster.cfg', text: cfg },
    { key: 'agent.cfg:agent-new', text: agentCfg },
  ];
  const result = await survey({
    target,
    fresh,
    arrivals: arrivalsIn(target, new Set([worker, 'agent-new']), [source]),
    before: { ha: true, documents, installations: [source] },
    after: { ha: true, documents, installations: [target] },
    shipped: new Map(
      Object.entries(PACKAGE).map(([path, own]) => [path, { size: own.length, sha256: sha256(own) }]),
    ),
    remote: () => ({ conn: localHost(), timeoutMs: 10_000 }),
  });
  await copyFiles.apply(localContext(), result.args);
  expect(await copyFiles.check?.(localContext(), result.args)).toBe('done');
  const seen = surveyFindings([result]).map(({ rule, seen = '' }) => [
    rule,
    seen
      .replaceAll(`${base}/`, '')
      .replaceAll(/ \(.*\)/g, '')
      .split('\n')
      .sort(),
  ]);
  return Object.fromEntries(seen);
}

beforeEach(() => {
  base = join(dirForTest('deck-files-'), "it's");
  for (const name of ['old', 'new']) write(`${name}/server`, PACKAGE);
  write('new/server', { 'dolphindb.lic': 'new licence', 'clusterDemo/config/agent.cfg': 'new agent' });
  write('old/server', { 'dolphindb.lic': 'old licence', 'clusterDemo/config/agent.cfg': 'old agent' });
});

test('reports nothing for an installation that matches its package', async () => {
  expect(await arrive('node2')).toEqual({});
});

test('lists and copies plugins, modules, calendars and edited files, but not config files, data or logs', async () => {
  const own = {
    'dolphindb.dos': 'edit',
    'plugins/kafka/libPluginKafka.so': 'kafka',
    'modules/因子 库/a\\b\n.dos': 'alpha',
    'marketHoliday/OWN.csv': 'own',
    'clusterDemo/startup.dos': 'startup',
  };
  const others = [
    'clusterDemo/data/node1/storage/x',
    'clusterDemo/log/node1.txt',
    'dolphindb.log',
    'core.12',
  ];
  write('old/server', { ...own, ...Object.fromEntries(others.map((name) => [name, 'x'])) });
  expect((await arrive('node1'))['SETUP-FILES']).toEqual([
    'old:old/server/clusterDemo/startup.dos',
    'old:old/server/dolphindb.dos',
    'old:old/server/marketHoliday',
    'old:old/server/modules/因子 库',
    'old:old/server/plugins/kafka',
  ]);
  for (const [name, content] of Object.entries(own)) expect(text(`new/server/${name}`)).toBe(content);
  expect(others.filter((name) => existsSync(at(`new/server/${name}`)))).toEqual([]);
  expect(text('new/server/dolphindb.lic')).toBe('new licence');
  expect(text('new/server/clusterDemo/config/agent.cfg')).toBe('new agent');
});

test('follows symlinks except those to data directories, and preserves GBK file names', async () => {
  write('shared', { 'modules/a.dos': 'a', 'volume/CHUNKS/x': 'rows' });
  symlinkSync(at('shared/modules'), at('old/server/modules'));
  symlinkSync(at('shared/volume'), at('old/server/disk'));
  const gbk = (dir: string) => Buffer.concat([Buffer.from(at(dir)), Buffer.from([0x2f, 0xd2, 0xf2])]);
  writeFileSync(gbk('shared/modules'), 'gbk', { mode: 0o600 });
  await arrive('node2', { cfg: `volumes=${at('shared/volume')}` });
  expect(text('new/server/modules/a.dos')).toBe('a');
  expect(statSync(gbk('new/server/modules')).mode & 0o777).toBe(0o600);
  expect(existsSync(at('new/server/disk'))).toBe(false);
});

test('a new node gets the certificate and the files that its settings refer to from the source node’s home', async () => {
  write('old/server/clusterDemo/data', {
    'node1/boot.dos': 'boot',
    'keys/server.crt': 'crt',
    'keys/aclPrivate.key': 'x',
  });
  const seen = await arrive('node2', {
    cfg: 'startup=boot.dos\npostStart=gone.dos',
    agentCfg: 'enableHTTPS=true',
  });
  expect(text('new/server/clusterDemo/data/node2/boot.dos')).toBe('boot');
  expect(execFileSync('ls', [at('new/server/clusterDemo/data/keys')], { encoding: 'utf8' })).toBe(
    'server.crt\n',
  );
  expect(seen['SETUP-FILES-MISSING']).toEqual(['old: postStart=gone.dos']);
  expect(seen).toHaveProperty('SETUP-FILES-CERTIFICATE');
});

test('other installations, their data and very large directories are reported and not copied', async () => {
  write('old/server', { 'server.bak/dolphindb': 'x', 'local8848/sysmgmt/acl': 'x', 'export/ticks.csv': '' });
  truncateSync(at('old/server/export/ticks.csv'), 3 * 1024 ** 3);
  const names = ['export', 'local8848', 'server.bak'];
  expect(await arrive('node2')).toEqual({
    'SETUP-FILES-LEFT': names.map((name) => `old:old/server/${name}`),
  });
  expect(names.filter((name) => existsSync(at(`new/server/${name}`)))).toEqual([]);
});

test('an installation in use receives missing files but keeps its own version of files that differ', async () => {
  write('old/server', { 'dolphindb.dos': 'edit', 'modules/a.dos': 'a' });
  expect((await arrive('node1', { fresh: false }))['SETUP-FILES-DIFFER']).toEqual([
    'new/server/dolphindb.dos',
  ]);
  expect([text('new/server/dolphindb.dos'), text('new/server/modules/a.dos')]).toEqual(['init', 'a']);
});

test('the executable and libraries of a different build do not overwrite those from the package', async () => {
  write('old/server', {
    dolphindb: 'other binary',
    'libDolphinDB.so': 'other library',
    'libodbc.so': 'odbc',
  });
  await arrive('node1');
  const names = ['dolphindb', 'libDolphinDB.so', 'libodbc.so'];
  expect(names.map((name) => text(`new/server/${name}`))).toEqual(['binary', 'library', 'odbc']);
});

test('a file that arrives with other content fails the copy', async () => {
  write('old/server', { 'modules/a.dos': 'module' });
  const args = {
    dir: at('new'),
    fresh: true,
    protect: [],
    sets: [
      {
        hostId: 'old',
        address: 'old',
        from: at('old/server'),
        only: 'modules',
        to: at('new/server'),
        skip: [],
      },
    ],
    bytes: 6,
  };
  const ctx = localContext();
  const { exec } = ctx.conn;
  ctx.conn.exec = async (command, options) => {
    const result = await exec(command, options);
    if (options.label?.startsWith('write ')) write('new/server', { 'modules/a.dos': 'mod' });
    return result;
  };
  await expect(copyFiles.apply(ctx, args)).rejects.toMatchObject({
    code: 'SETUP-FILES-COPY',
    detail: { seen: at('new/server/modules/a.dos') },
  });
  await copyFiles.apply(localContext(), args);
  expect(text('new/server/modules/a.dos')).toBe('module');
});
