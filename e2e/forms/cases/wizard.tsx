import { AccountPanel } from '@/components/operations/deploy/account-panel';
import DeployReview from '@/components/operations/deploy/deploy-review';
import { NewCluster } from '@/components/operations/deploy/new-cluster';
import PasswordDialog from '@/components/operations/deploy/password-dialog';
import { deployVerb } from '@/components/operations/deploy/run-step';
import { ChangeLogin } from '@/components/operations/take-over/change-login';
import { FoundCluster } from '@/components/operations/take-over/found-cluster';
import { passwordRules } from '@/lib/cluster/records/password';
import type { FormCase } from '../case';
import { deployReview, downloadForm, draft, draftHosts, inWizard } from '../draft';

const none = (): void => {};
const rules = passwordRules();
const shortPassword = {
  fill: { 'New password for admin in DolphinDB': 'short' },
  at: 'New password for admin in DolphinDB',
  message: /6 to 20/,
};

export const cases: FormCase[] = [
  {
    file: 'operations/deploy/new-cluster.tsx',
    form: <NewCluster initial={draftHosts} credentials={[]} mayRoute={false} />,
    fill: { 'Cluster name': 'x'.repeat(61) },
    at: 'Cluster name',
    message: /at most 60/,
  },
  {
    file: 'operations/deploy/download-form.tsx',
    form: inWizard('directory', downloadForm()),
    fill: { 'Installation directory on every host': 'opt/dolphin db' },
    at: 'Installation directory on every host',
    message: /absolute path/,
  },
  {
    file: 'operations/deploy/account-panel.tsx',
    form: <AccountPanel cluster={draft} mayConfirm />,
    fill: { User: 'x'.repeat(31), Password: 'secret' },
    at: 'User',
    message: /at most 30/,
  },
  {
    file: 'operations/deploy/deploy-review.tsx',
    form: inWizard(
      'password',
      <DeployReview clusterId="c1" until="start" rules={rules} verb={deployVerb} onClose={none} />,
    ),
    answers: { reviewOperation: deployReview },
    ...shortPassword,
  },
  {
    file: 'operations/deploy/password-dialog.tsx',
    form: <PasswordDialog clusterId="c1" user="admin" rules={rules} onClose={none} />,
    ...shortPassword,
  },
  {
    file: 'operations/take-over/found-cluster.tsx',
    form: (
      <FoundCluster
        cluster={{ id: 'f1', ha: false, nodes: [], findings: [] }}
        hostIds={['h1']}
        scannedAt={0}
      />
    ),
    fill: { 'Name in Deck': 'x'.repeat(61), Password: 'secret' },
    at: 'Name in Deck',
    message: /at most 60/,
  },
  {
    file: 'operations/take-over/change-login.tsx',
    form: <ChangeLogin of={[{ id: 'h1' }]} hosts={[]} credentials={[]} onSaved={none} onClose={none} />,
    at: 'Password',
    message: /./,
  },
];
