'use client';

import { useRequest } from '@/components/form/use-request';
import type { Tone } from '@/components/ui/badge';
import type { RevisionKind, RevisionStatus } from '@/lib/cluster/revisions/types';
import type { Text } from '@/lib/core/text';
import type { ResultOf } from '@/lib/entry/api/requests';

/** Returns the history's refetch interval in ms. It is short while a node awaits a restart or a revision is being applied. */
const askAgainMs = (history: ResultOf<'getConfigHistory'> | undefined): number =>
  history && (history.marks.length > 0 || history.revisions.some(({ status }) => status === 'pending'))
    ? 5000
    : 60_000;

/** Reads the revisions of a cluster, newest first, and the nodes that wait for a restart. */
export function useRevisions(clusterId: string) {
  return useRequest(
    'getConfigHistory',
    { clusterId },
    {
      refetchInterval: ({ state }) => askAgainMs(state.data),
    },
  );
}

/** Reads one revision with its texts. */
export function useRevision(clusterId: string, number: number) {
  return useRequest('getRevision', { clusterId, number });
}

/** Reads the result of the last comparison of inventory, Raft group and files. */
export function useDrift(clusterId: string) {
  return useRequest(
    'getDrift',
    { clusterId },
    {
      refetchInterval: 60_000,
    },
  );
}

const revisionKinds: Record<RevisionKind, Text> = {
  first: { en: 'initial', zh: '初始' },
  change: { en: 'change', zh: '修改' },
  revert: { en: 'revert', zh: '恢复' },
  adopt: { en: 'adopted', zh: '采纳' },
  setup: { en: 'nodes', zh: '节点变更' },
};

/** Returns the label for a revision's kind, including the revision that it restores. */
export function kindText(kind: RevisionKind, revertOf: number | undefined): Text {
  const { en, zh } = revisionKinds[kind];
  if (revertOf === undefined) return { en, zh };
  if (kind === 'revert') return { en: `${en} #${revertOf}`, zh: `${zh} #${revertOf}` };
  return { en: `${en}, restores #${revertOf}`, zh: `${zh}，恢复 #${revertOf}` };
}

export const revisionStates: Record<RevisionStatus, { tone: Tone; text: Text }> = {
  pending: { tone: 'starting', text: { en: 'being applied', zh: '应用中' } },
  applied: { tone: 'running', text: { en: 'applied', zh: '已应用' } },
  failed: { tone: 'failed', text: { en: 'failed', zh: '失败' } },
  discarded: { tone: 'stopped', text: { en: 'dismissed', zh: '已搁置' } },
};
