import { db } from '@/lib/platform/db/client';
import { policyInput } from '@/lib/testing/table-backups';
import type { Area } from '../rules';

export default {
  rules: {
    'viewer on cluster': [
      'page /clusters/[clusterId]/backups/tables',
      'page /clusters/[clusterId]/backups/points',
    ],
    'operator on cluster': ['pinRestorePointAction', 'GET /api/clusters/[clusterId]/backups-at-stake'],
    'administrator on cluster': ['saveBackupPolicyAction', 'deleteBackupPolicyAction'],
    'administrator on deck': ['findRestorePointsAction'],
  },
  arrange: ({ clusterId, name }) =>
    db().backupPolicy.create({ data: { ...policyInput({ name }), clusterId, createdBy: 'anna' } }),
} satisfies Area;
