import 'server-only';
import pMap from 'p-map';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { nodesIn } from '@/lib/cluster/records/layout';
import { lintContext } from '@/lib/cluster/records/lint-draft';
import { readClaimsOnOwnHosts } from '@/lib/cluster/records/read-claims';
import { reportedFor } from '@/lib/cluster/records/reported-versions';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { lastRead } from '@/lib/cluster/revisions/last-read';
import { newestApplied } from '@/lib/cluster/revisions/store';
import type { Finding } from '@/lib/core/findings/finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { PlanSummary } from '@/lib/runs/outline-view';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { isRunning } from '@/lib/state/condition';
import type { ClusterState } from '@/lib/state/types';
import { directoryLine } from './details';
import { resultingConfigFindings } from './end-checks';
import { handEditsOf } from './hand-edits';
import { type Outlook, outlookOf } from './outlook';
import { type PlannedConfig, plannedConfigOf } from './planned-config';
import { staleAgentFindings } from './stale-agents';
import { summaryOf } from './summary';

const ASK_MS = 3000;
const NODES_AT_ONCE = 50;

/** Asks one node of each installation. If it does not respond, its version stays unknown. */
async function withVersions({ installations }: ResolvedCluster, state: ClusterState): Promise<ClusterState> {
  const running = new Set(state.nodes.filter(isRunning).map(({ alias }) => alias));
  const asked = installations.flatMap((at) => nodesIn(at).find(({ alias }) => running.has(alias)) ?? []);
  const versions = new Map(
    await pMap(
      asked,
      async (node) => [node.alias, await versionOf(node, ASK_MS).catch(() => undefined)] as const,
      {
        concurrency: NODES_AT_ONCE,
      },
    ),
  );
  return { ...state, nodes: state.nodes.map((node) => ({ ...node, version: versions.get(node.alias) })) };
}

interface Options {
  /** The remaining steps of a resumed run. */
  pending?: PlanStep[];
  /** The findings that the review has already. */
  known?: Finding[];
  /** For a plan whose steps do not tell what it leaves. */
  target?: PlannedConfig | undefined;
}

/** Applies a plan to a cluster's state. The `notes` neither block nor ask. Read-only. */
export async function predictOutcome(
  { cluster, state }: { cluster: ResolvedCluster; state: ClusterState },
  plan: Plan,
  { pending = planSteps(plan), known = [], target }: Options = {},
): Promise<{ outlook: Outlook; summary: PlanSummary; notes: Finding[]; after: ClusterSpec }> {
  const { id, spec, installations } = cluster;
  const [revision, context] = await Promise.all([newestApplied(id), lintContext(id, readClaimsOnOwnHosts)]);
  const applied = revision?.documents ?? (installations.length > 0 ? documentsOfSpec(spec) : []);
  const before = { spec, documents: revision ? lastRead(revision) : applied };
  const after = target ?? plannedConfigOf(cluster, before.documents, pending);
  const outlook = outlookOf(state, after.spec, plan, pending);
  const installs = !plan.complete && (outlook.changesNodes || outlook.course.reinstalled.length > 0);
  const handEdits = revision ? await handEditsOf(cluster, revision, outlook) : [];
  const summary = summaryOf(
    { ...outlook, state: installs ? await withVersions(cluster, state) : state },
    context.version && (await reportedFor(id, context.version)),
  );
  if (plan.kind === 'deploy') summary.details?.unshift(directoryLine(cluster));
  return {
    outlook,
    after: after.spec,
    summary: handEdits.length > 0 ? { ...summary, handEdits } : summary,
    notes: [
      ...(await staleAgentFindings(cluster, outlook)),
      ...resultingConfigFindings(outlook, { applied, before, after }, context, known),
    ],
  };
}
