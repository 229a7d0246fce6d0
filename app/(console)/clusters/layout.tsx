import type { ReactNode } from 'react';
import { OperationsProvider } from '@/components/operations/review/operations-provider';
import { fixHostAction } from '../hosts/actions';
import { beginOperationAction, dryRunOperationAction, reviewOperationAction } from './operation-actions';

const actions = {
  review: reviewOperationAction,
  dryRun: dryRunOperationAction,
  begin: beginOperationAction,
  fixHost: fixHostAction,
};

export default function ClustersLayout({ children }: { children: ReactNode }) {
  return <OperationsProvider actions={actions}>{children}</OperationsProvider>;
}
