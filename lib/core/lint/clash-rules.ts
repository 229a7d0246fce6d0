import { siteOf } from '@/lib/core/config/site';
import { besideIn } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { aboutNode, locationIn } from './finding-parts';
import { locationOf, type Model, numberOf, type Sited, sited } from './model';

/** Checks names and ports between the files of a cluster: V-TOP-01 and 03. */
export function clashRules(model: Model): Finding[] {
  return [...sameNameInFiles(model), ...samePortInFiles(model), ...subscriptionPorts(model)];
}

function* sameNameInFiles({ controllers, agents, tree, rows }: Model): Iterable<Finding> {
  const beside = besideIn(tree);
  const homes = new Map(sited(controllers).map((own) => [own.file, own.site.host]));
  // A copied installation of a pseudo-HA host keeps the agent.cfg of the first; it is never started.
  const idle = (own: Sited, first: Sited) => {
    const controller = beside(own.file, 'controller');
    return (
      own.role === 'agent' &&
      siteOf(own.site) === siteOf(first.site) &&
      controller !== undefined &&
      homes.get(controller) === own.site.host
    );
  };
  const byAlias = groupBy([...sited(controllers), ...sited(agents)], ({ site }) => site.alias);
  for (const [first, ...others] of byAlias.values())
    for (const own of others.filter((each) => !idle(each, first)))
      yield finding.error('V-TOP-01', {
        ...locationIn(locationOf(own, 'localSite')),
        en: `The alias ${show(own.site.alias)} is already used in ${first.file.path}`,
        zh: `别名 ${show(own.site.alias)} 重复，${first.file.path} 中已使用`,
        alias: own.site.alias,
      });
  const rowOf = new Map(rows.map((row) => [row.alias, row]));
  for (const own of [...sited(controllers), ...sited(agents)]) {
    const row = rowOf.get(own.site.alias);
    if (!row || row.role === own.role) continue;
    yield finding.error('V-TOP-01', {
      ...locationIn(locationOf(own, 'localSite')),
      en: `localSite uses the alias ${show(own.site.alias)}, but in cluster.nodes that alias belongs to a node whose role is ${row.role}`,
      zh: `localSite 使用了别名 ${show(own.site.alias)}，但在 cluster.nodes 中，该别名属于一个类型为 ${row.role} 的节点`,
      alias: own.site.alias,
    });
  }
}

function* samePortInFiles({ controllers, agents, rows }: Model): Iterable<Finding> {
  const address = (site: { host: string; port: number }) => `${site.host.toLowerCase()}:${site.port}`;
  const own = [...sited(controllers), ...sited(agents)];
  const first = new Map<string, Sited>();
  const byRow = new Map(rows.map((row) => [address(row), row]));
  for (const item of own) {
    const key = address(item.site);
    const other = first.get(key);
    if (!other) first.set(key, item);
    const row = byRow.get(key);
    const clash =
      other && other.site.alias !== item.site.alias
        ? `${other.site.alias} (${other.file.path})`
        : row && row.role !== item.role && row.alias !== item.site.alias
          ? `${row.alias} (${row.file})`
          : undefined;
    if (clash === undefined) continue;
    yield finding.error('V-TOP-03', {
      ...locationIn(locationOf(item, 'localSite')),
      en: `The address ${key} is used by ${show(clash)} and ${show(item.site.alias)}`,
      zh: `${key} 同时被 ${show(clash)} 和 ${show(item.site.alias)} 使用`,
      ...aboutNode(item.site),
    });
  }
}

function* subscriptionPorts(model: Model): Iterable<Finding> {
  const used = new Map(
    model.processes.map((node) => [`${node.host.toLowerCase()}:${node.port}`, node.alias]),
  );
  for (const node of model.workers) {
    const given = model.given(node, 'subPort');
    const port = numberOf(given);
    if (port === undefined) continue;
    const key = `${node.host.toLowerCase()}:${port}`;
    const owner = used.get(key);
    if (owner === undefined) {
      used.set(key, node.alias);
      continue;
    }
    yield finding.error('V-TOP-03', {
      ...locationIn(given),
      en: `subPort ${port} of ${show(node.alias)} is already used by ${show(owner)} on ${node.host}`,
      zh: `${show(node.alias)} 的 subPort ${port} 在 ${node.host} 上已被 ${show(owner)} 使用`,
      ...aboutNode(node),
    });
  }
}
