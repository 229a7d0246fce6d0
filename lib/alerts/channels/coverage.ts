import 'server-only';
import { type Access, visibleClusters } from '@/lib/core/access/access';
import { isStandalone } from '@/lib/core/topology/roles';
import { accepts } from '@/lib/platform/announcements/routing';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { observeChannel } from '../checks/deck';
import type { Coverage } from '../checks/health-only/check';
import { type AlertKind, checks, type Rule } from '../checks/list';
import { currentRules } from '../rules/rules';
import { channelHealth } from './channel-health';

export interface CoverageGaps {
  hasChannel: boolean;
  /** Names of the clusters whose alerts reach no channel. */
  uncovered: string[];
  partly: { name: string; unsent: AlertKind[] }[];
  /** Alerts about Deck itself reach no channel. */
  isDeckUncovered: boolean;
}

const enabledChannels = sharedValue('enabled-channels', () =>
  db().alertChannel.findMany({
    where: { enabled: true },
    select: { id: true, name: true, severity: true, routing: true },
    orderBy: { name: 'asc' },
  }),
);

type Channel = Awaited<ReturnType<typeof enabledChannels>>[number];

function reach(clusterId: string | null, channels: Channel[], all: Rule[]) {
  const rules = all.filter(
    ({ kind, enabled }) => enabled && 'judgeDeck' in checks[kind] === (clusterId === null),
  );
  const gets = (channel: Channel, { kind, severity }: Rule): boolean =>
    accepts(channel, {
      clusterId,
      rule: kind,
      severity: checks[kind].hasOwnSeverity ? 'critical' : severity,
    });
  return {
    reached: channels.filter((channel) => rules.some((rule) => gets(channel, rule))),
    unsent: rules
      .filter((rule) => rule.severity === 'critical' && !channels.some((channel) => gets(channel, rule)))
      .map(({ kind }) => kind),
  };
}

const NEEDS_CLUSTER: AlertKind[] = ['no-leader', 'quorum-lost', 'quorum-at-risk', 'replica-damaged'];

const isStandaloneServer = sharedValue('is-standalone', async (id) => {
  const cluster = await db().cluster.findUnique({ where: { id }, select: { spec: true } });
  return isStandalone({ nodes: [], ...(cluster?.spec as object) });
});

/** Leaves out what a standalone server cannot raise. Specs are large, so one is read only if it matters. */
async function applicable(clusterId: string, unsent: AlertKind[]): Promise<AlertKind[]> {
  const general = unsent.filter((kind) => !NEEDS_CLUSTER.includes(kind));
  if (general.length === unsent.length) return unsent;
  return (await isStandaloneServer(clusterId)) ? general : unsent;
}

export async function coverageOf(clusterId: string): Promise<Coverage> {
  const { reached, unsent } = reach(clusterId, await enabledChannels(), await currentRules());
  const channels = await Promise.all(
    reached.map(async ({ id, name }) => ({
      id,
      name,
      failing: observeChannel({ name, ...(await channelHealth(id)) }).state === 'bad',
    })),
  );
  return { channels, unsent: await applicable(clusterId, unsent) };
}

/** Returns what no channel receives, among the clusters that a user sees. */
export async function coverageGaps(access: Access): Promise<CoverageGaps> {
  const channels = await enabledChannels();
  const rules = await currentRules();
  const visible = visibleClusters(access);
  const clusters = await db().cluster.findMany({
    where: { id: visible, deployedAt: { not: null } },
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });
  const all = clusters.map(({ id, name }) => ({ id, name, ...reach(id, channels, rules) }));
  for (const each of all) if (each.reached.length > 0) each.unsent = await applicable(each.id, each.unsent);
  return {
    hasChannel: channels.length > 0,
    uncovered: all.filter(({ reached }) => reached.length === 0).map(({ name }) => name),
    partly: all.flatMap(({ name, reached, unsent }) =>
      reached.length > 0 && unsent.length > 0 ? [{ name, unsent }] : [],
    ),
    isDeckUncovered: !visible && reach(null, channels, rules).reached.length === 0,
  };
}
