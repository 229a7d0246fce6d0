import 'server-only';
import { z } from 'zod';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { directoriesOf, filesIn } from '@/lib/cluster/storage/directories';
import { asideOf, Move, OnNode, stagingOf } from '@/lib/cluster/storage/move';
import { type OpenMove, openMoves } from '@/lib/cluster/storage/open-moves';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Locale, Text } from '@/lib/core/text';
import type { Operation } from '@/lib/operations/operation';
import type { HostContext } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { MINUTE, stepOn } from '@/lib/runs/steps';
import {
  type Deletion,
  deleteCommand,
  deleteUnused,
  proveUnused,
  unproven,
} from '@/lib/safety/deletion/delete-unused';
import { unreadable } from '@/lib/safety/deletion/find-uses';
import { lossLine } from '@/lib/safety/next-start/data-findings';
import { nextStart } from '@/lib/safety/next-start/next-start';
import { withSources } from '@/lib/safety/next-start/outside-run';
import { unfinished } from './findings';
import { linkNotes } from './move';
import { piecesAt } from './move-files';
import { nodeNamed, sourcesIn, usedOnHost } from './storage';
import { deletionStages, describeDeletion, existingOf, requireSeen, unseenCopies } from './unseen-copies';

const Input = OnNode.partial({ alias: true }).extend({ move: z.string().max(64).optional() });

/** `isDiscard`: the user agreed to lose only the unfinished copy. */
const Finalized = Move.extend({ isDiscard: z.boolean().optional() });
type Finalized = z.infer<typeof Finalized>;

/** `found` lists the move's copies on its host, if Deck has asked. After a restore, Deck's own record can be behind. */
type Inspected = OpenMove & { found?: string[] | undefined };

const originalsOf = ({ id, pieces }: Move): string[] => pieces.map((piece) => asideOf(id, piece));

const leftBy = ({ id, pieces }: Move): string[] =>
  pieces.flatMap((piece) => [asideOf(id, piece), stagingOf(id, piece)]);

/** Returns those of a move's old and unfinished copies that exist. */
export const copiesOf = (ctx: HostContext, move: Move): Promise<string[]> => existingOf(ctx, leftBy(move));

function unseenOf(ctx: HostContext, { id, pieces, isDiscard }: Finalized): Promise<Finding[]> {
  const dirs = pieces.map((piece) => (isDiscard ? stagingOf : asideOf)(id, piece));
  const points = pieces.flatMap(({ mount, fromMount }) => (isDiscard ? mount : fromMount) ?? []);
  const disks = points.filter((point) => point !== '/').map((point) => ({ point }));
  // An unfinished copy may never have been begun.
  return unseenCopies(ctx, dirs, points.length > 0 || isDiscard ? disks : undefined);
}

const holdsOriginal = ({ move, found }: Inspected): boolean =>
  originalsOf(move).some((path) => found?.includes(path));

const isDiscard = (open: Inspected): boolean => !open.mayHaveSwitched && !holdsOriginal(open);

const hasSwitched = (move: Move): Finding =>
  finding.error('DISK-SWITCHED', {
    en: `The move of ${move.node.alias} has switched to its copy since the review, so Deck will not discard it.`,
    zh: `预览之后，${move.node.alias} 的迁移已切换到新目录，因此 Deck 不会放弃该迁移。`,
    ...about(move.node),
    seen: originalsOf(move).join('\n'),
    remedy: {
      en: 'To delete the original files instead, finalize the move again and read its review.',
      zh: '如需改为删除原数据，请重新发起“确认完成”并阅读预览结果。',
    },
  });

const stillNeeded = ({ node }: Move, signs: string[]): Finding =>
  finding.error('DISK-OLD-NEEDED', {
    en: `The old copy may still be needed: ${node.alias} is not running with all its data, or something has used that copy.`,
    zh: `旧数据可能仍有用：${node.alias} 未带着全部数据运行，或有程序使用过这份旧数据。`,
    ...about(node),
    seen: signs.join('\n'),
    remedy: {
      en: 'Mount the new disk, start the node, and end any use of the listed paths. If files in the old copy have changed, move them elsewhere first.',
      zh: '请挂载新磁盘并启动节点，停止对所列路径的使用。如果旧数据中有文件被改动，请先将其移到别处。',
    },
  });

/** Returns blockers instead, unless the node runs with all its data. */
async function deletionOf(ctx: HostContext, move: Finalized): Promise<Deletion | Finding[]> {
  const [half] = await piecesAt(ctx, move, 'switching');
  if (half) return [unfinished(move.node, half.to)];
  if (move.isDiscard && (await piecesAt(ctx, move, 'moved')).length > 0) return [hasSwitched(move)];
  const sources = await sourcesIn(ctx);
  const node = nodeNamed(sources.cluster, move.node.alias);
  const start = node && (await nextStart(sources, { node, purpose: 'watch', changes: [] }));
  const unread = start?.losses.flatMap((loss) => loss.unread ?? []) ?? [];
  const { address } = move.node;
  if (unread.length > 0) return [unproven(address, leftBy(move), unreadable(address, unread))];
  const signs = start?.losses.map(lossLine) ?? [];
  if (node && !(await sources.processOf(node))) signs.push(`${node.alias}: stopped`);
  if (signs.length > 0) return [stillNeeded(move, signs)];
  const needed = [
    ...move.pieces.map(({ to }) => to),
    ...(await usedOnHost(sources.cluster, move.node)).map(({ path }) => path),
    ...(start ? directoriesOf(start.node, start.settings).flat().map(filesIn) : []),
  ];
  return {
    hostId: move.node.hostId,
    dirs: leftBy(move),
    frozen: originalsOf(move),
    needed,
    inUse: (seen) => stillNeeded(move, [seen]),
  };
}

/** Deletes only directories that a move has named after itself. */
export const deleteOldDirectory = hostAction<Finalized>({
  name: 'delete-old-directory',
  impact: 'change',
  args: Finalized,
  describe: (move) => ({ commands: [deleteCommand(leftBy(move))] }),
  async preflight(ctx, move) {
    const remote = await hostOf(ctx);
    const deletion = await deletionOf(remote, move);
    if (Array.isArray(deletion)) return deletion;
    return [...(await unseenOf(remote, move)), ...(await proveUnused(remote, deletion))];
  },
  async apply(ctx, move) {
    const deletion = await deletionOf(ctx, move);
    if (Array.isArray(deletion)) throw refusalOf(deletion);
    requireSeen(await unseenOf(ctx, move));
    await deleteUnused(ctx, deletion);
    ctx.log({ en: 'deleted the copy that is not in use', zh: '已删除不再使用的那份数据' });
  },
});

const lastCopy = ({ id, node: { alias } }: Inspected['move']): Finding =>
  finding.error('DISK-LAST-COPY', {
    en: `A host was rebuilt after the move, so the old copy of ${alias} may hold rows that exist nowhere else. I confirm that I no longer need it.`,
    zh: `迁移后重建过主机，${alias} 的旧数据中可能有仅存的记录。我确认不再需要这份数据。`,
    alias,
    accept: 'answer',
    covers: [id],
    deletes: 'rows',
    remedy: { en: 'Check first that your tables have all their rows.', zh: '请先确认库表数据完整。' },
  });

/** A consent to discard covers no original, so it is refused once the host turns out to have one. */
function atStake(open: Inspected): string[] {
  const { move, isVerified } = open;
  if (isVerified) return originalsOf(move);
  return isDiscard(open) ? move.pieces.map((piece) => stagingOf(move.id, piece)) : leftBy(move);
}

/** Says which copy a move without a successful run has left. */
function leftNote(open: Inspected): Text | undefined {
  const { move, isVerified, mayHaveSwitched, found } = open;
  const what = `${move.node.alias}.${move.parameter}`;
  if (found?.length === 0)
    return {
      en: `Deck finds no copy from the move of ${what} on the mounted disks.`,
      zh: `在已挂载的磁盘上未找到 ${what} 迁移留下的副本。`,
    };
  if (isVerified) return undefined;
  if (holdsOriginal(open) && !mayHaveSwitched)
    return {
      en: `${what} has switched to its new directory, although Deck has no record of that. This deletes the original files, and Deck has not checked the data since the move.`,
      zh: `${what} 已切换到新目录，但 Deck 没有相应记录。此操作将删除原数据，且 Deck 未检查迁移后的数据。`,
    };
  if (found && !holdsOriginal(open))
    return {
      en: `The move of ${what} has not switched, so this deletes only its unfinished copy.`,
      zh: `${what} 的迁移尚未切换到新目录，此操作只删除未完成的拷贝。`,
    };
  return {
    en: 'The run of a move did not succeed, so Deck has not checked the data after it.',
    zh: '有迁移任务未成功结束，Deck 未检查其迁移后的数据。',
  };
}

/** Reviews the deletion of these moves' copies. Pure. */
export function finalizeFindings(open: Inspected[]): Finding[] {
  if (open.length === 0)
    return [
      finding.error('DISK-NO-MOVE', {
        en: 'There is no moved directory to finalize.',
        zh: '没有待确认完成的目录迁移。',
        remedy: { en: 'Check the cluster and the node that you chose.', zh: '请核对所选的集群和节点。' },
      }),
    ];
  const listed = (pathsOf: (each: Inspected) => string[]): string[] =>
    open.flatMap((each) => pathsOf(each).map((path) => `${each.move.node.address}:${path}`));
  const covers = listed(atStake);
  const notes = open.flatMap((each) => leftNote(each) ?? []);
  const said = (locale: Locale, gap: string): string =>
    [...new Set(notes.map((note) => gap + note[locale]))].join('');
  return [
    finding.warning('DISK-DELETE', {
      en: `The listed copies will be deleted for good.${said('en', ' ')}`,
      zh: `所列数据将被永久删除。${said('zh', '')}`,
      seen: listed((each) => each.found ?? atStake(each)).join('\n'),
      covers,
      deletes: 'copies',
      accept: 'word',
      remedy: { en: 'Check first that your tables can be read.', zh: '请先确认库表可以正常读取。' },
    }),
    ...open.flatMap(({ move, mayBeLast }) => (mayBeLast ? lastCopy(move) : [])),
    ...open.slice(-1).flatMap(({ move, isVerified }) => (isVerified ? linkNotes(move) : [])),
  ];
}

/** Deletes the old copies of moved directories, and the unfinished copies of abandoned moves. */
export const finalizeDirectoryMove: Operation<z.infer<typeof Input>, Inspected[]> = {
  kind: 'move-directory-finalize',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: { en: 'Delete the old copies of moved directories', zh: '删除已迁移目录的旧副本' },
    notes: '`alias` limits this to one node, and `move` to the move with that id, as “Still open” prints it.',
  },
  example: { alias: 'datanode1' },
  outcome: {
    changes: { en: 'The old copies of moved directories are deleted.', zh: '删除目录迁移留下的旧数据。' },
    back: {
      en: 'This cannot be undone, but you can still move a directory back.',
      zh: '无法撤销，但仍可将目录迁回。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The old copy of the directory is deleted.', zh: '旧目录已删除。' },
    links: [to.overview],
    describe: describeDeletion,
  },
  family: 'disks',
  actions: [deleteOldDirectory],
  input: Input,
  title: ({ cluster: { name } }) => ({
    en: `Finalize the directory moves of ${name}`,
    zh: `确认完成 ${name} 的目录迁移`,
  }),
  async gatherFacts(cluster, { alias, move: moveId }) {
    const chosen = (await openMoves(cluster.id)).filter(
      ({ move }) => (!alias || move.node.alias === alias) && (!moveId || move.id === moveId),
    );
    return withSources(cluster, ({ ctx }) =>
      Promise.all(
        chosen.map(async (open) => {
          // The step's preflight check reports a host that does not respond.
          const found = await hostOf(ctx, open.move.node.hostId)
            .then((remote) => copiesOf(remote, open.move))
            .catch(() => undefined);
          return { ...open, found };
        }),
      ),
    );
  },
  validate: ({ facts }) => finalizeFindings(facts),
  plan({ facts }) {
    const steps = facts.map((open, at) => {
      const move: Finalized = { ...open.move, ...(isDiscard(open) && { isDiscard: true }) };
      const what = `${move.node.alias} ${move.parameter}`;
      const title = move.isDiscard
        ? { en: `Delete the unfinished copy: ${what}`, zh: `删除未完成的拷贝：${what}` }
        : { en: `Delete the old copy: ${what}`, zh: `删除旧数据：${what}` };
      const step = stepOn(move.node, deleteOldDirectory, title, move, 30 * MINUTE);
      return { ...step, key: `${step.key}:${at + 1}` };
    });
    return deletionStages(steps);
  },
};
