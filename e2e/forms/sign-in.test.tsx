// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { UnrecognizedActionError } from 'next/dist/client/components/unrecognized-action-error';
import { expect, test, vi } from 'vitest';
import AuthError from '@/app/(auth)/error';
import { CodeForm } from '@/components/identity/sign-in/code-form';
import { LdapForm } from '@/components/identity/sign-in/ldap-form';
import { TokensPanel } from '@/components/identity/tokens/tokens-panel';
import { AuthForm } from '@/components/shell/auth-form';
import { AppError } from '@/lib/core/errors/errors';
import { validateLdap } from '@/lib/identity/sign-in/validate';
import { secondStepAction, setupAction, signInAction } from '@/lib/page-data/sign-in-actions';
import { show } from './deck';

vi.mock('@/lib/page-data/sign-in-actions', () => ({
  signInAction: vi.fn(),
  setupAction: vi.fn(),
  secondStepAction: vi.fn(),
}));
vi.mock('@/components/ui/code-link', () => ({ CodeLink: () => null }));

const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label);
const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));
const errorAt = (label: string) =>
  expect.poll(() => document.getElementById(`${field(label).id}-error`)?.textContent, { timeout: 10_000 });
const wrong = { en: 'Wrong.', zh: '不正确。' };

test('the sign-in sends values that arrived without events, and empties a rejected password', async () => {
  vi.mocked(signInAction).mockResolvedValue({ error: { code: 'REFUSED', text: wrong }, username: 'li.wei' });
  show(<AuthForm />);
  field('User name').value = 'li.wei';
  field('Password').value = ' Opal 9 ';
  await press('Sign in');
  await screen.findByText('Wrong.');
  const sent = vi.mocked(signInAction).mock.calls.map(([, fields]) => Object.fromEntries(fields));
  expect(sent).toEqual([{ username: 'li.wei', password: ' Opal 9 ' }]);
  await expect.poll(() => [field('User name').value, field('Password').value]).toEqual(['li.wei', '']);
});

test('the set-up shows a rejected password at its field each time, and keeps it out of the HTML', async () => {
  const error = { code: 'INVALID', text: wrong, fields: { password: wrong } };
  vi.mocked(setupAction).mockImplementation(async () => {
    await new Promise((resolve) => setTimeout(resolve, 20));
    return { error };
  });
  show(<AuthForm isSetup />);
  await userEvent.type(field('User name'), 'admin');
  await userEvent.type(field('Password'), '1234567890');
  for (const times of [1, 2]) {
    await press('Create and sign in');
    await expect.poll(() => vi.mocked(setupAction).mock.calls.length).toBe(times);
    await errorAt('Password').toBe('Wrong.');
  }
  expect(field('Password').value).toBe('1234567890');
  expect(document.body.innerHTML).not.toContain('1234567890');
});

test.for(['first', 'second'])('the %s step from an older build says that nothing was done', async (step) => {
  const error = new UnrecognizedActionError('unknown');
  vi.mocked(secondStepAction).mockRejectedValue(error);
  if (step === 'first') show(<AuthError error={error} retry={() => {}} />);
  else {
    show(<CodeForm purpose="verify" done={() => {}} />);
    await userEvent.type(field('Code'), '123456{Enter}');
  }
  await screen.findByText(/Deck was updated .* nothing was done/);
  screen.getByRole('button', { name: 'Reload' });
});

test('a token’s name that is taken shows at its field, and a new token survives a new page', async () => {
  const createToken = ({ name }: { name: string }) => {
    if (name === 'ci') throw new AppError('TOKEN-NAME-TAKEN', wrong);
    return { id: 't1', secret: 'deck_once' };
  };
  const panel = () => <TokensPanel rows={[]} clusters={[]} highestRole="viewer" />;
  const { rerender } = show(panel(), { createToken });
  await press('New token');
  await userEvent.type(field('Name'), 'ci{Enter}');
  await errorAt('Name').toMatch('Wrong.');
  await userEvent.type(field('Name'), '2{Enter}');
  await screen.findByText('deck_once');
  rerender(panel());
  screen.getByText('deck_once');
});

test('a directory’s settings show the handler’s error at its row, and end access only once confirmed', async () => {
  const saveLdap = ({ config, confirmed }: { config: never; confirmed: boolean }) => {
    validateLdap(config);
    return { losing: confirmed ? [] : ['olga'] };
  };
  const { sent } = show(<LdapForm clusters={[]} saved={null} />, { saveLdap });
  await userEvent.type(field('Servers'), 'ldaps://dc1');
  await userEvent.type(field('User base DN'), 'dc=a');
  await press('Add group');
  await userEvent.type(field('Group'), 'dba{Enter}');
  await errorAt('Group').toMatch('full DN');
  await userEvent.type(field('Group'), '=x{Enter}');
  await userEvent.click(await screen.findByRole('button', { name: 'Save and end access' }));
  await expect.poll(() => sent.map(({ input }) => input.confirmed)).toEqual([false, false, true]);
});
