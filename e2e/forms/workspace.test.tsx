// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { AddAccount } from '@/components/workspace/accounts/account-forms';
import { LimitsDialog } from '@/components/workspace/accounts/limits-dialog';
import { ChangeRights } from '@/components/workspace/accounts/rights-of';
import ExtendDialog from '@/components/workspace/data/partitions/extend-dialog';
import { OwnAccountsPanel } from '@/components/workspace/own-accounts/own-accounts-panel';
import { requestNamed } from '@/lib/api/requests';
import { versionOf } from '@/lib/core/changes/versions';
import { savedRights } from '@/lib/workspace/accounts/saved';
import { type Sent, show } from './deck';

const eve = { clusterId: 'c1', name: 'eve' };
const patient = { timeout: 20_000 };
const changes = (sent: Sent[]) => sent.filter(({ isChange }) => isChange).map(({ input }) => input);

test('the permissions dialog acts on the list that it shows, and keeps what was typed', async () => {
  const dialog = (objects: string[]) => (
    <ChangeRights
      {...eve}
      rights={[{ right: 'TABLE_READ', allowed: true, objects }]}
      schemas={[]}
      offered={['TABLE_READ']}
    />
  );
  const { sent, rerender } = show(dialog(['dfs://a/t']));
  await userEvent.type(screen.getByLabelText('Table'), 'dfs://c/t');
  const objects = ['dfs://a/t', 'dfs://b/t'];
  rerender(dialog(objects));
  await userEvent.click(screen.getByRole('button', { name: 'Deny' }));
  const version = versionOf(savedRights({ rights: [{ right: 'TABLE_READ', allowed: true, objects }] }));
  await expect
    .poll(() => changes(sent), patient)
    .toMatchObject([{ how: 'deny', object: 'dfs://c/t', version }]);
});

test('a new account’s access is one choice, and no ticked database does not mean all', async () => {
  const { sent } = show(<AddAccount clusterId="c1" groups={[]} done={() => {}} />);
  const submit = () => userEvent.click(screen.getByRole('button', { name: 'Add account' }));
  await userEvent.type(screen.getByLabelText('Name'), 'eve');
  await userEvent.type(screen.getByLabelText('Password'), 'First-pw-1');
  expect(screen.getByLabelText<HTMLInputElement>(/^None/).checked).toBe(true);
  await userEvent.click(screen.getByLabelText(/^Read-only/));
  await userEvent.click(screen.getByLabelText(/^Chosen databases/));
  await submit();
  await screen.findByText('Tick at least one database.', {}, patient);
  await userEvent.click(screen.getByLabelText(/^All databases/));
  await submit();
  await expect
    .poll(() => changes(sent), patient)
    .toEqual([{ ...eve, password: 'First-pw-1', isAdmin: false, groups: [], access: 'read-only' }]);
});

test('the limits form keeps what it showed, says that it is outdated, and sends only the edits', async () => {
  const dialog = (parallelism: number) => {
    const data = {
      accounts: [{ name: 'eve', limits: { priority: 2, parallelism } }],
      offered: { limits: ['priority', 'parallelism'] },
    };
    return <LimitsDialog {...eve} data={data as never} mayChange onClose={() => {}} />;
  };
  const { sent, rerender } = show(dialog(5));
  rerender(dialog(6));
  await screen.findByText(/This form is outdated/, {}, patient);
  expect(screen.getByLabelText<HTMLInputElement>('Highest job parallelism').value).toBe('5');
  await userEvent.clear(screen.getByLabelText('Highest job priority'));
  await userEvent.click(screen.getByRole('button', { name: 'Save limits' }));
  const version = versionOf({ priority: 2, parallelism: 5 });
  await expect.poll(() => changes(sent), patient).toEqual([{ ...eve, priority: null, version }]);
});

test('the wizard saves the choice of query accounts without a button', async () => {
  const { sent } = show(
    <OwnAccountsPanel clusterId="c1" saved="operators" mayLoosen atOnce folded={false} />,
  );
  await userEvent.selectOptions(screen.getByLabelText('Run queries with'), 'own');
  await expect.poll(() => changes(sent), patient).toMatchObject([{ on: true, operators: true }]);
});

test('a mistyped date is not reviewed as if it were empty', async () => {
  const { sent } = show(
    <ExtendDialog clusterId="c1" database="dfs://market" reach={undefined} onClose={() => {}} />,
  );
  fireEvent.change(screen.getByLabelText('Add partitions until'), { target: { value: '2030-02-30' } });
  await expect.poll(() => sent.at(-1)?.input, patient).toMatchObject({ input: { until: '2030-02-30' } });
});

test.each([
  'listTables',
  'getTable',
  'getTableFigures',
  'listPartitions',
  'readFirstRows',
  'listTimePartitions',
  'getDatabaseMonths',
  'getQueries',
  'getResultPoints',
  'listNodeFunctions',
  'getPlugins',
])('a script does not repeat the costly read %s', (name) => {
  const announced = requestNamed('runScript')?.subjects;
  expect(requestNamed(name)?.subjects?.filter((subject) => announced?.includes(subject))).toEqual([]);
});
