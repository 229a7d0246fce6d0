import 'server-only';
import { coverageOf } from '@/lib/alerts/channels/coverage';
import type { Scene } from '@/lib/alerts/checks/check';
import type { Records } from '@/lib/alerts/checks/health-only/check';
import type { Rule } from '@/lib/alerts/checks/list';
import { readFacts } from '@/lib/alerts/facts';
import { answersFor } from '@/lib/alerts/incidents/answers';
import { type LogScan, logScanOf } from '@/lib/alerts/observe/logs/log-lines';
import { rulesFor } from '@/lib/alerts/rules/rules';
import { storedRow } from '@/lib/cluster/compatibility/check';
import { type CompatibilityReport, currentReaderTest } from '@/lib/cluster/compatibility/report';
import { hasPublishedPassword } from '@/lib/cluster/records/console-account';
import { isContainerized } from '@/lib/cluster/records/layout';
import { rowsOf } from '@/lib/cluster/records/resolve-cluster';
import { unsafeLogins } from '@/lib/cluster/records/safe-logins';
import { clusterFindings } from '@/lib/cluster/revisions/cluster-findings';
import type { DriftReport, OpenSetting } from '@/lib/cluster/revisions/types';
import { type Access, notVisible } from '@/lib/core/access/access';
import type { ReaderTest } from '@/lib/core/dolphindb/readers';
import type { Finding } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { clocksReadAt } from '@/lib/inventory/hosts/clocks';
import { forNodes, ofMember } from '@/lib/inventory/hosts/node-address';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { expectations } from '@/lib/monitoring/last-known/planned-stops';
import { lastBootReport, lastDriftReport } from '@/lib/monitoring/last-known/reports';
import { statusOf } from '@/lib/monitoring/status/status';
import { type ContainerHealth, containerReport } from '@/lib/operations/container-repair/report';
import { loneMetadata } from '@/lib/operations/metadata-backup/lone-metadata';
import type { BootReport } from '@/lib/operations/services/boot-check';
import { db } from '@/lib/platform/db/client';
import type { Alert } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { overStates } from '@/lib/platform/db/upgrade-states';
import type { Answers } from '@/lib/state/answers';
import { storedInspection } from './inspection/inspect';
import type { InspectedCheck } from './inspection/types';

export interface CheckedHost {
  id: string;
  address: string;
  findings: Finding[];
  at?: number;
  clockAt?: number;
  /** Why the last check failed. */
  error?: Text;
}

/** The last results of all checks of one cluster. */
export interface HealthFacts extends Records {
  clusterId: string;
  scene: Scene;
  answers: Answers;
  rules: Rule[];
  alerts: Pick<Alert, 'rule' | 'subject' | 'severity' | 'message' | 'seen' | 'raisedAt'>[];
  hosts: CheckedHost[];
  hasReplicas: boolean;
  findings: Finding[];
  drift: DriftReport;
  /** Absent while no log pattern applies. */
  logScan?: LogScan;
  /** Absent unless the nodes run in containers. */
  containers?: ContainerHealth;
  boot?: BootReport;
  compatibility?: CompatibilityReport;
  readerTest?: ReaderTest | undefined;
  inspection?: InspectedCheck[];
}

const linted = () => singleton('health-findings', () => new Map<string, { key: string; found: Finding[] }>());

/** Checking the files of a large cluster is slow, so the result is kept until an input changes. */
async function configFindings(clusterId: string, inputs: unknown[]): Promise<Finding[]> {
  const key = JSON.stringify(inputs);
  const kept = linted().get(clusterId);
  const found = kept?.key === key ? kept.found : await clusterFindings(clusterId);
  linted().set(clusterId, { key, found });
  return found;
}

const recordsOf = sharedValue('health-records', async (clusterId) => {
  const cluster = await db().cluster.findUnique({
    where: { id: clusterId, deployedAt: { not: null } },
    select: {
      spec: true,
      updatedAt: true,
      restartMarks: { select: { alias: true, open: true }, orderBy: { alias: 'asc' } },
      installations: true,
      upgrades: { where: { state: { notIn: overStates } }, select: { toVersion: true, state: true } },
      hosts: {
        select: { nodeAddress: true, host: { omit: { facts: true } } },
        orderBy: { host: { name: 'asc' } },
      },
    },
  });
  if (!cluster) throw notVisible();
  const spec = cluster.spec as unknown as ClusterSpec;
  const hosts = cluster.hosts.map(ofMember).map((host): CheckedHost => {
    const { address } = forNodes(host);
    return {
      id: host.id,
      address,
      findings: (host.findings ?? []) as unknown as Finding[],
      at: host.factsAt?.getTime(),
      error: (host.lastError as { text?: Text } | null)?.text,
    };
  });
  return {
    updatedAt: cluster.updatedAt,
    hasContainers: rowsOf(cluster).some(isContainerized),
    hosts,
    hasReplicas: capabilitiesOf(spec).replicas,
    pendingSettings: cluster.restartMarks.flatMap(({ alias, open }) =>
      ((open ?? []) as unknown as OpenSetting[]).map(({ name }) => ({ alias, name })),
    ),
    upgrade: cluster.upgrades[0],
    unsafeLogins: unsafeLogins(clusterId),
    hasDefaultPassword: await hasPublishedPassword(clusterId),
    // It counts in days, so the usual expiry is soon enough.
    loneMetadata: await loneMetadata(clusterId, spec, Date.now()),
  };
});

const lastCompatibility = sharedValue('last-compatibility', storedRow);
const lastInspection = sharedValue('last-inspection', storedInspection);
const alertsOf = sharedValue('health-alerts', (clusterId) =>
  db().alert.findMany({ where: { clusterId, clearedAt: null }, orderBy: { raisedAt: 'asc' } }),
);

/** Contacts no host or node. Throws NOT-FOUND unless the cluster is deployed. */
export async function readHealthFacts(clusterId: string, now: number, access?: Access): Promise<HealthFacts> {
  const { updatedAt, hasContainers, hosts, ...records } = await recordsOf(clusterId);
  const facts = await readFacts(clusterId, now);
  if (!facts) throw notVisible();
  const drift = await lastDriftReport(clusterId);
  const alerts = await alertsOf(clusterId);
  const status = statusOf(clusterId);
  const state = await observedState(clusterId);
  const compatibility = await lastCompatibility(clusterId);
  const tracked = new Set(alerts.map(({ subject }) => subject));
  return {
    ...records,
    clusterId,
    answers: await answersFor(state, access),
    scene: { state, status, facts, tracked, now, ...expectations(clusterId, now, status?.intervalMs ?? 0) },
    rules: await rulesFor(clusterId),
    alerts,
    hosts: hosts.map((host) => ({ ...host, clockAt: clocksReadAt(host.address) })),
    findings: await configFindings(clusterId, [updatedAt, drift.checkedAt, hosts.map(({ at }) => at)]),
    drift,
    boot: await lastBootReport(clusterId),
    compatibility: compatibility?.nodes.length ? compatibility : undefined,
    readerTest: currentReaderTest(compatibility),
    inspection: await lastInspection(clusterId),
    logScan: await logScanOf(clusterId),
    containers: hasContainers ? containerReport(clusterId) : undefined,
    coverage: await coverageOf(clusterId),
  };
}
