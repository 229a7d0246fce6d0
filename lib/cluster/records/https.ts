import { expandForNode } from '@/lib/core/config/expand';
import { YES } from '@/lib/core/config/same-value';
import { isWorker } from '@/lib/core/topology/nodes';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';

/** Data and compute nodes take HTTPS and its certificate from their agent's file, unless cluster.cfg sets them. */
function settingOf(spec: ClusterSpec, node: NodeSpec, name: string): string | undefined {
  if (!isWorker(node)) {
    const common = node.role === 'controller' ? spec.controllerSettings : spec.agentSettings;
    return node.settings?.[name] ?? common[name];
  }
  const lines = spec.nodeSettings.filter((setting) => setting.name === name);
  const own = expandForNode(lines, node.alias).get(name)?.value;
  const agent = spec.nodes.find(({ role, host }) => role === 'agent' && host === node.host);
  return own ?? (agent && settingOf(spec, agent, name));
}

/** Returns whether the configuration files enable HTTPS for a node. */
export function isConfiguredForHttps(spec: ClusterSpec, node: NodeSpec): boolean {
  return YES.test(settingOf(spec, node, 'enableHTTPS') ?? '');
}

/** Returns the names in a node's `publicName`, for which its certificate is made. */
export function publicNamesOf(spec: ClusterSpec, node: NodeSpec): string[] {
  const ofHost = spec.hosts.find(({ address }) => address === node.host)?.publicName;
  const set = settingOf(spec, node, 'publicName') ?? settingOf(spec, node, 'PublicName');
  // A host's name is written as each data and compute node's own line, which outranks all others.
  return ((isWorker(node) ? (ofHost ?? set) : (set ?? ofHost)) ?? '').split(/[\s;,]+/).filter(Boolean);
}
