import { groupBy } from '@/lib/core/group-by';
import type { OwnFile } from './common';
import { isWorker } from './nodes';
import type { HostSpec, NodeSetting, NodeSpec } from './spec';

const KEY = 'publicName';

/**
 * Sets a host's public name if all its controllers, data nodes and compute nodes share one, and removes it from the
 * controllers' entries. Returns the remaining cluster.cfg lines. Less regular cases stay as plain settings.
 */
export function takePublicNames(
  hosts: HostSpec[],
  nodes: readonly NodeSpec[],
  controllers: readonly OwnFile[],
  lines: NodeSetting[],
): NodeSetting[] {
  const values = new Map<string, string[]>();
  for (const { qualifier, name, value } of lines) {
    if (name === KEY && qualifier !== undefined)
      values.set(qualifier, [...(values.get(qualifier) ?? []), value]);
  }
  const taken = new Set<string>();
  const workersOn = groupBy(nodes.filter(isWorker), ({ host }) => host);
  for (const host of hosts) {
    const workers = workersOn.get(host.address) ?? [];
    const own = controllers.filter(({ node }) => node.host === host.address);
    const found = [
      ...workers.map(({ alias }) => values.get(alias) ?? []),
      ...own.map(({ entries }) => [entries.get(KEY) ?? '']),
    ];
    const name = found[0]?.[0];
    if (!name || !found.every((list) => list.length === 1 && list[0] === name)) continue;
    host.publicName = name;
    for (const { alias } of workers) taken.add(alias);
    for (const { entries } of own) entries.delete(KEY);
  }
  return lines.filter(
    ({ qualifier, name }) => !(name === KEY && qualifier !== undefined && taken.has(qualifier)),
  );
}
