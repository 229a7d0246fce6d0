import 'server-only';
import { posix } from 'node:path';
import { z } from 'zod';
import { succeeds } from '@/lib/cluster/installations/on-host';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { OperateFacts } from '@/lib/cluster/rollout/operate-facts';
import { isVolume } from '@/lib/cluster/storage/directories';
import { OnNode, type Piece } from '@/lib/cluster/storage/move';
import { MOVABLE, type Movable } from '@/lib/cluster/storage/named-directories';
import { openMoves } from '@/lib/cluster/storage/open-moves';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import type { ReviewContext } from '@/lib/runs/review-context';
import { restartVerbOf } from '../configure/restart';
import { gatherOperateFacts } from '../start-stop/facts';
import { type Change, changeOf } from './config-change';
import * as say from './findings';
import { agentToStop } from './keep-down';
import { piecesAt } from './move-files';
import { isUsable, pieceOf, tidied } from './places';
import { type Blocked, type NodeStorage, withStorage } from './storage';

export const MoveInput = OnNode.extend({
  /** By default the one that names `from`, or else `volumes`, or a controller's `dfsMetaDir`. */
  parameter: z.enum(MOVABLE).optional(),
  /** Needed only to choose among several volumes. */
  from: z.string().max(1000).optional(),
  to: z.string().max(1000),
  pauseBeforeSwitch: z
    .boolean()
    .optional()
    .describe('Copies now, and pauses before the node stops. Resume the run to switch.'),
});
export type MoveInput = z.infer<typeof MoveInput>;

export interface MoveShown {
  /** The node's directories that can move. */
  directories: { parameter: Movable; path: string }[];
  /** Its number of moves that are not finalized. */
  open: number;
  /** The id of the node's host, if that lacks rsync. */
  withoutRsync?: string;
}

interface Prepared {
  /** The id of an unfinished move that this one continues. */
  continues?: string | undefined;
  pieces: Piece[];
  findings: Finding[];
}

export interface Planned extends Prepared {
  node: NodeArgs;
  parameter: string;
  change: Change;
  restart: OperateFacts;
  hasRsync: boolean;
  /** It stops together with the node. */
  agent?: NodeArgs | undefined;
}

export type MoveFacts = (Planned | Blocked) & { shown?: MoveShown };

async function prepare(storage: NodeStorage, dir: DataDirectory, to: string): Promise<Prepared> {
  const { node, remote, own } = storage;
  const last = (await openMoves(remote.clusterId)).findLast(
    ({ move }) => move.node.alias === node.alias && move.node.hostId === node.hostId,
  );
  const [piece] = last?.move.pieces ?? [];
  const isPending =
    last &&
    !last.isVerified &&
    own.some(({ parameter, path }) => parameter === last.move.parameter && path === piece?.named);
  const isSame =
    isPending && last.move.parameter === dir.parameter && piece?.named === dir.path && piece.to === to;
  const continues = isSame ? last.move.id : undefined;
  if (isPending && (await piecesAt(remote, last.move, 'unmoved')).length < last.move.pieces.length)
    return {
      continues,
      pieces: last.move.pieces,
      findings: isSame ? [] : [say.unfinished(node, piece?.to ?? '')],
    };
  const parts = [await pieceOf(storage, dir, to)];
  // The server looks for TSDBMeta beside the redo log.
  const path = posix.resolve(dir.path, '../TSDBMeta');
  const target = posix.resolve(to, '../TSDBMeta');
  if (dir.parameter === 'TSDBRedoLogDir' && path !== target) {
    const meta = await pieceOf(storage, { ...dir, parameter: 'TSDBMeta', path }, target);
    if (to === target) meta.findings.push(say.taken(node, to, target));
    parts.push({ ...meta, findings: meta.findings.filter(({ rule }) => rule !== 'DISK-ABSENT') });
  }
  const isBackedUp = own.some(
    (each) => /^(chunk|dfs)MetaDir$/.test(each.parameter) && each.path === dir.path,
  );
  const raft = own.filter(({ parameter }) => parameter === 'raft').map((each) => say.staying([each.path]));
  return {
    continues,
    // A move that is started again must still go to the same disk.
    pieces: parts.flatMap((part, at) =>
      part.piece ? { ...part.piece, mount: (isSame && last.move.pieces[at]?.mount) || part.piece.mount } : [],
    ),
    findings: [
      ...parts.flatMap(({ findings }) => findings),
      ...raft,
      ...(isBackedUp ? [say.olderBackups()] : []),
    ],
  };
}

/** A volume keeps its position in the list, because the first one holds the chunk metadata. */
function valuesOf({ own, settings }: NodeStorage, dir: DataDirectory, to: string): Record<string, string> {
  if (!isVolume(dir)) return { [dir.parameter]: to };
  const volumes = own.filter(isVolume).map(({ path }) => (path === dir.path ? to : path));
  const holdsMetadata = own.some(({ parameter, path }) => parameter === 'chunkMetaDir' && path === dir.path);
  return { volumes: volumes.join(','), ...(settings.chunkMetaDir && holdsMetadata && { chunkMetaDir: to }) };
}

export function moveFacts(
  cluster: ResolvedCluster,
  input: MoveInput,
  context: ReviewContext,
): Promise<MoveFacts> {
  return withStorage<MoveFacts>(cluster, input.alias, async (storage) => {
    const { node, own, settings } = storage;
    const all = MOVABLE.flatMap((parameter) =>
      own.filter((dir) => dir.parameter === parameter).map((dir) => ({ ...dir, parameter })),
    );
    const directories = all
      .filter((dir, at) => at === 0 || dir.contents || settings[dir.parameter])
      .map(({ parameter, path }) => ({ parameter, path }));
    const open = (await openMoves(cluster.id)).filter(({ move }) => move.node.alias === node.alias).length;
    const shown = { directories, open };
    if (cluster.containerized) return { shown, blockers: [say.inContainer()] };
    const named = all.filter(({ path }) => !input.from || path === tidied(input.from));
    const [dir, other] = named.filter(
      ({ parameter }) => parameter === (input.parameter ?? named[0]?.parameter),
    );
    const choices = directories.map(({ parameter, path }) => `${parameter}: ${path}`);
    if (!dir || other) return { shown, blockers: [say.whichDirectory(node, choices)] };
    const to = tidied(input.to.replaceAll('<ALIAS>', () => node.alias));
    if (!isUsable(to)) return { shown, blockers: [say.badPath(input.to)] };
    const prepared = await prepare(storage, dir, to);
    if (prepared.findings.some(forbids)) return { shown, blockers: prepared.findings.filter(forbids) };
    const [change, restart, hasRsync] = await Promise.all([
      changeOf(cluster, node, valuesOf(storage, dir, to), context),
      gatherOperateFacts(restartVerbOf(cluster), cluster, [node.alias], { context }),
      succeeds(storage.remote, 'command -v rsync'),
    ]);
    const { agent, findings } = await agentToStop(cluster, storage, restart);
    return {
      ...prepared,
      findings: [...prepared.findings, ...findings],
      shown: { ...shown, ...(!hasRsync && { withoutRsync: node.hostId }) },
      node,
      parameter: dir.parameter,
      change,
      restart,
      hasRsync,
      agent,
    };
  });
}
