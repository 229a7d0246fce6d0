import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { lintCluster } from '@/lib/core/lint/lint';
import { hosts } from '@/lib/testing/hosts';
import { renderContainers } from './compose';
import { defaultHaSpec } from './defaults';

const at = { dir: '/opt/dolphindb', image: 'dolphindb/dolphindb:v2.00.18' };
const now = new Date('2026-01-15T12:00:00Z');
const rulesOf = (files: Record<string, string>) =>
  lintCluster({ files, now }).flatMap(({ rule, severity }) => (severity === 'info' ? [] : rule));

const saying = (words: string) =>
  expect.objectContaining({ detail: expect.objectContaining({ seen: expect.stringContaining(words) }) });

describe('a Docker Compose project', () => {
  it('uses the same paths and ports in the container as on the host, and has no lint findings', () => {
    const files = renderContainers(defaultHaSpec(hosts(3)), at);
    expect(Object.keys(files).filter((name) => name.startsWith('P2/'))).toEqual([
      ...['P2/compose.yaml', 'P2/.env', 'P2/config/controller.cfg', 'P2/config/cluster.cfg'],
      ...['P2/config/cluster.nodes', 'P2/config/agent.cfg'],
    ]);
    expect(files['P2/.env']).toBe('IMAGE=dolphindb/dolphindb:v2.00.18\n');
    const { name, services } = parse(files['P2/compose.yaml'] ?? '');
    expect(name).toBe('opt-dolphindb');
    expect(Object.keys(services)).toEqual(['controller', 'agent']);
    for (const { network_mode, volumes, command } of Object.values<Record<string, unknown>>(services)) {
      expect({ network_mode, volumes }).toMatchObject({
        network_mode: 'host',
        volumes: expect.arrayContaining(['.:/opt/dolphindb']),
      });
      expect(command).toEqual(expect.arrayContaining(['-home', '/opt/dolphindb/data']));
    }
    expect(rulesOf(files)).toEqual([]);
  });

  it('keeps a host’s installations separate within one project', () => {
    const files = renderContainers(defaultHaSpec(hosts(1), { ha: true }), at);
    const { services } = parse(files['P1/compose.yaml'] ?? '');
    expect(Object.keys(services)).toEqual(['controller-1', 'agent-1', 'controller-2', 'controller-3']);
    expect(services['controller-3'].volumes[0]).toBe('./3:/opt/dolphindb/3');
    expect(files['P1/3/config/controller.cfg']).toContain('controller3');
    expect(rulesOf(files).filter((rule) => rule.startsWith('V-CMP'))).toEqual([]);
  });

  it('mounts configured directories outside the installation on the hosts whose nodes use them', () => {
    const spec = defaultHaSpec(hosts(3));
    spec.nodeSettings.push(
      { name: 'volumes', value: '/ssd/<ALIAS>,/hdd/$x/<ALIAS>' },
      { qualifier: 'datanode2', name: 'TSDBRedoLogDir', value: '/log/redo' },
      { qualifier: 'datanode2', name: 'jobLogFile', value: '/jobs/job.log' },
    );
    const volumes = (host: string, service = 'agent') =>
      parse(renderContainers(spec, at)[`${host}/compose.yaml`] ?? '').services[service].volumes.slice(1, -2);
    const mount = (path: string) => ({
      type: 'bind',
      source: path,
      target: path,
      bind: { create_host_path: false },
    });
    expect(volumes('P1')).toEqual(
      ['/ssd/datanode1', '/hdd/$$x/datanode1', '/ssd/computenode1', '/hdd/$$x/computenode1'].map(mount),
    );
    expect(volumes('P2')).toEqual(expect.arrayContaining(['/log/redo', '/log/TSDBMeta', '/jobs'].map(mount)));
    expect(volumes('P2', 'controller')).toEqual([]);
    expect(renderContainers(spec, at)['P1/compose.yaml']).toContain(
      "mkdir -p /ssd/datanode1 '/hdd/$x/datanode1'",
    );
    expect(rulesOf(renderContainers(spec, at)).filter((rule) => rule.startsWith('V-CMP'))).toEqual([]);
  });

  it.each([
    ['volumes', '/data', '/data/dolphindb'],
    ['volumes', '/ssd, /data/ddb/', '/data/dolphindb/ddb'],
    ['coldVolumes', 's3://bucket,file://data', '/data/dolphindb'],
    ['IMOLTPRedoFilePath', '/data/oltp.redo', '/data/dolphindb'],
    ['redoLogDir', '/usr', '/data/dolphindb/usr'],
    ['persistenceDir', '/', '/data/dolphindb'],
  ])('rejects %s=%s, and names a directory that works', (name, value, instead) => {
    const specWith = (path: string) => ({
      ...defaultHaSpec(hosts(3)),
      nodeSettings: [{ name, value: path }],
    });
    const refusals = (path: string, containers = true) =>
      lintCluster({ spec: specWith(path), containers, now }).filter(({ rule }) => rule === 'V-CMP-09');
    expect(() => renderContainers(specWith(value), at)).toThrow(saying(`Use ${instead} instead`));
    expect(refusals(value)[0]?.message.en).toContain(`Use ${instead} instead`);
    expect([...refusals(`${instead}/x`), ...refusals(value, false)]).toEqual([]);
  });

  it('rejects an installation directory that would hide the binaries', () => {
    const spec = defaultHaSpec(hosts(3));
    expect(() => renderContainers(spec, { ...at, dir: '/data/ddb' })).toThrow(saying('cannot be mounted'));
    expect(
      lintCluster({ spec, installDirs: ['/data'], containers: true, now }).map(({ rule }) => rule),
    ).toContain('V-CMP-09');
  });
});

describe('linting third-party Compose projects', () => {
  const project = (agent: string) => ({
    'docker-compose.yml': `services:
  c1: &one
    image: \${IMAGE}
    volumes: ["./cfg/cluster.cfg:\${CFG}/cluster.cfg", "\${DATA}:/data/ddb/server/clusterDemo/data"]
    entrypoint: [sh, -c, "cd /data/ddb/server; ./dolphindb -mode controller -home clusterDemo/data"]
    stop_grace_period: 1m30s
  c2: *one
  a1:
    ${agent}
`,
    '.env': 'IMAGE=x\nCFG=/data/ddb/server/clusterDemo/config\nDATA="./data"\n',
    'cfg/controller1.cfg': 'mode=controller\nlocalSite=10.5.0.5:8901:c1\ndfsMetaDir=/data/ddb/meta\n',
  });
  const found = (agent: string) =>
    lintCluster({ files: project(agent), now }).flatMap(({ rule, line }) =>
      rule.startsWith('V-CMP') ? `${rule}:${line}` : [],
    );

  it('reports settings that lose data or make nodes unreachable, with the service’s line number', () => {
    const agent = 'entrypoint: "sh -c \'export L=$PWD; ./dolphindb -mode agent\'"\n    ports: ["8908:8910"]';
    expect(found(agent)).toEqual([
      ...['V-CMP-06:2', 'V-CMP-07:2', 'V-CMP-08:2', 'V-CMP-06:7'],
      ...['V-CMP-02:8', 'V-CMP-03:8', 'V-CMP-04:8', 'V-CMP-05:8'],
    ]);
  });

  it('reports invalid YAML and a YAML bomb as findings instead of throwing', () => {
    expect(found('entrypoint: [')).toEqual(['V-CMP-01:undefined']);
    const nested = Array.from({ length: 9 }, (_, n) => `a${n}: &a${n} [${`*a${n - 1},`.repeat(n ? 9 : 0)}x]`);
    const bomb = `${nested.join('\n')}\nservices: {x: {command: *a8}}`;
    const files = { ...project(''), 'docker-compose.yml': bomb };
    expect(rulesOf(files)).toContain('V-CMP-01');
  });
});
