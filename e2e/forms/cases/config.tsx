import { AdoptDialog } from '@/components/operations/configure/adopt-dialog';
import { ConfigProvider } from '@/components/operations/configure/config-provider';
import { AddVolumeDialog, MoveDirectoryDialog } from '@/components/operations/configure/disk-forms';
import { OnlineButton } from '@/components/operations/configure/online-dialog';
import AddHostDialog from '@/components/operations/scaling/add-host-dialog';
import AddNodesDialog from '@/components/operations/scaling/add-nodes-dialog';
import ChangeDialog from '@/components/operations/scaling/change-dialog';
import SitesDialog from '@/components/operations/scaling/sites-dialog';
import { type Parameter, parameter } from '@/lib/core/config/catalogue';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { FormCase } from '../case';
import { nodeDialog, reviewShowing } from '../scaling';

const onClose = (): void => {};
const operator = 'operator';
const checkedInput = ({ kind, input }: { kind: Kind; input: object }) => operations[kind].input.parse(input);
const onNode = { clusterId: 'c1', alias: 'datanode1', onClose };
const longPath = {
  fill: { 'New directory': `/${'x'.repeat(1000)}` },
  at: 'New directory',
  message: /at most/,
};

const wrong = (file: string, form: FormCase['form'], rows: [string, string, RegExp][]): FormCase[] =>
  rows.map(([at, value, message]) => ({
    file: `operations/${file}`,
    form,
    fill: { [at]: value },
    at,
    message,
  }));

export const cases: FormCase[] = [
  ...wrong('scaling/sites-dialog.tsx', <SitesDialog {...nodeDialog} selected={[]} />, [
    ['Port of datanode1', 'abc', /whole number from 1 to 65535/],
    ['Port of datanode1', '0x2300', /whole number from 1 to 65535/],
    ['Port of datanode1', '', /whole number from 1 to 65535/],
    ['Port of datanode1', '8801', /is used by agent1/],
    ['Address for nodes', '10.0.0.999', /greater than 255/],
  ]),
  ...wrong('scaling/add-nodes-dialog.tsx', <AddNodesDialog {...nodeDialog} />, [
    ['Nodes per host', '21', /from 1 to 20/],
    ['Alias of node 1', 'datanode1', /already used/],
    ['Port of node 1', '8812.5', /whole number/],
    ['Memory of node 1, in GB', '0x10', /as a number/],
  ]),
  ...wrong('scaling/add-host-dialog.tsx', <AddHostDialog {...nodeDialog} />, [
    ['Data nodes', '', /from 0 to 20/],
  ]),
  ...wrong(
    'configure/adopt-dialog.tsx',
    <AdoptDialog
      clusterId="c1"
      documentKey="cluster.cfg"
      review={{ diffs: [], findings: [], restart: [], shown: [] }}
      onClose={onClose}
    />,
    [['Note', 'x'.repeat(2001), /at most 2,?000/]],
  ),
  {
    file: 'operations/scaling/change-dialog.tsx',
    form: <ChangeDialog {...nodeDialog} role={operator} />,
    answers: { reviewOperation: reviewShowing({ account: 'admin' }) },
    at: 'Password of admin on the cluster',
    message: 'Enter a value.',
  },
  {
    file: 'operations/configure/online-dialog.tsx',
    form: (
      <ConfigProvider clusterId="c1" userId="u1" mayEdit>
        <OnlineButton
          of="maxConnections"
          parameter={parameter('maxConnections') as Parameter}
          value="512"
          edited={false}
          aliases={['datanode1']}
          onKeep={onClose}
        />
      </ConfigProvider>
    ),
    open: [/^Set maxConnections now/],
    fill: { datanode1: false },
    at: 'Nodes',
    message: /at least one node/,
  },
  {
    file: 'operations/configure/disk-forms.tsx',
    form: <AddVolumeDialog {...onNode} />,
    answers: { reviewOperation: checkedInput },
    ...longPath,
  },
  {
    file: 'operations/configure/disk-forms.tsx',
    form: <MoveDirectoryDialog {...onNode} parameter="volumes" from="/data" />,
    answers: { reviewOperation: checkedInput },
    ...longPath,
  },
];
