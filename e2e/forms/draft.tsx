import type { ReactNode } from 'react';
import { DownloadForm } from '@/components/operations/deploy/download-form';
import { RunStep } from '@/components/operations/deploy/run-step';
import { WizardEdits } from '@/components/operations/deploy/wizard-edits';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { HostRow } from '@/lib/inventory/hosts/schemas';

const host = { id: 'h1', name: 'P1', address: '10.0.0.1' };

export const draftHosts = [{ ...host, port: 22, clusters: [], findings: [] }] as unknown as HostRow[];

export const draft: ClusterView = {
  id: 'c1',
  name: 'trial',
  deployed: false,
  hosts: 1,
  nodes: 4,
  ha: false,
  updatedAt: '2027-01-01T00:00:00Z',
  revision: 1,
  spec: defaultHaSpec([{ name: host.name, address: host.address }]),
  installDir: '/opt/dolphindb',
  image: false,
  consoleUser: 'admin',
  hasConsolePassword: true,
  unconfirmed: [],
  hostList: [host],
  progress: {},
};

export const downloadForm = (cluster = draft): ReactNode => (
  <DownloadForm cluster={cluster} packages={[]} hosts={[]} credentials={[]} base="" repository="" />
);

/** Returns a step with its footer. A tab's edits outlive a test, so each test needs its own `userId`. */
export const inWizard = (
  userId: string,
  step: ReactNode,
  until?: 'download' | 'configuration',
): ReactNode => (
  <WizardEdits userId={userId} clusterId={draft.id}>
    {step}
    {until ? (
      <RunStep clusterId={draft.id} until={until} done={false} settled={[]} activeRun={undefined} />
    ) : null}
  </WizardEdits>
);

export const deployReview = {
  findings: [],
  stages: [],
  control: { approval: false, freezes: [], estimateMs: 0, mayOverride: false },
  shown: { password: 'random' },
};
