import { z } from 'zod';
import { succeeds, tryLong } from '@/lib/cluster/installations/on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { flush, flushAndEvict } from '@/lib/core/commands/flush';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { CHUNK_ID } from '@/lib/protocols/dolphindb/replicas';

const Saved = z.object({
  id: z.string().regex(CHUNK_ID),
  /** The chunk's path in the cluster, and the replica's location on this host. */
  chunk: z.string(),
  path: z.string().startsWith('/'),
  /** The repair builds on this replica, so its files must exist. */
  isKept: z.boolean(),
});

export const SaveReplicasArgs = z.object({
  /** Receives one copy per chunk, named by its id. */
  dir: z.string().startsWith('/'),
  replicas: z.array(Saved),
  totalBytes: z.number(),
});
export type SaveReplicasArgs = z.infer<typeof SaveReplicasArgs>;

/** The copy gets its final name only once it matches the original. */
function copying(dir: string, { id, chunk, path }: z.infer<typeof Saved>): string {
  const from = quote(path);
  const to = quote(`${dir}/${id}`);
  const part = quote(`${dir}/${id}.part`);
  const origin = `printf '%s\\n' ${quote(chunk)} ${from} > ${quote(`${dir}/${id}.origin`)}`;
  return [
    `mkdir -p ${quote(dir)} && rm -rf ${part} && cp -RLp ${from} ${part}`,
    flushAndEvict(part),
    `diff -rq ${from} ${part} && ${origin} && rm -rf ${to} && mv ${part} ${to}`,
    flush(to),
  ].join(' && ');
}

const notSaved = (host: string, path: string, seen: string): AppError =>
  new AppError('REPAIR-NOT-SAVED', {
    en: `Deck could not back up the replica ${path} on ${host}. The repair has changed nothing.`,
    zh: `无法备份 ${host} 上的副本 ${path}。本次修复未做任何更改。`,
    seen,
    remedy: {
      en: 'Stop all clients that write to the affected partitions. Check that the disk has free space and that the replica’s files exist and are readable. Then resume the run.',
      zh: '请停止写入，确认磁盘空间充足、副本文件存在且可读，然后继续执行。',
    },
  });

/** Copies one data node's replicas aside before a repair that can lose data. */
export const saveReplicas = hostAction<SaveReplicasArgs>({
  name: 'save-replicas',
  impact: 'routine',
  args: SaveReplicasArgs,
  describe: ({ dir, replicas }) => ({ commands: replicas.map((replica) => copying(dir, replica)) }),
  needs: ({ dir, totalBytes }) => [
    { programs: ['diff'], writable: [dir], space: [{ dir, bytes: totalBytes }] },
  ],
  async apply(ctx, { dir, replicas }) {
    let saved = 0;
    for (const [at, replica] of replicas.entries()) {
      ctx.progress(at, replicas.length, 'chunks');
      const { path, isKept } = replica;
      // A directory that this login cannot enter hides its files, which does not mean that they are gone.
      if (!isKept && (await succeeds(ctx, absentTest(quote(path))))) {
        ctx.log({
          en: `${path} does not exist, so there is nothing to back up.`,
          zh: `${path} 不存在，无需备份。`,
        });
        continue;
      }
      const { exitCode, seen } = await tryLong(ctx, copying(dir, replica), 'save a replica');
      if (exitCode !== 0) throw notSaved(ctx.conn.address, path, seen);
      saved++;
    }
    ctx.log({
      en: `Saved ${counted(saved, 'replica')} in ${dir}.`,
      zh: `已将 ${saved} 个副本保存到 ${dir}。`,
    });
  },
});
