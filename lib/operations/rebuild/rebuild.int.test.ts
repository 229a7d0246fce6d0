// One of three hosts gets a new system, with and without its data disk.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { killEverything, onHost } from '@/e2e/support/hosts';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { healthOf } from '@/lib/health/health';
import { runProbe } from '@/lib/health/probes/rounds';
import { hostFactsCommand, parseHostFacts } from '@/lib/monitoring/outages/collect-evidence';
import { diagnoseOutage } from '@/lib/monitoring/outages/diagnose';
import { review } from '@/lib/operations/operation';
import { problemsIn, storageOf, takeSnapshot } from '@/lib/operations/replicas/health/snapshot';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { guardCreate } from '@/lib/runs/guards';
import { registerAction } from '@/lib/runs/registry';
import { createTable, rowsIn } from '@/lib/testing/data';
import { uploadFile } from '@/lib/testing/plugins';
import { ended, until } from '@/lib/testing/runs/plans';
import { addresses, deployInput, everywhere } from '@/lib/testing/sandbox';
import {
  admin,
  beginAccepting,
  cancelAt,
  giveProgram,
  logOf,
  storeDraft,
  withNodesWorld,
} from '@/lib/testing/world';
import { rebuildHost } from './operation';
import { resetNode } from './reset-node';

const [first = '', , host = ''] = addresses;
const SERVER = '/opt/dolphindb/server';
const DATA = '/srv/rebuild';
const OLD_VOLUME = `${DATA}/datanode3/volumes`;
const NEW_SYSTEM = `${killEverything}
rm -rf /opt/dolphindb /etc/systemd/system/ddb* /etc/systemd/system/*.wants/ddb* /etc/security/limits.d/*deck*
systemctl daemon-reload; userdel -rf dolphindb; true`;

withNodesWorld();
afterAll(() =>
  everywhere(`${NEW_SYSTEM}; userdel squatter; rm -rf ${DATA}*; sed -i '/rebuild/d' /etc/fstab; true`),
);

let clusterId = '';
let files = '';
const filesNow = () =>
  onHost(
    host,
    `cd ${SERVER}; sha256sum dolphindb dolphindb.lic modules/own.dos "$(find /opt/dolphindb -name startup.dos ! -path '*/.deck*' | sort | head -1)" clusterDemo/config/agent.cfg`,
  );
const pidsOfFirst = () =>
  onHost(first, "find /proc/[0-9]*/exe -maxdepth 0 -lname '*/dolphindb' 2>/dev/null; true");
const findingsOf = async (kind, input = {}) =>
  (await review(operations[kind], operations[kind].input.parse({ clusterId, ...input }))).findings;
const asked = async () =>
  (await findingsOf('rebuild-host', { host }))
    .filter(({ severity }) => severity !== 'info')
    .map(({ rule }) => rule);

async function succeeds(kind, input): Promise<void> {
  const runId = await beginAccepting(operations[kind], { clusterId, ...input }, admin);
  const { status, error } = await ended(runId);
  expect({ status, error }, await logOf(runId)).toEqual({ status: 'succeeded' });
}

async function reinstall(then: string): Promise<void> {
  await runProbe('readiness', clusterId, true);
  await onHost(host, `id=$(id -u dolphindb); ${NEW_SYSTEM}; ${then}`);
  const cluster = await resolveCluster(clusterId);
  await until(async () => {
    const { nodes } = await askLeader(controllersOf(cluster), 3000);
    return (
      nodes
        .filter(({ alias, online }) => online && alias.startsWith('datanode'))
        .map(({ alias }) => alias)
        .sort()
        .join() === 'datanode1,datanode2'
    );
  }, 'a leader that has noticed the loss');
}

async function expectWhole(rows: unknown): Promise<void> {
  const storage = storageOf(await resolveCluster(clusterId));
  const snapshot = await takeSnapshot(storage);
  expect(await problemsIn(storage, snapshot)).toEqual([]);
  expect(snapshot.nodes.get('datanode3')?.chunks.size).toBeGreaterThan(0);
  expect(await rowsIn('dfs://a')).toBe(rows);
  expect(await onHost(host, `readlink ${OLD_VOLUME}`)).toBe(`${DATA}/datanode3/moved`);
  expect(await filesNow()).toBe(files);
  expect(await onHost(host, `find /opt/dolphindb ${DATA}/* ! -user dolphindb`)).toBe('');
  expect(await onHost(host, 'systemctl is-active ddbagent-opt-dolphindb')).toBe('active');
  expect(await asked()).toEqual(['REBUILD-NOTHING']);
}

beforeAll(async () => {
  const spec = defaultHaSpec(deployInput().cluster.spec.hosts, { computeNodesPerHost: 0 });
  for (const name of ['volumes', 'redoLogDir', 'TSDBRedoLogDir'])
    spec.nodeSettings.push({ name, value: `${DATA}/<ALIAS>/${name}` });
  spec.nodeSettings.push({ name: 'TDEKeyDir', value: `${DATA}/keys` });
  clusterId = await storeDraft('lab', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await succeeds('deploy', { until: 'start' });
  await createTable('dfs://a');
  await everywhere(`mkdir -p ${SERVER}/modules; echo 'module own' > ${SERVER}/modules/own.dos`);
  await succeeds('install-plugin', {
    fileId: await uploadFile(clusterId, 'startup.dos', 'x = 3'),
    aliases: ['datanode3'],
  });
  await onHost(host, `mkdir -p ${DATA}/keys; echo key > ${DATA}/keys/master; chown -R dolphindb ${DATA}`);
  await succeeds('move-directory', { alias: 'datanode3', to: `${DATA}/datanode3/moved` });
  files = await filesNow();
}, 180_000);

test('a restart asks about a missing link of a moved directory', async () => {
  await onHost(host, `rm ${OLD_VOLUME}`);
  expect(await findingsOf('restart')).toContainEqual(
    expect.objectContaining({ rule: 'START-LINK-MISSING', covers: [OLD_VOLUME] }),
  );
});

test('a start, a replacement, the alert and Health say that the installation is missing', async () => {
  await reinstall(`useradd -u $id squatter; mv ${DATA} ${DATA}-disk`);
  const message = { en: `The DolphinDB installation in /opt/dolphindb on ${host} is missing.` };
  const missing = [
    { rule: 'START-INSTALLATION', message, remedy: { en: expect.stringContaining('Rebuild') } },
  ];
  expect((await findingsOf('start')).filter(forbids)).toMatchObject(missing);
  const roles = ['controller', 'agent', 'datanode'];
  const add = roles.map((role, at) => ({ alias: `${role}4`, role, host, port: 8800 + at }));
  const change = {
    hosts: [],
    add,
    remove: roles.map((role) => `${role}3`),
    start: true,
    restart: 'later',
    note: '',
  };
  expect((await findingsOf('setup', change)).filter(forbids)).toMatchObject(missing);
  const nodes = (await resolveCluster(clusterId)).installations[2].nodes;
  const seen = parseHostFacts(await onHost(host, hostFactsCommand(nodes)), nodes, Date.now());
  expect(diagnoseOutage({}, seen.host, seen.nodes[0]).why).toMatchObject(message);
  await runProbe('readiness', clusterId, false);
  expect((await healthOf(clusterId)).entries.find(({ key }) => key === 'start-at-risk')).toMatchObject({
    fix: { href: `/clusters/${clusterId}/health#rebuild=${host}` },
  });
});

test('a data disk and the encryption keys must be back first, and are then used as they are', async () => {
  const rows = await rowsIn('dfs://a');
  await onHost(host, `echo '/dev/sdb ${DATA} ext4 nofail 0 0' >> /etc/fstab`);
  expect(await asked()).toEqual(['REBUILD-UNMOUNTED']);
  await onHost(host, `sed -i '/rebuild/d' /etc/fstab; mv ${DATA}-disk ${DATA}`);
  await onHost(host, `mv ${DATA}/keys/master ${DATA}`);
  expect(await asked()).toEqual(['REBUILD-TDE-KEYS']);
  await onHost(host, `mv ${DATA}/master ${DATA}/keys`);
  // This Deck's data directory has no package file, as after its own restore.
  const withPackage = sources();
  wireSources();
  expect(await asked().finally(() => setSources(withPackage))).toContain('PACKAGE-GONE');
  const chunks = () => onHost(host, `find ${DATA}/*/moved/CHUNKS -type f -printf '%i %p\\n' | sort`);
  const before = [await chunks(), await pidsOfFirst()];
  expect(await asked()).toEqual(['REBUILD-EMPTY']);
  await succeeds('rebuild-host', { host });
  expect([await chunks(), await pidsOfFirst()]).toEqual(before);
  await expectWhole(rows);
});

test('a node without its chunks gets its replicas back, also after a cancelled attempt', async () => {
  await reinstall(`rm -rf ${DATA}/*/moved/CHUNKS`);
  const rows = await rowsIn('dfs://a');
  cancelAt(resetNode);
  const cancelled = await ended(await beginAccepting(rebuildHost, { clusterId, host }, admin));
  registerAction(resetNode);
  expect(cancelled.status).toBe('cancelled');
  expect((await findingsOf('start')).filter(forbids)).toMatchObject([{ rule: 'REBUILD-UNFINISHED' }]);
  await succeeds('rebuild-host', { host });
  expect(await onHost(host, `ls ${DATA}/*/moved/.deck-old-*`)).toContain('CHUNK_METADATA');
  expect(await findingsOf('move-directory-finalize')).toContainEqual(
    expect.objectContaining({ rule: 'DISK-LAST-COPY' }),
  );
  await expectWhole(rows);
});

test('after a rebuild that ended late, nodes may start but maintenance may not end', async () => {
  await db().run.updateMany({ where: { kind: 'rebuild-host' }, data: { status: 'cancelled' } });
  const { plan } = await db().run.findFirstOrThrow({ where: { kind: 'deploy' } });
  await guardCreate(clusterId, 'start', plan);
  await expect(guardCreate(clusterId, 'maintenance-leave', plan)).rejects.toMatchObject({
    code: 'REBUILD-UNFINISHED',
  });
});
