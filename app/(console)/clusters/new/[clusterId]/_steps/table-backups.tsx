import type { ReactNode } from 'react';
import { ProposePolicy } from '@/components/operations/deploy/propose-policy';
import { pageUser } from '@/lib/identity/auth/session';
import { firstPolicyChoices } from '@/lib/table-backups/policies/view';

export async function TableBackups({ clusterId }: { clusterId: string }): Promise<ReactNode> {
  const { role } = await pageUser('operator');
  const choices = await firstPolicyChoices(clusterId);
  if (!choices) return null;
  const allowed = role === 'administrator' ? choices : undefined;
  return <ProposePolicy clusterId={clusterId} choices={allowed} />;
}
