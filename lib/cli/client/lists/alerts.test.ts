import { expect, test, vi } from 'vitest';
import { fixedClient } from '@/lib/testing/fixed-client';
import { alerts } from './alerts';

const contextWith = await fixedClient();

const alertOf = (incidentId: string): object => ({
  id: `of-${incidentId}`,
  incidentId,
  severity: 'warning',
  raisedAt: '2026-01-01T00:00:00Z',
  message: { en: 'a has restarted.', zh: '' },
  seen: '',
});

test('an alert that outlasts its incident is not called open', async () => {
  const context = contextWith({
    '/alerts.*': { items: [alertOf('ended'), alertOf('lasting')], next: null },
    '/incidents.*': { items: [{ id: 'lasting' }], next: null },
    '/clusters.*': { items: [], next: null },
  });
  const table = vi.spyOn(context.out, 'table');
  await alerts('', context);
  const rows = table.mock.calls[0][0].map((row) => row.map((cell) => context.out.t(cell)).join(' '));
  expect(rows.slice(1)).toEqual([
    expect.stringMatching(/^of-ended .* incident ended /),
    expect.stringMatching(/^of-lasting .* open /),
  ]);
});
