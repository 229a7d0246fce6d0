import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted, type Text } from '@/lib/core/text';
import { changedSpec, leavingNodes, ledBy, movedNodes, type NodeChange } from './change-nodes';
import { controllerFindings } from './change-nodes-controllers';
import { isInPlace } from './change-sites';
import { siteFindings } from './change-sites-findings';
import { type Claims, freeShift, portFinding, portOwners } from './claims';
import { isAlias } from './names';
import { isWorker, nodesOf, nodesOn } from './nodes';
import type { ClusterSpec, NodeSpec } from './spec';

/** Facts beyond the configuration. */
export interface ChangeFacts {
  /** Nodes that the licence allows. */
  maxNodes?: number;
  /** Ports and directories that others use on the hosts. */
  claims?: Claims;
  /** Default remedies by code. The browser does not have the table, so the page sends those of `CHANGE_CODES`. */
  remedies?: Record<string, Text | undefined>;
}

/** Rules checked here; the linter's findings for them would be duplicates. */
export const CHANGE_RULES = new Set([
  'V-TOP-01',
  'V-TOP-02',
  'V-TOP-03',
  'V-TOP-04',
  'V-TOP-08',
  'V-TOP-09',
  'V-TOP-10',
  'V-TOP-11',
  'V-TOP-12',
  'V-TOP-19',
  'V-TOP-20',
  'V-TOP-21',
  'V-RES-06',
  'V-REP-01',
]);

/** The codes of `changeFindings` that need a default remedy. */
export const CHANGE_CODES = [
  ...CHANGE_RULES,
  'SETUP-AGENT',
  'SETUP-EMPTY',
  'SETUP-HOST',
  'SETUP-METADATA',
  'SETUP-MOVE-CONTROLLER',
  'SETUP-UNKNOWN',
];

/** Returns the findings for a node change. Fast enough to call on every keystroke. */
export function changeFindings(
  spec: ClusterSpec,
  nodeChange: NodeChange,
  facts: ChangeFacts = {},
): Finding[] {
  const after = changedSpec(spec, nodeChange);
  const findings = isInPlace(nodeChange)
    ? siteFindings(spec, nodeChange, facts.claims)
    : [
        ...nodeChange.add.flatMap((node, index) => [...newNodeFindings(spec, nodeChange, node, index)]),
        ...(facts.claims ? claimedPorts(spec, nodeChange, facts.claims) : []),
        ...hostFindings(after, nodeChange),
        ...controllerFindings(spec, after, nodeChange),
        ...removalFindings(spec, after, nodeChange),
        ...licenceFindings(spec, after, nodeChange, facts),
      ];
  return findings.map((each) => {
    const remedy = each.remedy ?? facts.remedies?.[each.rule];
    return remedy ? { ...each, remedy } : each;
  });
}

function* newNodeFindings(
  spec: ClusterSpec,
  nodeChange: NodeChange,
  node: NodeSpec,
  index: number,
): Iterable<Finding> {
  const { alias, host, port, role, computeGroup, zone } = node;
  const about = { alias };
  const others = [
    ...spec.nodes.filter((known) => !nodeChange.remove.includes(known.alias)),
    ...nodeChange.add.slice(0, index),
  ];
  if (!isAlias(alias)) {
    yield finding.error('V-TOP-02', {
      en: `"${alias}" is not a valid alias. Use only letters, digits, _ and -`,
      zh: `“${alias}”不是合法的别名（仅限字母、数字、_ 和 -）`,
      ...about,
    });
  }
  const moves = movedNodes(spec, nodeChange).some(({ to }) => to === node);
  const taken = others.some((other) => other.alias === alias);
  if (taken || (!moves && spec.nodes.some((known) => known.alias === alias))) {
    yield finding.error('V-TOP-01', {
      en: `The alias ${alias} is already used`,
      zh: `别名 ${alias} 已被使用`,
      ...about,
    });
  }
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    yield finding.error('V-TOP-04', {
      en: `${port} is not a valid port`,
      zh: `${port} 不是合法的端口`,
      ...about,
    });
  const clash = others.find((other) => other.host === host && other.port === port);
  if (clash) {
    yield finding.error('V-TOP-03', {
      en: `Port ${port} on ${host} is used by ${clash.alias}`,
      zh: `${host} 的端口 ${port} 已被 ${clash.alias} 使用`,
      ...about,
    });
  }
  const hosts = [...spec.hosts, ...nodeChange.hosts];
  if (!hosts.some(({ address }) => address === host))
    yield finding.error('SETUP-HOST', {
      en: `${host} is not a host of this cluster`,
      zh: `${host} 不是本集群的主机`,
      ...about,
    });
  if (computeGroup && role !== 'computenode')
    yield finding.error('V-TOP-21', {
      en: `Only compute nodes can belong to a compute group`,
      zh: '只有计算节点可以属于计算组',
      ...about,
    });
  if (computeGroup && !alias.startsWith(computeGroup)) {
    const en = `Aliases in the compute group ${computeGroup} should start with ${computeGroup}`;
    const zh = `计算组 ${computeGroup} 中节点的别名应以 ${computeGroup} 开头`;
    yield finding.warning('V-TOP-19', { en, zh, ...about });
  }
  yield* zoneFindings(spec, node, zone);
}

function claimedPorts({ nodes }: ClusterSpec, { add }: NodeChange, claims: Claims): Finding[] {
  const ownerOf = portOwners(claims);
  const shift = add.length > 0 ? freeShift(add, claims, nodes) : 0;
  return add.flatMap((node) => {
    const owner = ownerOf(node);
    return owner ? [{ ...portFinding(node, owner, node.port + shift), alias: node.alias }] : [];
  });
}

/** In a cluster with zones, `addNode` requires an existing zone. */
function zoneFindings(spec: ClusterSpec, node: NodeSpec, zone: string | undefined): Finding[] {
  const zones = [...new Set(spec.nodes.flatMap((known) => known.zone ?? []))];
  if (!isWorker(node) || (zone === undefined && zones.length === 0)) return [];
  if (zone !== undefined && zones.includes(zone)) return [];
  const list = zones.join(', ');
  const en = list
    ? `${node.alias} must be in one of the cluster's zones: ${list}`
    : 'This cluster does not use zones, so you cannot assign a zone to an individual node';
  const zh = list
    ? `${node.alias} 必须选择集群已有的 zone：${list}`
    : '集群未使用 zone，不能只为单个节点设置';
  return [finding.error('V-TOP-20', { en, zh, alias: node.alias })];
}

function* hostFindings(after: ClusterSpec, nodeChange: NodeChange): Iterable<Finding> {
  const touched = new Set([
    ...nodeChange.add.map(({ host }) => host),
    ...nodeChange.hosts.map(({ address }) => address),
  ]);
  for (const { address } of after.hosts) {
    const nodes = nodesOn(after, address);
    const agents = nodes.filter(({ role }) => role === 'agent').length;
    const workers = nodes.filter(isWorker).map(({ alias }) => alias);
    const about = { host: address };
    if (agents > 1) {
      yield finding.error('V-TOP-08', {
        en: `${address} would have two agents`,
        zh: `${address} 上会有两个代理节点`,
        ...about,
      });
    } else if (agents === 0 && workers.length > 0) {
      const list = workers.join(', ');
      yield finding.error('V-TOP-09', {
        en: `Host ${address} has no agent, so ${list} cannot be started`,
        zh: `${address} 上没有代理节点，无法启动 ${list}`,
        ...about,
      });
    } else if (touched.has(address) && nodes.length === 0) {
      yield finding.error('SETUP-EMPTY', {
        en: `${address} would have no nodes`,
        zh: `${address} 上没有任何节点`,
        ...about,
      });
    }
  }
}

function* removalFindings(spec: ClusterSpec, after: ClusterSpec, nodeChange: NodeChange): Iterable<Finding> {
  const removed = leavingNodes(spec, nodeChange);
  yield* nodeChange.remove
    .filter((alias) => !spec.nodes.some((node) => node.alias === alias))
    .map((alias) =>
      finding.error('SETUP-UNKNOWN', {
        en: `The cluster has no node ${alias}`,
        zh: `集群中没有节点 ${alias}`,
        alias,
      }),
    );
  for (const agent of removed.filter(({ role }) => role === 'agent')) {
    const left = ledBy(after, agent);
    if (left.length === 0) continue;
    const replaced = nodesOn(after, agent.host).some(({ role }) => role === 'agent');
    if (replaced) continue;
    const list = left.join(', ');
    yield finding.error('SETUP-AGENT', {
      en: `Without the agent ${agent.alias}, ${list} cannot be started or stopped. Remove those nodes too, or keep the agent`,
      zh: `移除代理节点 ${agent.alias} 后，将无法启停 ${list}。请一并移除这些节点，或保留该代理节点`,
      alias: agent.alias,
    });
  }
  yield* replicationFindings(spec, after);
}

/** Checks the cluster's replication factor and each zone's (`<zone>.dfsReplicationFactor`) against the data nodes that hold the replicas. */
function* replicationFindings(spec: ClusterSpec, after: ClusterSpec): Iterable<Finding> {
  const name = 'dfsReplicationFactor';
  const zones = Object.keys(spec.controllerSettings).filter((key) => key.endsWith(`.${name}`));
  for (const key of [name, ...zones]) {
    const factor = Number(spec.controllerSettings[key] ?? 0);
    const zone = key === name ? undefined : key.slice(0, -name.length - 1);
    const count = (of: ClusterSpec) =>
      nodesOf(of, 'datanode').filter((node) => zone === undefined || node.zone === zone).length;
    const before = count(spec);
    const left = count(after);
    if (left >= before || (left >= factor && left > 0)) continue;
    yield finding.error('V-REP-01', {
      en: `Only ${counted(left, 'data node')} would remain, but ${key} requires ${counted(factor, 'replica')}. All writes would fail`,
      zh: `变更后仅剩 ${left} 个数据节点，而 ${key} 要求 ${factor} 个副本，所有写入都将失败`,
    });
  }
}

/** All nodes but agents count (START-01). Controllers do not block a change that adds no more than it removes. */
function* licenceFindings(
  spec: ClusterSpec,
  after: ClusterSpec,
  nodeChange: NodeChange,
  { maxNodes }: ChangeFacts,
): Iterable<Finding> {
  const count = ({ nodes }: ClusterSpec): number => nodes.filter(({ role }) => role !== 'agent').length;
  const total = count(after);
  if (!maxNodes || nodeChange.add.length === 0 || total <= maxNodes) return;
  const blocks = total > count(spec) || after.nodes.filter(isWorker).length > maxNodes;
  yield finding[blocks ? 'error' : 'warning']('V-RES-06', {
    en: `The licence allows only ${counted(maxNodes, 'node')}. After this change, the cluster would have ${total} nodes, including controllers`,
    zh: `授权许可只允许 ${maxNodes} 个节点；变更后集群将有 ${total} 个节点（含控制节点）`,
    seen: `${total} > ${maxNodes}`,
  });
}

/** Rules that apply only to the complete change, because nodes added later may satisfy them. */
const OF_THE_WHOLE = new Set(['V-TOP-11', 'V-TOP-12']);

/** Returns whether the findings block adding nodes to a change that is still being edited. */
export function forbidsPart(findings: readonly Finding[]): boolean {
  return findings.some(({ severity, rule }) => severity === 'error' && !OF_THE_WHOLE.has(rule));
}
