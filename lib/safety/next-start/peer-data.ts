// The leader may still list the replicas of a running node whose files are gone, so its word alone cannot make a stop safe.
import 'server-only';
import pMap from 'p-map';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import { seenOrAsked } from '@/lib/cluster/rollout/status-snapshot';
import { isColdVolume } from '@/lib/cluster/storage/directories';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { holdsData } from '@/lib/core/topology/roles';
import { databaseOf } from '@/lib/protocols/dolphindb/chunk-census';
import type { PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';
import type { ReviewContext } from '@/lib/runs/review-context';
import { nodeChangeOf } from '@/lib/safety/used-features/families';
import { askVolumes } from './added-volumes';
import { errorsAbout } from './listing';
import { observe } from './observe';
import { lostVolumes, matches } from './recognise';
import { sampleReplicas } from './replica-sample';
import { NODES_AT_ONCE } from './review';
import type { Scene } from './scene';
import type { Sources } from './sources';

const SHOWN = 10;

/** Returns the data nodes that keep running while some other data node is stopped. */
function staying(dataNodes: NodeArgs[], stops: Set<string>[]): NodeArgs[] {
  const peers = stops.flatMap((stopped) => {
    const others = dataNodes.filter(({ alias }) => !stopped.has(alias));
    return others.length < dataNodes.length ? others : [];
  });
  return [...new Set(peers)];
}

/** A disk can go before Deck has seen files on it, so the node is asked whether it has chunks in these empty cold volumes. */
async function stillListed(
  { cluster }: Sources,
  node: NodeArgs,
  empty: DataDirectory[],
): Promise<DataDirectory[]> {
  if (empty.length === 0) return [];
  const report =
    (await askVolumes(cluster.id, node, 'all')) ?? (await askVolumes(cluster.id, node, 'sample'));
  return empty.filter(({ path, mountedAt = path }) =>
    report?.paths.some((each) => isWithin(each, mountedAt)),
  );
}

async function lostBy(sources: Sources, node: NodeArgs): Promise<DataDirectory[]> {
  try {
    const { record, list, rows, used } = await observe(sources, node);
    // A copy in the original's place still serves its chunks.
    const isGone = (dir: DataDirectory): boolean =>
      matches([dir], [[dir]], list).some(({ verdict }) => verdict !== 'same');
    const isReadable = (dir: DataDirectory): boolean => errorsAbout(dir, rows).length === 0;
    const lost = lostVolumes(record.directories).filter((dir) => isGone(dir) && isReadable(dir));
    const empty = used
      .flat()
      .filter((dir) => isColdVolume(dir) && isReadable(dir) && !list(dir)?.files.length)
      .filter(({ path }) => !lost.some((dir) => dir.path === path));
    return [...lost, ...(await stillListed(sources, node, empty))];
  } catch (error) {
    sources.ctx.signal.throwIfAborted();
    if (!isAppError(error)) throw error;
    // A stop may be urgent, so the last sight of a host without SSH must do.
    return lostVolumes(sources.recordOf(node)?.directories ?? []);
  }
}

const peerLacksData = (node: NodeArgs, paths: string[], covers = paths): Finding =>
  finding.error('OPERATE-PEER-DATA', {
    en: `${node.alias} is running, but the listed directories no longer hold its data. This operation stops another data node, which may have the only readable replica of that data. Reads and writes of it would then fail.`,
    zh: `${node.alias} 仍在运行，但所列目录中已没有它的数据。此操作会停止其他数据节点，而这些数据唯一可读的副本可能就在其上，届时将无法读写这些数据。`,
    ...about(node),
    seen: paths.join('\n'),
    covers,
    accept: 'word',
    remedy: {
      en: 'First mount the disk or move the files back. If the files are lost, stop the node that lacks them and rebuild its host. If you confirm instead, the data can be unavailable until the stopped nodes are back, and lost if they are removed.',
      zh: '请先挂载数据盘或将文件移回原处；若文件已丢失，请停止缺少文件的节点，再重建其主机。若直接确认，这些数据在被停止的节点恢复之前可能不可用；若这些节点被移除，数据可能丢失。',
    },
  });

const peerUnseen = (node: NodeArgs, error: AppError): Finding =>
  finding.warning('OPERATE-PEER-UNCHECKED', {
    en: `This operation relies on the replicas of ${node.alias}, but Deck could not look for their files. ${error.text.en}`,
    zh: `此操作依赖 ${node.alias} 上的副本，但 Deck 未能检查其文件。${error.text.zh}`,
    ...about(node),
    accept: 'read',
    remedy: {
      en: 'Check that the node answers queries and that Deck has SSH access to its host. Then review the operation again. If you confirm instead and files are missing there, their data is unavailable until the stopped nodes are back.',
      zh: '请确认该节点能响应查询，且 Deck 能通过 SSH 访问其主机，然后重新预览此操作。若直接确认而该主机上缺少文件，相应数据在被停止的节点恢复之前将不可用。',
    },
  });

const peerLacksColdData = (node: NodeArgs, paths: string[]): Finding =>
  finding.error('SETUP-COLD-PEER-DATA', {
    en: `Deck cannot remove a data node now. The listed cold volumes no longer hold the data of ${node.alias}, although DolphinDB still counts those replicas. The leaving node may have the last real ones, and cold chunks cannot be moved.`,
    zh: `现在无法移除数据节点：${node.alias} 的所列冷数据卷中已没有它的数据，但 DolphinDB 仍将这些副本计算在内。待移除的节点上可能存有最后的真实副本，而冷存储 chunk 无法迁移。`,
    ...about(node),
    seen: paths.join('\n'),
    remedy: {
      en: 'First mount the disk or move the files back. If the files are lost, stop the node that lacks them and rebuild its host. Then review the removal again.',
      zh: '请先挂载数据盘或将文件移回原处；若文件已丢失，请停止缺少文件的节点，再重建其主机。然后重新预览此次移除。',
    },
  });

/** A moved node takes its cold volumes along. */
function removesDataNode({ plan, nodes }: Scene): boolean {
  const { remove = [], add = [] } = nodeChangeOf(plan)?.wish ?? {};
  const leaves = ({ alias }: NodeArgs): boolean =>
    remove.includes(alias) && !add.some((node) => node.alias === alias);
  return nodes.filter(holdsData).some(leaves);
}

/**
 * Checks the volumes and a sample of the partitions of the data nodes on which these downtimes rely. Each downtime is
 * given by its steps. A sample that fails is asked about only in a review, and halts no run.
 */
export async function peerDataFindings(
  scene: Scene,
  downtimes: PlanStep[][],
  isReview = false,
  context?: ReviewContext,
): Promise<Finding[]> {
  const { sources, nodes } = scene;
  const dataNodes = nodes.filter(holdsData);
  const stops = downtimes.map((steps) => new Set(steps.flatMap((step) => effectsOf(step).stops)));
  if (staying(dataNodes, stops).length === 0) return [];
  const view = await seenOrAsked(controllersOf(sources.cluster), context);
  const online = dataNodes.filter(({ alias }) => view.nodes.some((row) => row.online && row.alias === alias));
  const peers = staying(online, stops);
  const [volumes, sample] = await Promise.all([
    pMap(peers, (node) => lostBy(sources, node), { concurrency: NODES_AT_ONCE }),
    sampleReplicas(sources, peers, online, stops),
  ]);
  return peers.flatMap((node, at) => {
    const lost = volumes[at] ?? [];
    const cold = lost.filter(isColdVolume).map(({ path }) => path);
    if (cold.length > 0 && removesDataNode(scene)) return [peerLacksColdData(node, cold)];
    const paths = lost.map(({ path }) => path);
    if (paths.length > 0) return [peerLacksData(node, paths)];
    const partitions = sample.lost.filter(({ alias }) => alias === node.alias);
    const shown = partitions.slice(0, SHOWN).map(({ path }) => path);
    // The next sample may have other partitions, so consent covers their databases.
    const databases = [...new Set(partitions.map(({ dfsPath }) => databaseOf(dfsPath)))];
    const why = {
      en: `These partitions are a sample. A confirmation covers all of ${databases.join(', ')}.`,
      zh: `所列分区只是抽样结果，确认范围为整个 ${databases.join('、')}。`,
    };
    if (partitions.length > 0) return [{ ...peerLacksData(node, shown, databases), why }];
    const error = sample.unseen.get(node.alias);
    return error && isReview ? [peerUnseen(node, error)] : [];
  });
}
