import type { Metadata } from 'next';
import { WizardEdits } from '@/components/operations/deploy/wizard-edits';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterLayoutProps } from '../../../page-props';

export const metadata: Metadata = { title: 'Deploy · 部署' };

export default async function WizardLayout({ children, params }: ClusterLayoutProps) {
  const user = await pageUser('operator');
  const { clusterId } = await params;
  return (
    <WizardEdits userId={user.id} clusterId={clusterId}>
      {children}
    </WizardEdits>
  );
}
