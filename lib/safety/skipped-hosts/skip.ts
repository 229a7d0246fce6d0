// How an operation goes on without hosts that Deck cannot sign in to. Pure.

import { noteSkipped } from '@/lib/cluster/rollout/note-skipped';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { skippedHosts } from '@/lib/state/allowed';
import { isRunning } from '@/lib/state/condition';
import type { ClusterState, HostState, SkippedWork } from '@/lib/state/types';

export interface SkippedHost extends HostState {
  aliases: string[];
  /** Its nodes that Deck or a peer still sees running. */
  running: string[];
}

export function withNodes({ nodes }: ClusterState, host: HostState): SkippedHost {
  const own = nodes.filter((node) => node.host === host.address);
  return {
    ...host,
    aliases: own.map(({ alias }) => alias),
    running: own.filter(isRunning).map(({ alias }) => alias),
  };
}

/** Returns the hosts that the table of operations lets an operation on the whole cluster skip. */
export const hostsToSkip = (state: ClusterState, operation: string): SkippedHost[] =>
  skippedHosts(state, { operation, input: {} }).map((host) => withNodes(state, host));

export const aliasesOn = (hosts: { aliases: string[] }[]): string[] =>
  hosts.flatMap(({ aliases }) => aliases);

/** Returns whether the controllers in contact and those that a run `starts` are a majority. */
export function canElect({ nodes }: ClusterState, starts: string[]): boolean {
  const controllers = nodes.filter(holdsMetadata);
  const up = controllers.filter(({ alias, inContact }) => inContact === 'yes' || starts.includes(alias));
  return hasMajority(up.length, controllers.length);
}

/** Returns the stage that records each skipped host's part, as the input that does it later. */
export function skippedStages(
  operation: SkippedWork['operation'],
  skipped: SkippedHost[],
  inputFor: (host: SkippedHost) => SkippedWork['input'],
): PlanStage[] {
  if (skipped.length === 0) return [];
  const hosts = skipped.map((host) => ({ id: host.id, address: host.address, input: inputFor(host) }));
  const title = { en: 'Note what the skipped hosts have missed', zh: '记录被跳过的主机尚未执行的部分' };
  return [clusterStage(noteSkipped, title, { operation, hosts }, MINUTE)];
}
