import { z } from 'zod';
import { secretsIn } from '@/lib/core/config/secret-values';
import { expecting, saying } from '@/lib/core/input/rule';
import { MAX_STORED_INTEGER } from '@/lib/core/input/stored-integer';
import type { Text } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import type { ChangeFacts } from '@/lib/core/topology/change-nodes-findings';
import type { MemoryLimits } from '@/lib/core/topology/change-nodes-memory';
import type { Claims } from '@/lib/core/topology/claims';
import { isValue } from '@/lib/core/topology/names';
import { type ClusterSpec, HostSpec, NodeSpec } from '@/lib/core/topology/spec';

const MAX_COUNT = 500;
const Word = z
  .string()
  .regex(
    /^[^\s.=%?#]{1,128}$/,
    expecting(
      { en: 'a name without spaces or any of . = % ? #', zh: '不含空格和 . = % ? # 的名称' },
      'maxMemSize',
    ),
  );

/** A requested change to the nodes of a deployed cluster. */
export const SetupInput = z.object({
  clusterId: z.string().max(64),
  hosts: z
    .array(HostSpec.extend({ name: z.string().min(1).max(64), address: z.string().min(1).max(253) }))
    .max(50)
    .default([]),
  add: z
    .array(NodeSpec.omit({ settings: true }))
    .max(MAX_COUNT)
    .default([]),
  remove: z.array(z.string().max(128)).max(MAX_COUNT).default([]),
  /** Hosts whose nodes get another address of the same machine. */
  addresses: z
    .array(z.object({ host: z.string().max(253), address: z.string().min(1).max(253) }))
    .max(50)
    .optional(),
  /** Their SSH addresses stay as they are. */
  keepSsh: z.boolean().optional(),
  /** The new nodes' own lines of cluster.cfg, which they need at their first start. */
  settings: z
    .array(
      z.object({
        qualifier: Word,
        name: Word,
        value: z
          .string()
          .max(10_000)
          .refine(isValue, expecting({ en: 'a value on one line', zh: '单行的值' }, '32')),
      }),
    )
    .max(5000)
    .refine(
      (settings) => !secretsIn(settings).includes('***'),
      saying({ en: 'Replace each *** with the secret’s value.', zh: '请将每个 *** 替换为实际的机密值。' }),
    )
    .optional(),
  /** Start the new data and compute nodes as well. */
  start: z.boolean().default(true),
  /** `rolling`: restart the controllers one by one if the change requires it. */
  restart: z.enum(['later', 'rolling']).default('later'),
  note: z.string().max(500).default(''),
  /** Number of the revision whose nodes are restored. */
  revertOf: z.number().int().positive().max(MAX_STORED_INTEGER).optional(),
  /** Id of the interrupted run to revert. */
  undoes: z.string().max(64).optional(),
  /** Id of the halted rehearsal or switch whose high availability stays. */
  finishes: z.string().max(64).optional(),
  /** `true`: the controllers in `add` form a Raft group that replaces the single controller. */
  ha: z.boolean().optional(),
  /** Only rehearse the switch: afterwards the single controller is the leader again. */
  rehearse: z.boolean().optional(),
  /** The password of the cluster's account. Required from non-administrators if it will be sent to new addresses. */
  password: z.string().max(100).optional(),
});
export type SetupInput = z.infer<typeof SetupInput>;

/** A host of the inventory that could join. */
export interface JoiningHost {
  id: string;
  name: string;
  address: string;
  /** Why it cannot join yet: unreachable, key not accepted, never checked, or failed checks. */
  problem?: Text;
}

/** A node change that was interrupted before Deck recorded it. */
export interface UnfinishedChange {
  /** The interrupted run. */
  runId: string;
  /** The run that started the change. Differs from `runId` if that run was reverting it. */
  origin: string;
  canResume: boolean;
  /** No node may be started until the change is completed or reverted. */
  held: boolean;
  takesBack: boolean;
  isRehearsal: boolean;
  /** Its new Raft group is complete, and can stay. */
  canFinish: boolean;
  nodeChange: NodeChange;
}

/** A change that can be reverted to restore the previous controllers. */
export interface RevertibleChange {
  /** The run that made the change. */
  origin: string;
  nodeChange: NodeChange;
}

/** The page's initial data. */
export interface SetupView {
  clusterId: string;
  name: string;
  spec: ClusterSpec;
  /** Inventory hosts that are not part of the cluster. */
  candidates: JoiningHost[];
  /** What other clusters already use on the hosts. */
  claims: Claims;
  maxNodes?: number;
  memory: MemoryLimits;
  remedies?: ChangeFacts['remedies'];
  /** Aliases that the leader reports as online; absent if it could not be queried. */
  online?: string[];
  leader?: string;
  /** Aliases of nodes with a pending restart. */
  marked: string[];
  /** Addresses of hosts that keep old copies of moved nodes. */
  oldCopies: string[];
  activeRun?: string;
  half?: UnfinishedChange;
  /** A switch to high availability with no later change, which can still be reverted to the single controller. */
  revertible?: RevertibleChange;
}
