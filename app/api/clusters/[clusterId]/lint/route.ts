import { OfCluster } from '@/lib/cluster/records/schemas';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { defineRoute } from '@/lib/identity/auth/route';
import { checkDraft } from '@/lib/operations/deploy/check-draft';

/** Checks a spec that is being typed; nothing is stored. */
export const POST = defineRoute(
  'operator',
  OfCluster.extend({ spec: ClusterSpec }),
  ({ clusterId, spec }) => checkDraft(clusterId, spec),
  // The spec may name any host.
  { on: 'deck', exempt: 'reads' },
);
