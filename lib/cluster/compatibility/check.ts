import 'server-only';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { isAppError, refusalOf } from '@/lib/core/errors/errors';
import { type Finding, forbids, isQuestion } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import { holdsData } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ungated } from '@/lib/protocols/dolphindb/reader-gate';
import { budgeted } from '@/lib/protocols/dolphindb/scan-budget';
import type { Plan } from '@/lib/runs/plan';
import { json } from '@/lib/runs/store';
import { checkNode } from './check-node';
import type { FeatureName } from './features';
import { disabledFindings, planFindings } from './findings';
import type { QueryReport } from './queries/result';
import type { Rehearsal } from './rehearsal';
import type { CompatibilityReport } from './report';

const ASK_MS = 5000;
/** How many data nodes are tried before their functions stay unchecked. */
const DATA_NODES = 8;

const withLock = singleton('compatibility-turns', keyedMutex);

async function inspect(clusterId: string): Promise<CompatibilityReport> {
  const checkedAt = new Date().toISOString();
  const cluster = await resolveCluster(clusterId);
  const controllers = controllersOf(cluster);
  const role = controllers.some(holdsData) ? 'single' : 'controller';
  const leader = await onProvenLeader(
    controllers,
    await consoleAccount(clusterId, controllers),
    (session, site) => checkNode(session, { alias: site.alias ?? 'leader', role }),
    { timeoutMs: ASK_MS, electionMs: ASK_MS },
  );
  const dataNodes = cluster.installations.flatMap(nodesIn).filter(({ role }) => role === 'datanode');
  for (const node of dataNodes.slice(0, DATA_NODES)) {
    try {
      const found = await onNode(node, await consoleAccount(clusterId, [node]), ASK_MS, (session) =>
        checkNode(session, { alias: node.alias, role: 'datanode' }),
      );
      return {
        checkedAt,
        nodes: [...leader.nodes, ...found.nodes],
        functions: [...leader.functions, ...found.functions],
      };
    } catch (error) {
      // A rejected password is not tried on the next node.
      if (!isDdbError(error) || error.code === 'DDB-AUTH') throw error;
    }
  }
  return { checkedAt, ...leader };
}

async function store(clusterId: string, found: CompatibilityReport): Promise<CompatibilityReport> {
  const report = json(found);
  await db().compatibilityCheck.upsert({
    where: { clusterId },
    create: { clusterId, report },
    update: { report },
  });
  return found;
}

/** Checks the leader and one data node, or a standalone server, read-only, and stores the report. Throws if no leader responds, and keeps the last report. */
export function checkCompatibility(clusterId: string): Promise<CompatibilityReport> {
  return withLock(clusterId, async () => {
    const found = await budgeted(clusterId, 'compatibility', () => ungated(() => inspect(clusterId)));
    return store(clusterId, { ...(await storedRow(clusterId)), ...found });
  });
}

export const storedRehearsal = async (clusterId: string): Promise<Rehearsal | undefined> =>
  (await storedRow(clusterId))?.rehearsal;

export async function updateReport(
  clusterId: string,
  change: (report: CompatibilityReport) => Partial<CompatibilityReport>,
): Promise<void> {
  await withLock(clusterId, async () => {
    const empty: CompatibilityReport = { checkedAt: new Date().toISOString(), nodes: [], functions: [] };
    const report = (await storedRow(clusterId)) ?? empty;
    await store(clusterId, { ...report, ...change(report) });
  });
}

/** Changes fields of the rehearsal's part of the report. */
export const updateRehearsal = (clusterId: string, change: Rehearsal): Promise<void> =>
  updateReport(clusterId, ({ rehearsal }) => ({ rehearsal: { ...rehearsal, ...change } }));

export const storeQueries = (clusterId: string, queries: QueryReport): Promise<void> =>
  updateReport(clusterId, () => ({ queries }));

/** Returns a cluster's last report; undefined before the first check. */
export async function storedReport(clusterId: string): Promise<CompatibilityReport | undefined> {
  const report = await storedRow(clusterId);
  return report?.nodes.length ? report : undefined;
}

/** Until the functions have been compared, it may hold only a rehearsal, queries or tests of readers. */
export async function storedRow(clusterId: string): Promise<CompatibilityReport | undefined> {
  const row = await db().compatibilityCheck.findUnique({ where: { clusterId } });
  return row ? (row.report as unknown as CompatibilityReport) : undefined;
}

/**
 * Returns a plan's compatibility findings. If the stored report blocks the plan, the check is repeated first,
 * because the server may have changed.
 */
export async function compatibilityFindings(clusterId: string, plan: Plan): Promise<Finding[]> {
  const stored = planFindings(await storedReport(clusterId), plan);
  if (!stored.some((each) => forbids(each) || (isQuestion(each) && each.assumption))) return stored;
  try {
    return planFindings(await checkCompatibility(clusterId), plan);
  } catch (error) {
    if (!isAppError(error)) throw error;
    return stored;
  }
}

/** Throws COMPAT-DISABLED when the last report disables the feature. */
export async function requireFeature(clusterId: string, feature: FeatureName): Promise<void> {
  const findings = disabledFindings(await storedReport(clusterId), feature);
  if (findings.length > 0) throw refusalOf(findings);
}
