import { siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { majorityOf } from '@/lib/core/topology/majority';
import { isWorker } from '@/lib/core/topology/nodes';
import { isLoopback, isPublicIp } from './addresses';
import { inFile, locationIn, some } from './finding-parts';
import { locationOf, type Model, sited } from './model';

/** Checks the cluster as a whole: V-TOP-08 to 18. */
export function topologyRules(model: Model): Finding[] {
  return [
    ...agentsOfHosts(model),
    ...controllerCount(model),
    ...controllerSpread(model),
    ...controllerListed(model),
    ...addresses(model),
  ];
}

function* agentsOfHosts({ processes, rows, nodesFile }: Model): Iterable<Finding> {
  // Controllers know only the agents listed in cluster.nodes.
  const byHost = groupBy(nodesFile ? rows : processes, ({ host }) => host.toLowerCase());
  for (const nodes of byHost.values()) {
    const agents = nodes.filter(({ role }) => role === 'agent');
    const worker = nodes.find(isWorker);
    const [first, second] = agents;
    if (first && second) {
      const names = some(agents.map(({ alias }) => alias));
      yield finding.error('V-TOP-08', {
        ...locationIn(second),
        en: `${first.host} has ${agents.length} agents (${names.en}). A host can have only one`,
        zh: `${first.host} 上有 ${agents.length} 个代理节点（${names.zh}），每台主机只能有一个`,
        host: first.host,
      });
      continue;
    }
    if (first || !worker) continue;
    const names = some(nodes.filter(isWorker).map(({ alias }) => alias));
    yield finding.error('V-TOP-09', {
      ...locationIn(worker),
      en: `${names.en} cannot be started, because the host ${worker.host} has no agent`,
      zh: `${worker.host} 上没有代理节点，无法启动 ${names.zh}`,
      host: worker.host,
    });
  }
}

function* controllerCount(model: Model): Iterable<Finding> {
  const { processes, rows, ha, nodesFile, controllers: files, input } = model;
  const listed = rows.filter(({ role }) => role === 'controller');
  // A Raft group is made of the listed controllers; one that only has a file is V-TOP-15.
  const controllers =
    ha && listed.length > 0 ? listed : processes.filter(({ role }) => role === 'controller');
  const count = controllers.length;
  if (count === 0 && !nodesFile) return;
  const location = controllers[count - 1] ?? inFile(nodesFile);
  if (!ha) {
    // Without any controller.cfg, the input is only part of a cluster, and its controller need not be listed.
    if (count === 1 || (input.files && files.length === 0 && count === 0)) return;
    yield finding.error('V-TOP-10', {
      ...locationIn(location),
      en: `Without dfsHAMode=Raft, a cluster must have exactly one controller, not ${count}`,
      zh: `未设置 dfsHAMode=Raft 的集群只能有一个控制节点，当前有 ${count} 个`,
      parameters: ['dfsHAMode'],
    });
    return;
  }
  if (count < 3)
    yield finding.error('V-TOP-11', {
      ...locationIn(location),
      en: `An HA cluster needs at least 3 controllers, not ${count}`,
      zh: `高可用集群至少需要 3 个控制节点，当前有 ${count} 个`,
    });
  if (count % 2 === 0)
    yield finding.error('V-TOP-12', {
      ...locationIn(location),
      en: `The number of controllers must be odd, but this cluster has ${count}`,
      zh: `控制节点的数量必须为奇数，当前为 ${count}`,
    });
}

function* controllerSpread({ processes, ha }: Model): Iterable<Finding> {
  const controllers = processes.filter(({ role }) => role === 'controller');
  if (!ha || controllers.length < 2) return;
  const byHost = groupBy(controllers, ({ host }) => host.toLowerCase());
  const majority = majorityOf(controllers.length);
  for (const nodes of byHost.values()) {
    const [first, second] = nodes;
    if (!second) continue;
    const names = some(nodes.map(({ alias }) => alias));
    yield finding.warning('V-TOP-13', {
      ...locationIn(second),
      en: `The controllers ${names.en} share the host ${first.host}, so they fail together if that host fails (pseudo-HA)`,
      zh: `控制节点 ${names.zh} 位于同一主机 ${first.host}，该主机宕机时会同时失效（伪高可用）`,
      host: first.host,
    });
    const left = controllers.length - nodes.length;
    if (left < majority) {
      yield finding.warning('V-TOP-14', {
        ...locationIn(second),
        en: `If ${first.host} fails, the cluster will stop, because only ${left} of the ${controllers.length} controllers will be left. The cluster needs at least ${majority}`,
        zh: `若 ${first.host} 宕机，${controllers.length} 个控制节点将只剩 ${left} 个，集群将不可用（至少需要 ${majority} 个）`,
        host: first.host,
      });
    }
  }
}

function* controllerListed({ ha, controllers, rows, nodesFile }: Model): Iterable<Finding> {
  const listed = rows.filter(({ role }) => role === 'controller');
  if (!nodesFile) return;
  const sites = new Set(listed.map(siteOf));
  for (const own of sited(controllers)) {
    const site = siteOf(own.site);
    if (sites.has(site)) continue;
    if (!ha && listed.length === 0) {
      yield finding.info('V-TOP-16', {
        ...locationIn(locationOf(own, 'localSite')),
        en: `The controller ${site} is not listed in cluster.nodes. Listing it is optional in a cluster without high availability`,
        zh: `cluster.nodes 未列出 ${site}；非高可用集群可以不列出控制节点`,
      });
      continue;
    }
    const near = listed.find(
      (row) => row.alias === own.site.alias || (row.host === own.site.host && row.port === own.site.port),
    );
    yield finding.error('V-TOP-15', {
      ...locationIn(locationOf(own, 'localSite')),
      en: `localSite ${show(site)} is not listed in cluster.nodes${near ? `. Line ${near.line} of that file has a similar entry: ${siteOf(near)}` : ''}`,
      zh: `localSite ${show(site)} 未列在 cluster.nodes 中${near ? `；该文件第 ${near.line} 行有相近的条目：${siteOf(near)}` : ''}`,
      matchKey: `${show(site)} ${near ? siteOf(near) : ''}`,
      alias: own.site.alias,
    });
  }
}

function* addresses({ processes }: Model): Iterable<Finding> {
  const byHost = groupBy(processes, ({ host }) => host.toLowerCase());
  for (const [first] of byHost.values()) {
    const { host } = first;
    if (byHost.size > 1 && isLoopback(host)) {
      yield finding.error('V-TOP-18', {
        ...locationIn(first),
        en: `${host} is a loopback address, so nodes on other hosts cannot connect to it. Use the host's network address`,
        zh: `${host} 是回环地址，其他主机上的节点无法连接；请使用主机的网络地址`,
        host,
      });
      continue;
    }
    if (!isPublicIp(host)) continue;
    yield finding.warning('V-TOP-17', {
      ...locationIn(first),
      en: `${host} is not a private address (10/8, 172.16/12, 192.168/16)`,
      zh: `${host} 不是内网地址（10/8、172.16/12、192.168/16）`,
      host,
    });
  }
}
