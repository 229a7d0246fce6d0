// @needs hosts=0
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import * as compose from '@/lib/cluster/installations/containers/project';
import { writeMarker } from '@/lib/cluster/installations/marker';
import { nodesIn, storedOf } from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import * as files from '@/lib/cluster/revisions/read-files';
import { forbids } from '@/lib/core/findings/finding';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import * as hosts from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { homeOf, localCluster, put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { deleteCluster } from './delete-cluster';
import { asideIn, records } from './on-host';
import { destroy } from './operation';
import { destroyedRecord } from './record';
import { putBack, revertDestroy } from './revert';
import { setAside } from './set-aside';
import { strandedOn } from './stranded';

withDatabase();
beforeEach(() => {
  vi.spyOn(files, 'pooledConnection').mockResolvedValue({ ...localHost(), close() {} });
  vi.spyOn(hosts, 'withHost').mockImplementation((_, work) => work(localHost()));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

const ROWS = 'storage/CHUNKS/prices/1/t/price.col';

/** Returns a server whose process runs, and the means to record it as destroyed. */
async function server() {
  const cluster = await localCluster(standaloneSpec({ name: 'P1', address: '127.0.0.1' }, 8848));
  const { id, name, spec, installations } = cluster;
  const [node] = nodesIn(installations[0]);
  const ctx = { ...localContext(), clusterId: id };
  await writeMarker(ctx, node.dir, { cluster: { id, name } });
  const host = { hostId: 'local', address: '127.0.0.1' };
  const was = {
    state: 'aside',
    name,
    nodes: spec.nodes,
    hosts: spec.hosts,
    members: cluster.hosts,
    installations: installations.map(storedOf),
    roots: [{ ...host, root: node.dir }],
    services: {},
  };
  const record = (progress) => db().cluster.update({ where: { id }, data: { progress } });
  const site = { ...installedAt(node), nodes: [node], written: [] };
  const rows = `${homeOf(node)}/${ROWS}`;
  return { cluster, ctx, host, site, was, record, rows, aside: asideIn(node.dir, id) };
}

test('the files of a stopped node are set aside', async () => {
  const { cluster, ctx, host, site, rows, aside } = await server();
  const content = readFileSync(rows, 'utf8');
  await cluster.stop();
  await setAside.apply(ctx, { ...host, sites: [site] });
  expect(existsSync(rows)).toBe(false);
  expect(readFileSync(rows.replace(site.dir, aside), 'utf8')).toBe(content);
});

test.each([
  ['its node runs', 'DESTROY-RUNNING'],
  ['Docker is down', 'CONTAINER-COMPOSE'],
  ['its directory is not writable', 'DESTROY-NOT-WRITABLE'],
])('the files of an installation stay in place if %s', async (_, code) => {
  const { cluster, ctx, host, site } = await server();
  if (code !== 'DESTROY-RUNNING') await cluster.stop();
  if (code === 'CONTAINER-COMPOSE') {
    site.project = site.dir;
    const error = 'Cannot connect to the Docker daemon';
    vi.spyOn(compose, 'readProject').mockResolvedValue({ services: {}, error });
  }
  if (code === 'DESTROY-NOT-WRITABLE') {
    // File modes do not stop root.
    const close = (text) => text?.replaceAll('[ -w "$d" ]', `[ "$d" != "${site.dir}" ]`);
    const { exec } = ctx.conn;
    ctx.conn.exec = (command, options) => exec(close(command), { ...options, stdin: close(options.stdin) });
  }
  const tree = () => readdirSync(site.dir, { recursive: true }).sort();
  const before = tree();
  expect(await outcome(setAside.apply(ctx, { ...host, sites: [site] }))).toBe(code);
  expect(tree()).toEqual(before);
  expect(await destroyedRecord(cluster.id)).toBeUndefined();
});

async function holdOpen(path: string) {
  const file = openSync(path, 'a');
  const child = spawn('sh', ['-c', 'read line'], { stdio: ['pipe', file, 'ignore'] });
  closeSync(file);
  const ended = once(child, 'close');
  onTestFinished(async () => {
    child.stdin.end();
    await ended;
  });
  await once(child, 'spawn');
}

test.each([
  ['nothing is in the way', 'done'],
  ['a node runs', 'DESTROY-RUNNING'],
  ['a new file has the same path', 'DESTROY-PLACE-TAKEN'],
  ['a process uses them', 'DESTROY-IN-USE'],
])('if %s, putting files back ends with %s', async (_, code) => {
  const { cluster, ctx, host, site, was, record, aside } = await server();
  await record({ stranded: was });
  put(`${aside}/rows`, 'old');
  if (code !== 'DESTROY-RUNNING') await cluster.stop();
  if (code === 'DESTROY-PLACE-TAKEN') put(`${site.dir}/rows`, 'new');
  if (code === 'DESTROY-IN-USE') await holdOpen(`${aside}/rows`);
  const args = { ...host, clusterId: cluster.id, roots: [site.dir], asRoot: false };
  expect(await outcome(putBack.apply(ctx, args))).toBe(code);
  expect(readFileSync(`${code === 'done' ? site.dir : aside}/rows`, 'utf8')).toBe('old');
});

test('files that a cluster came back without block the next destroy', async () => {
  const { ctx, was, record, aside } = await server();
  await record({ stranded: was });
  expect(await strandedOn(ctx, 'local')).toEqual([]);
  put(`${aside}/rows`, 'old');
  const found = await strandedOn(ctx, 'local');
  expect(found.filter(forbids)).toMatchObject([{ rule: 'DESTROY-STILL-ASIDE', seen: aside }]);
});

test('coming back without a skipped host needs a confirmation', async () => {
  const { cluster, was, record, aside } = await server();
  await record({ destroyed: { ...was, state: 'partial' } });
  const facts = await revertDestroy.gatherFacts(cluster, { clusterId: cluster.id, skipHosts: ['local'] });
  expect(revertDestroy.validate({ facts })).toMatchObject([
    { rule: 'DESTROY-LEFT', accept: 'read', covers: [aside] },
  ]);
});

test('a destroy needs the typed name of the cluster', () => {
  const facts = { findings: [], paths: [], hosts: [] };
  expect(destroy.validate({ cluster: { id: 'c1', name: 'prod' }, facts })).toMatchObject([
    { rule: 'DESTROY-CONFIRM', accept: 'word' },
  ]);
});

test.each([
  ['partial', 'CLUSTER-DESTROYED', 1],
  ['aside', 'CLUSTER-DESTROYED', 1],
  ['deleted', 'done', 0],
])('removing a destroyed cluster in the state %s ends with %s', async (state, code, left) => {
  const { cluster, was, record } = await server();
  await record({ destroyed: { ...was, state } });
  expect(await outcome(deleteCluster({ id: cluster.id, typed: cluster.name }, anna))).toBe(code);
  expect(await db().cluster.count()).toBe(left);
});

test.each([
  ['true', 'done'],
  [`sh -c 'echo "find: Input/output error" >&2; exit 1'`, 'DESTROY-UNCHECKED'],
])('a listing with the command %s ends with %s', async (command, code) => {
  expect(await outcome(records(localContext(), false, [`checked ${command}`]))).toBe(code);
});
