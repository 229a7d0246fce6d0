'use client';

import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { HealthBadge } from '@/components/health/health-badge';
import { healthWords, nodeRoleWords } from '@/components/monitoring/picture/words';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { useLiveCluster, useLiveSummary } from '@/components/monitoring/status/use-live';
import { Badge, type Tone } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Environment } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import type { HealthSummary } from '@/lib/health/types';
import { goesAsPlanned } from '@/lib/monitoring/overview/cluster-state';
import { isUnavailable } from '@/lib/monitoring/overview/rows';
import { countsAsRunning, liveState } from '@/lib/monitoring/status/live-state';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { type Condition, conditionOf, showsQuorum } from '@/lib/state/condition';
import { QuorumBadge } from './badges';
import { EnvironmentBadge } from './environment/badge';
import { Fact } from './fact';

interface Props {
  clusterId: string;
  name: string;
  environment?: Environment | undefined;
  verdict: HealthSummary | undefined;
  /** Buttons for the whole cluster. */
  actions?: ReactNode;
}

interface Live extends ReturnType<typeof liveState> {
  status: ClusterStatus;
  condition: Condition;
}

function liveOf(status: ClusterStatus): Live {
  const state = liveState(status);
  return { ...state, status, condition: conditionOf(state) };
}

function LeaderFact({ status, leader, condition }: Live) {
  const t = useT();
  const when = useWhen();
  const { leaderSince } = status;
  const since = leaderSince && when.moment(leaderSince, status.at);
  return (
    <Fact name={t(status.quorum ? { en: 'Leader', zh: 'Leader' } : { en: 'Controller', zh: '控制节点' })}>
      {leader ? (
        <span title={since ? t({ en: `seen since ${since}`, zh: `观测始于 ${since}` }) : undefined}>
          {leader}
        </span>
      ) : (
        <Badge tone="failed">
          {t(
            condition === 'election'
              ? { en: 'election in progress', zh: '选举中' }
              : { en: 'none', zh: '无' },
          )}
        </Badge>
      )}
    </Fact>
  );
}

const runningIn = ({ nodes }: ClusterStatus): number =>
  nodes.filter((node) => !node.superseded && countsAsRunning(node)).length;

function nodesText({ status, nodes, condition }: Live): Text {
  const running = runningIn(status);
  const total = nodes.length;
  if (total === 1) return healthWords[status.nodes[0]?.health ?? 'unknown'].text;
  if (condition === 'unseen') return healthWords.unknown.text;
  if (condition === 'unreachable' && running === 0) return { en: 'unreachable', zh: '无法连接' };
  if (running === total) return { en: `all ${total} nodes running`, zh: `${total} 个节点全部运行中` };
  return { en: `${running} of ${total} nodes running`, zh: `${total} 个节点中 ${running} 个运行中` };
}

function nodesTone({ status, nodes, condition }: Live, planned: boolean): Tone {
  if (condition === 'unseen') return 'plain';
  if (runningIn(status) === nodes.length) return 'running';
  return !planned && status.nodes.some((node) => isUnavailable(node) || node.peersReach === 'no')
    ? 'failed'
    : 'starting';
}

/** While all nodes run, this has no colour, and a phone leaves it to the verdict. */
function NodeCount({ clusterId, live, planned }: { clusterId: string; live: Live; planned: boolean }) {
  const words = useT()(nodesText(live));
  const tone = nodesTone(live, planned);
  return (
    <Link
      href={`/clusters/${clusterId}`}
      className={tone === 'running' ? 'text-sm text-muted max-md:hidden' : 'flex'}
    >
      {tone === 'running' ? words : <Badge tone={tone}>{words}</Badge>}
    </Link>
  );
}

/** Name and state of a cluster on every one of its pages. It wraps only where a warning would be cut off. */
export function ClusterHeader({ clusterId, name, environment, verdict, actions }: Props) {
  const t = useT();
  const { controllers } = useCapabilities();
  const status = useLiveCluster(clusterId);
  const run = useLiveSummary(clusterId)?.activeRun;
  const planned = status !== undefined && goesAsPlanned(status.nodes, run);
  const isOnRun = usePathname().endsWith(`/runs/${run?.id}`);
  const live = status && liveOf(status);
  // A run may stop the leader on purpose.
  const hasFacts = live && showsQuorum(live.condition) && (live.leader || !planned);
  return (
    <header className="flex min-h-8 flex-wrap items-center gap-x-3 gap-y-1.5 max-md:gap-y-0.5 print:hidden">
      <h1 title={name} className="max-w-full truncate font-semibold text-xl md:max-w-72">
        {name}
      </h1>
      <EnvironmentBadge environment={environment} />
      <HealthBadge clusterId={clusterId} initial={verdict} inRun={planned} />
      {live ? <NodeCount clusterId={clusterId} live={live} planned={planned} /> : null}
      {status && live && hasFacts ? (
        <dl className="rail:order-last rail:w-full flex flex-wrap gap-x-3 gap-y-1.5">
          {controllers ? (
            <LeaderFact {...live} />
          ) : (
            <Fact name={t(nodeRoleWords.single)}>{status.nodes[0]?.alias}</Fact>
          )}
          {status.quorum ? (
            <Fact name={t({ en: 'Quorum', zh: '多数派' })}>
              <QuorumBadge quorum={status.quorum} short planned={planned} />
            </Fact>
          ) : null}
        </dl>
      ) : null}
      {run && !isOnRun ? (
        <Link
          href={`/runs/${run.id}`}
          title={t(run.title)}
          className="flex min-w-0 max-w-max grow md:basis-24"
        >
          <Badge tone="starting" className="min-w-0">
            <span className="truncate">{t(run.title)}</span>
          </Badge>
        </Link>
      ) : null}
      <div className="ml-auto flex flex-wrap items-center justify-end gap-2 empty:hidden">{actions}</div>
    </header>
  );
}
