import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { isIp, isLoopback } from './addresses';
import { aboutNode, inFile, locationIn, type SourceLocation } from './finding-parts';
import { flagOf, type Model, type Process } from './model';
import { pathsIn } from './path-rules';

/** One file as the network rules see it: its entries for all nodes. */
interface Side {
  path: string;
  get(name: string): { value: string; line: number } | undefined;
}

/** Checks network settings between the files and against the hosts: V-NET-01, 03 to 06, 10, V-PTH-10 and 15. */
export function* networkRules(model: Model): Iterable<Finding> {
  const sides = sidesOf(model);
  yield* lanCluster(sides);
  for (const side of sides) yield* publicNames(side);
  yield* nodePublicNames(model);
  yield* encryption(sides);
  yield* remoteMemory(sides);
  yield* hostFacts(model);
}

function sidesOf({ controllers, agents, settings, clusterFile }: Model): Side[] {
  const own = [...controllers, ...agents].map(({ file, entries }) => ({
    path: file.path,
    get: (name: string) => entries.get(name),
  }));
  if (!clusterFile) return own;
  const shared = new Map(
    settings.filter(({ qualifier }) => qualifier === undefined).map((setting) => [setting.name, setting]),
  );
  return [...own, { path: clusterFile.path, get: (name) => shared.get(name) }];
}

const entryLine = (side: Side, name: string): SourceLocation => inFile(side, side.get(name)?.line);

const isOn = (side: Side, name: string) => flagOf(side.get(name)) ?? false;

function* lanCluster(sides: readonly Side[]): Iterable<Finding> {
  const values = sides.map((side) => flagOf(side.get('lanCluster')) ?? true);
  const off = values.filter((value) => !value).length;
  const mixed = off > 0 && off < values.length;
  for (const [index, side] of sides.entries()) {
    // Turning it off is deliberate, so report the files left at the default.
    if (!mixed || values[index] === false) continue;
    const how = side.get('lanCluster') ? { en: '', zh: '' } : { en: ' (default)', zh: '（默认值）' };
    yield finding.warning('V-NET-01', {
      ...locationIn(entryLine(side, 'lanCluster')),
      en: `lanCluster is 1${how.en} in this file but 0 in other files. Nodes with different lanCluster values do not receive each other’s heartbeats. Use the same value in controller.cfg, agent.cfg and cluster.cfg`,
      zh: `此文件中 lanCluster 为 1${how.zh}，其他文件中为 0。取值不同的节点收不到彼此的心跳，请在 controller.cfg、agent.cfg 和 cluster.cfg 中使用相同的值`,
      parameters: ['lanCluster'],
      remedy: { en: 'Set lanCluster=0', zh: '设置 lanCluster=0' },
    });
  }
}

function* publicNames(side: Side): Iterable<Finding> {
  const name = side.get('publicName') ?? side.get('PublicName');
  if (name) yield* publicName(name.value, inFile(side, name.line), isOn(side, 'enableHTTPS'));
}

function* nodePublicNames({ settings, clusterFile }: Model): Iterable<Finding> {
  const https = settings.findLast(({ qualifier, name }) => qualifier === undefined && name === 'enableHTTPS');
  for (const { qualifier, name, value, line } of settings)
    if (qualifier !== undefined && (name === 'publicName' || name === 'PublicName'))
      yield* publicName(value, inFile(clusterFile, line), flagOf(https) === true);
}

function* publicName(value: string, location: SourceLocation, https: boolean): Iterable<Finding> {
  const names = value.split(';', 50).map((part) => part.trim());
  const local = names.find(isLoopback);
  if (local !== undefined) {
    yield finding.warning('V-NET-03', {
      ...locationIn(location),
      en: `publicName contains the loopback address ${show(local)}, which other machines cannot reach`,
      zh: `publicName 包含回环地址 ${show(local)}，其他机器无法访问`,
    });
    return;
  }
  const ip = https ? names.find(isIp) : undefined;
  if (ip === undefined) return;
  yield finding.error('V-NET-03', {
    ...locationIn(location),
    en: `When enableHTTPS is on, publicName must be a domain name, not the IP address ${ip}`,
    zh: `启用 enableHTTPS 后 publicName 必须为域名，当前为 ${ip}`,
    parameters: ['enableHTTPS'],
  });
}

function encryption(sides: readonly Side[]): Finding[] {
  const wanted = sides.some((side) => isOn(side, 'enableRpcSSL'));
  if (!wanted) return [];
  return sides
    .filter((side) => !isOn(side, 'enableHTTPS'))
    .map((side) =>
      finding.error('V-NET-04', {
        ...locationIn(entryLine(side, side.get('enableRpcSSL') ? 'enableRpcSSL' : 'enableHTTPS')),
        en: 'enableRpcSSL needs enableHTTPS=true on all nodes. Add enableHTTPS=true to this file',
        zh: 'enableRpcSSL 要求所有节点设置 enableHTTPS=true，此文件未设置',
        parameters: ['enableRpcSSL', 'enableHTTPS'],
      }),
    );
}

function* remoteMemory(sides: readonly Side[]): Iterable<Finding> {
  if (!sides.some((side) => isOn(side, 'enableRDMA'))) return;
  for (const side of sides) {
    const ssl = ['enableHTTPS', 'enableRpcSSL'].find((name) => isOn(side, name));
    if (ssl) {
      yield finding.error('V-NET-05', {
        ...locationIn(entryLine(side, ssl)),
        en: `enableRDMA and ${ssl} cannot both be enabled`,
        zh: `enableRDMA 与 ${ssl} 不能同时启用`,
        parameters: ['enableRDMA'],
      });
      continue;
    }
    if (isOn(side, 'enableRDMA')) continue;
    yield finding.error('V-NET-05', {
      ...locationIn(entryLine(side, 'enableRDMA')),
      en: 'enableRDMA is enabled elsewhere in the cluster, but not in this file. Enable it on all nodes or on none',
      zh: '集群的其他配置文件启用了 enableRDMA，此文件未启用。请在所有节点上统一启用或关闭',
      parameters: ['enableRDMA'],
    });
  }
}

function* hostFacts(model: Model): Iterable<Finding> {
  for (const [address, { clockOffsetSeconds: offset = 0 }] of model.facts) {
    if (Math.abs(offset) > 1)
      yield finding.warning('V-NET-10', {
        en: `The clock of ${address} is off by ${offset} s`,
        zh: `${address} 的时钟偏差为 ${offset} 秒`,
        host: address,
      });
  }
  for (const node of model.workers) if (model.facts.has(node.host)) yield* volumeFacts(model, node);
}

function* volumeFacts(model: Model, node: Process): Iterable<Finding> {
  const facts = model.facts.get(node.host);
  const given = model.given(node, 'volumes');
  if (!given) return;
  const mayCreate = flagOf(model.given(node, 'allowVolumeCreation')) ?? true;
  for (const path of pathsIn(given.value)) {
    const mount = mountOf(model, node.host, path);
    if (mount?.fsType.startsWith('nfs') && facts?.user !== undefined && facts.user !== 'root') {
      yield finding.warning('V-PTH-10', {
        ...locationIn(given),
        en: `${show(path)} on ${node.host} is on NFS, which is slow and works only if DolphinDB runs as root`,
        zh: `${node.host} 上的 ${show(path)} 位于 NFS：性能较差，且 DolphinDB 须以 root 运行才能使用`,
        ...aboutNode(node),
      });
    }
    const state = facts?.directories?.[path];
    if (state && (!state.writable || (!state.exists && !mayCreate))) {
      const absent = mayCreate
        ? ['cannot be created', '无法创建']
        : [
            'must exist, because allowVolumeCreation is false, but is missing',
            '不存在，且 allowVolumeCreation 为 false，不会自动创建',
          ];
      const [en, zh] = state.exists ? ['is not writable', '不可写'] : absent;
      yield finding.error('V-PTH-15', {
        ...locationIn(given),
        en: `${show(path)} ${en} on ${node.host}`,
        zh: `${node.host} 上的 ${show(path)} ${zh}`,
        ...(!state.exists && !mayCreate && { parameters: ['allowVolumeCreation'] }),
        ...aboutNode(node),
      });
    }
  }
}

/** Returns the mount that contains a path on a host, if known. */
export function mountOf(model: Model, host: string, path: string) {
  const mounts = model.facts.get(host)?.mounts ?? [];
  const under = mounts.filter(
    (mount) => mount.path === '/' || path === mount.path || path.startsWith(`${mount.path}/`),
  );
  return under.sort((a, b) => b.path.length - a.path.length)[0];
}
