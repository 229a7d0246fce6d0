import { RejectedLoginNotice } from '@/components/cluster/connections/rejected-login-notice';
import { AddHosts } from '@/components/inventory/hosts/add-hosts';
import { ConnectivityCheck } from '@/components/inventory/hosts/connectivity-check';
import { CorrectLogin } from '@/components/inventory/hosts/correct-login';
import { CredentialAddresses } from '@/components/inventory/hosts/credential-addresses';
import { CredentialForm } from '@/components/inventory/hosts/credential-form';
import { EditHost } from '@/components/inventory/hosts/edit-host';
import { HostLogin } from '@/components/inventory/hosts/host-login';
import MaintenanceDialog from '@/components/inventory/hosts/maintenance-dialog';
import { AddImage } from '@/components/inventory/packages/add-image';
import { AddPackage } from '@/components/inventory/packages/add-package';
import type { CredentialRow } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import type { FormCase } from '../case';

const none = (): void => {};
const login = { username: 'root', kind: 'password', sudo: 'auto' };
const row: CredentialRow = { ...login, id: 'k1', name: 'root', hosts: 1, addresses: '', secretMark: '' };
const credentials = [{ ...row, anywhere: true }];
const host: HostRow = {
  id: 'h1',
  name: 'db1',
  address: '192.0.2.1',
  port: 22,
  viaId: null,
  nodePorts: 'direct',
  credentialId: 'k1',
  credential: 'root',
  username: 'root',
  findings: [],
  clusters: [],
};

const adding = {
  file: 'inventory/hosts/add-hosts.tsx',
  form: <AddHosts credentials={[]} known={[host]} mayRoute done={none} />,
};
const correcting = {
  file: 'inventory/hosts/correct-login.tsx',
  form: (
    <CorrectLogin hosts={[host]} loginOnly={false} credentials={credentials} onSaved={none} onClose={none} />
  ),
};

export const cases: FormCase[] = [
  // None of these may store the new credential.
  { ...adding, fill: { Addresses: '192.0.2.[9-2]', Password: 'p' }, at: 'Addresses', message: /low to high/ },
  { ...adding, fill: { Addresses: host.address, Password: 'p' }, at: 'Addresses', message: /Already on/ },
  {
    ...adding,
    fill: { Addresses: 'db2', Password: 'p', 'SSH port': '' },
    at: 'SSH port',
    message: /65,?535|at least 1/,
  },
  { ...correcting, fill: { 'SSH port': '88020' }, at: 'SSH port', message: /65,?535/ },
  {
    ...correcting,
    open: ['New credential'],
    fill: { Login: 'two words', Password: 'p' },
    at: 'Login',
    message: /without spaces/,
  },
  {
    file: 'inventory/hosts/edit-host.tsx',
    form: <EditHost host={host} credentials={credentials} jumps={[]} />,
    open: ['Edit', 'New credential'],
    fill: { Name: 'x'.repeat(61), Password: 'p' },
    at: 'Name',
    message: /at most 60/,
  },
  {
    file: 'inventory/hosts/host-login.tsx',
    form: (
      <HostLogin
        host={host}
        logins={{ rows: [row], choices: credentials, role: 'operator' }}
        onClose={none}
      />
    ),
    open: ['Use another credential'],
    at: 'Password',
    message: /./,
  },
  {
    file: 'inventory/hosts/credential-form.tsx',
    form: <CredentialForm row={row} done={none} />,
    fill: { Login: 'two words', Password: 'p' },
    at: 'Login',
    message: /without spaces/,
  },
  {
    file: 'inventory/hosts/credential-addresses.tsx',
    form: <CredentialAddresses row={row} done={none} />,
    fill: { 'Allowed addresses': 'x'.repeat(20_001) },
    at: 'Allowed addresses',
    message: /at most 20,?000/,
  },
  {
    file: 'inventory/hosts/connectivity-check.tsx',
    form: <ConnectivityCheck hosts={[host]} />,
    fill: { Ports: '8'.repeat(501) },
    at: 'Ports',
    message: /at most 500/,
  },
  {
    file: 'inventory/hosts/maintenance-dialog.tsx',
    form: <MaintenanceDialog hostId="h1" name="db1" purpose="enter" onClose={none} />,
    fill: { 'Expected duration (hours)': '721' },
    at: 'Expected duration (hours)',
    message: /720/,
  },
  {
    file: 'inventory/packages/add-image.tsx',
    form: <AddImage repository="dolphindb/dolphindb" done={none} />,
    fill: { Tag: 'v'.repeat(256) },
    at: 'Tag',
    message: /at most 255/,
  },
  {
    file: 'inventory/packages/add-package.tsx',
    form: <AddPackage base="https://example.com" done={none} />,
    fill: { Version: '3'.repeat(41) },
    at: 'Version',
    message: /at most 40/,
  },
  {
    file: 'cluster/connections/rejected-login-notice.tsx',
    form: (
      <RejectedLoginNotice
        login={{
          kind: 'ssh',
          targetId: 'h1',
          name: 'db1',
          user: 'root',
          seen: '',
          at: '2026-01-01T00:00:00Z',
        }}
        title={{ en: 'Rejected', zh: '已拒绝' }}
        userRole="administrator"
      />
    ),
    open: ['Enter new password…'],
    fill: { 'Password of root on db1': 'p'.repeat(201) },
    at: 'Password of root on db1',
    message: /at most 200/,
  },
];
