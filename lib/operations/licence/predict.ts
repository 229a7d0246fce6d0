import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { above } from '@/lib/core/lint/version';
import { show } from '@/lib/core/show';
import { counted, type Text } from '@/lib/core/text';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import { type LicenceTerms, limitOf, sameLicence } from '@/lib/inventory/licences/terms';
import { onlineObstacles } from './online-rules';

/** A node's current state. `loaded` is absent if it does not respond. */
export interface PredictedNode {
  alias: string;
  role: 'controller' | 'agent' | 'datanode' | 'computenode' | 'single';
  loaded?: LicenceTerms;
  /** Version number of its server, e.g. `3.00.2.1`. */
  server?: string;
  /** Configured `maxMemSize` in GB. */
  memoryGb?: number;
  /** Configured `workerNum`. */
  workers?: number;
}

/** How the licence takes effect on a node: already `loaded`, `online`, after a `restart`, at its next `start`, or not at all (`refused`). */
export type LicenceEffect = 'loaded' | 'online' | 'restart' | 'start' | 'refused';

export interface NodePrediction {
  alias: string;
  way: LicenceEffect;
  /** Why the licence cannot be loaded online, or at all. */
  reasons: Text[];
}

export interface LicencePrediction {
  /** Errors block the replacement. */
  findings: Finding[];
  nodes: NodePrediction[];
}

const other: Text = {
  en: 'Ask DolphinDB for a licence that covers this cluster.',
  zh: '请向 DolphinDB 官方申请满足本集群的授权许可。',
};

function expired(candidate: LicenceTerms, now: Date): Finding[] {
  const { expiration: last } = candidate;
  if ((licenceDaysLeft(last, now) ?? 0) >= 0) return [];
  const text = {
    en: `The licence expired on ${last}. Nodes will not load it or start with it.`,
    zh: `该授权许可已于 ${last} 过期，节点不会加载它，也无法用它启动。`,
  };
  return [finding.error('LICENCE-EXPIRED', { ...text, remedy: other })];
}

/** All nodes except agents count (docs/assumptions.md). */
function tooFewNodes({ maxNodes }: LicenceTerms, nodes: PredictedNode[]): Finding[] {
  const count = nodes.filter(({ role }) => role !== 'agent').length;
  if (count <= limitOf(maxNodes)) return [];
  const text = {
    en: `The licence allows ${maxNodes} ${maxNodes === 1 ? 'node' : 'nodes'}, but the cluster has ${count} (not including agents).`,
    zh: `授权许可仅允许 ${maxNodes} 个节点，集群有 ${count} 个（不含代理节点）。`,
  };
  const blocker = finding.error('LICENCE-NODES', { ...text, remedy: other });
  const controllers = nodes.filter(({ role }) => role === 'controller').length;
  if (count - controllers > limitOf(maxNodes)) return [blocker];
  return [
    inDoubt(blocker, {
      assumption: 'START-01',
      because: {
        en: 'If controllers count as nodes, the cluster will not start with this licence.',
        zh: '若控制节点计入节点数，集群将无法使用该授权许可启动。',
      },
    }),
  ];
}

function tooOldFor({ version }: LicenceTerms, nodes: PredictedNode[]): Finding[] {
  const newer = nodes.find(({ server }) => version && server && above(server, version));
  if (!newer?.server) return [];
  const text = {
    en: `The licence covers server versions up to ${show(version)}, but ${newer.alias} runs version ${newer.server}.`,
    zh: `授权许可支持的最高版本为 ${show(version)}，而 ${newer.alias} 的版本为 ${newer.server}。`,
  };
  return [finding.error('LICENCE-VERSION', { ...text, remedy: other })];
}

const least = (...limits: (number | null | undefined)[]) =>
  Math.min(...limits.map((limit) => limitOf(limit ?? null)));

function uncheckedMemory(allowed: number, nodes: PredictedNode[]): Finding[] {
  const unread = nodes.find(
    ({ role, memoryGb, loaded }) =>
      role !== 'agent' && !memoryGb && loaded && allowed < least(loaded.maxMemoryPerNodeGb),
  );
  if (!unread) return [];
  return [
    finding.warning('LICENCE-MEMORY', {
      en: `The licence lowers the memory per node to ${allowed} GB, and Deck could not read maxMemSize on ${unread.alias}.`,
      zh: `该授权许可将每节点内存上限降至 ${allowed} GB，而 Deck 无法读取 ${unread.alias} 的 maxMemSize。`,
      remedy: { en: 'Check that every node fits this limit.', zh: '请确认各节点所需内存均未超过该上限。' },
    }),
  ];
}

/** Compares the new limit with the memory that nodes are configured for and that their current licence allows. */
function tooLittleMemory(candidate: LicenceTerms, nodes: PredictedNode[]): Finding[] {
  const allowed = limitOf(candidate.maxMemoryPerNodeGb);
  const short = nodes.filter(
    ({ memoryGb, loaded }) => memoryGb && allowed < least(memoryGb, loaded?.maxMemoryPerNodeGb),
  );
  const [first] = short;
  if (!first) return uncheckedMemory(allowed, nodes);
  const text = {
    en: `The licence allows only ${allowed} GB of memory per node, but maxMemSize on ${first.alias} is ${first.memoryGb} GB.${short.length > 1 ? ` maxMemSize also exceeds the limit on ${counted(short.length - 1, 'other node')}.` : ''}`,
    zh: `授权许可每节点仅允许 ${allowed} GB 内存，低于 ${first.alias}${short.length > 1 ? ` 等 ${short.length} 个节点` : ''}的 maxMemSize=${first.memoryGb}。`,
  };
  const remedy = {
    en: 'Use a licence that allows more memory, or lower maxMemSize first.',
    zh: '请使用内存上限更大的授权许可，或先调低 maxMemSize。',
  };
  return [finding.error('LICENCE-MEMORY', { ...text, remedy })];
}

function warningsOf(candidate: LicenceTerms, nodes: PredictedNode[], now: Date): Finding[] {
  const days = licenceDaysLeft(candidate.expiration, now);
  const cores = limitOf(candidate.maxCoresPerNode);
  const wide = nodes.find(
    ({ workers, loaded }) => workers && cores < least(workers, loaded?.maxCoresPerNode),
  );
  const earlier = nodes.find(({ loaded }) => loaded && loaded.expiration > candidate.expiration)?.loaded;
  const found: Finding[] = [];
  if (days !== undefined && days >= 0 && days <= SOON_DAYS)
    found.push(
      finding.warning('LICENCE-SOON', {
        en: `The new licence expires in ${counted(days, 'day')}, on ${candidate.expiration}.`,
        zh: `新的授权许可将于 ${candidate.expiration} 到期，仅剩 ${days} 天。`,
      }),
    );
  if (wide)
    found.push(
      finding.warning('LICENCE-CORES', {
        en: `On ${wide.alias}, workerNum is ${wide.workers}, which is more than the ${counted(cores, 'core')} per node that the licence allows.`,
        zh: `授权许可每节点仅允许 ${cores} 核，低于 ${wide.alias} 的 workerNum=${wide.workers}。`,
      }),
    );
  if (earlier)
    found.push(
      finding.warning('LICENCE-SHORTER', {
        en: `The new licence expires earlier than the current licence, which is valid until ${earlier.expiration}.`,
        zh: `新的授权许可比当前的更早到期（当前授权许可有效期至 ${earlier.expiration}）。`,
      }),
    );
  return found;
}

function predictNode(node: PredictedNode, candidate: LicenceTerms, fatal: Text[]): NodePrediction {
  const { alias, loaded } = node;
  if (fatal.length > 0) return { alias, way: 'refused', reasons: fatal };
  if (!loaded) {
    const reason = {
      en: 'The node is not responding. It will load the new licence file at its next start.',
      zh: '该节点无响应，将在下次启动时加载新的授权许可文件。',
    };
    return { alias, way: 'start', reasons: [reason] };
  }
  if (sameLicence(loaded, candidate)) return { alias, way: 'loaded', reasons: [] };
  const reasons = onlineObstacles(loaded, candidate);
  return { alias, way: reasons.length > 0 ? 'restart' : 'online', reasons };
}

/** Predicts whether the cluster can use a licence, and how it takes effect on each node. */
export function predictLicence(
  nodes: PredictedNode[],
  candidate: LicenceTerms,
  now: Date,
): LicencePrediction {
  const fatal = [
    ...expired(candidate, now),
    ...tooFewNodes(candidate, nodes),
    ...tooOldFor(candidate, nodes),
  ];
  const reasons = fatal.filter(forbids).map(({ message }) => message);
  return {
    findings: [...fatal, ...tooLittleMemory(candidate, nodes), ...warningsOf(candidate, nodes, now)],
    nodes: nodes.map((node) => predictNode(node, candidate, reasons)),
  };
}
