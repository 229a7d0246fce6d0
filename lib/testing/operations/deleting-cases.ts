// For every operation that deletes or replaces data, a review before and after its facts change.
import type { Finding } from '@/lib/core/findings/finding';
import { select } from '@/lib/partitions/drop/selection';
import { amountOf, tableLosses } from '@/lib/partitions/loss/amounts';
import { changeOf } from '@/lib/partitions/retention/change';
import { type Kind, operations } from '@/lib/registry/kinds';
import { dataChanges } from '@/lib/safety/rewind/compare';
import { dataWritten } from '@/lib/safety/rewind/findings';
import { lossFindings as recoveryLosses } from '@/lib/table-backups/controller-recovery/losses';
import { caseOf } from '@/lib/testing/case';
import { knownCluster, nodeOf } from './known';

/** Returns the findings while `amount` rows, paths or chunks are at stake. `isHeld`: a verified restore point holds them. */
type Reviewed = (amount: number, isHeld?: boolean) => Finding[];

const known = knownCluster();
const node = nodeOf('datanode1', 'datanode');
const DB = 'dfs://market';
const DAY = 86_400_000;
const unseen = { unknown: [], silent: [] };
const some = (amount: number): string[] => Array.from({ length: amount }, (_, at) => `/data/${at}`);

const review = (kind: Kind, input: object, facts: object): Finding[] =>
  operations[kind].validate(caseOf(known, input, facts) as never);

function oldData(rows: number, isHeld?: boolean): { db: never; loss: object } {
  const span = { start: 0, end: DAY };
  const tables = [{ name: 't', rows }];
  const chunk = { id: 'c', tables, partition: '/19700101', index: 'a', span, version: rows, replicas: [] };
  const chunks = [{ ...chunk, state: 'COMPLETE', isReadOnly: false }];
  const dates = { level: 0, kind: 'VALUE', type: 'DATE' };
  const db = { database: DB, now: 35 * DAY, scheme: [{}], tables: ['t'], dimensionTables: [], missed: [] };
  const notHeld = isHeld ? [] : [{ table: 't', partitions: 1, months: ['1970-01'] }];
  const backups = { restorePoints: [], notHeld, unreadPoints: [] };
  const loss = { database: DB, ...amountOf(chunks), tables: tableLosses(chunks), ...backups };
  return { db: { ...db, dates, chunks } as never, loss: { ...loss, replication: { role: 'none' } } };
}

function restoreFacts(rows: number, more: object = {}): object {
  const table = { name: 't', partitionedBy: [], partitions: [{ path: '/1', rows: 1, bytes: 1 }] };
  const databases = [{ path: DB, tables: [table] }];
  const to = { database: DB, name: 't' };
  return {
    node,
    unseen,
    serverVersion: '3.00.2',
    point: { id: 'p1', path: '/backups/points/p1', status: 'verified' },
    manifest: { serverVersion: '3.00.2', databases, cluster: { id: 'c1' } },
    directories: [{ path: '/backups/work', disk: { freeBytes: 1e12, reserveBytes: 0 } }],
    targets: [{ from: DB, table, to, exists: true, liveRows: rows, ...more }],
    disks: [],
    account: { name: 'admin' },
    part: {},
    databases: {},
    leftovers: [],
    rights: [],
    leftOut: [],
    writtenOnTarget: [],
    live: { written: [], users: [], groups: [] },
  };
}

/** The safety rule that reviews every plan which puts older metadata back. */
const rewinding =
  (kind: Kind, isWriter = false): Reviewed =>
  (amount) => {
    const written = isWriter ? [DB] : some(amount);
    const databases = written.map((database) => ({ database, chunks: 1, versions: isWriter ? amount : 1 }));
    const changes = dataChanges({ databases: [] }, { databases }, []);
    return [dataWritten({ plan: { kind }, restores: true } as never, changes.written)];
  };

export const deletingCases: Partial<Record<Kind, Reviewed>> = {
  'drop-partitions'(rows, isHeld) {
    const { db, loss } = oldData(rows, isHeld);
    const before = '1970-01-05';
    const selection = select(db, new Map([['a', 't']]), before);
    return review('drop-partitions', { before }, { obstacles: [], found: { db, selection, loss } });
  },
  'set-retention'(rows, isHeld) {
    const { db, loss } = oldData(rows, isHeld);
    return review('set-retention', {}, { blockers: [], found: { db, loss, change: changeOf(db, 30 * 24) } });
  },
  'table-restore': (rows) =>
    review('table-restore', { discardReplaced: true }, restoreFacts(rows, { versions: { '': `v${rows}` } })),
  'server-move-restore': (amount) =>
    review('server-move-restore', {}, { ...restoreFacts(1), writtenOnTarget: some(amount) }),
  'drop-kept-table'(rows) {
    const found = { state: { rows, version: `v${rows}` }, serverVersion: '3.00.2', hasOriginal: true };
    return review('drop-kept-table', { database: DB, table: 't_before_20260101_000000' }, { unseen, found });
  },
  'delete-restore-point': (amount) =>
    review('delete-restore-point', {}, { point: { id: 'p1' }, hostKnown: true, isOnlyOne: amount > 1 }),
  'delete-backup': (amount) =>
    review('delete-backup', {}, { needed: [], backup: { places: some(amount).map((path) => ({ path })) } }),
  'destroy-finalize'(amount) {
    const paths = some(amount).map((path) => ({ host: 'h', path, bytes: 1 }));
    return review('destroy-finalize', {}, { findings: [], paths });
  },
  'move-finalize'(amount) {
    const move = { alias: node.alias, from: node, reached: true, proven: true };
    const moves = some(amount).map((path) => ({ ...move, paths: [path] }));
    return review('move-finalize', {}, { moves, health: [] });
  },
  'move-directory-finalize'(amount) {
    const open = some(amount).map((from) => ({
      mayHaveSwitched: true,
      move: { id: 'm', node, pieces: [{ from, to: '/new' }] },
    }));
    return review('move-directory-finalize', {}, open);
  },
  'repair-replicas'(amount) {
    const chunkIds = some(amount);
    const problems = chunkIds.map((id) => ({ id, path: `/market${id}`, kind: 'lost', replicas: [] }));
    const facts = { blockers: [], problems, files: [], full: [] };
    return review('repair-replicas', { repair: 'forget', chunkIds }, facts);
  },
  'rebuild-host'(count) {
    const directories = [{ parameter: 'volumes', path: '/data', essential: true }];
    const fates = [{ node: { ...node, directories, filled: [] }, starts: 'empty' }];
    const host = { address: 'h', nodes: [], findings: [], idleDisks: [], launchers: [], installations: [] };
    const online = known.cluster.spec.nodes.map(({ alias }) => alias);
    return review('rebuild-host', {}, { ...host, fates, online, lone: { count, examples: [] } });
  },
  'recover-controller'(amount) {
    const lost = { known: { tables: some(amount), jobs: [] }, saved: { accounts: [], jobs: [] } };
    const recovery = { ...lost, sources: [], survivors: [], unusable: [], hasKeys: false };
    return recoveryLosses({ from: 'tables' } as never, recovery as never);
  },
  'revert-plugin'(amount) {
    const kept = some(amount).map((path) => ({ address: 'h', target: { path }, holds: 'other' }));
    return review('revert-plugin', {}, { kept, nodes: [] });
  },
  restore: rewinding('restore'),
  'upgrade-rollback': rewinding('upgrade-rollback'),
  setup: rewinding('setup'),
};

/** Those of these cases that lose no rows. */
export const deletingCopies: Kind[] = [
  'server-move-restore',
  'delete-restore-point',
  'delete-backup',
  'move-finalize',
  'move-directory-finalize',
  'revert-plugin',
];

/** A writer adds rows to data that is at stake already, and that is kept or has been given up as a whole. */
export const writerCases: Partial<Record<Kind, Reviewed>> = {
  restore: rewinding('restore', true),
  'upgrade-rollback': rewinding('upgrade-rollback', true),
  'table-restore': (rows) => review('table-restore', {}, restoreFacts(rows)),
};

/** The other operations, by the reason why their confirmation depends on no data. */
export const keepingData: Record<string, Kind[]> = {
  'it touches no stored data': [
    'deploy',
    'start',
    'stop',
    'restart',
    'rolling-restart',
    'maintenance-enter',
    'maintenance-leave',
    'set-online',
    'add-volume',
    'extend-partitions',
    'services-install',
    'services-enable',
    'services-disable',
    'services-remove',
    'rescan',
    'launch-commands',
    'declare-lost',
    'upgrade-finalize',
    'upgrade-end',
  ],
  'it copies or moves data': [
    'restore-replicas',
    'rebalance',
    'balance-volumes',
    'move-directory',
    'container-repair',
    'destroy-revert',
    'offsite-fetch',
    'server-move-backup',
  ],
  'it keeps what it replaces or sets aside': [
    'configure',
    'licence',
    'install-plugin',
    'upgrade',
    'continue-upgrade',
    'destroy',
  ],
  'it deletes only its own scratch data': [
    'verify-backup',
    'verify-restore-point',
    'restore-drill',
    'rehearse',
    'test-readers',
  ],
  'it deletes only the backups that a saved policy lets expire': ['backup', 'table-backup', 'offsite-copy'],
};
