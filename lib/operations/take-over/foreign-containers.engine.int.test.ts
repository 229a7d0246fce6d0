// @needs hosts=1 docker
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { type ClusterContext, resolveInstallations } from '@/lib/cluster/records/layout';
import { quote } from '@/lib/core/commands/quote';
import { isDataNodeReady, startNodes } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { withNode } from '@/lib/testing/data';
import { localHaProject, quickProject } from '@/lib/testing/foreign-projects';
import { emptyEngine, hasEngine, imageOf } from '@/lib/testing/images';
import { outcome } from '@/lib/testing/outcome';
import { mustRun } from '@/lib/testing/run-plan';
import { licenceFile, useSandboxSources } from '@/lib/testing/sandbox';
import { connectAs, onHost, sandboxEnv, until } from '@/lib/testing/ssh/sandbox';
import { clustersIn, withGroup } from './clusters';
import { groupAtHost } from './container-files';
import { seeHost } from './discover';
import { takeOverPlan } from './plan';
import { askFound } from './query-cluster';
import { recreationOf } from './recreation-spec';
import { storedFrom } from './to-installations';
import { validateFound } from './validate';

const old = '/opt/dolphindb-quick';
const dir = '/data/ddb/server/clusterDemo';
const compose = (at: string, words: string) => onHost(0, `cd ${at} && docker compose ${words} 2>&1`);
const clean = async () => {
  await emptyEngine();
  if (hasEngine()) await onHost(0, 'rm -rf /data/ddb');
};

interface Project {
  files: Record<string, string>;
  /** Ports of its controllers. Several controllers form a Raft group. */
  controllers: number[];
  /** Ports of its data nodes by their aliases. */
  nodes: Record<string, number>;
  /** It has the settings of `OWN_FILES`. */
  isCustom?: true;
}

/** Starts them as a user would in the controller's web console. */
async function startDataNodes({ controllers, nodes }: Project): Promise<void> {
  const start = (leader: DdbSession) => startNodes(leader, Object.keys(nodes));
  const started = async () => {
    for (const port of controllers) if ((await outcome(withNode(port, start))) === 'done') return true;
    return false;
  };
  await until(started, 'a controller that starts the data nodes');
  for (const port of Object.values(nodes))
    await until(() => withNode(port, isDataNodeReady).catch(() => false), 'a data node that is ready');
}

const sum = ({ nodes }: Project) =>
  withNode(Object.values(nodes).at(-1) ?? 0, async (node) =>
    Number(scalar(await node.run('exec sum(v) from loadTable("dfs://kept", "t")'))),
  );

beforeAll(useSandboxSources);
beforeEach(clean);
afterAll(clean);

const host = { id: 'h1', name: 'P1', address: '' };

async function inspect(conn: HostConnection) {
  const seen = await seeHost(conn, { ...host, address: conn.address });
  const [cluster] = clustersIn([seen]);
  if (!cluster) throw new Error(JSON.stringify(seen));
  return { cluster, findings: validateFound(cluster, { hosts: [seen], others: [] }) };
}

const SECRET = 'pa$$ "w0rd" $HOME #';
const OWN_FILES = {
  'secret.env': `TOKEN='${SECRET}'\n`,
  'start$up.dos': '// mine',
  'docker-compose.override.yml': `services:
  ddb_agent1:
    environment: {TZ: Asia/Shanghai, SINCE: "2024-01-01", EMPTY: ""}
    env_file: secret.env
    hostname: licensed
    init: true
    mem_limit: 6g
    shm_size: 128m
    ulimits: {memlock: -1, nofile: 200000}
    extra_hosts: ["feed:127.0.0.9"]
    cap_add: [SYS_PTRACE]
    labels: {team: quant}
    logging: {driver: local}
    sysctls: {net.core.somaxconn: 2048}
    ports: ["18711:8711"]
    pull_policy: missing
    tmpfs: ["/scratch:size=1m"]
    volumes: ["./backup:/backup", "./start$$up.dos:/startup.dos:ro", "imports:/imports", /anonymous, "./jobs:/data/ddb/jobs"]
  ddb_controller:
    volumes: ["./scripts:${dir}/config"]
volumes: {imports: {}}`,
};
const MODULE = '/data/ddb/server/modules/mine.dos';
const WRITTEN = ['/backup/b', '/imports/i', '/data/ddb/jobs/j'];

async function addFiles(): Promise<void> {
  await compose(
    old,
    `exec -T ddb_agent1 sh -c 'for f in ${WRITTEN.join(' ')} /anonymous/a ${MODULE}; do echo $f > $f; done'`,
  );
  await onHost(0, `echo script > ${old}/scripts/post.dos`);
}

async function expectOwnSettings(): Promise<void> {
  const [agent] = JSON.parse(await onHost(0, `cd ${dir} && docker inspect $(docker compose ps -q agent)`));
  expect(agent.Config.Env).toEqual(
    expect.arrayContaining(['TZ=Asia/Shanghai', `TOKEN=${SECRET}`, 'SINCE=2024-01-01', 'EMPTY=']),
  );
  expect(agent.Config).toMatchObject({ Hostname: 'licensed', Labels: { team: 'quant' } });
  expect(agent.Mounts).toContainEqual(expect.objectContaining({ Source: `${old}/start$up.dos`, RW: false }));
  expect(agent.HostConfig).toMatchObject({
    Init: true,
    ShmSize: 128 * 2 ** 20,
    ExtraHosts: ['feed:127.0.0.9'],
    CapAdd: [expect.stringContaining('SYS_PTRACE')],
    LogConfig: { Type: 'local' },
    RestartPolicy: { Name: 'always' },
    Tmpfs: { '/scratch': 'size=1m' },
    Ulimits: expect.arrayContaining([
      { Name: 'memlock', Soft: -1, Hard: -1 },
      { Name: 'nofile', Soft: 200_000, Hard: 200_000 },
    ]),
  });
  expect(await compose(dir, 'config')).toContain(`mem_limit: "${6 * 2 ** 30}"`);
  expect(await compose(dir, `exec -T agent cat ${WRITTEN.join(' ')}`)).toContain(WRITTEN.join('\n'));
  const files = `cat saved/*/anonymous/a saved/*${MODULE} config/post.dos; stat -c %a compose.override.yaml`;
  expect(await onHost(0, `cd ${dir} && ${files}`)).toContain(`/anonymous/a\n${MODULE}\nscript\n600`);
}

const OWN_FINDINGS = [
  {
    rule: 'TAKE-NOT-KEPT',
    seen: [
      `volumes ${old}/jobs:/data/ddb/jobs`,
      'ports 18711:8711/tcp',
      'sysctls net.core.somaxconn',
      'pull_policy',
    ]
      .map((each) => `ddb_agent1: ${each}`)
      .join('\n'),
  },
  { rule: 'TAKE-OTHER-FILES', seen: expect.stringContaining(MODULE) },
];

async function takeOver(conn: HostConnection, { isCustom }: Project): Promise<void> {
  const { cluster: seen, findings } = await inspect(conn);
  expect(findings.filter(({ severity, accept }) => severity === 'error' || accept)).toMatchObject([
    { rule: 'TAKE-REMADE' },
    ...(isCustom ? OWN_FINDINGS : []),
  ]);
  const { group } = await askFound(seen, { user: 'admin', password: '123456' });
  const cluster = group ? withGroup(seen, groupAtHost(seen, group)) : seen;
  const hosts = [{ id: host.id, address: conn.address }];
  const installations = resolveInstallations(storedFrom(cluster), cluster.spec, hosts);
  const context: ClusterContext = { owner: { clusterId: 'c1', clusterName: 'demo' }, installations };
  const version = sandboxEnv('SANDBOX_VERSION');
  const found = { id: '', fileName: version, version, variant: '' };
  const plan = takeOverPlan(context, found, recreationOf(cluster, found));
  // Deck's own list of backups is in its database.
  const stages = plan.stages.filter(({ key }) => key !== 'backups');
  const log: string[] = [];
  await mustRun({ ...plan, stages }, { connect: async () => conn, onLog: (line) => log.push(line) });
  expect(JSON.stringify([findings, plan, log])).not.toContain('w0rd');
}

const image = () => imageOf(sandboxEnv('SANDBOX_VERSION')).fileName;
const projects: Record<string, () => Project> = {
  'with one controller, its own settings': () => ({
    files: {
      ...quickProject(image()),
      ...OWN_FILES,
      'cfg/cluster.cfg': 'maxMemSize=5\nlanCluster=0\nbatchJobDir=/data/ddb/jobs\n',
    },
    isCustom: true,
    controllers: [8900],
    nodes: { 'P1-node1': 8711 },
  }),
  'with a Raft group that has private addresses': () => ({
    files: localHaProject(image()),
    controllers: [8901, 8902, 8903],
    nodes: { 'P1-node1': 8905, 'P2-node1': 8907, 'P3-node1': 8909 },
  }),
};

it.each(Object.entries(projects))(
  'a project %s and custom paths is recreated with all its rows; with HA, the old project still works as a rollback',
  async (_, make) => {
    if (!hasEngine())
      return console.error('NOT TESTED: containers. The hosts of this machine can have no engine.');
    const project = make();
    const writing = Object.entries(project.files).map(
      ([name, text]) => `printf %s ${quote(text)} > ${quote(`${old}/${name}`)}`,
    );
    const licence = `echo ${licenceFile('enterprise').toString('base64')} | base64 -d > ${old}/dolphindb.lic`;
    await onHost(0, [`mkdir -p ${old}/cfg`, ...writing, licence].join('\n'));
    await compose(old, 'up -d');
    await startDataNodes(project);
    await withNode(Object.values(project.nodes)[0] ?? 0, (node) =>
      node.run(`db = database("dfs://kept", VALUE, 1..3)
t = table(1..3 as k, 10..12 as v)
db.createPartitionedTable(t, "t", "k").append!(t)`),
    );

    const conn = await connectAs(0, 'root', { sudo: 'none' });
    try {
      if (project.isCustom) await addFiles();
      await takeOver(conn, project);
      if (project.isCustom) await expectOwnSettings();
      expect(await sum(project)).toBe(33);
      expect(await onHost(0, `cat ${dir}*/config/*`)).not.toContain('10.5.0');
      const { cluster, findings } = await inspect(conn);
      expect(findings).toEqual([]);
      expect(cluster.installations.flatMap(({ at }) => at.apart ?? [])).toEqual([]);
    } finally {
      conn.close();
    }

    if (project.controllers.length === 1) return;
    await onHost(0, `for d in ${dir}*; do cd $d && docker compose down; done 2>&1`);
    await compose(old, 'up -d');
    await startDataNodes(project);
    expect(await sum(project)).toBe(33);
  },
);
