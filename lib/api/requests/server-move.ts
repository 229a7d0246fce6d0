import 'server-only';
import { z } from 'zod';
import { compareMove } from '@/lib/table-backups/move/compare';
import { closeMove } from '@/lib/table-backups/move/store';
import { itemKinds, itemStates, verdicts } from '@/lib/table-backups/move/types';
import { moveView } from '@/lib/table-backups/move/view';
import { MoveInput, setUpMove } from '@/lib/table-backups/policies/set-up-move';
import { request } from '../request';
import { named, Text, Time } from '../schemas';

const Names = z.array(z.string());
const Run = z.object({ id: z.string(), status: z.string(), createdAt: Time });

const Comparison = named(
  'MoveComparison',
  z.object({
    at: Time,
    verdict: z
      .enum(verdicts)
      .describe('Covers `items`, not `leftBehind`. `incomplete`: Deck could not check everything.'),
    items: z.array(
      z.object({
        kind: z.enum(itemKinds),
        name: z.string(),
        state: z
          .enum(itemStates)
          .describe('`written` and `dropped` say what happened on the old server after the backup started.'),
        sourceRows: z.number().optional(),
        targetRows: z.number().optional(),
        onlySource: Names.optional(),
        onlyTarget: Names.optional(),
      }),
    ),
    problems: z.array(Text),
    leftBehind: z
      .array(
        z.object({
          kind: z.string(),
          title: Text,
          names: Names.optional().describe('Absent if Deck could not list them.'),
        }),
      )
      .describe('What you must recreate on the cluster.'),
  }),
);

const Move = named(
  'ServerMove',
  z.object({
    exists: z.boolean(),
    progress: z
      .object({
        target: z.object({ id: z.string(), name: z.string(), sites: Names }),
        policy: z.object({ name: z.string(), directory: z.string() }).optional(),
        backup: Run.optional(),
        pointId: z.string().optional(),
        restore: Run.optional(),
        keptUsers: Names.describe('Users that the cluster already had. Their passwords were not copied.'),
        comparison: Comparison.optional(),
      })
      .optional()
      .describe('Present if the token has the operator role on both the server and the target.'),
  }),
);

const write = { method: 'POST', tag: 'Clusters' } as const;

export const serverMove = {
  getServerMove: request({
    method: 'GET',
    path: '/clusters/{clusterId}/move',
    tag: 'Clusters',
    summary: 'Get a standalone server’s move into a cluster',
    role: 'viewer',
    output: Move,
    run: ({ clusterId }, { access }) => moveView(access, clusterId),
  }),
  setUpServerMove: request({
    ...write,
    path: '/clusters/{clusterId}/move',
    summary: 'Set up a move into a cluster',
    description:
      'Adds a backup policy that stores its files in `directory` on the server’s host. The token also needs the operator role on the target. Continue with the operations `server-move-backup` and `server-move-restore`.',
    role: 'administrator',
    exempt: 'deck-only',
    audit: 'server-move.create',
    input: MoveInput,
    output: Move,
    async run(move, actor) {
      await setUpMove(actor.access, move, actor);
      return moveView(actor.access, move.clusterId);
    },
  }),
  compareServerMove: request({
    ...write,
    path: '/clusters/{clusterId}/move/compare',
    summary: 'Compare a standalone server with its target cluster',
    description:
      'Counts the rows of every table on both sides. The token also needs the operator role on the target.',
    role: 'operator',
    exempt: 'reads',
    output: Comparison,
    run: ({ clusterId }, { access }) => compareMove(access, clusterId),
  }),
  closeServerMove: request({
    ...write,
    path: '/clusters/{clusterId}/move/close',
    summary: 'Close a move, and keep all data and backups',
    role: 'administrator',
    exempt: 'deck-only',
    audit: 'server-move.close',
    output: Move,
    async run({ clusterId }, actor) {
      await closeMove(clusterId, actor);
      return moveView(actor.access, clusterId);
    },
  }),
};
