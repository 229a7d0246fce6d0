import 'server-only';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { openMoves } from '@/lib/cluster/storage/open-moves';
import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Text } from '@/lib/core/text';
import { remainsOf } from '@/lib/operations/destroy/remains';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';
import { kindsWith } from '@/lib/runs/policy';
import { refusalsOf } from '@/lib/state/allowed';
import { type BackupWait, waitingBackups } from '@/lib/table-backups/policies/waiting';
import { type Found, leftById, leftByKind, requestFor, runWay, type Source } from './item';

const maintenance: Source = async ({ id, state }) =>
  (await hostsInMaintenance(id)).map(({ name, address: host }) => ({
    kind: 'maintenance',
    isLeftBy: leftByKind('maintenance-enter'),
    message: { en: `${name} is in maintenance.`, zh: `${name} 正在维护。` },
    commands:
      refusalsOf(state, requestFor('maintenance-leave', { host })).length > 0
        ? []
        : [{ label: { en: 'End it', zh: '结束维护' }, command: deckCommand.leaveMaintenance(name, '--yes') }],
  }));

const movedDirectories: Source = async (cluster) => {
  const moves = await openMoves(cluster.id);
  const named = (switched: boolean): string[] => [
    ...new Set(
      moves.flatMap(({ move, mayHaveSwitched }) =>
        mayHaveSwitched === switched ? `${move.node.alias}.${move.parameter}` : [],
      ),
    ),
  ];
  const moved = named(true);
  const copied = named(false);
  const isOneEnough = moves.length > 1 && copied.length === 0;
  // Otherwise each command deletes one move's copy, so that none discards a move in progress.
  const item = (message: Text, label: Text, switched: boolean): Found => ({
    kind: 'moved-directories',
    message,
    isLeftBy: leftByKind('move-directory'),
    commands: isOneEnough
      ? runWay(label, cluster, requestFor('move-directory-finalize'))
      : moves
          .filter(({ mayHaveSwitched }) => mayHaveSwitched === switched)
          .flatMap((open) => {
            const { id: moveId, node, parameter } = open.move;
            const what = `${node.alias}.${parameter}`;
            return runWay(
              { en: `${label.en} (${what})`, zh: `${label.zh}（${what}）` },
              cluster,
              requestFor('move-directory-finalize', { alias: node.alias, move: moveId }),
            );
          }),
  });
  const old = {
    en: `These moves are not finalized, so two copies take up space: ${moved.join(', ')}.`,
    zh: `以下迁移尚未确认完成，新旧副本都在占用空间：${moved.join('、')}。`,
  };
  const partial = {
    en: `Deck has no record that these moves switched to their copy, which takes up space: ${copied.join(', ')}.`,
    zh: `Deck 没有以下迁移已切换到新目录的记录，已复制的文件仍占用空间：${copied.join('、')}。`,
  };
  const deleteOld = {
    en: 'Once the tables can be read, delete the copy that is not in use',
    zh: '确认库表可读后删除未在使用的副本',
  };
  const discard = { en: 'To give up the move, discard its copy', zh: '如需放弃迁移，删除已复制的文件' };
  const isCopying = cluster.state.activeRun?.kind === 'move-directory';
  return [
    ...(moved.length > 0 ? [item(old, deleteOld, true)] : []),
    ...(copied.length > 0 && !isCopying ? [item(partial, discard, false)] : []),
  ];
};

const WAITS: Record<BackupWait, Text> = {
  run: { en: 'the current run', zh: '当前任务' },
  maintenance: { en: 'the host maintenance', zh: '主机维护' },
  freeze: { en: 'the freeze', zh: '冻结期' },
};

const delayedBackups: Source = async ({ id }) =>
  (await waitingBackups(id)).map(({ policy, waitsFor }) => ({
    kind: 'waiting-backup',
    message: {
      en: `${policy ? `The backup of policy ${policy}` : 'The scheduled metadata backup'} is due, and waits for ${WAITS[waitsFor].en} to end.`,
      zh: `${policy ? `策略 ${policy} 的备份` : '定时元数据备份'}已到执行时间，正在等待${WAITS[waitsFor].zh}结束。`,
    },
    commands: [],
  }));

/** Users delete these files by hand, which Deck does not see. So it names them only until the next change. */
const savedFiles: Source = async ({ id: clusterId }) => {
  const last = await db().run.findFirst({
    where: { clusterId, status: 'succeeded', kind: { in: kindsWith(['change']) } },
    select: { id: true, kind: true, accepted: true },
    orderBy: newestFirst,
  });
  if (!last || (last.kind !== 'recover-controller' && !String(last.accepted).includes('REBUILD-ASIDE')))
    return [];
  const message = {
    en: `The log of run ${last.id} lists any files that it set aside. Delete them on the hosts once you have checked the tables.`,
    zh: `任务 ${last.id} 的日志列出了它另存的文件（如有）。确认库表无误后，请在主机上删除。`,
  };
  return [{ kind: 'saved-files', message, commands: [], isLeftBy: leftById(last.id) }];
};

export const hostSources: Source[] = [maintenance, movedDirectories, savedFiles, delayedBackups];

export const remains: Source = async (cluster) => {
  const left = await remainsOf(cluster.id);
  if (!left || (left.state === 'deleted' && left.aside.length === 0)) return [];
  const back = left.mayRevert
    ? runWay({ en: 'Bring it back', zh: '撤销销毁' }, cluster, requestFor('destroy-revert'))
    : [];
  const [message, onward] =
    left.state === 'partial'
      ? [
          { en: 'The cluster is only partly destroyed.', zh: '集群尚未销毁完毕。' },
          runWay({ en: 'Finish', zh: '继续销毁' }, cluster, requestFor('destroy')),
        ]
      : [
          {
            en: 'The cluster is destroyed, and its files are set aside.',
            zh: '集群已销毁，其文件已移开保存。',
          },
          runWay(
            { en: 'Delete the files permanently', zh: '永久删除文件' },
            cluster,
            requestFor('destroy-finalize'),
          ),
        ];
  return [
    {
      kind: 'destroyed',
      message,
      commands: [...onward, ...back],
      isLeftBy: leftByKind('destroy', 'destroy-revert', 'destroy-finalize'),
    },
  ];
};
