import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { mostFrequent } from '@/lib/core/topology/common';
import { hasMajority } from '@/lib/core/topology/majority';
import { locationIn, shown } from './finding-parts';
import { flagOf, locationOf, type Model, numberOf, type OwnCfg } from './model';

/** A controller's defaults for absent keys (dolphindb-params.json). */
const DEFAULTS: Record<string, string> = {
  dfsReplicationFactor: '2',
  dfsReplicaReliabilityLevel: '0',
  dataSync: '0',
  raftElectionTick: '800',
  dfsHAMode: '',
};

/** Checks replicas against the data nodes, and the controllers against each other: V-REP-01 to 08. */
export function* replicationRules(model: Model): Iterable<Finding> {
  for (const own of distinct(model.controllers)) yield* ofController(model, own);
  for (const own of model.controllers.slice(0, 1)) yield* ofZones(model, own);
  yield* equalOnAll(model.controllers);
}

const text = (own: OwnCfg, key: string) => own.entries.get(key)?.value ?? DEFAULTS[key] ?? '';
const figure = (own: OwnCfg, key: string) => numberOf({ value: text(own, key) });

/** Returns one controller per distinct pair of factor and level. The others would only repeat its findings. */
function distinct(controllers: readonly OwnCfg[]): OwnCfg[] {
  const keys = ['dfsReplicationFactor', 'dfsReplicaReliabilityLevel', 'dfsRecoveryWaitTime'];
  const byValues = new Map(
    controllers.toReversed().map((own) => [keys.map((key) => text(own, key)).join('\n'), own]),
  );
  return [...byValues.values()].toReversed();
}

function* ofController(model: Model, own: OwnCfg): Iterable<Finding> {
  yield* recoveryWait(own);
  const factor = figure(own, 'dfsReplicationFactor');
  const level = figure(own, 'dfsReplicaReliabilityLevel');
  if (factor === undefined || factor < 1) return;
  const location = locationOf(own, 'dfsReplicationFactor');
  const unset = own.entries.has('dfsReplicationFactor')
    ? { en: '', zh: '' }
    : { en: ' (default)', zh: '（默认值）' };
  if (factor === 1 && model.ha) {
    yield finding.error('V-REP-02', {
      ...locationIn(location),
      en: 'dfsReplicationFactor is 1, but a high-availability cluster needs a value of at least 2',
      zh: '高可用集群的 dfsReplicationFactor 至少为 2，当前为 1',
    });
  } else if (factor === 1) {
    yield finding.info('V-REP-04', {
      ...locationIn(location),
      en: 'With dfsReplicationFactor=1 each chunk has one replica, so a disk failure loses data',
      zh: 'dfsReplicationFactor=1：数据只有一份，磁盘损坏即丢失数据',
    });
  }
  const data = model.workers.filter(({ role }) => role === 'datanode');
  if (!model.nodesFile || data.length === 0) return;
  const hosts = new Set(data.map(({ host }) => host.toLowerCase())).size;
  if (factor > data.length) {
    yield finding.error('V-REP-01', {
      ...locationIn(location),
      en: `dfsReplicationFactor is ${factor}${unset.en}, more than the number of data nodes (${data.length}). Writes will fail`,
      zh: `dfsReplicationFactor 为 ${factor}${unset.zh}，但只有 ${data.length} 个数据节点，无法写入数据`,
      parameters: ['dfsReplicationFactor'],
    });
  } else if (factor > 1 && factor === data.length) {
    yield finding.warning('V-REP-06', {
      ...locationIn(location),
      en: `dfsReplicationFactor is ${factor}${unset.en} and the cluster has only ${data.length} data nodes, so writes fail whenever one of them is down`,
      zh: `dfsReplicationFactor 为 ${factor}${unset.zh}，而集群只有 ${data.length} 个数据节点，任一数据节点宕机都会导致写入失败`,
      parameters: ['dfsReplicationFactor'],
    });
  } else if (factor > 1) yield* neededHosts(model, own, factor, level === 1);
  const levelLocation = locationOf(own, 'dfsReplicaReliabilityLevel');
  if (level === 1 && factor > hosts && factor <= data.length) {
    yield finding.error('V-REP-03', {
      ...locationIn(levelLocation),
      en: `dfsReplicaReliabilityLevel=1 puts each replica on a different host. This needs ${factor} hosts with data nodes, but the cluster has ${hosts}`,
      zh: `dfsReplicaReliabilityLevel=1 要求 ${factor} 个副本位于不同主机，但数据节点只分布在 ${hosts} 台主机上`,
    });
  }
  if (level === 0 && factor > 1 && hosts > 1) {
    yield finding.warning('V-REP-05', {
      ...locationIn(levelLocation),
      en: `All replicas of a chunk can end up on the same host, even though the cluster has ${hosts} hosts, because dfsReplicaReliabilityLevel is 0`,
      zh: `dfsReplicaReliabilityLevel 为 0，即使集群有 ${hosts} 台主机，一个 chunk 的所有副本仍可能位于同一主机`,
      parameters: ['dfsReplicaReliabilityLevel'],
      remedy: { en: 'Set dfsReplicaReliabilityLevel=1', zh: '设置 dfsReplicaReliabilityLevel=1' },
    });
  }
}

/** Controllers that survive the loss of any host make the user expect that writes do too. */
function* neededHosts(model: Model, own: OwnCfg, factor: number, apart: boolean): Iterable<Finding> {
  const hostsOf = (role: string): string[] =>
    model.processes.flatMap((node) => (node.role === role ? node.host.toLowerCase() : []));
  const controllers = hostsOf('controller');
  const together = [...groupBy(controllers, String).values()];
  if (
    !model.ha ||
    together.some(({ length }) => !hasMajority(controllers.length - length, controllers.length))
  )
    return;
  const data = hostsOf('datanode');
  const hosts = [...groupBy(data, String)];
  if (hosts.length > factor || (apart && hosts.length < factor)) return;
  const needed = hosts.flatMap(([host, own]) => (apart || data.length - own.length < factor ? host : []));
  if (needed.length === 0) return;
  yield finding.warning('V-REP-06', {
    ...locationIn(locationOf(own, 'dfsReplicationFactor')),
    en: `Writes can fail whenever ${needed.join(' or ')} is down, because the other hosts cannot take ${factor} replicas (dfsReplicationFactor)`,
    zh: `${needed.join(' 或 ')} 宕机时写入可能失败，因为其余主机无法容纳 ${factor} 个副本（dfsReplicationFactor）`,
    parameters: ['dfsReplicationFactor'],
  });
}

const OF_ZONE = /^(.+)\.dfsReplicationFactor$/;

/** `<zone>.dfsReplicationFactor` counts the copies in one zone, on that zone's data nodes. */
function* ofZones(model: Model, own: OwnCfg): Iterable<Finding> {
  const byZone = groupBy(
    model.workers.filter(({ role }) => role === 'datanode'),
    ({ zone }) => zone,
  );
  for (const key of own.entries.keys()) {
    const zone = OF_ZONE.exec(key)?.[1];
    const factor = figure(own, key);
    if (zone === undefined || factor === undefined || !model.nodesFile) continue;
    const data = byZone.get(zone)?.length ?? 0;
    if (factor <= data) continue;
    yield finding.error('V-REP-01', {
      ...locationIn(locationOf(own, key)),
      en: `${show(key)} is ${factor}, more than the number of data nodes in zone ${show(zone)} (${data}). Writes to that zone will fail`,
      zh: `${show(key)} 为 ${factor}，但区域 ${show(zone)} 只有 ${data} 个数据节点，无法写入数据`,
    });
  }
}

function* recoveryWait(own: OwnCfg): Iterable<Finding> {
  const wait = figure(own, 'dfsRecoveryWaitTime');
  if (wait === undefined || wait <= 0 || wait >= 60_000) return;
  yield finding.info('V-REP-07', {
    ...locationIn(locationOf(own, 'dfsRecoveryWaitTime')),
    en: `dfsRecoveryWaitTime=${wait} is below the minimum, so DolphinDB uses 60000 ms`,
    zh: `dfsRecoveryWaitTime=${wait} 低于最小值，DolphinDB 将按 60000 毫秒处理`,
  });
}

function* equalOnAll(controllers: readonly OwnCfg[]): Iterable<Finding> {
  const ofZones = controllers.flatMap((own) => [...own.entries.keys()].filter((key) => OF_ZONE.test(key)));
  for (const key of [...Object.keys(DEFAULTS), ...new Set(ofZones)]) {
    const values = controllers.map((own) => normal(key, text(own, key)));
    const expected = mostFrequent(values);
    for (const [index, own] of controllers.entries()) {
      if (values[index] === expected) continue;
      const seen =
        text(own, key) === ''
          ? { en: 'not set', zh: '未设置' }
          : { en: shown(key, text(own, key)), zh: shown(key, text(own, key)) };
      const location = locationOf(own, key);
      const en = `${key} must be the same on all controllers: ${seen.en} in this file, ${expected === '' ? 'not set' : expected} on other controllers`;
      const zh = `所有控制节点的 ${key} 必须一致：此处为 ${seen.zh}，其他为 ${expected === '' ? '未设置' : expected}`;
      const details = { ...locationIn(location), en, zh, parameters: [key] };
      yield finding.error('V-REP-08', details);
      if (key === 'raftElectionTick') yield finding.error('V-NET-06', details);
    }
  }
}

function normal(key: string, value: string): string {
  const flag = key === 'dataSync' ? flagOf({ value }) : undefined;
  if (flag !== undefined) return flag ? '1' : '0';
  const number = numberOf({ value });
  return number === undefined ? value : String(number);
}
