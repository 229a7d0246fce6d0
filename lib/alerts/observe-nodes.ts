import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { namesOf } from '@/lib/core/topology/nodes';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { minuteOf } from './format-minute';
import type { Observed, Rule, Scene } from './types';

const GIB = 1024 ** 3;
/** How many percentage points better than the limit a value must be for its alert to clear. */
const BAND = 5;

const nodesOf = ({ status }: Scene): NodeStatus[] => status?.nodes ?? [];

/** Most nodes are fine, and their messages would be built only to be dropped. */
const isIgnored = ({ tracked }: Scene, subject: string): boolean => tracked?.has(subject) === false;

function downMessage({ alias, host, port, health, evidence }: NodeStatus): Text {
  const where = `${host}:${port}`;
  const what =
    health === 'unresponsive'
      ? { en: `${alias} (${where}) is not responding.`, zh: `${alias}（${where}）无响应。` }
      : { en: `${alias} (${where}) is not running.`, zh: `${alias}（${where}）未在运行。` };
  return evidence ? { en: `${what.en} ${evidence.en}`, zh: `${what.zh}${evidence.zh}` } : what;
}

/** Observes stopped and unresponsive nodes. Skips nodes on unreachable hosts, starting nodes and nodes that a run is working on. */
export function observeDown(scene: Scene): Observed[] {
  const nodes = nodesOf(scene).filter(
    ({ alias, health }) => health !== 'running' || !isIgnored(scene, alias),
  );
  return nodes.flatMap((node): Observed[] => {
    const { alias, health } = node;
    if (scene.busy.has(alias)) return [];
    const found = { subject: alias, message: downMessage(node), seen: health };
    if (scene.stopped.has(alias) || ['running', 'isolated', 'paused'].includes(health))
      return [{ ...found, state: 'good' }];
    if (node.unconfirmed) return [];
    return health === 'stopped' || health === 'unresponsive' ? [{ ...found, state: 'bad' }] : [];
  });
}

/** Observes hosts on which no node is reachable. */
export function* observeHosts(scene: Scene): Iterable<Observed> {
  for (const [address, nodes] of groupBy(nodesOf(scene), ({ host }) => host)) {
    const known = nodes.filter(({ health }) => health !== 'unknown');
    if (known.length === 0) continue;
    const lost = known.every(({ health }) => health === 'unreachable');
    if (!lost && isIgnored(scene, address)) continue;
    const aliases = namesOf(nodes);
    // The fault may be in the tunnel, while the host itself is up.
    const why = lost ? known.find(({ throughSsh }) => throughSsh)?.evidence : undefined;
    const message = {
      en: `No response from ${address}, which runs ${aliases}.${why ? ` ${why.en}` : ''}`,
      zh: `${address} 无响应，其上的节点：${namesOf(nodes, 'zh')}。${why?.zh ?? ''}`,
    };
    yield {
      subject: address,
      state: lost ? 'bad' : 'good',
      message,
      seen: nodes.map(({ alias, health }) => `${alias} ${health}`).join(', '),
    };
  }
}

function hiddenMessage(address: string, { nodes, leader }: Scene['state']): Text {
  const leads = nodes.some(({ alias, host }) => alias === leader && host === address);
  return {
    en: `Deck cannot reach ${leads ? `the leader, ${leader}, on ` : ''}${address}. The other hosts still reach it.`,
    zh: `Deck 无法连接 ${address}${leads ? ` 上的 leader（${leader}）` : ''}，但其他主机仍能连接。`,
  };
}

const noSshMessage = (address: string): Text => ({
  en: `Deck cannot sign in to ${address} over SSH, so it cannot check or change that host.`,
  zh: `Deck 无法通过 SSH 登录 ${address}，因此无法检查或变更该主机。`,
});

/** Observes hosts whose nodes run, although Deck cannot sign in. A rejected login has its own rule. */
export function observeSsh(scene: Scene): Observed[] {
  return scene.state.hosts.flatMap(({ address, access, seenByPeers, accessError = '' }): Observed[] => {
    const isHidden = access === 'unreachable' && seenByPeers === 'yes';
    const fails = isHidden || (access === 'no-ssh' && accessError !== '' && accessError !== 'SSH-AUTH');
    if (!fails && (access === 'unreachable' || accessError !== '' || isIgnored(scene, address))) return [];
    const message = isHidden ? hiddenMessage(address, scene.state) : noSshMessage(address);
    return [{ subject: address, state: fails ? 'bad' : 'good', message, seen: accessError }];
  });
}

const number = (figure: number | string | null | undefined): number | undefined =>
  figure === null || figure === undefined || !Number.isFinite(Number(figure)) ? undefined : Number(figure);

/** Returns a node's memory limit in bytes: maxMemSize (GB), or all of the host's memory if that is not set. */
function memoryLimit(
  { figures, host }: NodeStatus,
  { facts }: Scene,
): { bytes: number; name: string } | undefined {
  const own = number(figures.maxMemSize);
  if (own) return { bytes: own * GIB, name: 'maxMemSize' };
  const all = facts.hostMemory[host];
  return all ? { bytes: all, name: host } : undefined;
}

const gb = (bytes: number) => `${(bytes / GIB).toFixed(1)} GB`;

/** Observes each running node's memory use as a percentage of its limit. */
export function* observeMemory(scene: Scene, { threshold }: Rule): Iterable<Observed> {
  const limit = threshold ?? 100;
  for (const node of nodesOf(scene)) {
    const used = number(node.figures.memoryUsed);
    const max = memoryLimit(node, scene);
    if (node.health !== 'running' || used === undefined || !max) continue;
    const share = (used / max.bytes) * 100;
    const state = share >= limit ? 'bad' : share < limit - BAND ? 'good' : 'between';
    if (state !== 'bad' && isIgnored(scene, node.alias)) continue;
    const percent = share.toFixed(0);
    const message = {
      en: `${node.alias} is using ${percent}% of its memory limit.`,
      zh: `${node.alias} 已使用其内存上限的 ${percent}%。`,
    };
    const seen = `memoryUsed ${gb(used)}, ${max.name} ${gb(max.bytes)}`;
    yield { subject: node.alias, state, message, seen };
  }
}

/** A node without volumes reports 0 of 0 bytes, which has no percentage. */
function freeShare({ figures }: NodeStatus): number | undefined {
  const capacity = number(figures.diskCapacity);
  const free = number(figures.diskFreeSpace);
  const ratio = number(figures.diskFreeSpaceRatio);
  if (capacity === 0) return undefined;
  if (capacity !== undefined && free !== undefined) return (free / capacity) * 100;
  return ratio ? ratio * 100 : undefined;
}

/** Observes the percentage of free disk space on each running node. */
export function* observeDisk(scene: Scene, { threshold }: Rule): Iterable<Observed> {
  const limit = threshold ?? 0;
  const band = Math.min(BAND, limit / 5);
  for (const node of nodesOf(scene)) {
    const share = freeShare(node);
    if (node.health !== 'running' || share === undefined) continue;
    const state = share <= limit ? 'bad' : share > limit + band ? 'good' : 'between';
    if (state !== 'bad' && isIgnored(scene, node.alias)) continue;
    const message = {
      en: `${node.alias} has ${share.toFixed(1)}% free disk space.`,
      zh: `${node.alias} 的磁盘剩余空间为 ${share.toFixed(1)}%。`,
    };
    const { diskFreeSpace: free, diskCapacity: capacity } = node.figures;
    const bytes =
      number(free) !== undefined && number(capacity) !== undefined
        ? `, ${gb(Number(free))} of ${gb(Number(capacity))}`
        : '';
    yield {
      subject: node.alias,
      state,
      message,
      seen: `${share.toFixed(1)} %${bytes} (${node.host})`,
    };
  }
}

/** Nodes that have been running with old configuration for too long. */
export function observeRestarts(scene: Scene, { threshold }: Rule): Observed[] {
  const marks = scene.facts.restartMarks;
  if (!marks) return [];
  const longMs = (threshold ?? 0) * 3_600_000;
  const byAlias = new Map(marks.map((mark) => [mark.alias, mark]));
  const nodes = nodesOf(scene).filter(({ alias }) => byAlias.has(alias) || !isIgnored(scene, alias));
  return nodes.map(({ alias }): Observed => {
    const mark = byAlias.get(alias);
    const hours = mark ? (scene.now - mark.since) / 3_600_000 : 0;
    return {
      subject: alias,
      state: mark && scene.now - mark.since >= longMs ? 'bad' : 'good',
      message: {
        en: `${alias} needs a restart to apply a configuration change. The restart has been pending for ${Math.floor(hours)} h.`,
        zh: `${alias} 需重启才能使配置修改生效，已等待 ${Math.floor(hours)} 小时。`,
      },
      seen: mark ? minuteOf(mark.since) : '',
    };
  });
}
