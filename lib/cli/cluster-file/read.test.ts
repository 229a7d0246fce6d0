import { readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, relative } from 'node:path';
import iconv from 'iconv-lite';
import { afterEach, expect, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { readSpec } from '@/lib/core/topology/read-spec';
import { renderFiles } from '@/lib/core/topology/render';
import { exportedSpec } from '@/lib/operations/deploy/file/export-spec';
import { fitted, specDifferences } from '@/lib/operations/deploy/file/fields';
import { clusterFileSchema } from '@/lib/operations/deploy/file/schema';
import { dirForFile } from '@/lib/testing/temp-dir';
import { policiesOf } from '../client/deploy/policies';
import { adminPasswordOf, hostsWithLogins } from './logins';
import { readClusterFile } from './read';
import { specOf } from './spec';

const dir = dirForFile('cluster-file-');
writeFileSync(join(dir, 'secret'), 'hunter2\r\n');
afterEach(() => vi.unstubAllEnvs());

const YAML = `name: 生产集群
package: 3.00
ssh:
  user: ddb
  password: {file: secret}
hosts:
  - address: 10.0.0.1
  - address: 10.0.0.2
  - address: 10.0.0.3
nodeSettings:
  maxMemSize: 2
  datanode1.enableAuditLog: true
backupPolicies:
  - name: nightly
    directory: /backup
    keepDaily: 3
`;

async function open(content: string | Buffer, name = 'c.yaml') {
  writeFileSync(join(dir, name), content);
  const read = await readClusterFile(join(dir, name), 'en');
  return { ...read, ...(await specOf(read)) };
}

async function meaning(content: string | Buffer, name?: string) {
  const read = await open(content, name);
  const { file, spec, fit } = read;
  return {
    name: file.name,
    version: file.package,
    spec,
    fit,
    hosts: await hostsWithLogins(read),
    policies: policiesOf(read, spec),
  };
}

test.each([
  ['name: ', 'name:\u00a0', 1],
  ['name: 生产集群', 'name:\u00a0prod\n# The version', 1],
  ['3.00', '3.00\u00a0# stable', 2],
  ['user: ddb', 'user:\u00a0ddb # not root', 4],
  ['user: ', 'user:\u00a0', 4],
  ['  password', '\u00a0\u00a0password', 5],
  ['- address: 10.0.0.2', '-\u00a0address: 10.0.0.2', 8],
  ['maxMemSize: ', 'maxMemSize:\u00a0', 11],
  ['name: nightly', 'name:\u00a0nightly', 14],
  ['keepDaily: ', 'keepDaily:\u00a0', 16],
])('a no-break space in “%s” is named with its line', async (from, to, line) => {
  await expect(meaning(YAML.replace(from, to))).rejects.toThrow(new RegExp(`:${line}: .*U\\+00A0`));
});

test('a short file gains a node, and a fault in it names its line', async () => {
  const more = (host: string): string =>
    `${YAML}extraNodes:\n  - {alias: more, role: datanode, host: ${host}}`;
  const { spec } = await open(more('P3'));
  expect(spec.nodes).toEqual([
    ...(await open(YAML)).spec.nodes,
    { alias: 'more', role: 'datanode', host: '10.0.0.3', port: 8804 },
  ]);
  await expect(open(more('P9'))).rejects.toThrow(/:18: extraNodes.0/);
});

test('a short file is an HA cluster whose own settings win over the fitted ones', async () => {
  const { spec, fit, ...rest } = await meaning(YAML);
  expect(rest).toMatchObject({
    name: '生产集群',
    version: '3.00',
    policies: [{ nodeAlias: 'datanode1', cron: '0 2 * * *', keepDaily: 3 }],
  });
  expect(rest.hosts[2]).toEqual({ address: '10.0.0.3', login: { user: 'ddb', password: 'hunter2' } });
  const sized = fitted(
    spec,
    fit,
    spec.hosts.map(({ address }) => ({ address, cores: 16, memoryGb: 64 })),
  );
  expect(renderFiles(sized)['P3/cluster.cfg']?.split('\n')).toEqual(
    expect.arrayContaining([
      'maxMemSize=2',
      'workerNum=16',
      'TSDBCacheEngineSize=1',
      'datanode1.enableAuditLog=true',
    ]),
  );
  expect(specDifferences(spec, sized, fit)).toEqual([]);
});

test.each<[string, string | Buffer, string?]>([
  ['a BOM and CRLF', `\uFEFF${YAML.replaceAll('\n', '\r\n')}`],
  ['CR', YAML.replaceAll('\n', '\r')],
  ['UTF-16', Buffer.from(`\uFEFF${YAML}`, 'utf16le')],
  ['GBK', iconv.encode(YAML, 'gbk')],
  ['markers and comments', `---\n# 注释：“集群”\n${YAML}---\n`],
  ['tabs after colons', YAML.replaceAll(': ', ':\t')],
  ['quoted values', YAML.replace(/: (\d|true)$/gm, ': "$1"')],
  ['bare addresses', YAML.replaceAll('address: ', '')],
  ['anchors', `x-login: &login {user: ddb, password: none}\n${YAML.replace('user: ddb', '<<: *login')}`],
  ['a home path', YAML.replace('file: secret', `file: ~/${relative(homedir(), dir)}/secret`)],
  ['JSON with tabs', JSON.stringify({ ...parse(YAML), package: '3.00' }, null, '\t'), 'c.json'],
])('the result is the same with %s', async (_, content, name) => {
  expect(await meaning(content, name)).toEqual(await meaning(YAML));
});

test.each<[string, string, RegExp]>([
  ['  user', '\tuser', /:4: indent with spaces/],
  ['user: ', 'user：', /:4: .*full-width/],
  ['keepDaily: ', 'keepDaily：', /:16: .*full-width/],
  ['  user', '\u3000user', /:4: .*full-width space/],
  ['nightly', '“nightly”', /:14: .*typographic/],
  ['nightly', '"nightly', /:14: .*closing quote/],
  ['10.0.0.2', '10。0。0。2', /:8: hosts.1.address: .*full-width/],
  ['10.0.0.2', '10.0.0.1', /:8: .*used twice/],
  ['package', 'name', /:2: name: .*already on line 1/],
  ['package', 'license', /:2: license: .*Did you mean licence/],
  ['address: 10.0.0.2', 'adress: 10.0.0.2', /:8: hosts.1.adress: .*mean address\?$/],
  ['{file: secret}', 'hunter2', /:5: ssh.password: a secret cannot/],
  ['{file: secret}', '!hunter2', /:5: .*needs quotes/],
  ['{file: secret}', '{value:hunter2}', /:5: .*space after the colon/],
  ['{file: secret}', '{env: NOT_SET_HERE}', /:5: ssh.password: .*NOT_SET_HERE is not set/],
  ['user: ddb', 'credential: ops', /:5: .*combined with credential/],
  ['maxMemSize: 2', 's3SecretAccessKey: hunter2', /:11: .*a secret cannot/],
  ['maxMemSize: 2', 'maxMemSize:', /:11: .*value is missing/],
  ['maxMemSize: 2', 'max-mem: 2', /:11: .*not a valid parameter name/],
  ['keepDaily: 3', 'cron: */5 * * * *', /:16: .*needs quotes/],
  ['keepDaily: 3', 'cron: 61 2 * * *', /:16: backupPolicies.0.cron/],
  ['keepDaily: 3', 'enabled: no', /:16: .*true or false/],
  ['/backup', '~/backup', /:15: .*absolute path/],
  ['package: 3.00', 'standalone: true', /:6: hosts: .*only one host/],
  ['package: 3.00', 'settings: &a [*a]', /:2: too many/],
  ['user: ddb', '<<: login', /:4: << needs an anchor/],
  ['nightly', '!!binary aGk=', /:14: .*needs quotes/],
  ['hosts:', '---\nhosts:', /:6: a second document/],
])('%j typed as %j names the line and cause', async (from, to, message) => {
  const said = await meaning(YAML.replace(from, to)).catch(String);
  expect(said).toMatch(message);
  expect(said).not.toContain('hunter2');
});

test('empty and huge files are rejected', async () => {
  await expect(open('# nothing\n')).rejects.toThrow(':1: the file is empty');
  await expect(open(YAML.repeat(10_000))).rejects.toThrow('at most 1 MB');
  await expect(open(`hosts: ${'['.repeat(10_000)}`)).rejects.toThrow('too many values or levels');
  const repeats = Array.from({ length: 9 }, (_, n) => `x-${n}: &a${n + 1} [${`*a${n}, `.repeat(9)}]\n`);
  await expect(open(`x-: &a0 1\n${repeats.join('')}hosts: *a9`)).rejects.toThrow('too many values');
});

test('a password that the servers would reject is rejected first', async () => {
  const file = `${YAML}adminPassword: {file: secret}\n`;
  expect(await adminPasswordOf(await open(file), true)).toBe('hunter2');
  const strict = await open(`${file}controllerSettings: {enhancedSecurityVerification: true}`);
  await expect(adminPasswordOf(strict, true)).rejects.toThrow(/:17: .*8 to 20/);
});

const hosts = [1, 2, 3].map((n) => ({ name: `h${n}`, address: `10.0.0.${n}`, publicName: `db${n}` }));
const single = { alias: 'one', role: 'single', host: '10.0.0.1', port: '8848', settings: { dataSync: 1 } };

test.each([
  { hosts, basePort: 9000, ha: 'false' },
  readSpec({ hosts }),
  { hosts: hosts.slice(0, 1), nodes: [single] },
])('cluster spec %# means the same as a cluster file', async (spec) => {
  expect((await open(JSON.stringify(spec), 'c.json')).spec).toEqual(readSpec(spec));
  expect((await open(stringify(spec))).spec).toEqual(readSpec(spec));
});

test('an export names its secrets and reads back equal, and a comparison masks them', async () => {
  const spec = readSpec({ hosts });
  spec.controllerSettings.s3SecretAccessKey = 'hunter1';
  spec.nodeSettings.push(
    { name: 's3SecretAccessKey', value: 'hunter2' },
    { qualifier: '%1', name: 'x', value: '1.0' },
  );
  const text = stringify({ hosts, ...exportedSpec(spec) });
  expect(text).not.toMatch(/hunter|host: 10/);
  vi.stubEnv('DDB_S3_SECRET_ACCESS_KEY', 'hunter1');
  vi.stubEnv('DDB_S3_SECRET_ACCESS_KEY_2', 'hunter2');
  expect((await open(text)).spec).toEqual(spec);
  vi.stubEnv('DDB_S3_SECRET_ACCESS_KEY', 'other');
  expect(specDifferences((await open(text.replace('8801', '8901'))).spec, spec)).toEqual([
    { field: 'controllerSettings.s3SecretAccessKey', wanted: '***', actual: '***' },
    { field: 'nodes.agent1', wanted: 'agent 10.0.0.1:8901', actual: 'agent 10.0.0.1:8801' },
  ]);
});

test('the published schema is what "deck schema" prints', () => {
  expect(JSON.parse(readFileSync('docs/cluster-file.schema.json', 'utf8'))).toEqual(clusterFileSchema());
});

test('lays out as many hosts as a short spec does, and no more', async () => {
  const withHosts = (length: number) => open(`hosts: [${Array.from({ length }, (_, at) => `ddb${at}`)}]`);
  expect((await withHosts(500)).spec.hosts).toHaveLength(500);
  await expect(withHosts(501)).rejects.toThrow('at most 500 hosts');
});

test('a password inside a URL is accepted with a warning that does not quote it', async () => {
  const withUri = (value: string) => open(YAML.replace('maxMemSize: 2', `oauthTokenUri: "${value}"`));
  const uri = 'https://app:hunter2@sso.invalid/token';
  const { spec, source } = await withUri(uri);
  expect(spec.nodeSettings).toContainEqual({ name: 'oauthTokenUri', value: uri });
  expect(source.warnings).toEqual([expect.stringMatching(/:11: nodeSettings.oauthTokenUri: warning: .*env/)]);
  expect(source.warnings.join()).not.toContain('hunter2');
  for (const password of ['a#b', 'a/b'])
    expect.soft((await withUri(uri.replace('hunter2', password))).source.warnings, password).toHaveLength(1);
  expect((await withUri('https://sso.invalid/token')).source.warnings).toEqual([]);
  await expect(withUri(uri.replace('hunter2', '***'))).rejects.toThrow('not ***');
  await expect(withUri(`${uri} `)).rejects.not.toThrow('hunter2');
  await expect(withUri(`${uri}?password=hunter3`)).rejects.toThrow('a secret cannot');
});
