import { expect, test } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Listings, Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { olderStreamingFindings, rewindFindings } from '@/lib/operations/metadata-backup/rewind-findings';
import { scheduledJobOf } from '@/lib/protocols/dolphindb/scheduled-jobs';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';

const engine = (name: string, snapshotDir: string) => ({
  name,
  snapshotDir,
  type: '',
  user: '',
  status: 'OK',
  lastError: '',
  rows: 0,
  bytes: 0,
});
const table = (name: string, persisted: boolean) => ({
  name,
  persisted,
  loaded: true,
  rowsInMemory: 1,
  totalRows: 1,
  bytes: 1,
});
const busy: Listings = {
  now: Date.parse('2025-06-01T12:00Z'),
  scheduled: [
    scheduledJobOf({ jobId: 'eod', endDate: '2025.06.01' }),
    scheduledJobOf({ jobId: 'expired', endDate: '2025.05.31' }),
  ],
  tables: [table('trades', true), table('scratch', false)],
  engines: [
    engine('plain', ''),
    engine('inside', '/opt/dolphindb/server/clusterDemo/data/datanode3/snap'),
    engine('outside', '/snap'),
  ],
};
const on = (alias: string, listings: Listings): Workload => ({
  ...listings,
  node: { alias } as NodeArgs,
  state: 'read',
  failed: [],
});
const brief = (found: Finding[]) => found.map(({ rule, accept, seen }) => [rule, accept, seen]);

function review(change: Partial<NodeChange>, listings: Listings, mode?: string) {
  const spec = defaultHaSpec(hosts(3), { ha: !change.ha });
  if (mode) spec.nodeSettings.push({ name: 'clusterReplicationMode', value: mode });
  const works = change.remove?.map((alias) => on(alias, listings)) ?? [];
  const { findings } = decideNodes(knownCluster(spec, hosts(3)), change, { facts: { works } });
  return brief(findings.filter(({ rule }) => !/CONFIRM|UNDOCUMENTED|HA-(RISK|REHEARSAL|VERSION)/.test(rule)));
}

const remove = { remove: ['datanode3'] };
const move: Partial<NodeChange> = {
  ...remove,
  add: [{ alias: 'datanode3', role: 'datanode', host: '10.0.0.80', port: 8810 }],
};
const enableHa = withHighAvailability(defaultHaSpec(hosts(3), { ha: false }), hosts(3).slice(1));

test('a cluster without jobs, streams or replication gets no finding', () => {
  for (const change of [remove, move, enableHa]) expect(review(change, {})).toEqual([]);
  expect(rewindFindings([on('datanode3', {})], '# clusterReplicationMode=master')).toEqual([]);
});

test('removing a node asks before it leaves active jobs and persisted tables behind', () => {
  expect(review(remove, busy)).toEqual([
    ['SETUP-JOBS-LEFT', 'read', 'datanode3: eod'],
    ['SETUP-STREAMS-LEFT', 'read', 'datanode3: trades'],
  ]);
});

test('moving a node says what moves, which topics change and which snapshots stay', () => {
  expect(review(move, busy)).toEqual([
    ['SETUP-WORK-MOVES', undefined, 'datanode3: eod\ndatanode3: trades'],
    ['SETUP-TOPICS-CHANGE', 'read', 'datanode3: trades'],
    ['SETUP-SNAPSHOTS-LEFT', 'read', 'datanode3: outside /snap'],
  ]);
});

test('enabling HA carries the jobs over, but not replication', () => {
  expect(review(enableHa, busy, 'slave')).toEqual([
    ['SETUP-HA-JOBS', undefined, 'controller1: eod'],
    ['SETUP-HA-REPLICATION', 'read', undefined],
  ]);
});

test('the warning about replication depends on the roles of the cluster and the node', () => {
  const site = '10.0.0.82:8802:datanode3';
  expect(review(move, {}, 'master')).toEqual([['SETUP-REPLICATION-SOURCE', 'read', site]]);
  expect(review(remove, {}, 'slave')).toEqual([['SETUP-REPLICATION-SLAVE', undefined, site]]);
  expect(review({ remove: ['controller3'] }, {}, 'master')).toEqual([
    ['SETUP-REPLICATION-MASTER', 'read', '10.0.0.82:8800:controller3'],
  ]);
});

test('older metadata rewinds jobs and replication, but not streams', () => {
  expect(brief(rewindFindings([on('n', busy)], 'clusterReplicationMode=Master'))).toEqual([
    ['RESTORE-JOBS', undefined, 'n: eod'],
    ['RESTORE-STREAMS', undefined, 'n: trades'],
    ['RESTORE-REPLICATION', 'read', 'clusterReplicationMode=master'],
  ]);
});

test.each([
  ['3.00.5', '3.00.4', 1],
  ['2.00.18', '2.00.17', 1],
  ['3.00.5', '2.00.18', 0],
  ['3.00.4', '3.00.3', 0],
])('a rollback from %s to %s has %i warning about HA streaming', (current, older, count) => {
  expect(olderStreamingFindings(current, older, 'streamingRaftGroups=2:a:b:c')).toHaveLength(count);
  expect(olderStreamingFindings(current, older, '')).toEqual([]);
});
