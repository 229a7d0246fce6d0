// @needs perl
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForTest } from '@/lib/testing/temp-dir';
import { guardScript } from './guard-script';
import { exemptionOf, NEEDRESTART, restartsCommand } from './needrestart';
import { dataFiles } from './systemd-guard';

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
