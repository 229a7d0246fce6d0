// @needs openssl
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { selfSigned } from '@/e2e/support/certificate';
import { documentOf } from '@/lib/cluster/revisions/documents';
import { sha256 } from '@/lib/core/hashes/sha256';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { Flags } from '../usage';
import { runClient } from './main';

// The client's own decisions, against scripted responses. e2e/api.spec.ts runs it against Deck and a cluster.
const work = dirForFile('deck-client-');
const token = `deck_${'a'.repeat(43)}`;
let texts: Record<string, string>;
let starts: { key: unknown; documents: { key: string; text: string; baseHash: string }[] }[];
let reviewed: unknown;
let dropResponses: number;
let warning: object | undefined;
let health: object;
let compared: object;
let environment: string | undefined;
let dir: string;
let connection: Flags;

const slow = {
  severity: 'info',
  rule: 'SLOW',
  message: { en: 'This is slow', zh: '' },
  remedy: { en: 'Wait.', zh: '' },
};

function answer(url: string, key: unknown, body: string): object {
  if (url.includes('/config?secrets=hidden')) {
    const source = (name: string) => (name === 'cluster.cfg' ? 'group' : 'file');
    const documents = Object.entries(texts).map(([name, content]) => ({
      ...documentOf(name, content),
      hash: `hash of ${content}`,
      source: source(name),
    }));
    return { ha: true, documents };
  }
  if (url.endsWith('/clusters/c1/config/compare?sourceClusterId=c1')) return compared;
  if (url.includes('/operations?')) {
    const node = { type: 'object', properties: { port: { type: 'integer' }, alias: { type: 'string' } } };
    const input = { type: 'object', properties: { add: { type: 'array', items: node } } };
    return { items: [{ name: 'setup', input }], next: null };
  }
  if (url.endsWith('/setup/review')) reviewed = JSON.parse(body).input;
  if (url.endsWith('/review')) return { title: { en: 'Configure', zh: '' }, findings: [slow] };
  if (url.includes('/runs/')) return { status: 'succeeded', active: false, stages: [], warning };
  if (url.includes('/open-items')) return { open: [] };
  if (url.endsWith('/status?fresh=true')) return { ...health, nodes: [] };
  if (!url.endsWith('/start'))
    return { items: [{ id: 'c1', name: 'prod', deployed: true, health, environment }], next: null };
  const { documents = [] } = JSON.parse(body).input;
  starts.push({ key, documents });
  for (const each of documents) texts[each.key] = each.text.replace(/(?<=Token=).*/, '***');
  return { state: 'started', runId: 'r1' };
}

const { cert, key } = selfSigned(work, 'deck', 1);
const server = createServer(
  { cert: readFileSync(cert), key: readFileSync(key) },
  async (request, response) => {
    const { url = '', headers } = request;
    if (headers.authorization !== `Bearer ${token}`)
      return void response.writeHead(302, { location: '/login' }).end();
    const value = answer(url, headers['idempotency-key'], await text(request));
    if (url.endsWith('/start') && dropResponses-- > 0) request.socket.destroy();
    else response.end(JSON.stringify(value));
  },
);
await once(server.listen(0, '127.0.0.1'), 'listening');
afterAll(() => void server.close());

async function deck(line: string, flags: Flags = {}) {
  let output = '';
  const record = (part: unknown) => {
    output += part;
    return true;
  };
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation(record),
  );
  const words = /^config \w+$/.test(line) ? [...line.split(' '), dir] : line.split(' ');
  const code = await runClient(words, { ...connection, ...flags }, 'en').finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return { code, output };
}

const read = (file: string) => readFileSync(path.join(dir, file), 'utf8');
const write = (file: string, content: string | Buffer) => writeFileSync(path.join(dir, file), content);

beforeEach(async () => {
  warning = undefined;
  environment = undefined;
  texts = { 'cluster.cfg': 'workerNum=4\n', 'agent.cfg:agent1': 'mode=agent\r\nmetricsToken=***\r\n' };
  [starts, dropResponses, dir] = [[], 0, mkdtempSync(path.join(work, 'config-'))];
  writeFileSync(path.join(work, 'token'), `\uFEFF${token}\r\n`);
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  connection = { url, ca: cert, 'token-file': path.join(work, 'token') };
  expect((await deck('config pull', { cluster: 'prod' })).code).toBe(0);
});

test('exits with 5 on an untrusted certificate or a redirect, and rejects a token passed as an argument', async () => {
  const { ca: _, ...untrusting } = connection;
  connection = untrusting;
  expect(await deck('status')).toMatchObject({ code: 5, output: expect.stringContaining('--ca') });
  writeFileSync(path.join(work, 'token'), 'deck_other');
  expect(await deck('status', { ca: cert })).toMatchObject({
    code: 5,
    output: expect.stringContaining('302'),
  });
  await expect(deck('status', { 'token-file': token })).rejects.toThrow(/not the token itself$/);
});

test('diff ignores encodings, line endings and comments that the cluster cannot store', async () => {
  write('cluster.cfg', Buffer.from('\uFEFF# 调优\r\n\r\nworkerNum=4\r\n', 'utf16le'));
  write('agent-agent1.cfg', '\uFEFFmode=agent\nmetricsToken=***\n');
  expect((await deck('config diff')).code).toBe(0);
  texts['cluster.cfg'] = 'workerNum=8\n';
  await deck('config pull');
  expect(read('cluster.cfg')).toBe('# 调优\n\nworkerNum=8\n');
});

test('compare exits with 0 only if it has read both clusters and found no difference', async () => {
  const line = 'config compare prod prod';
  compared = { differences: [], problems: [], notes: [] };
  expect(await deck(line)).toMatchObject({ code: 0, output: expect.stringContaining('no differences') });
  compared = { ...compared, problems: [{ en: 'Cannot read it.', zh: '' }] };
  expect(await deck(line)).toEqual({ code: 1, output: 'Cannot read it.\n' });
  const target = [{ value: '4', nodes: ['a'] }, { nodes: ['b'] }];
  const row = {
    kind: 'parameter',
    role: 'datanode',
    name: 'workerNum',
    source: [{ value: '8', nodes: ['c'] }],
    target,
  };
  compared = { differences: [row], problems: [], notes: [] };
  expect(await deck(line)).toMatchObject({
    code: 1,
    output: expect.stringMatching(/data node +workerNum +8 +a: 4\n +b: not set\n/),
  });
  expect(JSON.parse((await deck(line, { json: true })).output)).toMatchObject(compared);
});

test('compare names a standalone server and the environments', async () => {
  environment = 'production';
  const held = [{ value: '8', nodes: ['a'] }];
  const row = { kind: 'parameter', role: 'single', name: 'workerNum', source: held, target: held };
  compared = { differences: [row], problems: [], notes: [] };
  expect((await deck('config compare prod prod')).output).toMatch(
    /NAME +prod \[PRODUCTION] +prod \[PRODUCTION]\nstandalone server +workerNum/,
  );
});

test('diff with another cluster points to compare', async () => {
  write('deck-lock.json', JSON.stringify({ cluster: 'test', files: {} }));
  await expect(deck('config diff', { cluster: 'prod' })).rejects.toThrow('deck config compare test prod');
});

test('a finding’s remedy is on a line of its own', async () => {
  write('cluster.cfg', 'workerNum=5\n');
  expect((await deck('config apply')).output).toContain('SLOW: This is slow\n    Wait.\n');
});

test('apply sends only edited files, retries with the same idempotency key, and keeps secrets out of files and output', async () => {
  const before = texts['agent.cfg:agent1'];
  write('agent-agent1.cfg', 'mode=agent\nmetricsToken=Fresh-secret\n');
  dropResponses = 1;
  const { code, output } = await deck('config apply');
  expect(code).toBe(0);
  const edit = { key: 'agent.cfg:agent1', text: 'mode=agent\r\nmetricsToken=Fresh-secret\r\n' };
  const start = { key: expect.any(String), documents: [{ ...edit, baseHash: `hash of ${before}` }] };
  expect(starts).toEqual([start, starts[0]]);
  expect(output + read('agent-agent1.cfg')).not.toContain('Fresh-secret');
  expect(JSON.parse(read('deck-lock.json')).files['agent-agent1.cfg']).toBe(
    sha256('mode=agent\nmetricsToken=***\n'),
  );
});

test('apply never undoes a change made since the pull, and pull never loses an edit', async () => {
  texts['cluster.cfg'] = 'workerNum=4\nmaxMemSize=2\n';
  write('agent-agent1.cfg', 'mode=agent\n');
  expect(await deck('config apply')).toMatchObject({
    code: 3,
    output: expect.stringContaining('CLIENT-STALE'),
  });
  write('cluster.cfg', 'workerNum=6\n');
  expect([(await deck('config apply')).code, (await deck('config pull')).code]).toEqual([3, 3]);
  expect([starts, read('cluster.cfg')]).toEqual([[], 'workerNum=6\n']);
  write('cluster.cfg', 'workerNum=4\n');
  expect((await deck('config pull')).code).toBe(0);
  expect([read('cluster.cfg'), read('agent-agent1.cfg')]).toEqual([texts['cluster.cfg'], 'mode=agent\n']);
  expect((await deck('config apply')).code).toBe(0);
  write('agent-agent1.cfg', 'mode=agent\nworkerNum=2\n');
  expect([(await deck('config apply')).code, starts.length]).toEqual([0, 2]);
});

test('--base replaces a lock file that a pipeline did not commit', async () => {
  const base = mkdtempSync(path.join(work, 'base-'));
  writeFileSync(path.join(base, 'cluster.cfg'), 'workerNum=5\n');
  write('cluster.cfg', 'workerNum=6\n');
  expect((await deck('config apply', { base })).code).toBe(3);
  texts['cluster.cfg'] = 'workerNum=5\n';
  expect((await deck('config apply', { base })).code).toBe(0);
});

test('the file of a removed node blocks apply until a pull deletes it', async () => {
  texts = { 'cluster.cfg': 'workerNum=4\n' };
  expect((await deck('config apply')).code).toBe(3);
  await deck('config pull');
  expect(existsSync(path.join(dir, 'agent-agent1.cfg'))).toBe(false);
  expect((await deck('config diff')).code).toBe(0);
});

test.each([
  ['CR line endings', 'mode=agent\rmetricsToken=***\r'],
  ['no last newline', 'mode=agent\nmetricsToken=***'],
])('diff ignores %s', async (_name, content) => {
  write('agent-agent1.cfg', content);
  expect((await deck('config diff')).code).toBe(0);
});

test('a lock file that recorded a file without its last newline is still current', async () => {
  texts['agent.cfg:agent1'] = 'mode=agent';
  const lock = JSON.parse(read('deck-lock.json'));
  lock.files['agent-agent1.cfg'] = sha256('mode=agent');
  write('deck-lock.json', JSON.stringify(lock));
  write('agent-agent1.cfg', 'mode=agent\nworkerNum=2\n');
  expect([(await deck('config apply')).code, starts.length]).toEqual([0, 1]);
});

function runWith(json: string) {
  write('input.json', json);
  return deck('run setup', { cluster: 'prod', input: path.join(dir, 'input.json') });
}

test.each([
  ['{\n"password": Hidden-1}', /:2: .*double quotes$/],
  ['[]', /not a JSON object/],
])('--input %j is rejected with the cause, but not the text', async (json, message) => {
  await expect(runWith(json)).rejects.toThrow(message);
});

test('--input converts values to the types of the operation’s fields', async () => {
  await runWith('{"add": [{"port": "8802", "alias": 7}, {"port": "88o2"}]}');
  expect(reviewed).toEqual({ add: [{ port: 8802, alias: '7' }, { port: '88o2' }] });
});

test.each([
  [true, 'critical', 1, 'Critical'],
  [true, 'warning', 0, 'Needs attention'],
  [true, 'unknown', 0, 'Not fully checked'],
  [false, 'warning', 1, 'degraded'],
])('status with all nodes up: %s and the verdict %s exits with %i', async (healthy, verdict, code, word) => {
  const reason = { key: 'slow', nature: 'broken', title: slow.message, messages: [slow.remedy], seen: [''] };
  const reasons = [{ ...reason, level: verdict }];
  health = { healthy, verdict, current: verdict, reasons, running: 1, total: 1, problems: [] };
  for (const line of ['status', 'status prod']) {
    const result = await deck(line);
    expect(result).toEqual({ code, output: expect.stringContaining(word) });
    expect(result.output).not.toMatch(/healthy/i);
    expect(result.output).toContain('This is slow (slow)\n  Wait.');
  }
});

test('status shows a critical risk beside the badge, and still exits with 1', async () => {
  health = {
    healthy: true,
    verdict: 'critical',
    current: 'healthy',
    risks: 1,
    running: 1,
    total: 1,
    problems: [],
  };
  expect(await deck('status prod')).toEqual({ code: 1, output: expect.stringContaining('Healthy (1 risk)') });
});

test('--fail-on-warning changes only the exit code of a run with a warning', async () => {
  const strict = { 'fail-on-warning': true };
  expect((await deck('runs wait r1', strict)).code).toBe(0);
  warning = { code: 'WORK-MISSING', text: slow.message };
  expect(await deck('runs wait r1')).toEqual({ code: 0, output: expect.stringContaining('with a warning') });
  expect((await deck('run setup', { ...strict, cluster: 'prod', wait: true })).code).toBe(1);
  await expect(deck('run setup', { ...strict, cluster: 'prod' })).rejects.toThrow('needs --wait');
  write('agent-agent1.cfg', 'mode=agent\nmetricsToken=Fresh-secret\n');
  expect((await deck('config apply', strict)).code).toBe(1);
  expect(read('agent-agent1.cfg')).not.toContain('Fresh-secret');
});
