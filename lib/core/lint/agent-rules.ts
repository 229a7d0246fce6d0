import { parseSite, type Site, siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { aboutNode, locationIn, some } from './finding-parts';
import { locationOf, type Model, type OwnCfg, type Process } from './model';

/** The agents of cluster.nodes, by alias and by `host:port`. */
type AgentRows = Map<string, Process>;

/** Maximum number of entries checked in one `sites` value. */
const MAX_SITES = 1000;

/** Checks every agent.cfg against the controllers and cluster.nodes: V-AGT-01 to 07. */
export function* agentRules(model: Model): Iterable<Finding> {
  const controllers = controllerSites(model);
  const listed = model.rows.filter(({ role }) => role === 'agent').toReversed();
  const rows: AgentRows = new Map(
    listed.flatMap((row) => [
      [row.alias, row],
      [`${row.host}:${row.port}`, row],
    ]),
  );
  for (const agent of model.agents) {
    yield* controllerSiteFindings(agent, controllers);
    yield* sitesFindings(agent, controllers, model.ha);
    if (model.nodesFile) yield* rowFindings(agent, rows);
  }
  yield* outdated(model);
}

/** Returns the controllers as defined in their own files, plus the rows of cluster.nodes that no file contradicts. */
function controllerSites({ controllers, rows }: Model): Site[] {
  const own = controllers.flatMap(({ site }) => site ?? []);
  const taken = new Set(own.flatMap((site) => [site.alias, `${site.host}:${site.port}`]));
  const listed = rows.filter(
    (row) => row.role === 'controller' && !taken.has(row.alias) && !taken.has(`${row.host}:${row.port}`),
  );
  return [...new Map([...own, ...listed].map((site) => [siteOf(site), site])).values()];
}

function* controllerSiteFindings(agent: OwnCfg, controllers: readonly Site[]): Iterable<Finding> {
  const entry = agent.entries.get('controllerSite');
  const location = locationOf(agent, 'controllerSite');
  if (!entry) {
    yield finding.error('V-AGT-01', {
      ...locationIn(location),
      en: 'The agent’s config file has no controllerSite parameter, so the agent cannot find its controller',
      zh: '缺少 controllerSite，代理节点无法找到控制节点',
      parameters: ['controllerSite'],
    });
    return;
  }
  if (controllers.length === 0 || controllers.some((site) => siteOf(site) === entry.value)) return;
  const names = some(controllers.map(siteOf));
  yield finding.error('V-AGT-01', {
    ...locationIn(location),
    en: `controllerSite ${show(entry.value)} does not match the localSite of any controller. The controllers use ${names.en}`,
    zh: `controllerSite ${show(entry.value)} 与任何控制节点的 localSite 都不一致（${names.zh}）`,
    parameters: ['localSite'],
    ...aliasOf(agent),
  });
}

const aliasOf = ({ site }: OwnCfg) => (site ? aboutNode(site) : {});

function* sitesFindings(agent: OwnCfg, controllers: readonly Site[], ha: boolean): Iterable<Finding> {
  const entry = agent.entries.get('sites');
  const location = locationOf(agent, 'sites');
  const more = aliasOf(agent);
  if (!entry) {
    if (!ha) return;
    yield finding.error('V-AGT-02', {
      ...locationIn(location),
      en: 'The sites parameter is missing. In a high-availability cluster, that parameter must list this agent and all controllers',
      zh: '缺少 sites：高可用集群中须列出本代理节点和所有控制节点',
      parameters: ['sites'],
      ...more,
    });
    return;
  }
  const [first = '', ...rest] = entry.value.split(',', MAX_SITES).map((part) => part.trim());
  const own = agent.site ? `${siteOf(agent.site)}:agent` : undefined;
  const startsRight = own === undefined || first === own;
  if (!startsRight) {
    yield finding.error('V-AGT-03', {
      ...locationIn(location),
      en: `The first entry in the sites parameter must be this agent (${own}), not ${show(first)}`,
      zh: `sites 的第一项应为本代理节点 ${own}，当前为 ${show(first)}`,
      ...more,
    });
  }
  if (controllers.length === 0) return;
  // If the agent's own entry is missing entirely, the first entry is a controller like the others.
  const listed = new Set(!startsRight && parseSite(first)?.type === 'controller' ? [first, ...rest] : rest);
  if (!startsRight && own !== undefined) listed.delete(own);
  const wanted = new Set(controllers.map((site) => `${siteOf(site)}:controller`));
  const missing = [...wanted].filter((site) => !listed.has(site));
  const extra = [...listed].filter((site) => !wanted.has(site));
  if (missing.length === 0 && extra.length === 0) return;
  const lack = some(missing);
  const more2 = some(extra);
  const en = [
    missing.length > 0 ? `is missing ${lack.en}` : '',
    extra.length > 0 ? `should not have ${more2.en}` : '',
  ]
    .filter(Boolean)
    .join(' and ');
  const zh = [missing.length > 0 ? `缺少 ${lack.zh}` : '', extra.length > 0 ? `多出 ${more2.zh}` : '']
    .filter(Boolean)
    .join('，');
  yield finding.error('V-AGT-04', {
    ...locationIn(location),
    en: `The sites parameter must list all of this cluster’s controllers and no others, each as host:port:alias:controller. However, the current list ${en}`,
    zh: `sites 须列出本集群的所有控制节点，不能多也不能少，每项格式为“主机:端口:别名:controller”。当前${zh}`,
    ...more,
  });
}

function* rowFindings(agent: OwnCfg, rows: AgentRows): Iterable<Finding> {
  const { site } = agent;
  if (!site) return;
  const row = rows.get(site.alias) ?? rows.get(`${site.host}:${site.port}`);
  const location = locationOf(agent, 'localSite');
  const own = siteOf(site);
  if (!row) {
    yield finding.error('V-AGT-06', {
      ...locationIn(location),
      en: `The agent ${own} is not listed in cluster.nodes`,
      zh: `cluster.nodes 中没有代理节点 ${own}`,
      ...aliasOf(agent),
    });
    return;
  }
  if (siteOf(row) === own) return;
  yield finding.error('V-AGT-05', {
    ...locationIn(location),
    en: `localSite is ${own} in this file but ${siteOf(row)} in cluster.nodes (line ${row.line})`,
    zh: `此处 localSite 为 ${own}，而 cluster.nodes 第 ${row.line} 行为 ${siteOf(row)}`,
    matchKey: `${own} ${siteOf(row)}`,
    ...aliasOf(agent),
  });
}

/** Finds controllers whose localSite was changed while the agents still name the former one. */
function* outdated({ controllers, agents }: Model): Iterable<Finding> {
  const named = agents.flatMap(({ entries }) => {
    const sites = (entries.get('sites')?.value ?? '')
      .split(',', MAX_SITES)
      .filter((part) => part.trim().endsWith(':controller'));
    return [entries.get('controllerSite')?.value ?? '', ...sites].flatMap((part) => parseSite(part) ?? []);
  });
  const exact = new Set(named.map(siteOf));
  const current = new Set(controllers.flatMap(({ site }) => (site ? siteOf(site) : [])));
  for (const own of controllers) {
    const { site } = own;
    if (!site || exact.has(siteOf(site))) continue;
    const former = named.find(
      (item) =>
        !current.has(siteOf(item)) &&
        (item.alias === site.alias || (item.host === site.host && item.port === site.port)),
    );
    if (!former) continue;
    yield finding.error('V-AGT-07', {
      ...locationIn(locationOf(own, 'localSite')),
      en: `localSite is ${siteOf(site)}, but every agent still refers to this controller as ${siteOf(former)}. Update controllerSite and sites in every agent.cfg`,
      zh: `localSite 为 ${siteOf(site)}，但所有代理节点仍通过 ${siteOf(former)} 连接该控制节点。请更新每个 agent.cfg 中的 controllerSite 和 sites`,
      parameters: ['controllerSite', 'sites'],
      ...aboutNode(site),
    });
  }
}
