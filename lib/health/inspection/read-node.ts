import 'server-only';
import pMap from 'p-map';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { holdsData, isStandaloneNode } from '@/lib/core/topology/roles';
import {
  indexCache,
  longestTablets,
  replicaStamps,
  settingOf,
  sortKeys,
  tabletBytes,
} from '@/lib/protocols/dolphindb/inspection';
import { loadedLicence } from '@/lib/protocols/dolphindb/licence';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { loadedPlugins } from '@/lib/protocols/dolphindb/plugins';
import { nodeTime, scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Connections } from './connections';
import type { Disk } from './disk-forecast';
import { type DiskTrends, diskTrends } from './disk-trends';
import { attempt, CALL_MS, notRunning, type Round, visit } from './reader';
import type { NodeStamps } from './replicas';
import { type Engines, type Samples, sampleTablets } from './samples';
import type { NodeSchedules } from './schedule-ends';
import type { NodeCache, NodeSortKeys, NodeTablets } from './storage';
import type { SourceResult } from './types';
import type { NodePlugins, NodeVersion } from './versions';

const MAX_TABLETS = 1000;
const MAX_STAMPS = 2000;
const noMetrics = { en: 'Deck has no current metrics.', zh: 'Deck 没有最新的指标。' };

/** A reading is absent where the node's role or the cluster's databases make it pointless. */
export interface NodeFacts {
  version: SourceResult<NodeVersion>;
  /** The last day of the licence that it has loaded. Empty if it does not report one. */
  licence: SourceResult<string>;
  schedules?: SourceResult<NodeSchedules>;
  plugins?: SourceResult<NodePlugins>;
  policy?: SourceResult<string>;
  cache?: SourceResult<NodeCache>;
  sortKeys?: SourceResult<NodeSortKeys>;
  stamps?: SourceResult<NodeStamps>;
  tablets?: SourceResult<NodeTablets>;
}

async function measureTablets(session: DdbSession, engines: Engines): Promise<NodeTablets['tablets']> {
  return pMap(
    sampleTablets(await longestTablets(session, MAX_TABLETS), engines),
    async (tablet) => ({ ...tablet, bytes: await tabletBytes(session, tablet) }),
    { concurrency: 1 },
  );
}

export function readNode(
  round: Round,
  node: NodeArgs,
  engines: Engines,
  samples: Samples,
): Promise<NodeFacts> {
  const name = { alias: node.alias, host: node.address };
  const options = { timeoutMs: CALL_MS };
  const versionOf = async (session: DdbSession) => ({
    ...name,
    version: (await version(session, options)).number,
  });
  return visit(round, node, async (ask) => {
    const facts: NodeFacts = {
      version: await ask(versionOf),
      licence: await ask(async (session) => (await loadedLicence(session, options)).expiration),
    };
    if (node.role === 'agent') return facts;
    facts.schedules = await ask(async (session) => ({
      ...name,
      now: await nodeTime(session, options),
      jobs: await scheduledJobs(session, options),
    }));
    facts.plugins = await ask(async (session) => ({
      ...(await versionOf(session)),
      plugins: await loadedPlugins(session, options),
    }));
    if (!holdsData(node)) return facts;
    facts.policy = await ask((session) => settingOf(session, 'newValuePartitionPolicy'));
    if ([...engines.values()].includes('TSDB')) {
      const ids = samples.sortKeys.get(node.alias) ?? [];
      facts.cache = await ask(async (session) => ({ ...name, cache: await indexCache(session) }));
      facts.sortKeys = await ask(async (session) => ({ ...name, chunks: await sortKeys(session, ids) }));
    }
    if (!isStandaloneNode(node)) {
      const ids = samples.stamps.get(node.alias) ?? [];
      facts.stamps = await ask(async (session) => ({
        ...name,
        stamps: await replicaStamps(session, ids, MAX_STAMPS),
      }));
    }
    facts.tablets = await ask(async (session) => ({
      ...name,
      tablets: await measureTablets(session, engines),
    }));
    return facts;
  });
}

export interface MetricFacts {
  connections: SourceResult<Connections>[];
  disks: SourceResult<Disk>[];
}

/** Uses what Deck has polled, so it also works for a node that accepts no more connections. */
export async function readMetrics(round: Round): Promise<MetricFacts> {
  const figures = new Map(round.status?.nodes.map((node) => [node.alias, node.figures]));
  const facts: MetricFacts = { connections: [], disks: [] };
  const holders = round.nodes.filter(holdsData).map(({ alias }) => alias);
  let trends: Promise<DiskTrends> | undefined;
  for (const { alias, address: host, role } of round.nodes) {
    if (role === 'agent') continue;
    const gap = { source: alias, why: round.down.has(alias) ? notRunning : noMetrics };
    const {
      connectionNum: open,
      maxConnections: limit,
      diskFreeSpace,
      diskCapacity,
    } = figures.get(alias) ?? {};
    const isKnown = typeof open === 'number' && typeof limit === 'number' && limit > 0;
    facts.connections.push(isKnown ? { source: alias, value: { alias, host, role, open, limit } } : gap);
    if (!holdsData({ role })) continue;
    const free = Number(diskFreeSpace ?? Number.NaN);
    const read = async (): Promise<Disk> => {
      trends ??= diskTrends(round.clusterId, holders, round.signal);
      return { alias, host, free, trend: (await trends).get(alias) };
    };
    facts.disks.push(diskCapacity && free >= 0 ? await attempt(round, alias, read) : gap);
  }
  return facts;
}
