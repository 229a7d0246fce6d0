import type { Finding, Severity } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { claimedGb } from '@/lib/core/topology/claims';
import { usedGb } from '@/lib/core/topology/memory';
import { holdsData, isStandaloneNode, runsQueries } from '@/lib/core/topology/roles';
import { collect } from './collect';
import { inFile, locationIn } from './finding-parts';
import { flagOf, type Model, numberOf, type OwnCfg, type Process } from './model';
import { below, hasStricterSettings } from './version';

/** Checks memory settings against each other: V-RES-02 (no limit at all), 03, 04, 07, 14 and 18. */
export function memoryRules(model: Model): Finding[] {
  const atControllers = model.controllers.every(syncs);
  return [
    ...collect(model.processes, (node) => [...unlimited(model, node), ...shares(model, node)]),
    ...collect(model.workers, (node) => needsSync(model, node, node.own ? syncs(node.own) : atControllers)),
  ];
}

function* unlimited(model: Model, node: Process): Iterable<Finding> {
  const given = model.given(node, 'maxMemSize');
  // Controllers and agents often have no entry, so only an explicit 0 is reported for them.
  if (!given && (!runsQueries(node) || !model.clusterFile)) return;
  if (given && numberOf(given) !== 0) return;
  const location = given ?? inFile(model.clusterFile);
  yield finding.warning('V-RES-02', {
    ...locationIn(location),
    en: 'maxMemSize is 0 or not set, so the node can use all the memory of its host',
    zh: 'maxMemSize 为 0 或未设置：没有上限，节点可能占满主机内存',
    parameters: ['maxMemSize'],
  });
}

function* shares(model: Model, node: Process): Iterable<Finding> {
  const limit = numberOf(model.given(node, 'maxMemSize')) ?? 0;
  if (limit <= 0) return;
  const { version } = model.input;
  const part = (name: string) => ({ given: model.given(node, name), gb: numberOf(model.given(node, name)) });
  function* check(rule: string, severity: Severity, name: string, share: number, strict: boolean) {
    const { given, gb } = part(name);
    if (!given || gb === undefined || (strict ? gb < limit * share : gb <= limit * share)) return;
    const percent = share * 100;
    yield finding[severity](rule, {
      ...locationIn(given),
      en: `${name} is ${gb} GB, but should be ${strict ? 'less than' : 'at most'} ${percent}% of maxMemSize. maxMemSize is ${limit} GB`,
      zh: `${name} 为 ${gb} GB，${strict ? '应低于' : '不应超过'} maxMemSize（${limit} GB）的 ${percent}%`,
      parameters: ['maxMemSize'],
    });
  }
  const cacheSeverity = version !== undefined && hasStricterSettings(version) ? 'error' : 'warning';
  if (holdsData(node)) for (const name of CACHES) yield* check('V-RES-03', cacheSeverity, name, 0.5, false);
  if (node.role === 'computenode') yield* check('V-RES-14', 'error', 'computeNodeMemCacheSize', 0.5, false);
  if (runsQueries(node)) {
    yield* check('V-RES-18', 'error', 'memLimitOfQueryResult', 0.8, true);
    yield* check('V-RES-18', 'error', 'memLimitOfTaskGroupResult', 0.5, true);
  }
  const reserved = part('reservedMemSize');
  const emergency = part('emergencyMemSize');
  const location = emergency.given ?? reserved.given;
  const sum = (reserved.gb ?? Math.min(limit * 0.05, 1)) + (emergency.gb ?? Math.min(limit * 0.05, 5));
  if (location && sum > limit / 2) {
    yield finding.error('V-RES-07', {
      ...locationIn(location),
      en: `reservedMemSize and emergencyMemSize add up to ${round(sum)} GB, which is more than half of maxMemSize (${limit} GB)`,
      zh: `reservedMemSize 与 emergencyMemSize 之和（${round(sum)}）超过 maxMemSize=${limit} 的一半`,
      parameters: ['reservedMemSize', 'emergencyMemSize', 'maxMemSize'],
    });
  }
}

const round = (gb: number) => Math.round(gb * 100) / 100;

const CACHES = ['OLAPCacheEngineSize', 'TSDBCacheEngineSize'];

/** Data nodes of 3.00.5 exit at every start with dataSync=1 and no cache engine set, even though one has a default. */
function* needsCache(model: Model, node: Process): Iterable<Finding> {
  if (CACHES.some((name) => (numberOf(model.given(node, name)) ?? 0) > 0)) return;
  const [own] = model.controllers;
  const location = model.given(node, 'dataSync') ?? {
    file: own?.file.path,
    line: own?.entries.get('dataSync')?.line,
  };
  const { version } = model.input;
  const exits = version !== undefined && !below(version, '3.00.5');
  yield finding[exits ? 'error' : 'warning']('V-RES-04', {
    ...locationIn(location),
    en: 'The setting dataSync=1 needs a write cache. Without one, data nodes of version 3.00.5 will not start. Set OLAPCacheEngineSize and TSDBCacheEngineSize to at least 1 (GB)',
    zh: 'dataSync=1 时须开启缓存引擎：请将 OLAPCacheEngineSize 和 TSDBCacheEngineSize 设为不小于 1，否则 3.00.5 的数据节点无法启动',
    parameters: ['dataSync', ...CACHES],
  });
}

const syncs = (own: OwnCfg): boolean => flagOf(own.entries.get('dataSync')) === true;

function* needsSync(model: Model, node: Process, atController: boolean): Iterable<Finding> {
  if (!holdsData(node) || (!node.own && model.controllers.length === 0)) return;
  const file = node.own ? 'dolphindb.cfg' : 'controller.cfg';
  if (atController || flagOf(model.given(node, 'dataSync')) === true) return yield* needsCache(model, node);
  for (const name of CACHES) {
    const given = model.given(node, name);
    if (!given || !(numberOf(given) ?? 0)) continue;
    yield finding.error('V-RES-04', {
      ...locationIn(given),
      en: `${name} is above 0, which turns on the write cache (cache engine). This cache requires dataSync=1 in ${file}`,
      zh: `${name} 大于 0 时，${file} 中必须设置 dataSync=1`,
      parameters: ['dataSync'],
    });
  }
}

/** Checks memory and open files against the hosts' facts: V-RES-02 and 12. */
export function* hostResourceRules(model: Model): Iterable<Finding> {
  const byHost = groupBy(model.processes, ({ host }) => host);
  for (const [address, nodes] of byHost) {
    const facts = model.facts.get(address);
    if (!facts) continue;
    if (facts.memoryGb !== undefined) yield* memoryOf(model, address, nodes, facts.memoryGb);
    if (facts.openFiles !== undefined && facts.openFiles < 102_400) {
      yield finding.warning('V-RES-12', {
        en: `The open files limit on ${address} is ${facts.openFiles}. At least 102400 is recommended`,
        zh: `${address} 的最大打开文件数为 ${facts.openFiles}，建议不低于 102400`,
        host: address,
      });
    }
  }
}

function* memoryOf(model: Model, host: string, nodes: readonly Process[], ram: number): Iterable<Finding> {
  const sumOf = (some: readonly Process[]) =>
    some.reduce((total, node) => total + (numberOf(model.given(node, 'maxMemSize')) ?? 0), 0);
  const sum = sumOf(nodes);
  const used = nodes.reduce((gb, node) => gb + usedGb(node, sumOf([node])), 0);
  const { claims, isDraft } = model.input;
  const claimed = claims && isDraft ? claimedGb(claims, host) : 0;
  if (round(used) <= round(ram * 0.85)) {
    if (used + claimed > ram)
      yield finding.warning('V-RES-02', {
        en: `The nodes on ${host} may use ${round(sum)} GB, and other clusters ${round(claimed)} GB, but the host has only ${round(ram)} GB`,
        zh: `${host} 上本集群的节点可使用 ${round(sum)} GB，其他集群可使用 ${round(claimed)} GB，但该主机只有 ${round(ram)} GB 内存`,
        host,
        remedy: {
          en: 'Lower maxMemSize in one of the clusters, or choose another host',
          zh: '请调低其中一个集群的 maxMemSize，或更换主机',
        },
      });
    return;
  }
  const severity = used > ram ? 'error' : 'warning';
  const share = Math.round((sum / ram) * 100);
  const server = nodes.find(isStandaloneNode);
  if (server) {
    const most = Math.floor(ram * 8.5) / 10;
    yield finding[severity]('V-RES-02', {
      ...locationIn(model.given(server, 'maxMemSize')),
      en: `maxMemSize is ${round(sum)} GB, ${share}% of the ${round(ram)} GB of ${host}`,
      zh: `maxMemSize 为 ${round(sum)} GB，占 ${host} 内存 ${round(ram)} GB 的 ${share}%`,
      host,
      remedy: { en: `Set maxMemSize to at most ${most} GB`, zh: `将 maxMemSize 设为不超过 ${most} GB` },
    });
    return;
  }
  const workers = nodes.filter(runsQueries);
  const others = sumOf(nodes.filter((node) => !runsQueries(node)));
  const fitting = Math.floor(((ram * 0.85 - others) / workers.length) * 10) / 10;
  const lowerWorkers = workers.length > 0 && fitting >= 2;
  // The finding links to the line of the largest size.
  const [location] = nodes
    .flatMap((node) => model.given(node, 'maxMemSize') ?? [])
    .sort((a, b) => (numberOf(b) ?? 0) - (numberOf(a) ?? 0));
  const remedy = lowerWorkers
    ? {
        en: `Set maxMemSize to at most ${fitting} GB for each data or compute node on this host`,
        zh: `将该主机上每个数据节点和计算节点的 maxMemSize 设为不超过 ${fitting} GB`,
      }
    : {
        en: 'Put fewer nodes on this host, or lower maxMemSize for its controllers',
        zh: '减少该主机上的节点，或调低其控制节点的 maxMemSize',
      };
  yield finding[severity]('V-RES-02', {
    ...locationIn(location),
    en: `The maxMemSize values of the ${nodes.length} nodes on ${host} add up to ${round(sum)} GB, ${share}% of the host’s ${round(ram)} GB`,
    zh: `${host} 上 ${nodes.length} 个节点的 maxMemSize 合计 ${round(sum)} GB，占内存 ${round(ram)} GB 的 ${share}%`,
    host,
    remedy,
  });
}
