import { recordedState } from '@/lib/cluster/observe/recorded';
import type { ClusterState } from '@/lib/state/types';

/** Replaces `lib/cluster/observe/fresh` in tests whose hosts do not exist. */
export const freshState = ({ id }: { id: string }): Promise<ClusterState> => recordedState(id);
