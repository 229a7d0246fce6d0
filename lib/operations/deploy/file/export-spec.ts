import { isIP } from 'node:net';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { nextHostName } from '@/lib/core/topology/change-nodes-defaults';
import { isHostName } from '@/lib/core/topology/names';
import type { ClusterSpec, HostSpec } from '@/lib/core/topology/spec';
import { holdsSecret, settingKey } from './fields';
import type { ClusterFile, Value } from './schema';

type Exported = Pick<ClusterFile, 'ha' | 'nodes' | 'controllerSettings' | 'agentSettings' | 'nodeSettings'>;

/** Returns a spec's nodes and settings for a file. Nodes name their host, so that each address is written once. Secrets become variables. */
export function exportedSpec(spec: ClusterSpec): Exported {
  const variables = new Map<string, string>();
  const safe = (key: string, value: string): Value => {
    if (!holdsSecret(key, value)) return value;
    const base = `DDB_${key.replace(/(?<=[a-z\d])(?=[A-Z])|\W+/g, '_').toUpperCase()}`;
    let env = base;
    for (let n = 2; (variables.get(env) ?? value) !== value; n++) env = `${base}_${n}`;
    variables.set(env, value);
    return { env };
  };
  const record = (entries: [string, string][]) =>
    entries.length > 0
      ? Object.fromEntries(entries.map(([key, value]) => [key, safe(key, value)]))
      : undefined;
  const nameOf = (host: string): string => {
    const name = spec.hosts.find(({ address }) => address === host)?.name ?? host;
    return spec.hosts.some(({ address }) => address === name) ? host : name;
  };
  const lines = spec.nodeSettings.map((line): [string, string] => [settingKey(line), line.value]);
  const repeats = new Map(lines).size < lines.length;
  return {
    ha: spec.ha,
    nodes: spec.nodes.map((node) => ({
      ...node,
      host: nameOf(node.host),
      settings: record(Object.entries(node.settings ?? {})),
    })),
    controllerSettings: record(Object.entries(spec.controllerSettings)),
    agentSettings: record(Object.entries(spec.agentSettings)),
    nodeSettings: repeats
      ? spec.nodeSettings.map((line) => ({ ...line, value: safe(settingKey(line), line.value) }))
      : record(lines),
  };
}

/** Returns the hosts with their names in Deck. One that has no name fit for a file gets a key, so that its address appears only once. */
export function namedHosts({ spec, hostList }: Pick<ClusterView, 'spec' | 'hostList'>): HostSpec[] {
  const isFit = (name: string): boolean =>
    isHostName(name) && !isIP(name) && !spec.hosts.some(({ address }) => address === name);
  const own = spec.hosts.map(
    ({ address }) => hostList.find((host) => host.address === address && isFit(host.name))?.name,
  );
  const taken = own.flatMap((name) => name ?? []);
  return spec.hosts.map((host, at) => {
    const key = [host.name, `P${at + 1}`].find((each) => isFit(each) && !taken.includes(each));
    const name = own[at] ?? key ?? nextHostName({ hosts: taken.map((each) => ({ ...host, name: each })) });
    taken.push(name);
    return { ...host, name };
  });
}
