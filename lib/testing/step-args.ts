import type { NodeArgs } from '@/lib/cluster/records/node';

/** Returns a node on a host that does not exist. */
export const nodeArgs = (alias: string, role: NodeArgs['role'] = 'datanode'): NodeArgs => ({
  alias,
  role,
  address: '127.0.0.1',
  port: 1,
  hostId: 'h1',
  dir: '/opt/dolphindb',
});

/** Returns the arguments of a step that stops or starts these data nodes. */
export const ledArgs = (...aliases: string[]) => ({
  clusterId: 'c',
  controllers: [nodeArgs('c1', 'controller')],
  nodes: aliases.map((alias) => nodeArgs(alias)),
});
