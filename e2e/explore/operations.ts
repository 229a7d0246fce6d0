// The operations that a walk draws. Deck's review decides whether one can run now.
import type { Pick } from '../hand-built/random.ts';
import type { Node } from './deck.ts';
import { VERSIONS } from './layouts.ts';
import { TABLES } from './writer.ts';

export interface Choices {
  pick: Pick;
  nodes: Node[];
  /** A data node, or the standalone server. */
  data: Node;
  /** Differs for each step. */
  serial: number;
}

type Input = Record<string, unknown>;

interface OperationDraw {
  /** The default is 1. */
  weight?: number;
  /** It is drawn only once a run of this kind has succeeded. */
  after?: string;
  /** Not for a standalone server. */
  needsCluster?: true;
  /** The hazards that are the point of it. Any other one makes the walk decline the run. */
  asks?: RegExp;
  /** `inputs.ts` resolves the values that start with `$` when the step is played. */
  input?(choices: Choices): Input;
}

const someNodes = ({ pick, nodes, data }: Choices): Input =>
  pick([{}, { aliases: [data.alias] }, { aliases: [data.alias] }, { aliases: [pick(nodes).alias] }]);
const point = (): Input => ({ pointId: '$point' });
const history = { database: 'dfs://history' };

/** Addresses change in `renumber.ts`. */
function changeOfPorts({ pick, nodes, data, serial }: Choices): Input {
  const node = pick([data, pick(nodes)]);
  const other = pick(nodes.filter(({ host }) => host === node.host));
  const add =
    other === node || pick([true, false])
      ? [{ ...node, port: 9500 + serial }]
      : [
          { ...node, port: other.port },
          { ...other, port: node.port },
        ];
  return { add, remove: add.map(({ alias }) => alias) };
}

function changeOfNodes(choices: Choices): Input {
  const { pick, nodes, data, serial } = choices;
  if (nodes.length === 1 || pick([true, false, false])) return changeOfPorts(choices);
  const { host } = pick(nodes.filter(({ role }) => role === 'agent'));
  const port = 9000 + serial;
  const added = (role: string): Input => ({ add: [{ alias: `${role}${port}`, role, host, port }] });
  const changes = [added('datanode'), added('computenode'), { remove: [data.alias] }];
  if (host !== data.host) changes.push({ remove: [data.alias], add: [{ ...data, host, port }] });
  if (nodes.filter(({ role }) => role === 'controller').length === 1)
    changes.push({ ha: true }, { ha: true, rehearse: true });
  return pick(changes);
}

export const OPERATIONS: Record<string, OperationDraw> = {
  start: { input: someNodes },
  stop: { weight: 3, input: someNodes },
  restart: { weight: 4, input: someNodes },
  'rolling-restart': { weight: 3, needsCluster: true },
  'maintenance-enter': { weight: 2, input: ({ data }) => ({ host: data.host }) },
  'maintenance-leave': { after: 'maintenance-enter', input: () => ({ host: '$maintained' }) },
  configure: {
    weight: 3,
    input: ({ pick, serial }) => ({
      documents: `$set maxConnections=${600 + serial}`,
      restart: pick(['later', 'rolling', 'rolling']),
    }),
  },
  'set-online': { input: ({ data }) => ({ aliases: [data.alias], name: 'maxConnections', value: '900' }) },
  setup: { weight: 5, input: changeOfNodes },
  'move-finalize': { after: 'setup', asks: /^MOVE-FINALIZE$/ },
  'restore-replicas': { needsCluster: true },
  rebalance: { needsCluster: true },
  'add-volume': { input: ({ data, serial }) => ({ alias: data.alias, path: `/media/disk/added${serial}` }) },
  'balance-volumes': {
    after: 'add-volume',
    asks: /^DISK-BALANCE$/,
    input: ({ data }) => ({ alias: data.alias, olderThanDays: 0 }),
  },
  'move-directory': {
    weight: 2,
    input: ({ pick, data, serial }) => ({
      alias: data.alias,
      parameter: pick(['volumes', 'volumes', 'chunkMetaDir', 'TSDBRedoLogDir']),
      to: `/media/disk/moved${serial}`,
    }),
  },
  'move-directory-finalize': { after: 'move-directory', asks: /^DISK-DELETE$/ },
  licence: {
    asks: /^LICENCE-(RESTART|ROLLING)$/,
    input: ({ pick }) => ({
      licenceId: `$licence ${pick(['expiring-soon', 'enterprise'])}`,
      restart: pick(['rolling', 'full']),
    }),
  },
  backup: { weight: 2, input: ({ pick }) => ({ mode: pick(['running', 'stop']) }) },
  'verify-backup': {
    after: 'backup',
    input: ({ pick }) => ({ id: '$backup', how: pick(['hashes', 'proof']) }),
  },
  'delete-backup': { after: 'backup', input: () => ({ id: '$backup' }) },
  restore: {
    after: 'backup',
    asks: /^RESTORE-(LOSES|MOMENTS)$/,
    input: ({ pick }) => ({ id: '$backup', what: [pick(['metadata', 'configuration'])] }),
  },
  'table-backup': { weight: 5, input: () => ({ policyId: 'all' }) },
  'table-restore': {
    weight: 3,
    after: 'table-backup',
    asks: /^RESTORE-REPLACE/,
    input: ({ pick, serial }) => ({
      ...point(),
      database: `dfs://${pick(TABLES)}`,
      ...pick([{}, {}, { newDatabase: `dfs://copy${serial}` }]),
    }),
  },
  'restore-drill': { after: 'table-backup', input: point },
  'verify-restore-point': { after: 'table-backup', input: point },
  'delete-restore-point': { after: 'table-backup', asks: /^RESTORE-POINT-LAST$/, input: point },
  'drop-kept-table': {
    after: 'table-restore',
    asks: /^KEPT-TABLE-/,
    input: () => ({ database: '$kept database', table: '$kept name' }),
  },
  'drop-partitions': {
    weight: 2,
    asks: /^(DROP-PARTITIONS|LOSS-NOT-BACKED-UP)$/,
    input: ({ pick }) => ({ ...history, before: `2024-01-0${pick([2, 3, 4])}` }),
  },
  // So long that no row expires.
  'set-retention': { asks: /^RETENTION-/, input: () => ({ ...history, days: 20_000 }) },
  'extend-partitions': { input: () => ({ ...history, until: '$next month' }) },
  rehearse: {},
  'test-readers': {},
  'services-install': {},
  'services-enable': {},
  'services-disable': {},
  'services-remove': {},
  destroy: { asks: /^DESTROY-CONFIRM$/ },
  'destroy-revert': { weight: 0 },
  rescan: {},
  'install-plugin': { input: () => ({ fileId: '$script' }) },
  'revert-plugin': { after: 'install-plugin', input: () => ({ installRunId: '$run install-plugin' }) },
  upgrade: {
    weight: 4,
    input: ({ pick }) =>
      pick([
        { packageId: `$package ${VERSIONS.patch}`, method: 'rolling' },
        { packageId: `$package ${VERSIONS.next}`, method: 'own' },
      ]),
  },
  'upgrade-rollback': { weight: 2, after: 'upgrade' },
  'upgrade-finalize': { weight: 2, after: 'upgrade' },
};

const ADVISED = 'It runs only if Deck advises it.';
const LOSS = 'No fault destroys a host or a replica.';
const SECOND = 'It needs a second cluster.';
const OFFSITE = 'It needs an off-site target.';

export const NEVER_DRAWN: Record<string, string> = {
  deploy: 'Every walk begins with it.',
  'continue-upgrade': ADVISED,
  'upgrade-end': LOSS,
  'rebuild-host': LOSS,
  'repair-replicas': LOSS,
  'declare-lost': LOSS,
  'recover-controller': LOSS,
  'offsite-copy': OFFSITE,
  'offsite-fetch': OFFSITE,
  'server-move-backup': SECOND,
  'server-move-restore': SECOND,
  'destroy-finalize': 'It would leave nothing to judge.',
  'launch-commands': 'It is for clusters that were set up without Deck.',
  'container-repair': 'No layout has containers.',
};
