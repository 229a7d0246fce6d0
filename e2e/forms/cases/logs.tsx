import { readQuery } from '@/components/monitoring/logs/log-query';
import { LogToolbar } from '@/components/monitoring/logs/log-toolbar';
import type { FormCase } from '../case';

const query = readQuery(new URLSearchParams(), []);
const nothing = (): void => {};

export const cases: FormCase[] = [
  {
    file: 'monitoring/logs/log-toolbar.tsx',
    form: (
      <LogToolbar
        clusterId="c1"
        userRole="viewer"
        nodes={[]}
        query={query}
        busy={false}
        onChange={nothing}
        onRefresh={nothing}
      />
    ),
    fill: { 'Time on the node’s clock': 'noon' },
    at: 'Time on the node’s clock',
    message: /Enter a date/,
  },
];
