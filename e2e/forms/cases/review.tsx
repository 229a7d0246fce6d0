import { CommandsDialog } from '@/components/operations/cluster-actions/commands-dialog';
import { RecoverDialog } from '@/components/operations/cluster-actions/recover-dialog';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { operations } from '@/lib/registry/kinds';
import type { FormCase } from '../case';

const onClose = (): void => {};
const title = { en: 'Start', zh: '启动' };
const control = { approval: false, freezes: [], estimateMs: 0, mayOverride: false };
const reviewOperation = { title, control, findings: [], stages: [] };
const node = { alias: 'agent1', hostId: 'h1', address: '10.0.0.1', questions: [], accepted: [] };

export const cases: FormCase[] = [
  {
    file: 'operations/review/use-review.ts',
    form: (
      <OperationDialog
        kind="start"
        input={{ clusterId: 'c1' }}
        title="Start"
        verb={title}
        onClose={onClose}
      />
    ),
    answers: { reviewOperation },
    fill: { 'Note or ticket (optional)': 'x'.repeat(1001) },
    at: 'Note or ticket (optional)',
    message: /at most 1,?000/,
  },
  {
    file: 'operations/review/use-review.ts',
    form: (
      <OperationDialog
        kind="start"
        input={{ clusterId: 'c1' }}
        title="Start"
        verb={title}
        onClose={onClose}
      />
    ),
    answers: { reviewOperation },
    open: ['Choose a time…'],
    fill: { 'Start time (UTC)': '2020.01.31 09:30' },
    at: 'Start time (UTC)',
    message: /in the future/,
  },
  {
    file: 'operations/cluster-actions/commands-dialog.tsx',
    form: <CommandsDialog clusterId="c1" node={node} onClose={onClose} />,
    fill: { 'Stop command': 'ctl stop' },
    at: 'Start command',
    message: /both commands/,
  },
  {
    file: 'operations/cluster-actions/recover-dialog.tsx',
    form: <RecoverDialog clusterId="c1" onClose={onClose} />,
    answers: {
      reviewOperation: ({ input }: { input: object }) => {
        operations['recover-controller'].input.parse(input);
        return reviewOperation;
      },
    },
    fill: { 'Spare host': 'x'.repeat(300) },
    at: 'Spare host',
    message: /at most/,
  },
];
