// @vitest-environment happy-dom
import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { PathnameContext } from 'next/dist/shared/lib/hooks-client-context.shared-runtime';
import type { ReactNode } from 'react';
import { expect, test } from 'vitest';
import { ChangeBar } from '@/components/operations/configure/change-bar';
import { CompareClusters } from '@/components/operations/configure/compare-clusters';
import { ConfigProvider, useConfig } from '@/components/operations/configure/config-provider';
import { ConflictPanel } from '@/components/operations/configure/conflict-panel';
import { ReviewDialog } from '@/components/operations/configure/review-dialog';
import { show } from './deck';

const slow = { timeout: 20_000 };
const held = { source: [{ value: '1', nodes: ['a'] }], target: [{ nodes: ['b'] }] };
const row = { kind: 'parameter', role: 'datanode', ...held };
const documents = [{ key: 'cluster.cfg', text: 'a=1\ndataSync=1\n', baseHash: '0'.repeat(64) }];
const answers = {
  getConfig: { documents: [{ key: 'cluster.cfg', kind: 'cluster.cfg', text: 'a=1\n', source: 'file' }] },
  compareConfig: {
    differences: [
      { ...row, name: 'dataSync', default: '0' },
      { ...row, name: 'volumes', locked: 'path' },
    ],
    problems: [],
    notes: [],
  },
  reviewPromotion: { clusterId: 'prod', documents, note: '', restart: 'later' },
};

function OwnEdit() {
  const { edit, text } = useConfig();
  return (
    <button type="button" data-testid="own" onClick={() => edit('cluster.cfg', 'a=2')}>
      {text('cluster.cfg')}
    </button>
  );
}

function open(own: string, other: string, brought: string[] = []): ReturnType<typeof show> {
  const clusters = ['test', 'prod'].map((id) => ({ id, name: id, mayEdit: true }));
  return show(
    <ConfigProvider clusterId={own} userId="u1" mayEdit>
      <CompareClusters clusters={clusters} otherId={other} isTarget={own === 'prod'} brought={brought} />
      <ReviewDialog />
      <OwnEdit />
    </ConfigProvider>,
    answers,
  );
}

test('ticked parameters lead to the target’s page, and the direction can be swapped', async () => {
  const { router } = open('test', 'prod');
  await userEvent.click(await screen.findByLabelText(/dataSync/, {}, slow));
  expect(screen.getByLabelText<HTMLInputElement>(/volumes/).disabled).toBe(true);
  expect(document.body.textContent).toContain('not set (default 0)');
  await userEvent.click(screen.getByRole('button', { name: 'Review on prod' }));
  expect(router.push).toHaveBeenCalledWith('/clusters/prod/config/compare?from=test&take=datanode.dataSync');
  await userEvent.click(screen.getByRole('button', { name: 'Swap direction' }));
  expect(router.replace).toHaveBeenCalledWith('/clusters/test/config/compare?from=prod');
});

test('the target’s page opens its usual review once', async () => {
  const { sent, router } = open('prod', 'test', ['datanode.dataSync', 'datanode.volumes']);
  const inputs = (name: string): unknown[] => sent.flatMap((each) => (each.name === name ? each.input : []));
  await waitFor(() => expect(inputs('reviewOperation')).toHaveLength(1), slow);
  expect(inputs('reviewOperation')).toMatchObject([
    { kind: 'configure', input: { clusterId: 'prod', documents } },
  ]);
  expect(document.body.textContent).toContain('Review the change to prod');
  expect(inputs('reviewPromotion')).toEqual([
    { clusterId: 'prod', sourceClusterId: 'test', parameters: [{ role: 'datanode', name: 'dataSync' }] },
  ]);
  expect(router.replace).toHaveBeenCalledWith('/clusters/prod/config/compare?from=test');
});

test('a cancelled promotion leaves no draft, and keeps the user’s own', async () => {
  open('prod', 'test');
  await userEvent.click(await screen.findByLabelText(/dataSync/, {}, slow));
  const own = screen.getByTestId('own');
  for (const text of ['a=1\n', 'a=2']) {
    await userEvent.click(screen.getByRole('button', { name: 'Review on prod' }));
    await screen.findByText('Review the change to prod', {}, slow);
    await userEvent.click(await screen.findByRole('button', { name: 'Cancel' }, slow));
    await waitFor(() => expect(own.textContent).toBe(text), slow);
    await userEvent.click(own);
  }
});

test('Compare has no way to review the user’s own draft, which the other tabs still offer', async () => {
  const at = (page: string): ReactNode => (
    <PathnameContext value={`/clusters/prod/config/${page}`}>
      <ConfigProvider clusterId="prod" userId="u2" mayEdit>
        <ChangeBar />
        <ReviewDialog />
        <OwnEdit />
      </ConfigProvider>
    </PathnameContext>
  );
  const { rerender } = show(at('nodes'), answers);
  await userEvent.click(await screen.findByText('a=1', {}, slow));
  await screen.findByRole('button', { name: 'Review' }, slow);
  rerender(at('compare'));
  expect(screen.queryByRole('button', { name: 'Review' })).toBeNull();
  await userEvent.keyboard('{Control>}s{/Control}');
  expect(screen.queryByText('Review the change')).toBeNull();
  expect(window.dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false);
  rerender(at('revisions/compare'));
  await userEvent.keyboard('{Control>}s{/Control}');
  await screen.findByText('Review the change', {}, slow);
});

test('a conflict shows no secret', () => {
  const file = (token: string): string => `oauthClientSecret=Hush-0\nmetricsToken=${token}\n`;
  const entry = { name: 'metricsToken', base: 'Hush-1', mine: 'Hush-2', theirs: 'Hush-3' };
  const texts = { base: file(entry.base), mine: file(entry.mine), theirs: file(entry.theirs) };
  show(
    <ConfigProvider clusterId="prod" userId="u1" mayEdit>
      <ConflictPanel
        conflict={{ key: 'cluster.cfg', theirsHash: '', ...texts, merged: texts.mine, entries: [entry] }}
      />
    </ConfigProvider>,
    answers,
  );
  expect(document.body.textContent).toContain('+ metricsToken=***');
  expect(document.body.innerHTML).not.toContain('Hush');
});
