// @needs hosts=0
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Change } from '@/lib/core/changes/subjects';
import { followChanges } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { saveStatusSettings, statusSettings } from '@/lib/platform/settings/status';
import { emitRunEvent } from '@/lib/runs/events';
import { stopEngine } from '@/lib/runs/shutdown';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { FakeControllers, INSTALL_DIR } from '@/lib/testing/status/fake-controllers';
import { healthz } from './healthz';
import { liveEventStream, setVisible } from './live-stream';
import { startStatus } from './manager';
import { metricsText } from './prometheus';
import { refreshStatus, statusOf } from './status';
import type { ClusterStatus } from './types';
import { applyDelta, type LiveEvents, readSnapshot } from './wire';

let clusterId = '';
const controllers = new FakeControllers(true);

/** Reads the stream the way a browser page does. */
class Reader {
  events: [name: string, data: unknown][] = [];
  status: ClusterStatus | undefined;
  ended = false;
  readonly stop = new AbortController();

  constructor(cluster?: string) {
    const stream = liveEventStream({
      ...(cluster ? { clusterId: cluster } : {}),
      gzip: true,
      signal: this.stop.signal,
    });
    void this.read(stream);
  }

  of<K extends keyof LiveEvents>(name: K): LiveEvents[K][] {
    return this.events.filter(([event]) => event === name).map(([, data]) => data as LiveEvents[K]);
  }

  private async read(stream: ReadableStream<Uint8Array>): Promise<void> {
    let rest = '';
    const decoder = new TextDecoder();
    for await (const chunk of stream) {
      const blocks = (rest + decoder.decode(chunk, { stream: true })).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const block of blocks) this.take(block);
    }
    this.ended = true;
  }

  private take(block: string): void {
    const [, name = ''] = /^event: (.*)$/m.exec(block) ?? [];
    const data = JSON.parse(/^data: (.*)$/m.exec(block)?.[1] ?? 'null') as never;
    this.events.push([name, data]);
    if (name === 'snapshot') this.status = readSnapshot(data);
    if (name === 'delta' && this.status) this.status = applyDelta(this.status, data);
  }
}

withDatabase();
beforeAll(async () => {
  await controllers.start();
  const nodes = controllers.sites.map((site) => ({ ...site, role: 'controller' }));
  const hosts = [{ name: 'local', address: '127.0.0.1' }];
  const spec = { ha: true, hosts, nodes, controllerSettings: {}, agentSettings: {}, nodeSettings: [] };
  ({ clusterId } = await storeCluster(spec, {
    name: 'fake',
    installDir: INSTALL_DIR,
    deployedAt: new Date(),
  }));
  await db().cluster.create({ data: { name: 'draft', spec, createdBy: 'test' } });
  await startStatus();
});
afterAll(async () => {
  await stopEngine();
  controllers.close();
});

test('the stream starts with its ID, the cluster summaries and a status snapshot, then sends only changes', async () => {
  const began = Date.now();
  const reader = new Reader(clusterId);
  await expect.poll(() => reader.status?.leader?.alias).toBe('c1');
  expect(reader.of('hello')).toHaveLength(1);
  expect(reader.of('glances')[0]?.changed.length).toBeLessThanOrEqual(1);
  expect(reader.status?.nodes.map(({ health }) => health)).toEqual(['running', 'paused', 'running']);
  controllers.leader = 3;
  await expect.poll(() => reader.status?.leader?.alias).toBe('c3');
  expect(reader.of('snapshot')).toHaveLength(1);
  expect(reader.status?.nodes.map(({ isLeader }) => isLeader)).toEqual([false, false, true]);
  await expect.poll(() => reader.of('glances').at(-1)?.changed[0]?.leader).toBe('c3');
  await expect.poll(() => reader.of('beat').at(-1)?.intervalMs).toBe(1000);
  const beat = reader.of('beat').at(-1);
  expect(beat?.at).toBeGreaterThan(began);
  expect(beat?.now).toBeGreaterThanOrEqual(beat?.at ?? Number.NaN);
  reader.stop.abort();
  await expect.poll(() => reader.ended).toBe(true);
});

test('the end of a run outdates what it may have changed on its cluster', async () => {
  const stop = new AbortController();
  const told: Change[] = [];
  followChanges(0, (changes) => told.push(...changes), stop.signal);
  const plan = { version: 1, kind: 'start', title: { en: 'Start', zh: '启动' }, stages: [] };
  const run = await db().run.create({
    data: { kind: 'start', clusterId, status: 'succeeded', plan, requestedBy: 'test' },
  });
  emitRunEvent({ runId: run.id, what: 'changed' });
  const clusters = expect.arrayContaining([clusterId]);
  for (const subject of ['runs', 'data'])
    await expect.poll(() => told).toContainEqual(expect.objectContaining({ subject, clusters }));
  stop.abort();
});

test('visible rows can be set only while the stream is open', async () => {
  const reader = new Reader(clusterId);
  await expect.poll(() => reader.of('hello')[0]?.stream).toBeTruthy();
  const stream = reader.of('hello')[0]?.stream ?? '';
  expect(setVisible(stream, ['c1'])).toBe(true);
  reader.stop.abort();
  await expect.poll(() => setVisible(stream, ['c1'])).toBe(false);
});

test('statusOf returns the cluster’s current status snapshot', () => {
  expect(statusOf(clusterId)?.quorum).toEqual({ alive: 2, total: 3 });
});

test('Prometheus metrics label nodes with cluster, alias and role', async () => {
  const text = await metricsText();
  expect(text).toContain('dolphindb_node_up{cluster="fake",node="c1",role="controller"} 1');
  expect(text).toContain('dolphindb_node_is_leader{cluster="fake",node="c3",role="controller"} 1');
  expect(text).toContain('dolphindb_cluster_quorum_alive{cluster="fake"} 2');
  expect(text).toMatch(/^deck_clusters 1$/m);
  expect(text).toMatch(/^deck_open_alerts 0$/m);
});

test('healthz reports the engine as down when it was not started', async () => {
  expect(await healthz()).toEqual({ ok: false, database: true, engine: false, status: true });
});

test('the status is read again when a run ends, without waiting for the next poll', async () => {
  await saveStatusSettings({ ...statusSettings(), idleS: 600 }, { userName: 'test' });
  const plan = { version: 1, kind: 'restart', title: { en: 'Restart', zh: '重启' }, stages: [] };
  const run = await db().run.create({
    data: { kind: 'restart', clusterId, status: 'running', plan, requestedBy: 'test' },
  });
  controllers.leader = 1;
  emitRunEvent({ runId: run.id, what: 'changed' });
  await expect.poll(() => statusOf(clusterId)?.leader?.alias).toBe('c1');
  controllers.leader = 3;
  await db().run.update({ where: { id: run.id }, data: { status: 'succeeded' } });
  emitRunEvent({ runId: run.id, what: 'changed' });
  await expect.poll(() => statusOf(clusterId)?.leader?.alias).toBe('c3');
});

test('a request for a fresh status does not wait for the timer', async () => {
  for (const leader of [1, 3]) {
    controllers.leader = leader;
    expect(await refreshStatus(clusterId)).toBe(true);
    expect(statusOf(clusterId)?.leader?.alias).toBe(`c${leader}`);
  }
});

test('a draft has no fresh status, and has one as soon as it is deployed', async () => {
  const { id } = await db().cluster.findFirstOrThrow({ where: { name: 'draft' } });
  expect(await refreshStatus(id)).toBe(false);
  await db().cluster.update({ where: { id }, data: { deployedAt: new Date() } });
  expect(await refreshStatus(id)).toBe(true);
  expect(statusOf(id)?.nodes).toHaveLength(3);
  await db().cluster.update({ where: { id }, data: { deployedAt: null } });
  expect(await refreshStatus(id)).toBe(false);
});

test('a deleted cluster is reported as gone on the stream, and its status snapshot is dropped', async () => {
  const reader = new Reader();
  await db().cluster.delete({ where: { id: clusterId } });
  const { inventoryChanged } = await import('@/lib/cluster/records/changes');
  await inventoryChanged();
  await expect.poll(() => reader.of('glances').at(-1)?.gone).toEqual([clusterId]);
  expect(statusOf(clusterId)).toBeUndefined();
  await stopEngine();
  await expect.poll(() => reader.ended).toBe(true);
});
