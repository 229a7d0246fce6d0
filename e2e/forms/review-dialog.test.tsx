// @vitest-environment happy-dom
import { act, fireEvent, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { expect, test } from 'vitest';
import { outdate } from '@/components/form/outdate';
import { useFields } from '@/components/form/use-fields';
import { useLiveStore } from '@/components/monitoring/status/live-provider';
import type { LiveStore } from '@/components/monitoring/status/store';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { useStart } from '@/components/operations/review/use-start';
import { MarkedDialogs } from '@/components/ui/dialog';
import { TextField } from '@/components/ui/field';
import { requestNamed } from '@/lib/api/requests';
import type { Subject } from '@/lib/core/changes/subjects';
import { AppError } from '@/lib/core/errors/errors';
import { finding } from '@/lib/core/findings/make-finding';
import { type Sent, show } from './deck';

const said = (en: string) => ({ en, zh: en });
const control = { approval: false, freezes: [], estimateMs: 0, mayOverride: false };
const reviewOf = (hazard: string) => ({
  title: said('Rebuild'),
  control,
  basis: 'b1',
  stages: [],
  findings: [finding.warning('RISK', { ...said(hazard), accept: 'read' })],
});
const started = { state: 'started', runId: 'r1' };
let store: LiveStore;

function Rebuild(): ReactNode {
  store = useLiveStore();
  const form = useFields({ host: 'a' });
  return (
    <OperationDialog
      kind="rebuild-host"
      input={{ clusterId: 'c1', ...form.values }}
      title="Rebuild the host"
      verb={said('Rebuild')}
      fields={form}
      form={<TextField {...form.field('host')} label="Host" required />}
      onClose={() => {}}
    />
  );
}

function Resume(): ReactNode {
  const { run, dialog } = useStart('resumeFromPage');
  return (
    <>
      <button type="button" onClick={() => run({ runId: 'r1' })}>
        Resume
      </button>
      {dialog}
    </>
  );
}

const slowly = { timeout: 20_000 };
const box = () => screen.findByRole<HTMLInputElement>('checkbox', { name: 'I accept this risk.' }, slowly);
const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name });
const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const named = (sent: Sent[], name: string) => sent.filter((each) => each.name === name);
const OUTDATED = /This review is outdated/;

/** Announces a change as the server would, with the reviews that declare its subject. */
async function change(subject: Subject, clusterId = 'c1'): Promise<void> {
  const readers = ['reviewOperation', 'reviewResume'].filter((name) =>
    requestNamed(name)?.subjects?.includes(subject),
  );
  await act(async () => {
    outdate([{ subject, clusters: [clusterId], ageMs: 0, readers }]);
    // The mark and then its notification each take one turn of the event loop.
    for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setTimeout(resolve));
  });
}

test('new input aborts a review, and so does closing it', async () => {
  const { sent, rerender } = show(<Rebuild />);
  await expect.poll(() => sent.length).toBe(1);
  type('Host', 'b');
  await expect.poll(() => sent.map(({ signal }) => signal?.aborted)).toEqual([true, false]);
  rerender(null);
  await expect.poll(() => sent[1]?.signal?.aborted).toBe(true);
});

test.each(['runs', 'config', 'clusters', 'approvals'] as const)(
  'a change of %s outdates a review, which stays as it is until it is checked again',
  async (subject) => {
    let hazard = 'First risk';
    const { sent } = show(<Rebuild />, { reviewOperation: () => reviewOf(hazard) });
    await userEvent.click(await box());
    type('Note or ticket (optional)', 'T-1');
    hazard = 'Second risk';
    await change(subject);
    screen.getByText(OUTDATED);
    screen.getByText('First risk');
    expect((await box()).checked).toBe(true);
    expect(sent).toHaveLength(1);

    await userEvent.click(button('Check again'));
    await screen.findByText('Second risk');
    expect((await box()).checked).toBe(false);
    expect(screen.queryByText(OUTDATED)).toBeNull();
    expect(screen.getByLabelText<HTMLInputElement>('Note or ticket (optional)').value).toBe('T-1');
  },
);

test('neither another cluster nor a health check outdates a review, but a node that stops does', async () => {
  show(<Rebuild />, { reviewOperation: reviewOf('Risk') });
  await box();
  const report = (health: string) =>
    act(() => store.set({ cluster: { clusterId: 'c1', nodes: [{ alias: 'n1', health }] } as never }));
  await change('runs', 'c2');
  await change('health');
  report('running');
  report('running');
  expect(screen.queryByText(OUTDATED)).toBeNull();
  report('stopped');
  await userEvent.click(button('Check again'));
  await expect.poll(() => screen.queryByText(OUTDATED)).toBeNull();
  await box();
  expect(screen.queryByText(OUTDATED)).toBeNull();
});

test('new input clears the ticks, also if the findings are the same', async () => {
  const { sent, router } = show(<Rebuild />, { reviewOperation: reviewOf('Risk'), startOperation: started });
  await userEvent.click(await box());
  type('Host', 'b');
  expect((await box()).checked).toBe(false);
  expect(button('Rebuild').disabled).toBe(true);
  await userEvent.click(await box());
  await userEvent.click(button('Rebuild'));
  await expect.poll(() => router.push.mock.calls).toEqual([['/runs/r1']]);
  expect(named(sent, 'startOperation')).toMatchObject([
    {
      input: { input: { host: 'b' }, basis: 'b1', consent: { accepted: [expect.stringContaining('RISK')] } },
    },
  ]);
});

test('a field error shows at its field, with no plan and no start', async () => {
  const { sent } = show(<Rebuild />, {
    reviewOperation({ input }: { input: { host: string } }) {
      if (input.host === 'a') return reviewOf('Risk');
      throw new AppError('INPUT-INVALID', { ...said('Invalid.'), fields: { host: said('No such host.') } });
    },
  });
  await userEvent.click(await box());
  type('Host', 'b');
  const { id } = await screen.findByText('No such host.');
  expect(screen.getByLabelText('Host').getAttribute('aria-describedby')).toBe(id);
  expect(screen.queryByText('Risk')).toBeNull();
  expect(button('Rebuild').disabled).toBe(true);
  await act(async () => void fireEvent.submit(button('Rebuild').form as HTMLFormElement));
  screen.getByText('No such host.');
  expect(named(sent, 'startOperation')).toEqual([]);
});

test('a refused start shows why and reviews again, and new input clears the refusal', async () => {
  const { sent, router } = show(<Rebuild />, {
    reviewOperation: reviewOf('Risk'),
    startOperation() {
      throw new AppError('CHANGE-REVIEW-OUTDATED', said('Nothing was started.'));
    },
  });
  await userEvent.click(await box());
  await userEvent.click(button('Rebuild'));
  await screen.findByText('Nothing was started.');
  await expect.poll(() => named(sent, 'reviewOperation').length).toBe(2);
  await expect.poll(async () => (await box()).checked).toBe(false);
  expect(router.push).not.toHaveBeenCalled();
  type('Host', 'b');
  expect(screen.queryByText('Nothing was started.')).toBeNull();
});

test('a resume that is held back shows its review, which can be checked again without a start', async () => {
  const held = { state: 'held', clusterId: 'c1', needsConsent: true, review: reviewOf('First risk') };
  const { sent, router } = show(<Resume />, {
    resumeFromPage: ({ ask }: { ask?: boolean }) => (ask ? held : started),
    reviewResume: reviewOf('Second risk'),
  });
  await userEvent.click(button('Resume'));
  await userEvent.click(await box());
  await change('runs', 'c2');
  expect(screen.queryByText(OUTDATED)).toBeNull();
  await change('runs');
  await userEvent.click(button('Check again'));
  await screen.findByText('Second risk');
  await userEvent.click(await box());
  await userEvent.click(button('Start now'));
  await expect.poll(() => router.push.mock.calls).toEqual([['/runs/r1']]);
  expect(sent.map(({ name }) => name)).toEqual(['resumeFromPage', 'reviewResume', 'resumeFromPage']);
  await expect.poll(() => screen.queryByRole('dialog')).toBeNull();
});

test('the title names the environment of the review’s cluster, not that of the page', async () => {
  const reviewOperation = { ...reviewOf('Risky.'), environment: 'production' };
  show(
    <MarkedDialogs mark="Test">
      <Rebuild />
    </MarkedDialogs>,
    { reviewOperation },
  );
  const title = await screen.findByRole('heading', { name: /Production/ }, slowly);
  expect(title.textContent).toBe('Rebuild the host Production');
});
