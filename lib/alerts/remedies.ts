// A rule's usual remedy is wrong in some states of a cluster. Health, the Alerts page and messages all correct it here.
import 'server-only';
import type { Finding } from '@/lib/core/finding';
import { noteFault } from '@/lib/core/scheduler/faults';
import { joinTexts, type Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { statusOf } from '@/lib/monitoring/status/status';
import { startBlocker } from '@/lib/operations/start-blocker';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';
import { kinds } from './kinds';
import type { AlertKind } from './types';

const FIXED_BY_START = ['node-down', 'node-stopped', 'no-leader', 'quorum-lost', 'quorum-at-risk'];
/** A host that has been replaced causes these for as long as Deck lists it. */
const OF_MISSING_NODES = [...FIXED_BY_START, 'host-unreachable', 'backup-blocked'];

export interface RemedyFacts {
  /** Why Deck would not start the nodes that are down. */
  startBlocker?: Finding | null;
  unknownHosts?: string[];
}

/** Returns the hosts that have joined a cluster without this Deck, for example since the backup that it was restored from. */
export async function unknownHostsOf(clusterId: string, spec: ClusterSpec): Promise<string[]> {
  const running = statusOf(clusterId)?.nodes.filter(({ health }) => health === 'running') ?? [];
  if (running.length === 0) return [];
  const known = new Set(spec.nodes.map(({ host }) => host));
  const unknown = [...new Set(running.map(({ host }) => host))].filter((host) => !known.has(host));
  // A run may start nodes before it records their host.
  const where = { clusterId, lane: 'exclusive', status: { in: activeStatuses } };
  return unknown.length > 0 && (await db().run.count({ where })) === 0 ? unknown : [];
}

export const hostsChanged = (hosts: string[]): Text => ({
  en: `This cluster runs nodes on hosts that Deck does not list for it: ${hosts.join(', ')}.`,
  zh: `该集群有节点运行在 Deck 未为其登记的主机上：${hosts.join('、')}。`,
});

export const scanRemedy: Text = {
  en: 'If a change in Maintenance → Scaling is unfinished, resume or revert it. Otherwise, add those hosts on the Hosts page and choose “Scan again…” on the cluster’s Overview.',
  zh: '若“运维 → 扩缩容”中有未完成的变更，请继续执行或撤回。否则请在“主机”页添加这些主机，再在集群的概览页选择“重新扫描…”。',
  targets: ['operation rescan', 'page hosts', 'page scaling'],
};

const replacedHost: Text = {
  en: 'They may have replaced the missing nodes, which must then never start again. Only if they have not:',
  zh: '缺失的节点可能已被这些主机取代，此时切勿再启动。确认未被取代后：',
};

/** Returns the remedy for an alert rule or a Health problem. */
export function currentRemedy(key: string, usual: Text | undefined, facts: RemedyFacts): Text | undefined {
  const { startBlocker: blocker, unknownHosts = [] } = facts;
  // While Deck refuses to start nodes, advice to start them would lead to a start by hand.
  if (blocker?.remedy && FIXED_BY_START.includes(key)) return joinTexts(blocker.message, blocker.remedy);
  if (unknownHosts.length === 0 || !OF_MISSING_NODES.includes(key)) return usual;
  return [hostsChanged(unknownHosts), scanRemedy, ...(usual ? [replacedHost, usual] : [])].reduce(joinTexts);
}

async function readRemedyFacts(id: string): Promise<RemedyFacts> {
  try {
    const cluster = await db().cluster.findUnique({ where: { id }, select: { spec: true } });
    if (!cluster) return {};
    const unknownHosts = await unknownHostsOf(id, cluster.spec as unknown as ClusterSpec);
    return { unknownHosts, startBlocker: await startBlocker(id) };
  } catch (error) {
    // The alert itself must still get through.
    noteFault(error);
    return {};
  }
}

interface AlertWithRemedy {
  rule: AlertKind;
  cluster: { id: string } | null;
  remedy?: Text | undefined;
}

/** Returns a function that sets `remedy` on any of these alerts whose usual remedy does not hold now. */
export async function remedySetter<T extends AlertWithRemedy>(alerts: T[]): Promise<(alert: T) => T> {
  const facts = new Map<string | undefined, RemedyFacts>();
  for (const { rule, cluster } of alerts)
    if (cluster && OF_MISSING_NODES.includes(rule) && !facts.has(cluster.id))
      facts.set(cluster.id, await readRemedyFacts(cluster.id));
  return (alert) => {
    if (!OF_MISSING_NODES.includes(alert.rule)) return alert;
    const usual = kinds[alert.rule].remedy;
    const remedy = currentRemedy(alert.rule, usual, facts.get(alert.cluster?.id) ?? {});
    return remedy === usual ? alert : { ...alert, remedy };
  };
}
