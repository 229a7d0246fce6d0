// @needs hosts=1

import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { file, inTerminal, unpacked } from '@/e2e/support/by-hand';
import { cleanHosts, onHost } from '@/e2e/support/hosts';
import { processOf, rowsOf, startWithRows, underUnit } from '@/e2e/support/standalone-by-hand';
import { closeAfter } from '@/lib/core/async/closing';
import { tokensOf } from '@/lib/core/findings/consent';
import { saveAddresses } from '@/lib/inventory/hosts/allowed-addresses';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { db } from '@/lib/platform/db/client';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { admin, beginAccepting, withWorld } from '@/lib/testing/world';
import { setBackupStore } from '../metadata-backup/backup-store';
import { backup } from '../metadata-backup/operation';
import { backupRecords } from '../metadata-backup/store';
import { operate } from '../start-stop/operation';
import { type Member, membersOf } from './clusters';
import { confirmStandalone } from './confirm-standalone';
import { discoverClusters } from './discover';
import { reviewTakeOver, takeOver } from './take-over';
import { discoveryView } from './view';

const [host = ''] = addresses;
const hostIds = [`host-${host}`];
const dir = '/opt/one/server';
const start = (options: string) =>
  `LD_LIBRARY_PATH=$PWD nohup ./dolphindb -console 0 ${options} >/dev/null 2>&1 &`;
const servers = [
  {
    host,
    port: 8848,
    lines: [
      unpacked('/opt/one'),
      `sed -i 's/^localSite/#&/' ${dir}/dolphindb.cfg`,
      inTerminal(dir, 'sh startSingle.sh'),
    ],
  },
  { host, port: 8900, lines: [inTerminal(dir, start('-home /opt/b -localSite localhost:8900:b'))] },
  {
    host,
    port: 8910,
    lines: [
      `mkdir ${dir}/c; printf '# 行情服务器的配置文件\\nlocalSite=localhost:8910:local8848\\n' | iconv -f UTF-8 -t GBK > ${dir}/c/c.cfg`,
      file(`${dir}/c.sh`, start('-home c -config c/c.cfg -logFile c/c.log')),
      underUnit(dir, 'forking', '/bin/sh c.sh'),
    ],
  },
];

withWorld(cleanHosts);
beforeAll(async () => {
  setBackupStore(backupRecords);
  for (const server of servers) await startWithRows(server);
});

const scan = async (port: number) =>
  discoveryView(await discoverClusters(hostIds)).clusters.find(({ nodes }) => nodes[0]?.port === port);

async function succeeds(run: Promise<string>): Promise<void> {
  const { status, error } = await ended(await run);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

async function take(port: number): Promise<string> {
  const name = `s${port}`;
  const input = { hostIds, found: (await scan(port))?.id ?? '', name, user: 'admin', password: '123456' };
  const { findings } = await reviewTakeOver(input);
  await succeeds(takeOver({ ...input, accepted: tokensOf(findings) }, admin));
  return (await db().cluster.findUniqueOrThrow({ where: { name } })).id;
}

test('a server must confirm the home that the scan derived, which may be a link', async () => {
  const { hosts } = await discoverClusters(hostIds);
  const server = membersOf(hosts).find(({ site }) => site.port === 8910) as Member;
  await onHost(host, `ln -s ${dir}/c /opt/link`);
  await closeAfter(await openSession({ host, port: 8910, timeoutMs: 10_000 }), async (session) => {
    const confirmed = (home: string) =>
      outcome(confirmStandalone(session, { ...server, started: { ...server.started, home } }, 10_000));
    expect(await confirmed('/opt/link')).toBe('done');
    expect(await confirmed(dir)).toBe('TAKE-IDENTITY');
  });
});

test.each(servers)('of three servers in one directory, the one on $port restarts alone', async (server) => {
  const before = await Promise.all(servers.map(processOf));
  const clusterId = await take(server.port);
  await succeeds(beginAccepting(operate('restart'), { clusterId }, admin));
  const after = await Promise.all(servers.map(processOf));
  expect(servers.filter((_, at) => after[at]?.pid !== before[at]?.pid)).toEqual([server]);
  expect(after.map(({ launch }) => launch)).toEqual(before.map(({ launch }) => launch));
  expect(await rowsOf(server)).toBe(6);
});

test('a removed server is taken over again with its own id, backups and GBK config file', async () => {
  const clusterId = (await scan(8910))?.here?.id ?? '';
  await succeeds(
    beginAccepting(backup('manual'), { clusterId, mode: 'stop', programs: false, note: '' }, admin),
  );
  await deleteCluster({ id: clusterId, typed: 's8910' }, admin);
  const rules = async () => (await scan(8910))?.findings.map(({ rule }) => rule);
  expect(await rules()).not.toContain('TAKE-DECK');
  await db().auditEntry.updateMany({ where: { action: 'cluster.delete' }, data: { at: new Date(0) } });
  expect(await rules(), 'long after the removal').toContain('TAKE-DECK');
  expect(await take(8910)).toBe(clusterId);
  expect(await db().backup.count({ where: { clusterId } })).toBe(1);
  expect(JSON.stringify(await db().configRevision.findMany({ where: { clusterId } }))).toContain(
    '行情服务器',
  );
});

test('a managed server is recognised under its host’s second address', async () => {
  const address = '10.0.0.180';
  const ip = (verb: string) =>
    onHost(host, `ip addr ${verb} ${address}/24 dev $(ip -o addr show to ${host} | cut -d' ' -f2)`);
  await ip('add');
  onTestFinished(() => ip('del'));
  const { credentialId, port, hostKey, createdBy } = await db().host.findUniqueOrThrow({
    where: { id: hostIds[0] },
  });
  const { id } = await db().host.create({
    data: { credentialId, port, hostKey, createdBy, name: 'again', address },
  });
  await saveAddresses({ id: credentialId, addresses: [...addresses, address].join(' ') }, admin);
  await checkHosts([id]);
  const { clusters } = discoveryView(await discoverClusters([id]));
  expect(clusters.map(({ here }) => here?.name).sort()).toEqual(['s8848', 's8900', 's8910']);
});
