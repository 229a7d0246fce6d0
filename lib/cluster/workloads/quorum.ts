// The majorities of the Raft groups of data and compute nodes. Pure.

import { expandForNode } from '@/lib/core/config/expand';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasMajority } from '@/lib/core/topology/majority';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { RaftGroup } from '@/lib/protocols/dolphindb/raft-groups';
import type { Downtime } from './downtimes';
import type { Workload } from './types';

const PARAMETERS = { groups: 'streamingRaftGroups', mvccGroups: 'mvccTableRaftGroups' } as const;

export interface WorkGroup extends RaftGroup {
  parameter: (typeof PARAMETERS)[keyof typeof PARAMETERS];
}

function configured({ nodeSettings }: ClusterSpec, alias: string, parameter: string): RaftGroup[] {
  const value = expandForNode(nodeSettings, alias).get(parameter)?.value ?? '';
  return value.split(',').map((group) => {
    const [id, ...members] = group.split(':').map((part) => part.trim());
    return { id: Number(id), members };
  });
}

/** Returns the groups of these nodes. For a running node that did not list its groups, the configuration counts. */
export function groupsOf(works: Workload[], spec: ClusterSpec): WorkGroup[] {
  const all = works.flatMap((work) =>
    (['groups', 'mvccGroups'] as const).flatMap((listing) => {
      const { alias } = work.node;
      const parameter = PARAMETERS[listing];
      return (work[listing] ?? configured(spec, alias, parameter))
        .filter(({ members }) => members.includes(alias))
        .map((group) => ({ ...group, parameter }));
    }),
  );
  return [...new Map(all.map((group) => [`${group.parameter} ${group.id}`, group])).values()];
}

/**
 * Returns a blocker for each group that this downtime leaves without a majority. Outside a rolling operation, a group
 * may be stopped as a whole, and one that has lost its majority already may be repaired.
 */
export function quorumFindings(
  { gate, nodes }: Downtime,
  groups: WorkGroup[],
  up: ReadonlySet<string>,
): Finding[] {
  const stopping = new Set(nodes.map(({ alias }) => alias));
  return groups.flatMap(({ id, members, parameter }) => {
    const running = members.filter((alias) => up.has(alias));
    const leaving = running.filter((alias) => stopping.has(alias));
    const left = running.length - leaving.length;
    if (leaving.length === 0 || hasMajority(left, members.length)) return [];
    if (!gate && (left === 0 || !hasMajority(running.length, members.length))) return [];
    const down = members.filter((alias) => !up.has(alias));
    return finding.error('WORK-QUORUM', {
      en: `Stopping ${leaving.join(', ')} would leave ${left} of the ${members.length} members of Raft group ${id}. Without a majority, its HA tables accept no rows.${down.length > 0 ? ` Already down: ${down.join(', ')}.` : ''}`,
      zh: `停止 ${leaving.join('、')} 后，Raft 组 ${id} 的 ${members.length} 个成员将只剩 ${left} 个。成员不过半时，其高可用表无法写入。${down.length > 0 ? `已停止的成员：${down.join('、')}。` : ''}`,
      seen: `${parameter}=${[id, ...members].join(':')}`,
      remedy: {
        en: 'Start the members that are down, or stop fewer at a time. If the group may be unavailable, stop all its members together instead of using a rolling operation.',
        zh: '请先启动已停止的成员，或减少同时停止的成员数。若可以接受该组暂时不可用，请不要使用滚动方式，改为同时停止其全部成员。',
      },
    });
  });
}

/** Returns the blockers of the first downtime that has any. A round also starts a member that was down. */
export function planQuorumFindings(
  downtimes: Downtime[],
  groups: WorkGroup[],
  running: Iterable<string>,
): Finding[] {
  const up = new Set(running);
  for (const downtime of downtimes) {
    const found = quorumFindings(downtime, groups, up);
    if (found.length > 0) return found;
    if (downtime.gate) for (const { alias } of downtime.nodes) up.add(alias);
  }
  return [];
}

/** What a member says about its group. */
export interface MemberView {
  alias: string;
  /** Empty if it names none or did not respond. */
  leader: string;
  problem?: string | undefined;
  /** Rows of each HA table. */
  rows: Map<string, number>;
}

/** Returns the leader, if all members name the same one and it has responded. */
export function agreedLeader(views: MemberView[]): MemberView | undefined {
  return views.find(({ alias }) => views.every(({ leader }) => leader === alias));
}

/** Returns how many of the leader's rows a member lacks. A table that it lacks counts even if it is empty. */
export function rowsBehind({ rows }: MemberView, target: Map<string, number>): number {
  return [...target].reduce((sum, [table, count]) => sum + Math.max(0, count - (rows.get(table) ?? -1)), 0);
}
