import type { Combination } from './choices';
import { type BuiltCluster, LOGINS, unpack } from './cluster';
import { configFiles } from './config-files';
import { file, typed } from './launch';
import type { Names } from './names';
import { membersOf, type OtherCluster, type SceneNode } from './scene';

/** The same user runs it. Its controller and agent have the same aliases and command lines, but other ports and another working directory. */
function otherCluster(cluster: BuiltCluster, sameBinaries: boolean, { base }: Names): OtherCluster {
  const [first, second] = cluster.hosts;
  const user = LOGINS[cluster.login].owner;
  const nodes = cluster.nodes
    .filter(({ role, host }) => host === (role === 'controller' ? first : second))
    .map((node): SceneNode => ({ ...node, port: node.port + 100 }))
    // The simulator's agent stops every data node that has its executable and the alias.
    .map((node) => (node.role === 'datanode' ? { ...node, alias: `${node.alias}0` } : node));
  const dir = sameBinaries ? cluster.dir : `${base}/staging`;
  const work = `${dir}/server/clusterTest`;
  const started = nodes.filter(({ role }) => role !== 'datanode');
  const install = (host: string): string[] => [
    'set -e',
    ...(sameBinaries ? [] : unpack(dir)),
    `mkdir -p ${work}/config ${work}/log; cp ${dir}/server/clusterDemo/start*.sh ${work}`,
    ...Object.entries(configFiles(nodes, host)).map(([name, text]) => file(`${work}/config/${name}`, text)),
    `chown -R ${user}: ${sameBinaries ? work : dir}`,
  ];
  const start = ({ role, host }: SceneNode) => ({
    host,
    lines: typed(user, `cd ${work}; sh ${role === 'agent' ? 'startAgent.sh' : 'startController.sh'}`),
  });
  return {
    nodes,
    sameBinaries,
    install: [started.map(({ host }) => ({ host, lines: install(host).join('\n') }))],
    start: { rounds: [started.map(start)], ...membersOf(nodes), directories: [] },
  };
}

/** Adds a second cluster, and a log shipper that has DolphinDB in its name and reads a node’s log. */
export function withBystanders(
  cluster: BuiltCluster,
  { bystanders }: Combination,
  names: Names,
): BuiltCluster {
  const unrelated = `${names.base}/dolphindb-logs`;
  const log = `${cluster.dir}/server/clusterDemo/log/agent.log`;
  const ship = typed(LOGINS[cluster.login].owner, `cd /; ${unrelated} -F ${log} &`);
  const shippers = cluster.hosts.map((host) => ({ host, lines: `cp /usr/bin/tail ${unrelated}\n${ship}` }));
  return {
    ...cluster,
    unrelated,
    rounds: [...cluster.rounds, shippers],
    other: otherCluster(cluster, bystanders === 'same-binaries', names),
  };
}
