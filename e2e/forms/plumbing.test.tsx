// @vitest-environment happy-dom
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { ActionForm } from '@/components/form/action-form';
import { NumberField, typedNumber } from '@/components/form/number-field';
import { outdate } from '@/components/form/outdate';
import { outdatesPage } from '@/components/form/page-subjects';
import { useRequest } from '@/components/form/use-request';
import { useRequestForm } from '@/components/form/use-request-form';
import { TextField } from '@/components/ui/field';
import { versionOf } from '@/lib/core/changes/versions';
import { AppError } from '@/lib/core/errors/errors';
import { show } from './deck';

const patient = { timeout: 30_000 };
const stored = {
  enabled: true,
  host: 'logs.example.com',
  port: 514,
  tls: false,
  ca: '',
  clientCert: '',
  sendHistory: false,
};

function Syslog({ read = stored }) {
  const form = useRequestForm('setAuditForwarding', { values: { ...read, clientKey: '' }, read });
  return (
    <ActionForm form={form}>
      <TextField {...form.field('host')} label="Host" />
      <NumberField {...form.field('port')} label="Port" />
      <TextField {...form.field('clientKey')} type="password" label="Key" />
    </ActionForm>
  );
}

const Reader = () => <p>{useRequest('getAccounts', { clusterId: 'c1' }).data as never}</p>;

const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label);
const type = (label: string, value: string) => fireEvent.change(field(label), { target: { value } });
const save = () => userEvent.click(screen.getByRole('button', { name: 'Save' }));

test('pasted text loses its spaces and invisible characters, but a password stays as it is', async () => {
  const { sent } = show(<Syslog />);
  for (const label of ['Host', 'Key']) {
    await userEvent.clear(field(label));
    await userEvent.paste(' \u200bdb1.example.com\u00a0');
  }
  await save();
  await waitFor(() => expect(sent).toHaveLength(1), patient);
  expect(sent[0].input).toMatchObject({ host: 'db1.example.com', clientKey: ' \u200bdb1.example.com\u00a0' });
});

test('typed spaces go on Enter too', async () => {
  const { sent } = show(<Syslog />);
  await userEvent.type(field('Host'), ' {Enter}');
  await waitFor(() => expect(sent[0]?.input.host).toBe(stored.host), patient);
});

test.for(['', 'abc', '0x2300', '1e3', '88 02', '1,000', '70000'])(
  'the port "%s" is refused at its field',
  async (text) => {
    const { sent } = show(<Syslog />);
    type('Port', text);
    await save();
    await screen.findByText(/whole number from 1 to 65,?535/, {}, patient);
    expect(document.activeElement).toBe(field('Port'));
    expect(field('Port').value).toBe(text);
    expect(sent).toEqual([]);
  },
);

test('a number may have spaces around it or full-width digits, and is empty only where it may be', () => {
  expect([' 8802 ', '８８０２', '0', '-1.5'].map((text) => typedNumber(text))).toEqual([8802, 8802, 0, -1.5]);
  expect([typedNumber(''), typedNumber(' ', 'null'), typedNumber('x', 'null')]).toEqual(['', null, 'x']);
});

test('a handler’s error appears at its field, and goes when that is edited', async () => {
  const taken = { en: 'This host is taken.', zh: '已占用' };
  const refuse = () => Promise.reject(new AppError('INVALID', { ...taken, fields: { host: taken } }));
  show(<Syslog />, { setAuditForwarding: refuse });
  await save();
  await waitFor(() => expect(field('Host').getAttribute('aria-invalid')).toBe('true'), patient);
  type('Host', 'other');
  expect(screen.queryByText(taken.en)).toBeNull();
});

test('an open form keeps its values when they change elsewhere, says so, and can start over', async () => {
  const { sent, rerender } = show(<Syslog />, { setAuditForwarding: null });
  const changed = { ...stored, port: 6514 };
  rerender(<Syslog read={changed} />);
  const startOver = await screen.findByRole('button', { name: /^Start over/ }, patient);
  expect(field('Port').value).toBe('514');
  await save();
  await waitFor(() => expect(sent[0]?.input.version).toBe(versionOf(stored)), patient);
  await userEvent.click(await screen.findByRole('button', { name: startOver.textContent }, patient));
  expect(field('Port').value).toBe('6514');
  expect(screen.queryByText(/This form is outdated/)).toBeNull();
  await save();
  await waitFor(() => expect(sent[1]?.input.version).toBe(versionOf(changed)), patient);
});

test('a query is read again when its subject changes on its cluster, and not for a change that it has seen', async () => {
  let reads = 0;
  show(<Reader />, { getAccounts: () => `answer ${++reads}` });
  await screen.findByText('answer 1', {}, patient);
  const change = { subject: 'accounts', clusters: ['c1'], readers: ['getAccounts'], ageMs: 0 };
  act(() =>
    outdate([
      { ...change, clusters: ['c2'] },
      { ...change, readers: ['getWork'] },
      { ...change, ageMs: 60_000 },
    ]),
  );
  // Long enough for a wrong request to be sent.
  await act(() => new Promise((done) => setTimeout(done)));
  expect(reads).toBe(1);
  act(() => outdate([change]));
  await screen.findByText('answer 2', {}, patient);
});

test.for([
  ['/clusters/c1/upgrade', 'runs', 'c1', true],
  ['/clusters/c1/upgrade', 'runs', 'c2', false],
  ['/clusters/new/c1/start', 'runs', 'c2', false],
  ['/clusters/c1/move', 'runs', 'c2', true],
  ['/clusters/take-over', 'hosts', 'c2', true],
  ['/manual', 'approvals', 'c2', true],
  ['/settings/users', 'runs', 'c1', false],
] as const)('%s follows %s of %s: %s', ([path, subject, cluster, follows]) => {
  expect(outdatesPage({ subject, clusters: [cluster], at: 0 }, path)).toBe(follows);
});
