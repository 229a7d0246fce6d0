import { CodeForm } from '@/components/identity/sign-in/code-form';
import { EnrolForm } from '@/components/identity/sign-in/enrol-form';
import { LdapForm } from '@/components/identity/sign-in/ldap-form';
import { OidcForm } from '@/components/identity/sign-in/oidc-form';
import { TokenForm } from '@/components/identity/tokens/token-form';
import { ConfigurationPanel } from '@/components/platform/settings/configuration-panel';
import { KeyPanel } from '@/components/platform/settings/key-panel';
import { OwnPasswordPanel } from '@/components/platform/settings/own-password-panel';
import { SyslogForm } from '@/components/platform/settings/syslog-form';
import { AddUser } from '@/components/platform/settings/user-forms';
import { AuthForm } from '@/components/shell/auth-form';
import type { FormCase } from '../case';

const done = () => {};
const offer = { key: 'ABCD', qr: { size: 1, path: '' }, ticket: 'ticket' };
const general = { downloadBase: 'https://example.com/', imageRepository: 'dolphindb', driftMinutes: 10 };
const empty = 'Enter a value.';

export const cases: FormCase[] = [
  {
    file: 'identity/tokens/token-form.tsx',
    form: <TokenForm clusters={[]} highestRole="operator" done={done} />,
    fill: { Name: 'x'.repeat(61) },
    at: 'Name',
    message: /at most 60/,
  },
  {
    file: 'shell/auth-form.tsx',
    form: <AuthForm />,
    fill: { 'User name': 'li.wei' },
    at: 'Password',
    message: empty,
  },
  {
    file: 'identity/sign-in/code-form.tsx',
    form: <CodeForm purpose="off" done={done} />,
    at: 'Code',
    message: empty,
  },
  {
    file: 'identity/sign-in/enrol-form.tsx',
    form: <EnrolForm offer={offer} replaces done={done} />,
    fill: { 'Code from the app': '123456' },
    at: /old authenticator/,
    message: empty,
  },
  {
    file: 'identity/sign-in/provider-form.tsx',
    form: <LdapForm clusters={[]} saved={null} />,
    fill: { 'Days before paused tokens are revoked': '' },
    at: 'Days before paused tokens are revoked',
    message: /number/,
  },
  {
    file: 'identity/sign-in/provider-form.tsx',
    form: <OidcForm redirectUri="" clusters={[]} saved={null} />,
    open: ['Add group'],
    fill: { Group: 'x'.repeat(1001) },
    at: 'Group',
    message: /at most 1,?000/,
  },
  {
    file: 'platform/settings/settings-panel.tsx',
    form: <ConfigurationPanel value={general} mayEdit />,
    open: ['Edit…'],
    fill: { 'Compare every (min)': '0x10' },
    at: 'Compare every (min)',
    message: /number/,
  },
  {
    file: 'platform/settings/key-panel.tsx',
    form: <KeyPanel view={{ id: 'abcd1234', file: '/data/key', isApart: false, holders: [] }} />,
    at: 'Paste your saved copy',
    message: empty,
  },
  {
    file: 'platform/settings/own-password-panel.tsx',
    form: <OwnPasswordPanel />,
    fill: { 'Current password': 'the old one', 'New password': '1234567890' },
    at: 'New password',
    message: /too easy to guess/,
  },
  {
    file: 'platform/settings/syslog-form.tsx',
    form: <SyslogForm view={null} />,
    fill: { Host: 'logs.example.com', 'TCP port': '70000' },
    at: 'TCP port',
    message: /65,?535/,
  },
  {
    file: 'platform/settings/user-forms.tsx',
    form: <AddUser clusters={[]} done={done} />,
    fill: { 'User name': 'li wei', Password: 'correct-horse-9' },
    at: 'User name',
    message: /2 to 40 letters/,
  },
];
