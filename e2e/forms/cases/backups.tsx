import { ScheduleForm } from '@/components/operations/metadata-backup/schedule-form';
import { FindPoints } from '@/components/table-backups/backup/find-points';
import { PointActions } from '@/components/table-backups/backup/point-actions';
import PolicyDialog from '@/components/table-backups/backup/policy-dialog';
import MoveDialog from '@/components/table-backups/move/copy-dialog';
import { TargetForm as MoveForm } from '@/components/table-backups/move/target-form';
import { FetchDialog } from '@/components/table-backups/offsite/fetch-dialog';
import { TargetForm } from '@/components/table-backups/offsite/target-form';
import DrillDialog from '@/components/table-backups/restore/drill-dialog';
import RestoreDialog from '@/components/table-backups/restore/restore-dialog';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { RestoreInput } from '@/lib/table-backups/restore/input';
import type { FormCase } from '../case';

const dialog = { clusterId: 'c1', onClose: () => {} };
const hosts = [{ id: 'h1', name: 'spare' }];
const cluster = { id: 'c1', name: 'prod', dataNodes: ['d1'], sites: [] };
const nodes = [{ alias: 'd1', address: 'spare', directory: '/backup' }];
const long = `/${'x'.repeat(1000)}`;

const answers = {
  getRestoreChoices: {
    takenAt: '2026-01-05T02:00:00Z',
    databases: [{ path: 'dfs://a', tables: ['t'] }],
    clusters: [cluster],
  },
  reviewOperation: ({ input }: { input: object }) => {
    RestoreInput.parse({ pointId: 'p1', ...input });
    return new Promise(() => {});
  },
};

const schedule = {
  file: 'operations/metadata-backup/schedule-form.tsx',
  form: <ScheduleForm clusterId="c1" value={BackupSettings.parse({})} hosts={hosts} aliases={['d1']} />,
};
const policy = {
  file: 'table-backups/backup/policy-dialog.tsx',
  form: (
    <PolicyDialog
      {...dialog}
      row={undefined}
      name="daily"
      choices={{ nodes, directory: '/backup', databases: [], offsiteTargets: [] }}
    />
  ),
};
const target = {
  file: 'table-backups/offsite/target-form.tsx',
  form: <TargetForm hosts={hosts} clusters={[cluster]} done={() => {}} />,
};
const wrong = (at: string, value: string, message: RegExp, before?: FormCase['fill']) => ({
  fill: { ...before, [at]: value },
  at,
  message,
});

export const cases: FormCase[] = [
  { ...schedule, ...wrong('Backups to keep', '', /number/) },
  { ...schedule, ...wrong('Backups to keep', '0x10', /number/) },
  { ...schedule, ...wrong('Starting at', 'noon', /time/) },
  { ...schedule, ...wrong('Directory for copies', 'copies', /absolute path/, { 'Also copy to': 'h1' }) },
  {
    ...schedule,
    open: [/Name a metadata directory/],
    ...wrong('Full path on the node’s host', '/a/..', /absolute path/),
  },
  { ...policy, ...wrong('Daily restore points to keep', '', /number/) },
  { ...policy, ...wrong('Monthly restore points to keep', '1o', /number/) },
  { ...policy, ...wrong('Backup time', '', /time/) },
  {
    ...policy,
    fill: { 'Selected databases or tables': true },
    at: 'What to back up',
    message: /at least one/,
  },
  { ...target, ...wrong('Rate limit in MB/s (optional)', '5o', /number/) },
  { ...target, at: 'Selected clusters', message: /at least one cluster/ },
  { ...target, at: 'I have stored the key outside Deck', message: /stored the key/ },
  {
    file: 'table-backups/backup/find-points.tsx',
    form: <FindPoints clusterId="c1" hosts={hosts} usual="/backup" />,
    open: ['Find on a host…'],
    ...wrong('Backup directory to search', long, /at most/),
  },
  {
    file: 'table-backups/backup/point-actions.tsx',
    form: <PointActions clusterId="c1" point={{ id: 'p1', pinned: false } as never} isAdministrator />,
    ...wrong('Reason for a pin', long, /at most 200/),
  },
  {
    file: 'table-backups/move/target-form.tsx',
    form: <MoveForm clusterId="c2" targets={[cluster]} directory="/backup" mayDeploy />,
    at: 'Target cluster',
    message: /Choose/,
  },
  {
    file: 'table-backups/move/copy-dialog.tsx',
    form: <MoveDialog {...dialog} step="restore" target={cluster} />,
    answers,
    ...wrong('Temporary directory', long, /at most 512/),
  },
  {
    file: 'table-backups/restore/drill-dialog.tsx',
    form: <DrillDialog {...dialog} pointId="p1" />,
    answers,
    ...wrong('Temporary directory', long, /at most 512/),
  },
  {
    file: 'table-backups/restore/restore-dialog.tsx',
    form: <RestoreDialog {...dialog} pointId="p1" />,
    answers,
    ...wrong('New database name (optional)', long, /at most 512/, { Database: 'dfs://a' }),
  },
  {
    file: 'table-backups/offsite/fetch-dialog.tsx',
    form: (
      <FetchDialog
        {...dialog}
        copy={{ id: 'o1', databases: [], sizeBytes: 1 } as never}
        dataNodes={['d1']}
        directory="/backup"
      />
    ),
    ...wrong('Directory on the node’s host', '', /./),
  },
];
