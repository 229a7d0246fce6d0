// What a stopped run's page and the command line offer: only what the operation table allows now.

import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import { refusalsOf, resumeRefusals, waysOut } from './allowed';
import { isRunning } from './condition';
import { laneOf } from './operation-table';
import { labelOf } from './refusals/unfinished';
import { isOutOfReach } from './scope';
import type { ClusterState, OperationRequest, Unfinished } from './types';
import { aliasesOf, names } from './wording';

export interface WaysOn {
  canResume: boolean;
  /** Why a run whose plan still holds cannot be resumed now. */
  obstacle?: Finding;
  /** Names the nodes that the run has yet to bring back, and that are still not running. */
  down?: Text;
  operations: (OperationRequest & { label: Text })[];
}

const startAll = { operation: 'start', input: {}, label: { en: 'Start all', zh: '全部启动' } };

/** The run may have left nodes down that Deck can reach. */
function mayStart(state: ClusterState, { run }: Unfinished): boolean {
  if (!run?.startsOn?.length || laneOf(run.kind) === 'background') return false;
  const usable = state.hosts.flatMap((host) => (isOutOfReach(host) || host.maintenance ? [] : host.address));
  const isAnyDown = state.nodes.some((node) => usable.includes(node.host) && !isRunning(node));
  return isAnyDown && refusalsOf(state, startAll).length === 0;
}

function stillDown({ nodes }: ClusterState, out: string[] = []): Pick<WaysOn, 'down'> {
  const down = nodes.filter(
    (node) => out.includes(node.alias) && !isRunning(node) && node.condition !== 'unknown',
  );
  if (down.length === 0) return {};
  const { en, zh, is } = names(aliasesOf(down));
  return { down: { en: `${en} ${is} not running.`, zh: `${zh} 未在运行。` } };
}

export function waysOn(state: ClusterState, open: Unfinished): WaysOn {
  const { kind, run, exits } = open;
  const ways = waysOut(state, open);
  const canResume = ways.includes('resume');
  const [obstacle] = run?.resumable ? resumeRefusals(state, run) : [];
  const operations = ways.flatMap((way) => {
    const request = way !== 'resume' && exits[way];
    return request ? { ...request, label: labelOf(kind, way) } : [];
  });
  const starts = obstacle && mayStart(state, open) ? [startAll] : [];
  const down = run?.resumable || operations.length > 0 ? stillDown(state, run?.out) : {};
  return { canResume, ...(obstacle && { obstacle }), ...down, operations: [...starts, ...operations] };
}
