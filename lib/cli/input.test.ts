import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { afterEach, expect, test, vi } from 'vitest';
import { dirForFile } from '@/lib/testing/temp-dir';
import { lint } from './lint';
import { parse } from './parse';
import { render } from './render';

const work = dirForFile('deck-input-');
const NODES = 'localSite,mode\n10.7.0.4:7001:ag,agent\n10.7.0.4:7002:east,datanode\n';
const CLEAN = {
  'cluster.nodes': NODES,
  'cluster.cfg': 'maxMemSize=8\nlanCluster=0\n',
  'controller.cfg': 'mode=controller\nlocalSite=10.7.0.4:7000:ctl\ndfsReplicationFactor=1\nlanCluster=0\n',
};
let count = 0;

function directory(files: Record<string, string | Buffer>): string {
  const dir = path.join(work, String(count++));
  mkdirSync(dir);
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(dir, name), content);
  return dir;
}

async function call(command: typeof lint, argument: string, out?: string) {
  const [stdout, stderr] = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  const code = await command(argument, { json: true, locale: 'en', out });
  const result = { code, out: stdout!.mock.calls.join(''), err: stderr!.mock.calls.join('') };
  vi.restoreAllMocks();
  return result;
}

afterEach(() => vi.restoreAllMocks());

test('GBK comments do not affect the output of parse or lint', async () => {
  const commented = Object.entries(CLEAN).map(([name, text]) => [
    name,
    iconv.encode(`${text}# 生产环境\n`, 'gbk'),
  ]);
  for (const command of [parse, lint])
    expect(await call(command, directory(Object.fromEntries(commented)))).toEqual(
      await call(command, directory(CLEAN)),
    );
});

test('a UTF-16 file is read, and gets one finding that names the encoding', async () => {
  const wide = iconv.encode(NODES.replaceAll('\n', '\r\n'), 'utf-16le', { addBOM: true });
  const dir = directory({ ...CLEAN, 'cluster.nodes': wide });
  const findings: { severity: string }[] = JSON.parse((await call(lint, dir)).out);
  expect(findings.filter(({ severity }) => severity !== 'info')).toMatchObject([
    { file: 'cluster.nodes', message: expect.stringContaining('UTF-16') },
  ]);
  expect(await call(parse, dir)).toMatchObject({
    out: expect.stringContaining('east'),
    err: expect.stringContaining('UTF-16'),
  });
});

test('parse names the file and line that it cannot read, and exits with 1', async () => {
  expect(
    await call(parse, directory({ ...CLEAN, 'cluster.nodes': `${NODES}10.7.0.4 7003 west\n` })),
  ).toMatchObject({
    code: 1,
    out: expect.stringContaining('east'),
    err: expect.stringContaining('cluster.nodes:4'),
  });
});

test.each([
  ['a packed file', gzipSync(NODES), /cluster\.nodes: not a text file/],
  ['UTF-16 without a mark', iconv.encode(NODES, 'utf-16le'), /cluster\.nodes: .*UTF-16.*Save it as UTF-8/],
  ['too many nodes', NODES + '10.7.0.4:1:n,datanode\n'.repeat(20_000), /cluster\.nodes:20002: .*20000 nodes/],
])('%s is rejected with an error that names the file', async (_, content, message) => {
  const dir = directory({ ...CLEAN, 'cluster.nodes': content });
  for (const command of [parse, lint])
    await expect(call(command, dir)).rejects.toMatchObject({
      name: 'UsageError',
      message: expect.stringMatching(message),
    });
});

const spec = JSON.stringify({
  ha: false,
  hosts: [{ name: 'P1', address: '10.7.0.4' }],
  nodes: [{ alias: 'ctl', role: 'controller', host: '10.7.0.4', port: 7000 }],
  nodeSettings: [{ name: 'postStart', value: '/srv/定时任务.dos' }],
});

test.each(['gbk', 'utf-16', 'utf-8'])('render keeps the Chinese values of a spec in %s', async (encoding) => {
  const dir = directory({ 'spec.json': iconv.encode(spec, encoding, { addBOM: true }) });
  await call(render, path.join(dir, 'spec.json'), dir);
  expect(readFileSync(path.join(dir, 'P1/cluster.cfg'), 'utf8')).toBe('postStart=/srv/定时任务.dos\n');
});

test.each([
  [
    'undecodable bytes',
    Buffer.from('{\n"hosts": "\xff"}', 'latin1'),
    'spec.json:2: this line has unreadable characters',
  ],
  ['UTF-16 without a mark', iconv.encode(spec, 'utf-16be'), 'UTF-16 without a byte order mark'],
  ['a full-width comma', '{\n"ha": true，\n"hosts": []}', 'spec.json:2: not JSON: it has the full-width'],
  [
    'a mistyped address',
    spec.replaceAll('10.7.0.4', '10.7.300.4'),
    '“10.7.300.4” is not a valid address: 300 is greater than 255',
  ],
])('render rejects a spec with %s', async (_, content, message) => {
  const dir = directory({ 'spec.json': content });
  await expect(call(render, path.join(dir, 'spec.json'), dir)).rejects.toThrow(message);
});

test('render accepts numbers and booleans in quotes', async () => {
  const quoted = spec.replace('7000', '"7000"').replace('false', '"false"');
  const dir = directory({ 'spec.json': quoted });
  expect((await call(render, path.join(dir, 'spec.json'), dir)).code).toBe(0);
  expect(readFileSync(path.join(dir, 'P1/controller.cfg'), 'utf8')).toContain('10.7.0.4:7000:ctl');
});

test('in pulled files, an unknown name is a warning unless it looks like a typo', async () => {
  const exitCode = async (line: string, others = {}) =>
    (await call(lint, directory({ ...CLEAN, 'cluster.cfg': `${CLEAN['cluster.cfg']}${line}\n`, ...others })))
      .code;
  const pulled = { 'deck-lock.json': '{}' };
  expect(await exitCode('fromANewerPlugin=1', pulled)).toBe(0);
  expect(await exitCode('workerNun=1', pulled)).toBe(1);
  expect(await exitCode('fromANewerPlugin=1')).toBe(1);
});

test('parse lists every standalone server', async () => {
  const dir = directory({
    'dolphindb1.cfg': 'maxMemSize=8\n',
    'dolphindb2.cfg': 'localSite=10.7.0.4:8900:east\n',
  });
  const { out, ...rest } = await call(parse, dir);
  expect(rest).toEqual({ code: 0, err: '' });
  expect(JSON.parse(out)).toMatchObject({
    controllers: [],
    singles: ['localhost:8848:local8848', '10.7.0.4:8900:east'],
  });
});
