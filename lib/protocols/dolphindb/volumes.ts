import { posix } from 'node:path';
import type { CallOptions, DdbSession } from './session';
import { records, WHOLE } from './values';

/** A chunk that the server moves between two volumes of a node. */
export interface VolumeMove {
  id: string;
  from: string;
  to: string;
}

/** Makes a running data node use a further volume, until it stops. */
export async function addVolume(session: DdbSession, path: string): Promise<void> {
  await session.call('addVolumes', [path]);
}

/** Returns the leader's plan for evening out a node's volumes. With `execute`, the moves begin in the background. */
export async function balanceWithinNode(
  session: DdbSession,
  alias: string,
  execute: boolean,
  days?: number,
): Promise<VolumeMove[]> {
  const options = { page: WHOLE };
  const result =
    days === undefined
      ? await session.call('rebalanceChunksWithinDataNode', [alias, execute], options)
      : await session.call('rebalanceChunksWithinDataNode', [alias, execute, days], options);
  return (result.form === 'table' ? records(result) : []).map((row) => ({
    // The reference has both spellings.
    id: String(row.chunkId ?? row.ChunkId),
    from: String(row.srcVolume),
    to: String(row.destVolume),
  }));
}

const SAMPLE = 10_000;

/** The volumes of a data node's chunks, as its metadata names them. */
export interface ChunkVolumes {
  paths: string[];
  /** No chunk is anywhere else on the host. */
  isComplete: boolean;
}

export async function chunkVolumes(
  session: DdbSession,
  of: 'sample' | 'all',
  options: CallOptions,
): Promise<ChunkVolumes> {
  const script = `select count(*) as n from getChunksMeta(top=${of === 'all' ? -1 : SAMPLE}) group by regexReplace(path, "/+CHUNKS/.*", "/CHUNKS") as folder`;
  const rows = records(await session.run(script, { ...options, page: WHOLE }));
  const paths = rows.flatMap(({ folder }) => /^(\/[^,]*)\/CHUNKS$/.exec(String(folder))?.[1] ?? []);
  const local = rows.filter(({ folder }) => !/^s3:/i.test(String(folder)));
  const count = rows.reduce((sum, { n }) => sum + Number(n), 0);
  return {
    paths: paths.map((path) => posix.resolve(path)),
    isComplete: paths.length === local.length && (of === 'all' || count < SAMPLE),
  };
}
