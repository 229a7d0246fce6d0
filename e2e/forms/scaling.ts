// What the tests of the Scaling dialogs share.
import type { NodeChangeProps } from '@/components/operations/scaling/node-change-dialog';
import type { ControlledReview } from '@/lib/change-control/start';
import { noClaims } from '@/lib/core/topology/claims';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { hosts } from '@/lib/testing/hosts';

export const nodeDialog: NodeChangeProps = {
  view: {
    clusterId: 'c1',
    name: 'lab',
    spec: defaultHaSpec(hosts(3)),
    candidates: [{ id: 'h4', name: 'spare', address: '10.0.0.90' }],
    claims: noClaims,
    memory: { hosts: {} },
    marked: [],
    oldCopies: [],
  },
  nodeChange: { hosts: [], add: [], remove: [] },
  onClose() {},
  onChange() {},
};

export const reviewShowing = (shown: object): ControlledReview => ({
  title: { en: 'Change', zh: '变更' },
  findings: [],
  stages: [],
  control: { approval: false, freezes: [], estimateMs: 0, mayOverride: false },
  shown: { way: 'restart', meaning: [], diffs: [], restart: [], ...shown },
});
