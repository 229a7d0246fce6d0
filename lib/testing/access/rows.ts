import { assess } from '@/lib/health/assess';
import type { Report } from '@/lib/health/reports/types';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { uploadFile } from '@/lib/testing/plugins';
import { policyInput } from '@/lib/testing/table-backups';
import type { ClusterFixture } from './rules';

const shared = {
  id: 'shared',
  fileName: 'shared.zip',
  version: '3.00.2',
  source: 'download',
  createdBy: 'test',
};

/** Each stores rows of one kind for a cluster. They carry its name, so that a leak shows. */
export const rowsOfCluster: ((target: ClusterFixture) => Promise<unknown>)[] = [
  ({ clusterId }) => db().clusterThreshold.create({ data: { clusterId, kind: 'disk-low', threshold: 20 } }),
  ({ clusterId, name }) =>
    db().changeRequest.create({
      data: {
        id: `request-${name}`,
        clusterId,
        operation: 'stop',
        state: 'pending',
        title: { en: name, zh: name },
        reviewed: { findings: [], stages: [], diffs: [], parameters: [], disruptive: true, estimateMs: 1000 },
        requester: { userName: 'anna' },
        expiresAt: new Date(Date.now() + 3_600_000),
      },
    }),
  () => db().package.upsert({ where: { id: shared.id }, create: shared, update: {} }),
  async ({ clusterId, name }) => {
    const endsAt = new Date(Date.now() + 3_600_000);
    await db().alertSilence.create({ data: { clusterId, reason: name, createdBy: 'anna', endsAt } });
    const target = { name: 'vault', location: { kind: 'host', hostId: 'none', directory: '/data/vault' } };
    await db().offsiteCopy.create({
      data: {
        target: { connectOrCreate: { where: { name: target.name }, create: { id: 'vault', ...target } } },
        policyId: name,
        policyName: name,
        sourceClusterId: clusterId,
        sourceName: name,
        pointId: '20200101T000000Z-0000abcd',
        takenAt: new Date(0),
        serverVersion: '3.00.2',
        databases: [],
        hasSettings: false,
        sizeBytes: 0,
        manifestSha256: '',
      },
    });
  },
  ({ clusterId, name }) => uploadFile(clusterId, `${name}.dos`, 'x = 1'),
  ({ clusterId, name }) =>
    db().replicaCheck.create({
      data: {
        clusterId,
        dueAt: new Date(),
        report: {
          chunks: 0,
          offline: [name],
          nodes: [],
          counts: {},
          recovering: 0,
          problems: [],
          watched: [],
        },
      },
    }),
  ({ clusterId, name }) => {
    const health = assess(clusterId, { problems: [], checks: [] }, [], Date.now());
    const report: Report = { clusterName: name, createdBy: name, health, changes: [], recipients: [] };
    return db().healthReport.create({
      data: { id: `report-${clusterId}`, clusterId, content: json(report) },
    });
  },
  ({ clusterId, name }) =>
    db().streamWatch.create({
      data: { clusterId, alias: 'd1', state: { lost: [{ topic: name, lostAt: 1 }] } },
    }),
  ({ clusterId, name }) =>
    db().backupPolicy.create({ data: { ...policyInput({ name }), clusterId, createdBy: 'anna' } }),
  ({ clusterId, name }) =>
    db().restoreDrill.create({
      data: {
        id: `drill-${name}`,
        clusterId,
        status: 'passed',
        databases: [`dfs://${name}`],
        report: {
          requestedBy: 'anna',
          clusterName: name,
          nodeAlias: 'datanode1',
          serverVersion: '3.00.2',
          results: [],
          point: {
            id: 'p',
            takenAt: new Date().toISOString(),
            clusterName: name,
            policyName: name,
            manifestSha256: '',
          },
        },
      },
    }),
  ({ clusterId, name }) =>
    db().checkWaiver.create({ data: { clusterId, check: 'readiness', version: '2.00.1', createdBy: name } }),
];
