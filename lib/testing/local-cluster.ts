import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { onTestFinished } from 'vitest';
import { fileOf, logOf, pathsOf, startScriptOf } from '@/lib/cluster/installations/paths';
import { nodesIn, storedOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import {
  type ResolvedCluster,
  resolveCluster,
  resolveLayout,
  storeInstallations,
} from '@/lib/cluster/records/resolve-cluster';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import {
  configFileOf,
  holdsData,
  holdsMetadata,
  isLaunched,
  launchedRoleOf,
} from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { anna } from './runs/plans';
import { dirForTest } from './temp-dir';

export function put(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

export const licenceUntil = (date: string): string =>
  `${date},64,16,50,Bank,0,-1,,1\n${Buffer.alloc(256).toString('base64')}\n`;
export const scriptOf = (node: NodeArgs): string =>
  `${pathsOf(node).work}/${startScriptOf(launchedRoleOf(node))}`;
export const homeOf = (node: NodeArgs): string => `${pathsOf(node).data}/${node.alias}`;

function writeData(node: NodeArgs, ha: boolean): void {
  const home = homeOf(node);
  put(logOf(node), '');
  put(scriptOf(node), 'exit');
  if (holdsMetadata(node))
    put(`${ha || holdsData(node) ? `${home}/dfsMeta` : dirname(home)}/DFSMetaLog.0`, 'databases');
  if (holdsMetadata(node) && ha) put(`${home}/raft/raftWAL1`, 'entries');
  const files = [
    'storage/CHUNKS/prices/1/t/price.col',
    'storage/CHUNK_METADATA/editlog.0',
    'log/redoLog/head.log',
  ];
  for (const file of holdsData(node) ? files : []) put(`${home}/${file}`, `written by ${node.alias}`);
}

/** Starts a shell that looks like the node in the process list. Returns the function that ends it. */
function pretend(node: NodeArgs): () => Promise<unknown> {
  const { binary, work, data } = pathsOf(node);
  const own = isLaunched(node)
    ? ['-home', data, '-config', fileOf(node, configFileOf(node))]
    : [
        '-home',
        homeOf(node),
        '-config',
        '/noconfig',
        '-localSite',
        `${node.address}:${node.port}:${node.alias}`,
      ];
  const child = spawn(binary, ['-c', 'read line', '-mode', node.role, ...own], { cwd: work });
  const ended = once(child, 'close');
  return () => {
    child.stdin.end();
    return ended;
  };
}

/** Stores a deployed cluster of one host, with files in a temporary directory and a process for each node. For `localHost`. */
export async function localCluster(
  spec: ClusterSpec,
  containerized = false,
): Promise<ResolvedCluster & { stop(): Promise<unknown> }> {
  const installDir = `${dirForTest('deck-cluster-')}/ddb`;
  const host = { id: 'local', name: 'local', address: spec.hosts[0]?.address ?? '' };
  if ((await db().host.count()) === 0) {
    const login = {
      name: 'unused',
      username: 'ddb',
      kind: 'password',
      password: 'unused',
      sudo: 'none',
    } as const;
    await db().host.create({ data: { ...host, credentialId: await createCredential(login, anna) } });
  }
  const { id, name } = await db().cluster.create({
    data: {
      name: installDir,
      installDir,
      spec: json(spec),
      createdBy: 'anna',
      deployedAt: new Date(),
      hosts: { create: { hostId: host.id, position: 0 } },
    },
  });
  const { installations } = resolveLayout({ id, name, installDir, spec, containerized }, [host]);
  await storeInstallations(db(), id, installations.map(storedOf));
  const first = {
    number: 1,
    kind: 'first',
    status: 'applied',
    author: 'anna',
    changes: [],
    restart: [],
    appliedAt: new Date(0),
  };
  await db().configRevision.create({
    data: { ...first, clusterId: id, documents: json(documentsOfSpec(spec)) },
  });
  for (const at of installations) {
    const { licence, binary, programs } = pathsOf(at);
    put(licence, licenceUntil('2099.01.01'));
    put(`${programs}/dolphindb.dos`, '');
    copyFileSync('/bin/sh', binary);
    for (const [file, text] of Object.entries(at.files)) put(fileOf(at, file), text);
    for (const node of nodesIn(at)) writeData(node, spec.ha);
  }
  const processes = installations.flatMap(nodesIn).map(pretend);
  const stop = (): Promise<unknown> => Promise.all(processes.map((end) => end()));
  onTestFinished(async () => void (await stop()));
  return { ...(await resolveCluster(id)), stop };
}
