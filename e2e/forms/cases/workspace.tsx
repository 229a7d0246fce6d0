import { AddAccount, ResetPassword } from '@/components/workspace/accounts/account-forms';
import { GroupForm } from '@/components/workspace/accounts/group-form';
import { LimitsDialog } from '@/components/workspace/accounts/limits-dialog';
import { ChangeRights } from '@/components/workspace/accounts/rights-of';
import DropDialog from '@/components/workspace/data/partitions/drop-dialog';
import ExtendDialog from '@/components/workspace/data/partitions/extend-dialog';
import RetentionDialog from '@/components/workspace/data/partitions/retention-dialog';
import { QueryLogin } from '@/components/workspace/own-accounts/query-account';
import { PeriodPicker } from '@/components/workspace/workload/period-picker';
import type { FormCase } from '../case';

const nothing = () => {};
const eve = { clusterId: 'c1', name: 'eve' };
const database = { clusterId: 'c1', database: 'dfs://market', onClose: nothing };
const accounts = { accounts: [{ name: 'eve', limits: {} }], offered: { limits: ['priority'] } };
const noon = Date.UTC(2026, 0, 31, 12);

export const cases: FormCase[] = [
  {
    file: 'workspace/accounts/account-forms.tsx',
    form: <AddAccount clusterId="c1" groups={[]} done={nothing} />,
    fill: { Name: '1st', Password: 'First-pw-1' },
    at: 'Name',
    message: /start with a letter/,
  },
  {
    file: 'workspace/accounts/account-forms.tsx',
    form: <ResetPassword {...eve} done={nothing} />,
    fill: { Password: 'short' },
    at: 'Password',
    message: /8/,
  },
  {
    file: 'workspace/accounts/group-form.tsx',
    form: <GroupForm clusterId="c1" accounts={[]} done={nothing} />,
    fill: { 'Group name': 'a b' },
    at: 'Group name',
    message: /start with a letter/,
  },
  ...['9', 'high'].map((typed) => ({
    file: 'workspace/accounts/limits-dialog.tsx',
    form: <LimitsDialog {...eve} data={accounts as never} mayChange onClose={nothing} />,
    fill: { 'Highest job priority': typed },
    at: 'Highest job priority',
    message: typed === '9' ? /8/ : /number/,
  })),
  {
    file: 'workspace/accounts/add-right.tsx',
    form: <ChangeRights {...eve} rights={[]} schemas={[]} offered={['TABLE_READ']} />,
    at: 'Table',
    message: /./,
  },
  {
    file: 'workspace/own-accounts/query-account.tsx',
    form: <QueryLogin clusterId="c1" />,
    fill: { 'DolphinDB account': 'x'.repeat(101), 'DolphinDB password': 'First-pw-1' },
    at: 'DolphinDB account',
    message: /at most 100/,
  },
  {
    file: 'workspace/data/partitions/drop-dialog.tsx',
    form: <DropDialog {...database} before="" />,
    fill: { 'Drop partitions before': 'May' },
    at: 'Drop partitions before',
    message: /date/,
  },
  {
    file: 'workspace/data/partitions/extend-dialog.tsx',
    form: <ExtendDialog {...database} reach={undefined} />,
    fill: { 'Add partitions until': '2030-02-30' },
    at: 'Add partitions until',
    message: /date/,
  },
  {
    file: 'workspace/data/partitions/retention-dialog.tsx',
    form: <RetentionDialog {...database} retention={undefined} />,
    fill: { 'Days to keep': '3o' },
    at: 'Days to keep',
    message: /number/,
  },
  {
    file: 'workspace/workload/period-picker.tsx',
    form: (
      <PeriodPicker
        period={{ from: noon - 60_000, to: noon }}
        now={noon}
        onChange={nothing}
        onLatest={nothing}
      />
    ),
    fill: { From: '2026-02-01 00:00:00' },
    at: 'From',
    message: /before the end/,
  },
];
