// @vitest-environment happy-dom
import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { ChangeBar } from '@/components/operations/configure/change-bar';
import { ConfigProvider } from '@/components/operations/configure/config-provider';
import { ReviewDialog } from '@/components/operations/configure/review-dialog';
import AddNodesDialog from '@/components/operations/scaling/add-nodes-dialog';
import ChangeDialog from '@/components/operations/scaling/change-dialog';
import SitesDialog from '@/components/operations/scaling/sites-dialog';
import { setTabValue } from '@/lib/core/browser/tab-storage';
import type { ConfigChange } from '@/lib/core/config/document';
import { emptySession } from '@/lib/core/config/edit-session';
import { AppError } from '@/lib/core/errors/errors';
import { show } from './deck';
import { nodeDialog, reviewShowing } from './scaling';

const slow = { timeout: 20_000 };
const administrator = 'administrator';
const isBefore = (a: Node, b: Node): boolean =>
  Boolean(a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING);
const warning = {
  rule: 'HOST-FILES',
  severity: 'warning',
  message: { en: 'Few open files', zh: '文件数过少' },
};

async function press(name: string): Promise<void> {
  const button = () => screen.getByRole<HTMLButtonElement>('button', { name });
  await waitFor(() => expect(button().disabled).toBe(false), slow);
  await userEvent.click(button());
}

async function retype(label: string, text: string): Promise<void> {
  await userEvent.clear(screen.getByLabelText(label));
  await userEvent.type(screen.getByLabelText(label), text);
}

test('a typed port and address become the pending change', async () => {
  const onChange = vi.fn();
  show(<SitesDialog {...nodeDialog} selected={[]} onChange={onChange} />);
  await retype('Port of datanode1', '８８１２');
  await retype('Address for nodes', '10.1.0.80 ');
  await press('Add to pending changes');
  await waitFor(() => expect(onChange).toHaveBeenCalled(), slow);
  const { add, addresses } = onChange.mock.lastCall?.[0] ?? {};
  expect(add).toContainEqual({ alias: 'datanode1', role: 'datanode', host: '10.1.0.80', port: 8812 });
  expect(addresses).toEqual([{ host: '10.0.0.80', address: '10.1.0.80' }]);
});

test('the rows of new nodes follow their number, and keep what is typed in them', async () => {
  const onChange = vi.fn();
  show(<AddNodesDialog {...nodeDialog} onChange={onChange} />);
  await retype('Nodes per host', '3');
  await retype('Nodes per host', '2');
  await retype('Port of node 2', '8900');
  await retype('Memory of node 2, in GB', '2.5');
  await press('Add to pending changes');
  await waitFor(() => expect(onChange).toHaveBeenCalled(), slow);
  const { add, settings } = onChange.mock.lastCall?.[0] ?? {};
  expect(add).toMatchObject([{ role: 'datanode' }, { port: 8900 }]);
  expect(settings).toContainEqual({ qualifier: add[1].alias, name: 'maxMemSize', value: '2.5' });
});

test('the choice to restart the controllers stands before the findings', async () => {
  const reviewOperation = { ...reviewShowing({ restart: ['controller1'] }), findings: [warning] };
  const { sent } = show(<ChangeDialog {...nodeDialog} role={administrator} />, { reviewOperation });
  const box = await screen.findByLabelText(/^Restart the controllers now/, {}, slow);
  expect(isBefore(box, screen.getByText('Few open files'))).toBe(true);
  await userEvent.click(box);
  await waitFor(() => expect(sent.at(-1)?.input).toMatchObject({ input: { restart: 'rolling' } }), slow);
  expect(box.isConnected).toBe(true);
});

test('the refusal of a conflicting edit goes once the edit is merged', async () => {
  const key = 'cluster.cfg';
  const base = 'a=1\n';
  const mine = 'a=1\nb=2\n';
  const conflict = { key, base, mine, theirs: 'a=3\n', theirsHash: 'new', entries: [], merged: 'a=3\nb=2\n' };
  const text = { en: 'It was changed by someone else.', zh: '已被他人修改。' };
  const restart = [{ alias: 'datanode1', names: ['b'] }];
  let isChanged = false;
  setTabValue(
    'deck-config:u1:c1',
    { ...emptySession, drafts: { [key]: { base, baseHash: 'old', text: mine } } },
    emptySession,
  );
  show(
    <ConfigProvider clusterId="c1" userId="u1" mayEdit>
      <ChangeBar />
      <ReviewDialog />
    </ConfigProvider>,
    {
      reviewOperation({ input }: { input: ConfigChange }) {
        const conflicts = isChanged && input.documents[0]?.baseHash === 'old' ? [conflict] : [];
        const findings = conflicts.map(() => ({ rule: 'CONFIG-CONFLICT', severity: 'error', message: text }));
        return {
          ...reviewShowing({ findings: [], online: [], conflicts, restart }),
          findings: [warning, ...findings],
        };
      },
      startOperation() {
        isChanged = true;
        throw new AppError('CONFIG-CONFLICT', text);
      },
    },
  );
  await press('Review');
  const later = await screen.findByLabelText('Restart later', {}, slow);
  expect(isBefore(later, screen.getByText('Few open files'))).toBe(true);
  await press('Apply');
  await press('Use the merged version');
  await waitFor(
    () => expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Apply' }).disabled).toBe(false),
    slow,
  );
  expect(document.body.textContent).not.toMatch(/CONFIG-CONFLICT|someone else/);
});
