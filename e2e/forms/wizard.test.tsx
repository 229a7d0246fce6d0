// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import type { ComponentProps } from 'react';
import { expect, test, vi } from 'vitest';
import { ConfigurationEditor } from '@/components/operations/deploy/configuration-editor';
import { StartForm } from '@/components/operations/deploy/start-form';
import { TakeOver } from '@/components/operations/take-over/take-over';
import { passwordRules } from '@/lib/cluster/records/password';
import { AppError } from '@/lib/core/errors/errors';
import { noClaims } from '@/lib/core/topology/claims';
import type { DraftCheck } from '@/lib/operations/deploy/check-draft';
import { draftSteps } from '@/lib/operations/deploy/wizard-steps';
import { type Sent, show } from './deck';
import { deployReview, downloadForm, draft, draftHosts, inWizard } from './draft';

const left = vi.hoisted(() => vi.fn());
// Outside a build, Next's link never calls `onNavigate`.
vi.mock('@/components/ui/link', () => ({
  Link: ({ href, children, onNavigate }: ComponentProps<typeof import('@/components/ui/link').Link>) => (
    <a
      href={String(href)}
      onClick={(event) => {
        onNavigate?.(event);
        if (!event.defaultPrevented) left(href);
        event.preventDefault();
      }}
    >
      {children}
    </a>
  ),
}));

const patiently = { timeout: 30_000 };
const field = (label: string | RegExp) => screen.findByLabelText<HTMLInputElement>(label, {}, patiently);
const fill = async (label: string | RegExp, value: string) =>
  fireEvent.change(await field(label), { target: { value } });
const press = async (name: string, role = 'button') =>
  userEvent.click(await screen.findByRole(role, { name }, patiently));
const inputs = (sent: Sent[], name: string) =>
  sent.filter((each) => each.name === name).map(({ input }) => input);

test('a wrong directory keeps “Next step” from leaving, but not “Back”, and a final slash is dropped', async () => {
  const { sent, router } = show(inWizard('slash', downloadForm(), 'download'), { updateDraft: 2 });
  await fill(/^Installation directory/, 'opt/dolphin db');
  await press('Next step', 'link');
  expect(document.activeElement).toBe(await field(/^Installation directory/));
  await press('Back', 'link');
  expect(left.mock.calls).toEqual([['/clusters']]);
  await fill(/^Installation directory/, '/srv/dolphindb/');
  await press('Next step', 'link');
  await expect.poll(() => router.push.mock.calls, patiently).toEqual([['/clusters/new/c1/licence']]);
  expect(inputs(sent, 'updateDraft')).toMatchObject([{ installDir: '/srv/dolphindb' }]);
  expect(screen.getByRole('button', { name: 'Saved' })).toBeDefined();
});

const lists = {
  findings: [],
  marks: [],
  files: [],
  expansions: [],
  advice: [],
  layoutAdvice: [],
  problems: [],
};
const check: DraftCheck = { ...lists, memory: {}, claims: noClaims };
const configuration = (user: string, revision = 1) =>
  inWizard(
    user,
    <ConfigurationEditor cluster={{ ...structuredClone(draft), revision }} initialCheck={check} />,
    'configuration',
  );

test('“Next step” waits for the check of the last edit, and goes on only if that finds no error', async () => {
  const clash = {
    rule: 'V-NET-01',
    severity: 'error',
    message: { en: 'Two nodes share a port.', zh: '端口重复。' },
  };
  const taken = draft.spec.nodes.find(({ alias }) => alias === 'agent1').port;
  const lintDraft = ({ spec }) => ({
    ...check,
    findings:
      spec.nodes.filter(({ port }) => port === taken).length >
      draft.spec.nodes.filter(({ port }) => port === taken).length
        ? [clash]
        : [],
  });
  const { sent, router } = show(configuration('clash'), { lintDraft, updateDraft: 2 });
  await fill('Port · controller1', String(taken));
  await press('Next step', 'link');
  await screen.findByText('Fix the errors in this step first.', {}, patiently);
  await screen.findByText('agent1 has this port too.');
  expect(inputs(sent, 'updateDraft')).toEqual([]);
  await fill('Port · controller1', '9555');
  await press('Next step', 'link');
  await expect.poll(() => router.push.mock.calls, patiently).toEqual([['/clusters/new/c1/start']]);
  expect(inputs(sent, 'updateDraft')).toHaveLength(1);
});

test('a wrong port is reported at its field, stays as typed when the page is rendered again, and is not sent', async () => {
  left.mockClear();
  const page = (revision: number) => configuration('port', revision);
  const { sent, rerender } = show(page(1));
  const port = await field('Port · controller1');
  for (const [at, typed] of ['88020', '', '88o2'].entries()) {
    await fill('Port · controller1', typed);
    rerender(page(at + 2));
    await press('Next step', 'link');
    expect(port.value).toBe(typed);
    expect(document.activeElement).toBe(port);
    expect(document.getElementById(String(port.getAttribute('aria-describedby')))?.textContent).toMatch(
      /1 to 65535/,
    );
  }
  expect([sent, left.mock.calls]).toEqual([[], []]);
});

test('step 4 keeps its password and its tick across a new page and new host checks', async () => {
  const page = () =>
    inWizard(
      'start',
      <StartForm
        clusterId="c1"
        settled={[...draftSteps]}
        rules={passwordRules()}
        accounts={null}
        notReady={null}
      />,
    );
  const { sent, rerender } = show(page(), { preCheckDraft: { findings: [] }, reviewOperation: deployReview });
  const { value } = await field(/^New password/);
  await userEvent.click(await field(/^I have saved it/));
  rerender(page());
  await press('Check again');
  await expect.poll(() => inputs(sent, 'reviewOperation'), patiently).toHaveLength(2);
  expect((await field(/^New password/)).value).toBe(value);
  expect((await field(/^I have saved it/)).checked).toBe(true);
});

test('a take-over keeps what was typed across a scan, and sends the password only on a click', async () => {
  const { sent } = show(<TakeOver initial={draftHosts} credentials={[]} mayRoute={false} />, {
    discoverClusters: { clusters: [{ id: 'f1', ha: false, nodes: [], findings: [] }], findings: [] },
    reviewTakeOver({ password }: { password: string }) {
      if (password === 'wrong') throw new AppError('DDB-AUTH', { en: 'Rejected.', zh: '已拒绝。' });
      return { findings: [], version: '3.00.2' };
    },
  });
  await press('Scan for clusters');
  await fill('Name in Deck', 'prod');
  await fill('Password', 'wrong');
  await press('Sign in and review');
  await screen.findByText('Rejected.', {}, patiently);
  for (const typed of ['wron', 'wrong', 'right']) await fill('Password', typed);
  await press('Scan again');
  await expect.poll(() => inputs(sent, 'discoverClusters'), patiently).toHaveLength(2);
  await press('Sign in and review');
  await press('Take over');
  await expect
    .poll(() => inputs(sent, 'startTakeOver'), patiently)
    .toMatchObject([{ name: 'prod', password: 'right' }]);
  expect(inputs(sent, 'reviewTakeOver').map(({ password }) => password)).toEqual(['wrong', 'right']);
});
