import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { db } from '@/lib/platform/db/client';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { storePolicy } from '@/lib/table-backups/restore-points/policy-store';
import { type SaveCases, SECRET } from '../saves';

const ann = { userName: 'ann' };
const location = {
  kind: 's3',
  endpoint: 'http://127.0.0.1:9',
  region: 'local',
  bucket: 'vault',
  prefix: '',
  pathStyle: true,
  accessKey: 'backup-writer',
} as const;

const addTarget = (): Promise<string> =>
  saveTarget({ name: crypto.randomUUID(), location, secretKey: SECRET }, ann);

export default {
  updateBackupSchedule: ({ clusterId }) => ({
    first: { clusterId, keep: 11 },
    second: { clusterId, keep: 12 },
    readAt: `/clusters/${clusterId}/backup-schedule`,
  }),
  async updateBackupPolicy({ clusterId }) {
    const [node] = dataHoldersOf(await resolveCluster(clusterId));
    const policy = {
      name: crypto.randomUUID(),
      enabled: true,
      selection: [],
      includeSettings: true,
      nodeAlias: node?.alias ?? '',
      directory: '/backup/tables',
      cron: '',
      timeZone: 'UTC',
      keepDaily: 7,
      keepWeekly: 4,
      keepMonthly: 12,
      drillCron: '',
      offsiteTargetId: '',
    };
    const policyId = await db().$transaction((tx) => storePolicy(tx, { clusterId }, policy, ann));
    return {
      first: { clusterId, policyId, offsiteTargetId: await addTarget() },
      second: { clusterId, policyId, keepDaily: 8 },
      readAt: `/clusters/${clusterId}/backup-policies/${policyId}`,
    };
  },
  async updateOffsiteTarget({ clusterId }) {
    const targetId = await addTarget();
    return {
      first: { targetId, clusterIds: [clusterId] },
      second: { targetId, rateLimit: 5, secretKey: `${SECRET}-new` },
      readAt: `/offsite-targets/${targetId}`,
    };
  },
} satisfies SaveCases;
