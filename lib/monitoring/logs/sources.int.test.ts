import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Sandbox } from '@/e2e/simulator/testing/cluster';
import { type HaCluster, startHa, startNodes } from '@/e2e/simulator/testing/ha-cluster';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { localHost } from '@/lib/testing/local-host';
import { longLog } from '@/lib/testing/logs';
import { Follower } from './follower';
import { HostLogReader } from './host-reader';
import { searchOlder } from './search';
import { ServerLogReader } from './server-reader';
import { findTime } from './time-search';
import type { LogFilter } from './types';
import { readOlder } from './window';

const none: LogFilter = { levels: [], text: '', ignoreCase: false };
const at = '2026-01-05 00:00:01.000001';

async function throughServer(host: string, port: number, alias: string): Promise<ServerLogReader> {
  const session = await openSession({ host, port });
  await session.login('admin', '123456');
  return new ServerLogReader(session, alias);
}

describe('a node’s log in a running cluster', () => {
  let sandbox: Sandbox;
  let cluster: HaCluster;
  let file: string;

  beforeAll(async () => {
    sandbox = new Sandbox();
    cluster = await startHa(sandbox);
    await startNodes(cluster.leader, ['datanode1']);
    file = join(cluster.hosts[0]?.clusterDemo ?? '', 'log/datanode1.log');
  });
  afterAll(() => sandbox?.destroy());

  it('is the same whether read through its agent or from the file', async () => {
    const server = await throughServer('127.0.0.80', 8801, 'datanode1');
    const host = new HostLogReader(localHost(), file);
    const one = await readOlder(server, undefined, { kind: 'log' });
    const two = await readOlder(host, undefined, { kind: 'log' });
    expect(one.entries).toEqual(two.entries);
    expect(one.entries.length).toBeGreaterThan(10);
    server.close();
  });

  it('is read from the node itself for a controller, along with the host’s clock', async () => {
    const server = await throughServer('127.0.0.80', 8800, 'controller1');
    expect((await readOlder(server, undefined, { kind: 'log' })).entries.length).toBeGreaterThan(5);
    const clock = await server.clock();
    expect(Math.abs(clock?.aheadMs ?? 1e9)).toBeLessThan(60_000);
    expect(clock?.zoneMinutes).toBe(0 - new Date().getTimezoneOffset());
    server.close();
  });

  it('is reported as not found when requested from another host’s agent', async () => {
    const server = await throughServer('127.0.0.80', 8801, 'datanode2');
    await expect(server.read(0, 10)).rejects.toMatchObject({ code: 'LOG-NO-FILE' });
    server.close();
  });

  it('can be searched by text and time without host access, even if it contains invalid UTF-8', async () => {
    const before = readFileSync(file);
    const odd = Buffer.concat([
      Buffer.from(`${at} <INFO> :`),
      Buffer.from([0xc4, 0xe3]),
      Buffer.from(' 节点\n'),
    ]);
    writeFileSync(file, Buffer.concat([longLog(30_000), before, odd, odd]));
    const server = await throughServer('127.0.0.80', 8801, 'datanode1');
    const location = await findTime(server, '2024-01-05 05:00:00', 'log');
    const page = await readOlder(server, location, { kind: 'log' });
    expect(page.entries.at(-1)?.text).toBe(
      '2024-01-05 04:59:59.000000 <INFO> :line 17999'.replace('INFO', 'ERROR'),
    );
    const host = new HostLogReader(localHost(), file);
    const filter = { ...none, text: 'line 2998' };
    const paged = await searchOlder(server, undefined, { kind: 'log', filter, limit: 50 });
    const grepped = await searchOlder(host, undefined, { kind: 'log', filter, limit: 50 });
    expect(paged.entries.map(({ text }) => text)).toEqual(grepped.entries.map(({ text }) => text));
    expect(paged.entries).toHaveLength(11);
    const newest = await readOlder(server, undefined, { kind: 'log' });
    expect(newest.entries.at(-1)?.text).toContain('节点');
    server.close();
  });

  it('can be followed from the host file after the connection to the agent closes', async () => {
    const server = await throughServer('127.0.0.81', 8801, 'agent2');
    const demo = cluster.hosts[1]?.clusterDemo ?? '';
    const path = join(demo, 'log/agent.log');
    const { size } = await server.read(0, 0);
    const follower = new Follower(server, { offset: size, file: '' }, 'log', none);
    appendFileSync(path, `${at} <INFO> :while it runs\n`);
    expect((await follower.step()).entries.map(({ text }) => text)).toContain(`${at} <INFO> :while it runs`);
    server.close();
    await expect(follower.step()).rejects.toMatchObject({ code: expect.stringMatching(/^DDB-/) });
    appendFileSync(path, `${at} <INFO> :after its end\n`);
    const onHost = new Follower(new HostLogReader(localHost(), path), follower.cursor, 'log', none);
    expect((await onHost.step()).entries.map(({ text }) => text)).toEqual([`${at} <INFO> :after its end`]);
  });
});
