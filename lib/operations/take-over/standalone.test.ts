import { describe, expect, test } from 'vitest';
import { standalonePaths } from '@/lib/cluster/records/node';
import { forbids } from '@/lib/core/findings/finding';
import { host, run, severalServers } from '@/lib/testing/seen-hosts';
import { clustersIn, type FoundCluster, type SeenHost } from './clusters';
import { noticesOf } from './notices';
import { ownerOf } from './owner';
import { ownDirectory } from './paths';
import { type HeldDirectory, standaloneInstallations } from './standalone-installations';
import type { ProcessEvidence } from './standalone-processes';
import { storedFrom } from './to-installations';
import { validateFound } from './validate';

const dir = '/opt/one';
const server = `${dir}/server`;
const cfg = `${server}/dolphindb.cfg`;
const usual = '-console 0 -mode single';
const text = 'localSite=localhost:8848:local8848\nmode=single\nmaxMemSize=8\n';
const marker = JSON.stringify({ cluster: { id: 'old', name: 'quotes' } });

function seen(
  words = usual,
  files: Record<string, string> = { [cfg]: text },
  evidence: Partial<ProcessEvidence> = {},
): SeenHost {
  return host(1, [run(server, server, words, { pid: 7 })], files, {
    evidence: { 7: { ports: [8848], ...evidence } },
  });
}
const found = (on: SeenHost) => clustersIn([on])[0] as FoundCluster;
const stored = (on: SeenHost) => storedFrom(found(on))[0];
const findings = (on: SeenHost) => validateFound(found(on), { hosts: [on], others: [] });
const rules = (on: SeenHost) => findings(on).flatMap(({ rule }) => (rule.startsWith('TAKE-') ? rule : []));

describe('identifying a standalone server', () => {
  test.each([
    [usual, text],
    ['-console 0', `#${text}`],
    ['-console false', 'maxMemSize=8\r\n'],
  ])('%s is offered at its host’s address, with its file unchanged', (words, content) => {
    const on = seen(words, { [cfg]: content });
    expect(found(on).spec.nodes).toEqual([
      { alias: 'local8848', role: 'single', host: '10.0.0.1', port: 8848, settings: { maxMemSize: '8' } },
    ]);
    expect(found(on).documents).toMatchObject([{ key: 'dolphindb.cfg:local8848', text: content }]);
    expect(stored(on)).toMatchObject({ dir, controller: 'local8848', places: standalonePaths(dir) });
    expect(rules(on)).toEqual([]);
  });

  test('the same alias on two hosts is two servers, whatever the hosts are called', () => {
    const second = { ...seen(), id: 'h2', name: '行情 2', address: '10.0.0.2' };
    expect(new Set(clustersIn([seen(), second]).map(({ id }) => id)).size).toBe(2);
    expect(rules(second)).toEqual([]);
  });

  test('relative paths start at the working directory, and -localSite wins over the file', () => {
    const words = '-console 0 -home ../a -config etc/a.conf -logFile log/a.txt -localSite localhost:8900:a';
    const on = host(1, [run(server, '/srv/run', words)], { '/srv/run/etc/a.conf': text });
    expect(found(on).spec.nodes).toMatchObject([{ alias: 'a', port: 8900 }]);
    expect(stored(on)?.places).toMatchObject({
      programs: server,
      data: '/srv/a',
      files: { 'dolphindb.cfg': '/srv/run/etc/a.conf', 'dolphindb.log': '/srv/run/log/a.txt' },
    });
  });

  test('the open port decides between config files, and the user decides if it cannot', () => {
    const withHome = (own: string) =>
      seen(`${usual} -home /srv/a`, { [cfg]: text, '/srv/a/dolphindb.cfg': own });
    expect(stored(withHome('localSite=localhost:8900:a'))?.places?.config).toBe(server);
    expect(stored(withHome(text))?.places?.config).toBe('/srv/a');
    expect(rules(withHome(text))).toEqual(['TAKE-WHICH-CONFIG']);
  });

  test.each([
    ['TAKE-NO-CONFIG', seen(usual, {})],
    ['TAKE-FILE', { ...seen(usual, {}), unread: { [cfg]: 'Permission denied' } }],
    ['TAKE-ENCODING', { ...seen(), utf16: [cfg] }],
    ['TAKE-SITE', seen(usual, { [cfg]: 'localSite=localhost:9000:edited' })],
    ['TAKE-SITE', seen(usual, { [cfg]: 'localSite=8848' })],
    ['TAKE-SITE', seen(usual, undefined, { ports: [] })],
    ['TAKE-USER', { ...seen(), user: 'ddb' }],
  ])('%s blocks the take-over', (rule, on) => {
    expect(findings(on).filter(forbids)).toMatchObject([{ rule }]);
  });

  test('faults in the file and parameters outside it are warnings', () => {
    const files = { [cfg]: `${text}subPort=8848\nOLAPCacheEngineSize=20\n` };
    const all = findings(seen(`${usual} -metricsToken S3cret`, files, { ownLicence: true }));
    expect(all.map(({ rule }) => rule)).toEqual(
      expect.arrayContaining(['V-TOP-03', 'V-RES-03', 'TAKE-OPTIONS', 'TAKE-HOME-LICENCE']),
    );
    expect(all.filter(forbids)).toEqual([]);
    expect(JSON.stringify(all)).not.toContain('S3cret');
  });

  test.each([
    ['TAKE-NOT-SERVICE', seen('-mode single', undefined, { input: '/dev/pts/0' })],
    ['TAKE-NOT-SERVICE', seen('-console 0 -run job.dos -pwd S3cret')],
    ['TAKE-MODE', seen('-console 0', { [cfg]: 'mode=controller' })],
    ['TAKE-MODE', seen('-console 0', { [cfg]: 'mode=dataNode' })],
    ['TAKE-MODE', seen('-console 0 -config /etc/a', { '/etc/a': 'mode=agent' })],
    ['TAKE-UNSEEN', host(1, [run('', '', usual, { exe: '', user: 'ddb' })], {})],
  ])('a process that is not offered gets %s', (rule, on) => {
    expect(clustersIn([on])).toEqual([]);
    expect(noticesOf([on], [])).toMatchObject([{ rule, seen: expect.not.stringContaining('S3cret') }]);
  });

  test('a server without any input needs no -console 0', () => {
    expect(rules(seen('-mode single', undefined, { input: '/dev/null' }))).toEqual([]);
  });
});

describe('how it is started', () => {
  const line = (words: string) => `nohup ./dolphindb ${words} > single.nohup 2>&1 &\n`;
  const edited = `${usual} -logFile a.log`;
  const command = (words: string) => ({ command: ['./dolphindb', ...words.split(' ')] });

  test.each([
    ['the original script', usual, line(usual), undefined],
    ['an edited script', edited, `# ${line(usual)}${line(edited)}`, { script: true, ...command(edited) }],
    ['a script with more options', '-console 0', line(usual), command('-console 0')],
    ['a script that starts a neighbour too', usual, line(usual) + line(edited), command(usual)],
  ])('%s', (_, words, script, start) => {
    expect(
      stored(seen(words, { [cfg]: text, [`${server}/startSingle.sh`]: script }))?.start?.controller,
    ).toEqual(start);
  });

  test('a hand-written unit', () => {
    expect(stored({ ...seen(), units: { 7: 'q.service' } })?.start?.controller).toEqual({
      unit: 'q.service',
      ...command(usual),
    });
  });
});

describe('the directory for Deck’s files', () => {
  const second = '-console 0 -localSite localhost:8900:b';
  const dirs = (on: SeenHost, held: HeldDirectory[] = []) =>
    standaloneInstallations(on.processes, on, held).map(ownDirectory);

  test('servers of one package each have their own, and are warned of what they share', () => {
    const { processes, files, evidence } = seen();
    const both = host(1, [...processes, run(server, server, second)], files, { evidence });
    expect(dirs(both)).toEqual([dir, `${dir}/deck-8900`]);
    expect(rules(both)).toEqual(['TAKE-SHARED-BINARIES', 'TAKE-SHARED-FILES']);
  });

  test('a stopped neighbour’s marker is not inherited', () => {
    const files = { [cfg]: text, [`${dir}/.deck.json`]: marker };
    expect(ownerOf(found(seen(usual, files)), []).id).toBe('old');
    expect(ownerOf(found(seen(second, files)), [])).toEqual({ findings: [] });
  });

  test('a stopped cluster keeps the package’s directory, managed or not', () => {
    expect(dirs(seen(), [{ dir }])).toEqual([`${dir}/deck-8848`]);
    expect(dirs(seen(usual, undefined, { besideCluster: true }))).toEqual([`${dir}/deck-8848`]);
  });

  test('a server keeps its directory when a cluster comes or goes', () => {
    expect(dirs(seen(usual, undefined, { besideCluster: true }), [{ dir, serverPort: 8848 }])).toEqual([dir]);
    expect(dirs(seen(usual, { [`${dir}/deck-8848/.deck.json`]: marker }))).toEqual([`${dir}/deck-8848`]);
  });

  test('a cluster in a managed server’s directory is not mistaken for that server', () => {
    const [cluster] = clustersIn(severalServers({ dir })) as [FoundCluster];
    const known = {
      id: 'k',
      name: 'quotes',
      deployedAt: new Date(),
      serverPort: 8848,
      installations: [{ hostId: 'h1', dir }],
    };
    expect(ownerOf(cluster, [known])).toEqual({
      findings: [expect.objectContaining({ rule: 'TAKE-DIRECTORY' })],
    });
    expect(ownerOf(found(seen()), [known]).here?.name).toBe('quotes');
  });
});
