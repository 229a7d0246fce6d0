import { savePolicy } from '@/lib/protection/policies';
import type { PolicyInput } from '@/lib/protection/policy-input';

export const policyInput = (change: Partial<PolicyInput> = {}): PolicyInput => ({
  name: 'nightly',
  enabled: true,
  selection: [],
  includeSettings: true,
  nodeAlias: 'datanode1',
  directory: '/opt/dolphindb/table-backups',
  cron: '',
  timeZone: 'Asia/Shanghai',
  keepDaily: 7,
  keepWeekly: 0,
  keepMonthly: 0,
  drillCron: '',
  offsiteTargetId: '',
  ...change,
});

/** Stores a policy that backs up everything on demand, and returns its id. */
export const newPolicy = (clusterId: string, change: Partial<PolicyInput> = {}): Promise<string> =>
  savePolicy({ clusterId }, policyInput(change), { userName: 'anna' });
