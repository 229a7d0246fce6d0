// @needs perl
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sha256 } from '@/lib/core/hashes/sha256';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForTest } from '@/lib/testing/temp-dir';
import { FIRST_VERSION, guardScript } from './guard-script';
import { exemptionOf, NEEDRESTART, restartsCommand } from './needrestart';
import { dataFiles, guardFiles, guardPaths, isGuarded } from './systemd-guard';
import { holdPath } from './systemd-unit';

const agent = nodeOf('agent1', 'agent');
const worker: NodeArgs = { ...agent, alias: 'dn1', role: 'datanode' };
const recordOf = (path: string, parameter = 'volumes', essential = true) => ({
  alias: 'dn1',
  hostId: agent.hostId,
  directories: [{ parameter, path, essential }],
});

/** Runs the guard among these files. `@` stands for their directory. */
function guard(files: Record<string, string>, { path = 'old', parameter = 'volumes', listedAt = 1 } = {}) {
  const dir = dirForTest('deck-guard-');
  const node = { ...agent, places: { programs: dir, work: dir, config: dir, data: dir, log: dir } };
  const [, list] = dataFiles(node, { nodes: [worker], records: [recordOf(`${dir}/${path}`, parameter)] });
  for (const [name, text] of Object.entries({ ...files, list: list.content })) {
    mkdirSync(dirname(`${dir}/${name}`), { recursive: true });
    writeFileSync(`${dir}/${name}`, text.replaceAll('@', dir));
  }
  utimesSync(`${dir}/list`, listedAt, listedAt);
  const script = guardScript(node, { list: `${dir}/list`, noted: `${dir}/noted`, override: `${dir}/anyway` });
  return spawnSync('sh', ['-s', 'check'], { input: script, encoding: 'utf8' });
}

const withConfig = (text: string) => ({ 'cluster.cfg': text, 'new/dn1/f': '' });

test.each<[string, number, ...Parameters<typeof guard>]>([
  ['its data', 0, { 'old/f': '' }],
  ['a missing directory', 1, {}],
  ['a new file system', 1, { 'old/lost+found/f': '' }],
  ['the override', 0, { anyway: '' }],
  ['data moved with its config', 0, withConfig('volumes = @/new/<ALIAS>\r\n')],
  ['the same by a pattern', 0, withConfig('dn%.volumes=@/new\nvolumes=@/old')],
  ['metadata that followed the volume', 0, withConfig('volumes=@/new'), { parameter: 'chunkMetaDir' }],
  ['a node that last ran elsewhere', 0, { noted: 'dn1.volumes=@/new', 'new/f': '' }],
  ['a config that is older than the list', 1, withConfig('volumes=@/new'), { listedAt: 4e9 }],
  ['one of two volumes missing', 1, withConfig('volumes=@/new,@/old')],
  ['a move to a missing disk', 1, withConfig('volumes=@/absent')],
  ['a move of another node', 1, withConfig('dn2.volumes=@/new\n#volumes=@/new')],
  ['a removed node', 0, { 'cluster.nodes': 'h:1:agent1,agent' }],
  ['a listed node', 1, { 'cluster.nodes': 'h:1:agent1,agent\nh:2:dn1,datanode' }],
])('with %s, the guard exits with %i', (_, status, ...given) => {
  expect(guard(...given)).toMatchObject({ status, stderr: '' });
});

test('a path stays text', () => {
  const path = '数据 %i \'"$(exit)`x`\\n*\nb';
  expect(guard({ [`${path}/f`]: '' }, { path })).toMatchObject({ status: 0, stdout: '', stderr: '' });
  expect(guard({}, { path }).stdout).toContain(path);
});

test('a directory that may be empty is only waited for', () => {
  const records = [recordOf('/.a-b//é %/', 'redoLogDir', false)];
  const [disks, list] = dataFiles(agent, { nodes: [worker], records });
  expect(disks.content).toBe(
    '[Unit]\nAfter=\\x2ea\\x2db-\\xc3\\xa9\\x20\\x25.mount\nAfter=\\x2ea\\x2db.mount\n',
  );
  expect(list.content).not.toContain('need ');
});

test.each([{ alias: 'dn2' }, { hostId: 'other' }, { dir: '/opt/other' }])(
  'an agent does not wait for a node that has left it: %j',
  (change) => {
    const files = dataFiles(agent, { nodes: [{ ...worker, ...change }], records: [recordOf('/data')] });
    expect(files).toEqual(dataFiles(agent, { nodes: [], records: [] }));
  },
);

test('an exemption from needrestart covers exactly its unit', () => {
  const dir = dirForTest('deck-needrestart-');
  writeFileSync(`${dir}/needrestart.conf`, exemptionOf('ddb@a.service').content);
  const restarts = (unit: string) => {
    const command = restartsCommand(unit)
      .replace('/usr/sbin/needrestart', '/bin/sh')
      .replace(NEEDRESTART, dir);
    return execFileSync('sh', ['-c', command], { encoding: 'utf8' });
  };
  expect(['ddb@a.service', 'ddb.service'].map(restarts)).toEqual(['', 'yes']);
});

const MOVED = 'echo volumes=$PWD/w > cluster.cfg';

test.each([
  ['its former path', 0, 'linked', ':'],
  ['no former path', 1, 'linked', 'rm old'],
  ['a copy at the former path', 1, 'linked', 'rm old; cp -a v old'],
  ['a path that it has been serving without', 0, 'broken', 'rm old'],
  ['a path that no chunk uses', 0, 'unused', 'rm old'],
  ['all databases dropped', 0, 'linked', 'rm v/CHUNKS/f'],
  ['a move by hand', 1, 'unused', `mv v w; ${MOVED}`],
  ['a copy by hand', 1, 'unused', `cp -a v w; ${MOVED}`],
  ['a move by hand and a link', 0, 'linked', `mv v w; ln -s w v; ${MOVED}`],
  [
    'a copy that it has been serving with',
    0,
    'unused',
    `cp -a v w; ${MOVED}; echo need dn1 volumes $PWD/w >> list; touch -d @1 list`,
  ],
  ['a hold', 1, 'linked', `mkdir -p ${holdPath('.')}`],
])('for a volume with chunks and %s, the guard exits with %i', (_, status, state, change) => {
  const dir = dirForTest('deck-guard-');
  const node = { ...agent, dir, places: { programs: dir, work: dir, config: dir, data: dir, log: dir } };
  const record = {
    ...recordOf(`${dir}/v`),
    formerPaths: [{ parameter: 'volumes', path: `${dir}/old`, to: `${dir}/v`, state }],
  };
  record.directories[0].contents = { files: [['f', 0, 0]] };
  const [disks, list] = dataFiles(node, { nodes: [{ ...worker, dir }], records: [record] });
  expect(disks.content.includes('-old.mount')).toBe(state === 'linked');
  writeFileSync(`${dir}/list`, list.content);
  utimesSync(`${dir}/list`, 1, 1);
  execFileSync('sh', ['-ec', `mkdir -p v/CHUNKS; touch v/CHUNKS/f; ln -s v old; ${change}`], { cwd: dir });
  const input = guardScript(node, { list: `${dir}/list`, noted: `${dir}/noted`, override: `${dir}/anyway` });
  for (const sh of ['sh', 'bash'])
    expect(spawnSync(sh, ['-s', 'check'], { input, encoding: 'utf8' })).toMatchObject({ status, stderr: '' });
});

test.each([
  ['volumes', '/disk/v', '/disk/v'],
  ['volumes', undefined, '/disk/v'],
  ['chunkMetaDir', '/disk/m', '/disk/m/CHUNK_METADATA'],
])('a former path of %s (%s) is guarded only while its directory is expected', (parameter, to, path) => {
  const formerPaths = [{ parameter, path: '/old', to, state: 'linked' }];
  const isGuardedIn = (record) =>
    dataFiles(agent, { nodes: [worker], records: [{ ...record, formerPaths }] })[1].content.includes('/old');
  const record = recordOf(path, parameter);
  expect([record, { ...record, directories: [] }].map(isGuardedIn)).toEqual([true, false]);
});

test('the script of an earlier version still counts as a guard, and an unknown one does not', () => {
  const { script, list, disks } = guardPaths(agent);
  const hashes = guardFiles(agent).map(
    ({ path, content }) => `${sha256(path === script ? '' : content)}  ${path}`,
  );
  const output = [...hashes, list, disks].join('\n');
  expect(isGuarded(output, agent)).toBe(false);
  expect(isGuarded(`${output}\n${script}:${FIRST_VERSION}`, agent)).toBe(true);
});

test.each([
  ['a config that names it', 0, 'echo dfsMetaDir=$PWD/meta >> controller.cfg'],
  ['an option that names it', 0, 'echo "ExecStart=dolphindb -dfsMetaDir $PWD/meta" > unit.d/own.conf'],
  ['the config from before the move', 1, 'cp -a meta home/.deck-moved-1'],
  ['that config and no disk', 1, 'rm -r meta; mkdir home/dn1'],
  ['an older server’s default', 0, 'mv meta dfsMeta; echo need c1 dfsMetaDir $PWD/dfsMeta > unit.d/list'],
  ['that config and the files back in their place', 0, 'cp meta/* home'],
])('with moved metadata and %s, a controller’s guard exits with %i', (_, status, change) => {
  const cwd = dirForTest('deck-guard-');
  const places = { programs: cwd, work: cwd, config: cwd, data: `${cwd}/home`, log: cwd };
  const setUp = `mkdir home meta unit.d; touch meta/DFSMetaLog.0; echo '#dfsMetaDir=/x' > controller.cfg
echo ExecStart=dolphindb -mode controller > unit; echo need c1 dfsMetaDir $PWD/meta > unit.d/list`;
  execFileSync('sh', ['-ec', `${setUp}; ${change}`], { cwd });
  const files = { list: `${cwd}/unit.d/list`, noted: `${cwd}/noted`, override: `${cwd}/anyway` };
  const input = guardScript({ ...nodeOf('c1', 'controller'), places }, files);
  expect(spawnSync('sh', ['-s', 'check'], { input, encoding: 'utf8' })).toMatchObject({ status, stderr: '' });
});
