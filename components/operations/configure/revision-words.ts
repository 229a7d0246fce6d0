import type { Tone } from '@/components/ui/badge';
import type { RevisionKind, RevisionStatus } from '@/lib/cluster/revisions/types';
import type { Text } from '@/lib/core/text';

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
