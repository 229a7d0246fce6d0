// @vitest-environment happy-dom
import { fireEvent, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { RequestDecision } from '@/components/change-control/request-decision';
import { RequestReview } from '@/components/change-control/request-review';
import { outdate } from '@/components/form/outdate';
import { AuditFilterForm } from '@/components/platform/audit/filter-form';
import type { StoredReview } from '@/lib/change-control/schemas';
import type { AuditFilter } from '@/lib/platform/audit/queries';
import { show } from './deck';

const field = (label: string): HTMLInputElement => screen.getByLabelText(label);

test('the audit filter follows a new address, and keeps what was typed while the address stays', async () => {
  const at = (filter: AuditFilter) => <AuditFilterForm filter={filter} housekeeping="shown" actions={[]} />;
  const { rerender, router } = show(at({ text: 'host', from: '2026-01-01' }));
  fireEvent.change(field('Search'), { target: { value: 'backup' } });
  rerender(at({ text: 'host', from: '2026-01-01' }));
  expect(screen.getByText('Export CSV').getAttribute('href')).toBe(
    '/api/exportAudit?zone=UTC&text=backup&from=2026-01-01',
  );
  await userEvent.click(screen.getByRole('button', { name: 'Filter' }));
  await waitFor(() =>
    expect(router.push).toHaveBeenCalledWith(
      '/audit?housekeeping=shown&text=backup&from=2026-01-01&zone=UTC',
    ),
  );

  rerender(at({ range: 'week' }));
  await waitFor(() => expect([field('Search').value, field('Time').value]).toEqual(['', 'week']));
  expect(screen.queryByLabelText('From')).toBeNull();
});

test('an approver’s review is read again, and keeps the comment when it no longer allows an approval', async () => {
  const which = { clusterId: 'c1', requestId: 'r1' };
  const stored = { findings: [], stages: [], diffs: [], parameters: [] } as unknown as StoredReview;
  const control = { approval: false, freezes: [], estimateMs: 0, mayOverride: false, overrideWaits: false };
  const now: Record<string, unknown> = { review: stored, changed: [] };
  const { sent } = show(
    <>
      <RequestReview which={which} stored={stored} isApprover tools={null} />
      <RequestDecision which={which} startAt={null} isApprover control={control} isSetting={false} />
    </>,
    { getRequest: () => ({ now }) },
  );
  expect(screen.getByText('Checking the cluster…')).toBeTruthy();
  await screen.findByRole('button', { name: 'Approve and start now' });
  await userEvent.type(field('Comment (optional)'), 'Seen{Enter}');
  expect(sent.map(({ name }) => name)).toEqual(['getRequest']);

  now.obstacle = { code: 'SSH-UNREACHABLE', text: { en: 'The host is down.', zh: '主机已停机。' } };
  outdate([{ subject: 'approvals', ageMs: 0, readers: ['getRequest'] }]);
  await screen.findByText('The host is down.');
  expect(screen.queryByRole('button', { name: 'Approve and start now' })).toBeNull();
  expect(field('Comment (optional)').value).toBe('Seen');
});
