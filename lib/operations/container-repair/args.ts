import { z } from 'zod';
import { NodeArgs } from '@/lib/cluster/records/node';

const Path = z.string().startsWith('/');

/** One directory that leaves a container. */
export const Move = z.object({
  /** Its path in the present container. */
  from: Path,
  /** Its path in the next container. */
  to: Path,
  /** Differs from `to` if the project already mounts another directory there. */
  onHost: Path,
});
export type Move = z.infer<typeof Move>;

export const RepairArgs = z.object({
  /** The container's controller or agent. */
  node: NodeArgs,
  /** The data and compute nodes that share it. */
  nodes: z.array(NodeArgs),
  project: Path,
  service: z.string(),
  containerId: z.string().regex(/^[0-9a-f]{64}$/),
  moves: z.array(Move).min(1),
  /** Chunk metadata has absolute paths, so a moved volume's chunks stay reachable at their old path. */
  links: z.array(z.object({ path: Path, target: Path })),
});
export type RepairArgs = z.infer<typeof RepairArgs>;
