import { beforeAll, expect } from 'vitest';
import { Client } from '@/e2e/simulator/testing/client';
import { listRevisions } from '@/lib/cluster/revisions/history';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import { configView } from '@/lib/cluster/revisions/view';
import type { ConfigChange } from '@/lib/core/config/document';
import { setEntry } from '@/lib/core/config/edit';
import { configure } from '@/lib/operations/configure/operation';
import { begin, review } from '@/lib/operations/operation';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { anna, ended } from '@/lib/testing/runs/plans';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { addresses, deployInput } from './sandbox';
import { beginAccepting, deployCluster, withWorld } from './world';

/** The cluster of `withDeployed`. */
export let id: string;

export const CONFIG = '/opt/dolphindb/server/clusterDemo/config';
export const sites = addresses.map((host) => ({ host, port: 8800 }));
export const view = () => configView(id, { fresh: true });
export const documentIn = (from: ConfigView, key: string) =>
  from.documents.find((each) => each.key === key) ?? expect.unreachable(key);

export function changeOf(
  from: ConfigView,
  key: string,
  name: string,
  value: string,
  more: Partial<ConfigChange> = {},
): ConfigChange {
  const { kind, text, hash } = documentIn(from, key);
  const documents = [{ key, text: setEntry(kind, text, name, value), baseHash: hash }];
  return { clusterId: id, documents, note: `set ${name}`, restart: 'later', ...more };
}

export async function leader(): Promise<{ host: string; at: number }> {
  const found = await until(async () => (await findLeader(sites)).leader?.host, 'a leader');
  return { host: found, at: addresses.indexOf(found) };
}

/** Returns the leader's node configuration lines, read through the official client. */
export async function groupLines(): Promise<string[]> {
  const client = await Client.connect(`${(await leader()).host}:8800`);
  try {
    return await client.ask<string[]>('loadClusterNodesConfigs');
  } finally {
    client.close();
  }
}

export const file = (host: number, name: string) => onHost(host, `cat ${CONFIG}/${name}`);
/** The plan and findings of a change. */
export const reviewChange = async (change: ConfigChange) => {
  const { findings: against, shown } = await review(configure, change);
  return { against, ...(shown ?? expect.unreachable('nothing is shown')) };
};
/** Starts a change that needs no confirmation. */
export const applyChange = (change: ConfigChange, actor: typeof anna) =>
  begin(configure, change, { accepted: [] }, actor);
export const newest = async () => (await listRevisions(id))[0]?.number;
export const apply = async (change: ConfigChange) => {
  const run = await ended(await beginAccepting(configure, change, anna));
  return { run, revision: await newest() };
};

/** Deploys a cluster for the tests of a file. The default is the tutorial's, with twelve nodes. */
export function withDeployed(spec = deployInput().cluster.spec): void {
  withWorld();
  beforeAll(async () => {
    id = await deployCluster('demo', '/opt/dolphindb', spec);
  });
}
