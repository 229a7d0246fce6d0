import { db } from '@/lib/platform/db/client';
import type { Area } from '../rules';

export default {
  rules: {
    'viewer on any': ['page /alerts/silences', 'GET /api/monitoring/[file]'],
    'viewer on cluster': ['page /clusters/[clusterId]/backups/offsite'],
    'operator on cluster': ['createSilenceAction', 'endSilenceAction'],
    'administrator on deck': [
      'page /settings/audit-forwarding',
      'page /settings/offsite',
      'deleteOffsiteTargetAction',
      'saveOffsiteTargetAction',
      'saveSyslogAction',
      'scanOffsiteTargetAction',
      'testOffsiteTargetAction',
      'testSyslogAction',
    ],
  },
  async arrange({ clusterId, name }) {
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
  inputs: { 'GET /api/monitoring/[file]': () => ({ file: 'deck-rules.yml' }) },
} satisfies Area;
