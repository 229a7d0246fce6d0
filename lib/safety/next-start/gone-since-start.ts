// A node's metadata still lists chunks whose files went during its start, so counts and a sample of rows can miss that.
import 'server-only';
import pMap from 'p-map';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { holdsChunks } from '@/lib/cluster/storage/directories';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { observation, saveObservation } from '@/lib/runs/observations';
import { isSameDirectory } from './identity';
import { observe } from './observe';
import { NODES_AT_ONCE } from './review';
import type { Sources } from './sources';
import { unchecked } from './unchecked-findings';

const nameOf = ({ alias }: NodeArgs): string => `started with its data: ${alias}`;

export const noteAdmitted = (runId: string, node: NodeArgs): Promise<void> =>
  saveObservation(runId, nameOf(node), {});

async function goneFrom(sources: Sources, node: NodeArgs): Promise<Finding[]> {
  const { record, list } = await observe(sources, node);
  const covers = record.directories
    .filter(
      (dir) => holdsChunks(dir) && dir.contents?.files.length && !isSameDirectory(list(dir), dir.contents),
    )
    .map(({ path }) => path);
  if (
    covers.length === 0 ||
    !(await sources.processOf(node)) ||
    !(await observation(sources.ctx.runId, nameOf(node)))
  )
    return [];
  return [
    finding.error('DATA-VOLUME-GONE', {
      en: `The listed volumes of ${node.alias} held its data just before its start, and no longer do.`,
      zh: `${node.alias} 的所列数据卷在启动前还存有数据，现在这些数据已不存在。`,
      ...about(node),
      seen: covers.join('\n'),
      covers,
      accept: 'word',
      remedy: {
        en: 'Stop all writers and check that the disks are mounted. If the files are lost, repair the replicas or restore a table backup.',
        zh: '请停止所有写入，并确认数据盘已挂载。若文件已丢失，请修复副本或从库表备份恢复。',
      },
    }),
  ];
}

/** Updates the records of these nodes, and reports the volumes that went after this run had checked them. */
export async function goneSinceStart(sources: Sources, nodes: NodeArgs[]): Promise<Finding[]> {
  const check = (node: NodeArgs): Promise<Finding[]> =>
    goneFrom(sources, node).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      sources.ctx.log(unchecked(node, error).message, 'err');
      return [];
    });
  return (await pMap(nodes, check, { concurrency: NODES_AT_ONCE })).flat();
}
