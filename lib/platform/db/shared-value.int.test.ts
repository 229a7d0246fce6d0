// @needs hosts=0
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { setLease } from '@/lib/core/access/lease';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { type DatabaseEnv, query } from '@/lib/testing/test-database';
import { changeTracker, db } from './client';
import { Prisma } from './generated/client';
import { expiresIn, memoryInput, sharedValue } from './shared-value';

withDatabase();
// On PostgreSQL, a process without a lease counts as an outside writer.
beforeAll(() => setLease({ id: 'test', epoch: 0 }));
afterEach(() => void vi.useRealTimers());

const runData = { kind: 'start', plan: {}, requestedBy: 'anna' };
const runs = sharedValue('test-runs', (clusterId) => db().run.findMany({ where: { clusterId } }));
const records = sharedValue('test-records', (id) =>
  db().cluster.findUnique({ where: { id }, include: { runs: true, hosts: { include: { host: true } } } }),
);
const rename = (id: string, createdBy: string) => db().cluster.update({ where: { id }, data: { createdBy } });

test('every table of the schema is known', () => {
  expect([...changeTracker().tables.keys()]).toEqual(Object.values(Prisma.ModelName));
});

test('a write renews only the values of its cluster, even if it does not name the cluster', async () => {
  const own = await newCluster();
  const other = await newCluster();
  const { id } = await db().run.create({ data: { ...runData, clusterId: own } });
  const [before] = await Promise.all([records(other), records(own)]);
  expect(await db().run.updateMany({ where: { id }, data: { status: 'failed' } })).toEqual({ count: 1 });
  expect((await records(own))?.runs).toMatchObject([{ status: 'failed' }]);
  expect(await db().run.deleteMany({ where: { clusterId: other } })).toEqual({ count: 0 });
  expect(await records(other)).toBe(before);
  await db().run.update({ where: { id }, data: { clusterId: other } });
  expect((await records(own))?.runs).toEqual([]);
});

test('a write to a host renews the values of its clusters', async () => {
  const ids = [await newCluster(), await newCluster()];
  const other = await newCluster();
  const credential = { create: { name: 'login', username: 'root', kind: 'password' } };
  const clusters = { create: ids.map((clusterId) => ({ clusterId, position: 0 })) };
  await db().host.create({ data: { name: 'h1', address: 'h1', credential, clusters } });
  const [before] = await Promise.all([other, ...ids].map(records));
  await db().host.update({ where: { name: 'h1' }, data: { port: 23 } });
  for (const id of ids) expect((await records(id))?.hosts).toMatchObject([{ host: { port: 23 } }]);
  expect(await records(other)).toBe(before);
  await expect(db().host.deleteMany()).rejects.toMatchObject({ code: 'P2003' });
});

test('nested writes, raw SQL and cascades show, also through another value', async () => {
  const id = await newCluster();
  const kinds = sharedValue('test-kinds', async () => (await runs(id)).map(({ kind }) => kind));
  await runs(id);
  expect(await kinds()).toEqual([]);
  await db().cluster.update({ where: { id }, data: { runs: { create: runData } } });
  expect(await kinds()).toEqual(['start']);
  await db().$executeRaw`update "Run" set kind = 'stop'`;
  expect(await kinds()).toEqual(['stop']);
  await db().cluster.delete({ where: { id } });
  expect(await kinds()).toEqual([]);
});

test('a raw read depends on every table', async () => {
  const ids = sharedValue('test-raw', () => db().$queryRaw`SELECT id FROM "Cluster"`);
  await ids();
  const id = await newCluster();
  expect(await ids()).toContainEqual({ id });
});

test('bulk writes keep their counts and errors', async () => {
  const data = ['a', 'b'].map((key) => ({ key, value: 1 }));
  expect(await db().setting.createMany({ data })).toEqual({ count: 2 });
  await expect(db().setting.createMany({ data })).rejects.toMatchObject({ code: 'P2002' });
  expect(await db().setting.deleteMany({ where: { key: { in: ['a', 'b'] } } })).toEqual({ count: 2 });
});

test('a value that is read during a transaction is renewed by its commit', async () => {
  const clusterId = await newCluster();
  let commit: (() => void) | undefined;
  const writing = db().$transaction(async (tx) => {
    await tx.run.create({ data: { ...runData, clusterId } });
    await expect(runs(clusterId)).rejects.toThrow('Inside a transaction');
    await new Promise<void>((resolve) => {
      commit = resolve;
    });
  });
  await expect.poll(() => commit).toBeDefined();
  expect(await runs(clusterId)).toEqual([]);
  commit?.();
  await writing;
  expect(await runs(clusterId)).toHaveLength(1);
});

test('a caller does not join a computation that a write has overtaken', async () => {
  const id = await newCluster();
  const waiting: (() => void)[] = [];
  const slow = sharedValue('test-slow', async () => {
    const row = await db().cluster.findUnique({ where: { id } });
    if (waiting.length === 0) await new Promise<void>((resolve) => waiting.push(resolve));
    return row?.createdBy;
  });
  const first = slow();
  await expect.poll(() => waiting).toHaveLength(1);
  await rename(id, 'ben');
  expect(await slow()).toBe('ben');
  waiting[0]?.();
  expect([await first, await slow()]).toEqual(['anna', 'ben']);
});

test('a write of another process shows on the next request', async () => {
  const id = await newCluster();
  const before = await records(id);
  await setImmediate();
  expect(await records(id)).toBe(before);
  await query(process.env as unknown as DatabaseEnv, `UPDATE "Cluster" SET "createdBy" = 'cli'`);
  await newCluster();
  await setImmediate();
  expect((await records(id))?.createdBy).toBe('cli');
});

test('a value follows memory, its expiry and a clock that is set back', async () => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  let input = 1;
  const value = sharedValue('test-inputs', async () => {
    expiresIn(5000);
    return `${memoryInput(() => input)} ${randomUUID()}`;
  });
  for (const change of [() => input++, () => vi.advanceTimersByTime(5000), () => vi.setSystemTime(0)]) {
    const before = await value();
    expect(await value()).toBe(before);
    change();
    expect(await value()).not.toBe(before);
  }
});

test('a failure is not kept, and a value cannot be changed', async () => {
  const compute = vi.fn(async () => ({ list: [1] })).mockRejectedValueOnce(new Error('away'));
  const value = sharedValue('test-failure', compute);
  await expect(value()).rejects.toThrow('away');
  const { list } = await value();
  expect(() => list.push(2)).toThrow(TypeError);
});
