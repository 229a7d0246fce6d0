import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, realpathSync, renameSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { fileOf } from '@/lib/cluster/installations/paths';
import { agent, controller, host, pseudo, run, severalServers, worker } from '@/lib/testing/seen-hosts';
import { dirForTest } from '@/lib/testing/temp-dir';
import { clustersIn, type FoundCluster, type SeenHost, withGroup } from './clusters';
import { noticesOf } from './notices';
import { locationsOf } from './paths';
import { parseRenamed, renamedCommand } from './renamed';
import { unlistedNodes } from './unlisted';
import { validateFound } from './validate';

const evaluated = (
  hosts: SeenHost[],
  cluster = clustersIn(hosts)[0] as FoundCluster,
  others: string[] = [],
) => validateFound(cluster, { hosts, others }).map(({ rule, host: at, alias }) => [rule, alias ?? at]);

describe('discovery of manually installed clusters', () => {
  test('finds the directories and nodes of a single-controller cluster with agents on other hosts', () => {
    const hosts = severalServers();
    const [cluster, ...others] = clustersIn(hosts);
    expect(others).toEqual([]);
    expect(cluster?.spec).toMatchObject({
      ha: false,
      hosts: [{ name: 'P1' }, { name: 'P2' }, { name: 'P3' }],
    });
    expect(cluster?.spec.nodes.map(({ alias }) => alias)).toEqual([
      'master',
      'P1-agent',
      'P1-NODE1',
      'P3-agent',
      'P3-NODE1',
    ]);
    expect(cluster?.installations.map(({ at }) => locationsOf(at))).toEqual(
      hosts.map(() => ({
        own: '/DolphinDB',
        programs: '/DolphinDB/server',
        work: '/DolphinDB/server',
        config: '/DolphinDB/server/config',
        data: '/DolphinDB/server/data',
        log: '/DolphinDB/server/log',
      })),
    );
    expect(evaluated(hosts)).toEqual([]);
  });

  test('finds several installations on one host, each with its own controller', () => {
    const only = pseudo();
    const [cluster] = clustersIn([only]);
    expect(cluster?.spec).toMatchObject({ ha: true, hosts: [{ name: 'P1', address: '10.0.0.1' }] });
    const places = cluster?.installations.map(({ name, at, members }) => [
      name,
      locationsOf(at).own,
      members.map(({ site }) => site.alias).join(),
    ]);
    expect(places).toEqual([
      ['P1/1', '/home/dolphindb_1', 'controller1,agent1'],
      ['P1/2', '/home/dolphindb_2', 'controller2'],
      ['P1/3', '/home/dolphindb_3', 'controller3'],
    ]);
    expect(evaluated([only])).toEqual([]);
  });

  test('separates clusters that share a host, and reports agents whose controller was not found', () => {
    const [first, second, third] = severalServers() as [SeenHost, SeenHost, SeenHost];
    const other = pseudo(1);
    const both = host(1, [...first.processes, ...other.processes], { ...first.files, ...other.files });
    const hosts = [both, second, third];
    expect(clustersIn(hosts).map(({ spec }) => spec.nodes.length)).toEqual([7, 5]);
    const withoutMaster = [both, third];
    const clusters = clustersIn(withoutMaster);
    expect(clusters.map(({ spec }) => spec.nodes.length)).toEqual([7]);
    expect(noticesOf(withoutMaster, clusters).map(({ rule, seen }) => [rule, seen])).toEqual([
      ['TAKE-CONTROLLER', 'P1: P1-agent\nP3: P3-agent'],
    ]);
  });

  test('reports hosts that were not scanned and nodes that are down', () => {
    const [first, second, third] = severalServers() as [SeenHost, SeenHost, SeenHost];
    expect(evaluated([first, second])).toEqual([['TAKE-HOST', '10.0.0.3']]);
    const [cluster] = clustersIn([first, second]);
    const missing = (others: string[]) =>
      validateFound(cluster as FoundCluster, { hosts: [first, second], others })[0];
    expect(missing([])?.remedy?.en).toContain('Add hosts');
    expect(missing(['10.0.0.3'])?.select).toEqual(['10.0.0.3']);
    const [cannotSignIn] = validateFound(cluster as FoundCluster, {
      hosts: [first, second],
      silent: [third],
      others: [],
    });
    expect(cannotSignIn).toMatchObject({ rule: 'TAKE-WATCHED', host: '10.0.0.3', accept: 'read' });
    const empty = { ...third, processes: [], installations: [] };
    expect(evaluated([first, second, empty])).toEqual([
      ['TAKE-DOWN', 'P3-agent'],
      ['TAKE-NODE-DOWN', 'P3-NODE1'],
    ]);
  });

  test('reports blockers: a different user or address, localhost, unknown file paths and shared binaries', () => {
    const [first, second, third] = severalServers() as [SeenHost, SeenHost, SeenHost];
    expect(evaluated([{ ...first, user: 'ddb' }, second, third])).toEqual([['TAKE-USER', 'P1-agent']]);
    expect(evaluated([first, { ...second, address: '192.168.7.2' }, third])).toEqual([
      ['TAKE-ADDRESS', 'master'],
    ]);
    const local = severalServers({ master: 'localhost' });
    expect(evaluated(local).map(([rule]) => rule)).toContain('TAKE-LOOPBACK');
    expect(evaluated(local.map((each) => ({ ...each, address: 'localhost' })))).not.toContainEqual([
      'TAKE-LOOPBACK',
      'master',
    ]);
    const server = '/DolphinDB/server';
    const silent = run(server, server, controller.replace('-logFile log/controller.log ', ''));
    expect(evaluated([first, host(2, [silent], second.files), third])).toEqual([['TAKE-PLACES', '10.0.0.2']]);
    const twice = host(2, [...second.processes, silent], second.files);
    expect(evaluated([first, twice, third])[0]).toEqual(['TAKE-SHARED', '10.0.0.2']);
  });

  test('names another cluster’s nodes that run the same binaries, and does not advise stopping them', () => {
    const [first, second, third] = severalServers() as [SeenHost, SeenHost, SeenHost];
    const server = '/DolphinDB/server';
    const work = '/DolphinDB/server/test';
    const other = [run(server, work, agent), run(server, work, worker('10.0.0.1:9902:other-node'))];
    const config = 'localSite=10.0.0.1:9901:other-agent\ncontrollerSite=10.0.0.9:9900:other\n';
    const findingsWith = (own: SeenHost, at: number) => {
      const both = host(at, [...own.processes, ...other], {
        ...own.files,
        [`${work}/config/agent.cfg`]: config,
      });
      const hosts = [first, second, third].map((each) => (each === own ? both : each));
      return validateFound(clustersIn(hosts)[0] as FoundCluster, { hosts, others: [] });
    };
    for (const findings of [findingsWith(first, 1), findingsWith(second, 2)]) {
      expect(findings.map(({ rule }) => rule)).toEqual(['TAKE-SHARED']);
      expect(findings[0]?.message.en).toContain('but also other-agent.');
      expect(findings[0]?.remedy?.en).toContain('--exclude=./test');
      expect(findings[0]?.remedy?.zh).toContain(`cd ${work} && LD_LIBRARY_PATH=${server}-`);
    }
  });

  test.each(['-console 0 -mode single', '-console 0'])(
    'a standalone server (%s) in a cluster’s directory is offered separately and changes nothing else',
    (words) => {
      const [first, second, third] = severalServers() as [SeenHost, SeenHost, SeenHost];
      const server = '/DolphinDB/server';
      const extra = [
        run(server, '/tmp', words, { user: 'other' }),
        run(server, server, '-remoteHost 10.0.0.1 -remotePort 8848'),
      ];
      const hosts = [host(1, [...extra, ...first.processes], first.files), second, third];
      expect(hosts[0]?.installations).toEqual([
        ...first.installations,
        expect.objectContaining({ own: '/DolphinDB/deck-8848' }),
      ]);
      expect(evaluated(hosts)).toEqual([]);
      expect(noticesOf(hosts, clustersIn(hosts))).toEqual([]);
      expect(clustersIn(hosts).map(({ spec }) => spec.nodes.length)).toEqual([5, 1]);
    },
  );

  test('accepts config files with any name and in any directory', () => {
    const [first, second, third] = severalServers() as [SeenHost, SeenHost, SeenHost];
    const server = '/DolphinDB/server';
    const words = controller.replace('config/controller.cfg', '/etc/ddb/master.cfg');
    const { [`${server}/config/controller.cfg`]: own = '', ...shared } = second.files;
    const odd = host(2, [run(server, server, words)], { ...shared, '/etc/ddb/master.cfg': own });
    const hosts = [first, odd, third];
    expect(evaluated(hosts)).toEqual([]);
    const [at] = odd.installations;
    const { own: dir, ...places } = locationsOf(at as NonNullable<typeof at>);
    expect(
      ['controller.cfg', 'cluster.cfg', 'controller.log'].map((name) => fileOf({ dir, places }, name)),
    ).toEqual(['/etc/ddb/master.cfg', `${server}/config/cluster.cfg`, `${server}/log/controller.log`]);
  });

  test('treats the Raft group’s configuration as authoritative, and reports controllers whose copy differs', () => {
    const only = pseudo();
    const stale = '/home/dolphindb_2/server/clusterDemo/config/cluster.cfg';
    const hosts = [{ ...only, files: { ...only.files, [stale]: 'maxMemSize=9\n' } }];
    const [found] = clustersIn(hosts) as [FoundCluster];
    expect(evaluated(hosts, found)).toEqual([['TAKE-DIFFERS', 'controller2']]);
    const group = {
      'cluster.cfg': 'maxMemSize=9\n',
      'cluster.nodes': found.documents.find(({ key }) => key === 'cluster.nodes')?.text ?? '',
    };
    const cluster = withGroup(found, group);
    expect(cluster.spec.nodeSettings).toEqual([{ name: 'maxMemSize', value: '9' }]);
    expect(cluster.documents.find(({ key }) => key === 'cluster.cfg')?.text).toBe('maxMemSize=9\n');
    expect(validateFound(cluster, { hosts, others: [], group }).map(({ alias }) => alias)).toEqual([
      'controller1',
      'controller3',
    ]);
  });
});

describe('no running process is silently ignored', () => {
  const config = '/DolphinDB/server/config';
  function withController(change: (controller: SeenHost) => Partial<SeenHost>) {
    const hosts = severalServers().map((each, at) => (at === 1 ? { ...each, ...change(each) } : each));
    return validateFound(clustersIn(hosts)[0] as FoundCluster, { hosts, others: [] });
  }
  const edited = (name: string, edit: (text: string) => string) =>
    withController(({ files }) => ({
      files: { ...files, [`${config}/${name}`]: edit(files[`${config}/${name}`] ?? '') },
    }));

  test('a row that cannot be parsed is reported with file and line, and so is its running node', () => {
    const findings = edited('cluster.nodes', (text) => text.replace(':8961:P3-NODE1', ' 8961 P3-NODE1'));
    expect(findings).toMatchObject([
      { rule: 'TAKE-LINE', file: `${config}/cluster.nodes`, line: 5 },
      { rule: 'TAKE-UNLISTED', accept: 'read', seen: 'P3: P3-NODE1 (/DolphinDB/server)' },
    ]);
  });

  test('a setting that cannot be parsed is reported without its text', () => {
    const findings = edited('cluster.cfg', (text) => `${text}oauthClientSecret S3cret\n`);
    expect(findings).toMatchObject([{ rule: 'TAKE-LINE', file: `${config}/cluster.cfg`, line: 2 }]);
    expect(JSON.stringify(findings)).not.toContain('S3cret');
  });

  test.each([
    ['a full-width comma', (text: string) => text.replaceAll(',data', '，data')],
    ['quotes from a spreadsheet', (text: string) => text.replace(/[^,\n]+/g, '"$&"')],
    ['a mode in camel case', (text: string) => text.replaceAll('datanode', 'dataNode')],
  ])('nodes written with %s are listed', (_, edit) => {
    expect(edited('cluster.nodes', edit).map(({ rule }) => rule)).not.toContain('TAKE-UNLISTED');
  });

  test('a UTF-16 file that cannot be read gets the finding about its encoding', () => {
    const file = `${config}/cluster.nodes`;
    const findings = withController(() => ({ utf16: [file], unread: { [file]: 'NUL bytes' } }));
    expect(findings.filter((each) => each.file === file)).toMatchObject([{ rule: 'TAKE-ENCODING' }]);
  });

  test('a UTF-16 file is one finding that names the encoding', () => {
    const findings = withController(() => ({ utf16: [`${config}/cluster.nodes`] }));
    expect(findings).toMatchObject([{ rule: 'TAKE-ENCODING', severity: 'error' }]);
  });

  test('data nodes without -localSite are unlisted only if there are more of them than the cluster has', () => {
    const [cluster] = clustersIn(severalServers());
    const { at } = cluster.installations.find((each) => each.at.workers.length > 0);
    at.workers.fill('');
    expect(unlistedNodes(cluster)).toEqual([]);
    at.workers.push('');
    expect(unlistedNodes(cluster)).toMatchObject([{ rule: 'TAKE-UNLISTED' }]);
  });

  test('a data node whose agent and controller are gone is reported', () => {
    const hosts = [host(1, [run('/opt/x/server', '/opt/x/server', worker('10.0.0.1:8902:left'))], {})];
    expect(noticesOf(hosts, [])).toMatchObject([{ rule: 'TAKE-UNLISTED', seen: 'P1: left (/opt/x/server)' }]);
  });

  test('reports a renamed executable, but not a shell that has the same arguments', async () => {
    const file = `${dirForTest('deck-renamed-')}/marketdb`;
    copyFileSync(realpathSync('/bin/sh'), file);
    const args = ['-c', 'echo up; read _', 'x', ...agent.split(' ')];
    const children = [file, '/bin/sh'].map((program) => spawn(program, args));
    onTestFinished(() => {
      for (const child of children) child.kill();
    });
    await Promise.all(children.map(({ stdout }) => once(stdout, 'data')));
    const renamed = parseRenamed(execFileSync('sh', ['-c', renamedCommand], { encoding: 'utf8' })).filter(
      (each) => children.some((child) => child.pid === each.pid),
    );
    expect(noticesOf([host(1, [], {}, { renamed })], [])).toMatchObject([
      { rule: 'TAKE-RENAMED', seen: `P1: PID ${children[0]?.pid}, ${file} (agent)` },
    ]);

    const proper = file.replace(/marketdb$/, 'dolphindb');
    renameSync(file, proper);
    children[0]?.kill();
    const restarted = spawn(proper, args);
    children.push(restarted);
    await once(restarted.stdout, 'data');
    const left = parseRenamed(execFileSync('sh', ['-c', renamedCommand], { encoding: 'utf8' }));
    expect(left.filter(({ pid }) => pid === restarted.pid)).toEqual([]);
  });
});

test('reports processes that belong to no cluster, with the reason', () => {
  const server = '/opt/one/server';
  const processes = [
    run(server, server, '-console 0 -mode single', { container: true }),
    run('/data/ddb/server', '/data/ddb/server', agent, { container: true }),
    run('', '', agent, { exe: '', user: 'ddb' }),
    run('/opt/two/server', '/opt/two/server/clusterDemo', agent),
  ];
  const hosts = [host(1, processes, {})];
  expect(clustersIn(hosts)).toEqual([]);
  expect(noticesOf(hosts, []).map(({ rule }) => rule)).toEqual([
    'TAKE-SINGLE',
    'TAKE-CONTAINER',
    'TAKE-UNSEEN',
    'TAKE-UNREAD',
  ]);
});
