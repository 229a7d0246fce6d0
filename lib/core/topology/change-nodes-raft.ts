import { entriesIn, setEntry } from '@/lib/core/config/edit';
import { nodesOf } from './nodes';
import type { ClusterSpec } from './spec';

/** Returns the extra settings for a Raft group: two replicas, on different hosts if there are several. */
export function raftSettings(spec: ClusterSpec): Record<string, string> {
  if (Number(spec.controllerSettings.dfsReplicationFactor ?? 2) >= 2) return {};
  const hosts = new Set(nodesOf(spec, 'datanode').map(({ host }) => host)).size;
  return { dfsReplicationFactor: '2', dfsReplicaReliabilityLevel: hosts > 1 ? '1' : '2' };
}

/**
 * Converts a single controller's controller.cfg for a member of the Raft group that replaces it. Enables Raft and
 * gives the member its own metadata directory.
 */
export function withRaft(text: string, spec: ClusterSpec, alias: string): string {
  const kind = 'controller.cfg';
  const settings = Object.entries({ dfsHAMode: 'Raft', ...raftSettings(spec) });
  const raft = settings.reduce((now, [key, value]) => setEntry(kind, now, key, value), text);
  const dir = entriesIn(kind, raft).findLast(({ key }) => key === 'dfsMetaDir')?.value;
  if (!dir || dir.includes('<ALIAS>')) return raft;
  return setEntry(kind, raft, 'dfsMetaDir', `${dir.replace(/\/+$/, '')}-${alias}`);
}
