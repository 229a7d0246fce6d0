import { type ComponentProps, createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import { LiveProvider, useLiveStore } from '@/components/monitoring/status/live-provider';
import { useAlertCounts } from '@/components/monitoring/status/use-live';

vi.mock('next/navigation', () => ({ usePathname: () => '/clusters', useRouter: () => ({}) }));

/** Rendered after the stream has delivered an update. */
function Late() {
  useLiveStore().set({ alerts: { open: 5, byCluster: {} } });
  return `${useAlertCounts().open} alerts`;
}

test('a component that hydrates late starts from the server-rendered state, even after a stream update', () => {
  const first = { summaries: [], alerts: { open: 2, byCluster: {} } };
  const props = { first } as unknown as ComponentProps<typeof LiveProvider>;
  expect(renderToString(createElement(LiveProvider, props, createElement(Late)))).toBe('2 alerts');
});
