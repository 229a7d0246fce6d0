// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { ConnectionBanner } from '@/components/cluster/connections/connection-banner';
import { outdate } from '@/components/form/outdate';
import { AddHosts } from '@/components/inventory/hosts/add-hosts';
import { ConnectivityCheck } from '@/components/inventory/hosts/connectivity-check';
import { forBrowser } from '@/lib/api/subjects';
import { AppError } from '@/lib/core/errors/errors';
import { atField } from '@/lib/core/input/at-field';
import { expandPorts } from '@/lib/inventory/hosts/port-list';
import { show } from './deck';

const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));

async function addWithNewCredential(): Promise<void> {
  await userEvent.type(screen.getByLabelText('Addresses'), 'db1');
  await userEvent.type(screen.getByLabelText('Password'), ' p ');
  await press('Add and fetch host keys');
}

test('a new credential is stored as typed, and the hosts get its id', async () => {
  const done = vi.fn();
  const { sent } = show(<AddHosts credentials={[]} known={[]} mayRoute done={done} />, {
    createCredential: { id: 'k1' },
    addHosts: { ids: ['h1'] },
  });
  await addWithNewCredential();
  await expect.poll(() => done.mock.calls).toEqual([[['h1']]]);
  expect(sent.filter(({ isChange }) => isChange).map(({ input }) => input)).toEqual([
    { username: 'root', kind: 'password', password: ' p ', sudo: 'auto' },
    { addresses: 'db1', port: 22, viaId: null, nodePorts: 'direct', credentialId: 'k1' },
  ]);
});

test('the error of a new credential appears at its field, and no host is added', async () => {
  const { sent } = show(<AddHosts credentials={[]} known={[]} mayRoute done={() => {}} />, {
    createCredential() {
      throw new AppError('CREDENTIAL-NAME', { en: 'The name is taken.', zh: '名称已被使用。' });
    },
  });
  await addWithNewCredential();
  await expect.poll(() => screen.getByLabelText('Credential name').getAttribute('aria-invalid')).toBe('true');
  expect(sent.map(({ name }) => name)).not.toContain('addHosts');
});

test('a check between hosts names wrong ports at their field, and leaving aborts it', async () => {
  const { sent, rerender } = show(<ConnectivityCheck hosts={[]} />, {
    checkBetweenHosts({ ports }: { ports: string }) {
      atField('ports', () => expandPorts(ports));
      return new Promise(() => {});
    },
  });
  const ports = screen.getByLabelText('Ports');
  await userEvent.type(ports, 'x');
  await press('Run the check');
  await expect.poll(() => ports.getAttribute('aria-invalid')).toBe('true');
  await userEvent.type(ports, '{Backspace}');
  await press('Run the check');
  const checks = () => sent.filter(({ name }) => name === 'checkBetweenHosts');
  await expect.poll(() => checks().length).toBe(2);
  rerender(null);
  await expect.poll(() => checks()[1]?.signal?.aborted).toBe(true);
});

test('the banner appears when a login is rejected', async () => {
  const problem = {
    message: { en: 'db1 rejected the login.', zh: 'db1 拒绝了登录。' },
    href: '/hosts#login',
  };
  show(<ConnectionBanner initial={[]} />, { listConnectionProblems: [problem] });
  outdate(forBrowser([{ subject: 'clusters', at: Date.now() }], { deck: 'viewer', clusters: {} }));
  await screen.findByText(problem.message.en);
});
