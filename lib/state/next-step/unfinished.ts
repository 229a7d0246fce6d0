// Operations that stopped partway: finish them if possible, and otherwise undo or close them.
import { isHostFailure, isNoResponse } from '@/lib/core/errors/host-failures';
import type { Text } from '@/lib/core/text';
import type { Step } from '../answers';
import { canElect, goneHosts, hostsWith, isMetadataLost, stalled, unstartable } from '../faults';
import { labelOf } from '../refusals/unfinished';
import type { ClusterState, Unfinished } from '../types';
import { needsRollback } from '../upgrade-advice';
import { names, sentences } from '../wording';
import { type Candidates, orElse } from './steps';

type Exit = keyof Unfinished['exits'];

const DECK_FAULT = 'RUN-DECK-FAULT';

const NOUNS: Record<Unfinished['kind'], Text> = {
  'open-upgrade': { en: 'the upgrade', zh: '升级' },
  upgrade: { en: 'the upgrade', zh: '升级' },
  rollback: { en: 'the rollback', zh: '回退' },
  'node-change': { en: 'the change of nodes', zh: '节点变更' },
  rehearsal: { en: 'the rehearsal', zh: '演练' },
  restore: { en: 'the restore', zh: '元数据恢复' },
  rebuild: { en: 'the rebuild', zh: '主机重建' },
  recovery: { en: 'the recovery', zh: '恢复' },
  destroy: { en: 'the run', zh: '任务' },
  run: { en: 'the run', zh: '任务' },
};

/** The run's plan no longer fits the config files, so a resume would fail in the same way. */
const isOutdated = ({ run, exits }: Unfinished): boolean =>
  run?.errorCode === 'CONFIG-CHANGED' && (exits.repeat ?? exits.finish) !== undefined;

function wording(item: Unfinished, exit: Exit): Pick<Step, 'label' | 'why'> {
  const { kind, title, run } = item;
  const { en, zh } = NOUNS[kind];
  if (kind === 'rehearsal' && exit === 'finish')
    return {
      label: { en: 'Keep high availability', zh: '保留高可用' },
      why: {
        en: 'This finishes the rehearsal as the real switch, and keeps what was written during it.',
        zh: '将演练作为正式切换完成，并保留演练期间写入的数据。',
      },
    };
  if (kind === 'open-upgrade')
    return {
      label: { en: 'Finalize the upgrade', zh: '确认完成升级' },
      why: {
        en: 'A lost host cannot be replaced while the upgrade is open. Finalizing gives up the rollback, which would need that host anyway.',
        zh: '升级未确认完成时无法替换丢失的主机。确认后不能再回退，但回退本来就需要该主机。',
      },
    };
  if (kind === 'run' && exit === 'repeat' && run?.status === 'paused' && !run.resumable)
    return {
      label: { en: 'Run it again', zh: '重新发起' },
      why: {
        en: `“${title.en}” was paused, and can no longer be resumed. Deck plans what is left to do.`,
        zh: `“${title.zh}”暂停后已无法继续。Deck 会重新规划剩余步骤。`,
      },
    };
  if (exit === 'repeat' && isOutdated(item))
    return {
      label: { en: 'Run it again', zh: '重新发起' },
      why: {
        en: `A config file has changed since “${title.en}” was planned. Deck keeps that change, and plans what is left to do.`,
        zh: `“${title.zh}”规划之后，配置文件发生了变化。Deck 会保留该变化，并重新规划剩余步骤。`,
      },
    };
  if (exit === 'revert')
    return {
      label:
        kind === 'upgrade'
          ? { en: 'Roll back the upgrade', zh: '回退升级' }
          : { en: `Undo ${en}`, zh: `撤销${zh}` },
      why: sentences(
        {
          en: `This returns to the state before “${title.en}”. The review says whether that loses newer writes.`,
          zh: `回到“${title.zh}”之前的状态。预览时会说明是否会丢失之后写入的数据。`,
        },
        kind === 'upgrade' && {
          en: 'A rollback can stop the whole cluster.',
          zh: '回退可能会停止整个集群。',
        },
      ),
    };
  if (exit === 'close')
    return {
      label: { en: `Close ${en}`, zh: `强制结束${zh}` },
      why: {
        en: `“${title.en}” can be neither finished nor undone. Closing it lets you start the remaining nodes and repair the cluster.`,
        zh: `“${title.zh}”既无法完成也无法撤销。强制结束后，即可启动其余节点并修复集群。`,
      },
    };
  return {
    label: kind === 'upgrade' ? labelOf(kind, exit) : { en: `Finish ${en}`, zh: `完成${zh}` },
    why: {
      en: `“${title.en}” stopped partway. Deck checks the hosts again, and plans what is left to do.`,
      zh: `“${title.zh}”中途停止。Deck 会重新检查各主机，并规划剩余步骤。`,
    },
  };
}

function* exitsOf(item: Unfinished, ...exits: Exit[]): Candidates {
  for (const exit of exits) {
    const request = item.exits[exit];
    if (request) yield { kind: 'operation', ...request, ...wording(item, exit) };
  }
}

function* resume({ hosts }: ClusterState, item: Unfinished): Candidates {
  const { kind, title, run } = item;
  if (!run?.resumable || isOutdated(item)) return;
  const { id, status, errorCode } = run;
  if (errorCode === 'RUN-AWAITS-GO-AHEAD') {
    yield {
      kind: 'run',
      action: 'resume',
      runId: id,
      label: { en: 'Switch to the copy', zh: '切换到新目录' },
      why: {
        en: `“${title.en}” has made its copy. Resume it when the node may stop. Deck first copies what has changed since.`,
        zh: `“${title.zh}”已完成复制。请在允许停止节点时继续该任务，Deck 会先复制此后变化的文件。`,
      },
    };
    return;
  }
  if (errorCode === 'RUN-HELD-BY-FREEZE') {
    yield {
      kind: 'wait',
      label: { en: 'Wait for the freeze to end', zh: '等待冻结期结束' },
      why: {
        en: `A change freeze holds “${title.en}” before its next stop, and Deck resumes it afterwards. To continue now, an administrator can resume it and override the freeze.`,
        zh: `“${title.zh}”因变更冻结暂停在下一次停止节点之前，冻结期结束后 Deck 会自动继续。如需立即继续，管理员可在继续任务时强制执行。`,
      },
    };
    return;
  }
  const joining = run.needsHosts.filter((each) => !hosts.some(({ address }) => address === each));
  yield {
    kind: 'run',
    action: 'resume',
    runId: id,
    label: { en: `Resume ${NOUNS[kind].en}`, zh: `继续${NOUNS[kind].zh}` },
    why: sentences(
      {
        en: `Deck continues “${title.en}”, and skips the completed steps.`,
        zh: `Deck 将继续“${title.zh}”，并跳过已完成的步骤。`,
      },
      errorCode === DECK_FAULT && {
        en: 'It stopped because Deck could not use its own database or disk. The cluster was not the cause.',
        zh: '该任务因 Deck 无法使用自身的数据库或磁盘而停止，与集群无关。',
      },
      status === 'failed' &&
        errorCode !== DECK_FAULT &&
        errorCode !== undefined && {
          en: `It failed with ${errorCode}. First make sure that the cause, which the run’s page shows, is fixed.`,
          zh: `该任务因 ${errorCode} 失败。请先确认任务页面所示的原因已排除。`,
        },
      joining.length > 0 &&
        isNoResponse(errorCode) && {
          en: `The run needs ${names(joining).en}, which Deck does not monitor yet. Resuming fails again while a new host is down.`,
          zh: `该任务需要 ${names(joining).zh}，Deck 尚未对其进行监控。新主机恢复之前，继续执行仍会失败。`,
        },
    ),
  };
}

const blocking = (state: ClusterState): Unfinished[] => stalled(state).filter(({ kind }) => kind !== 'run');

/** No repair in Deck is allowed before the rollback, and no wait helps. */
export function* rollBackFailedUpgrade(state: ClusterState): Candidates {
  // The cause has been fixed on the hosts if the nodes that failed now run.
  const isFailing = unstartable(state).length > 0 || !canElect(state);
  for (const item of blocking(state))
    if (isFailing && item.kind === 'upgrade' && needsRollback(item.run?.errorCode))
      for (const step of exitsOf(item, 'revert'))
        yield orElse(state, step, [...resume(state, item), ...exitsOf(item, 'finish')]);
}

export function* finishOperations(state: ClusterState): Candidates {
  if (blocking(state).length === 0) return;
  // The run would be allowed, but would fail on these.
  const isHung = state.nodes.some(({ condition }) => condition === 'unresponsive');
  if (
    isHung ||
    unstartable(state).length > 0 ||
    hostsWith(state, 'host-cut-off', 'host-unwritable').length > 0
  )
    return;
  const mayReturn = hostsWith(state, 'host-unreachable', 'host-hidden', 'host-without-ssh').length > 0;
  for (const item of blocking(state)) {
    // A rebuild copies from the other hosts.
    if (item.kind === 'rebuild' && (mayReturn || !canElect(state))) continue;
    // A paused upgrade has no host stopped, and would stop a second one.
    if (
      item.kind === 'upgrade' &&
      item.run?.status === 'paused' &&
      hostsWith(state, 'host-unreachable').length > 0
    )
      continue;
    if (item.kind !== 'recovery' && isMetadataLost(state)) {
      // The new controllers of a switch to high availability have their own metadata.
      if (item.run?.kind === 'setup') yield* exitsOf(item, 'finish');
      continue;
    }
    // A resumed rehearsal returns to the single controller, which discards the writes that halted it.
    const keepsWrites = item.run?.errorCode === 'SETUP-HA-WRITTEN' ? exitsOf(item, 'finish') : [];
    // A resume skips the installation of files that a host may have lost again.
    const isWiped = hostsWith(state, 'host-emptied').some(({ address }) =>
      item.run?.needsHosts.includes(address),
    );
    for (const step of [
      ...keepsWrites,
      ...(isWiped ? [] : resume(state, item)),
      ...exitsOf(item, 'finish', 'repeat'),
    ])
      yield orElse(state, step, exitsOf(item, 'revert'));
    if (!mayReturn) yield* exitsOf(item, 'revert');
  }
}

/** The last resort, once no host is expected back. */
export function* closeOperations(state: ClusterState): Candidates {
  for (const item of blocking(state)) {
    if (item.run?.status === 'paused' && goneHosts(state).length > 0)
      yield {
        kind: 'run',
        action: 'cancel',
        runId: item.run.id,
        label: { en: 'Cancel the paused run', zh: '取消已暂停的任务' },
        why: {
          en: `“${item.title.en}” cannot continue without the files of every host. Cancel it, so that you can close it.`,
          zh: `有主机的文件已丢失，“${item.title.zh}”无法继续。请先取消，然后才能强制结束。`,
        },
      };
    yield* exitsOf(item, 'close');
  }
}

export function* finalizeUpgrade(state: ClusterState): Candidates {
  if (hostsWith(state, 'host-lost').length === 0) return;
  for (const item of state.unfinished)
    if (item.kind === 'open-upgrade') yield* exitsOf(item, 'finish', 'close');
}

/** A failed run that has left nothing half done is worth resuming only if a host or Deck was the cause. */
export function* resumeRun(state: ClusterState): Candidates {
  for (const item of stalled(state).filter(({ kind }) => kind === 'run')) {
    const { run, exits } = item;
    const mayPass = isHostFailure(run?.errorCode ?? '') || run?.errorCode === DECK_FAULT;
    if (run?.status === 'failed' && !mayPass && !exits.repeat && !exits.revert) continue;
    // Someone has stopped the cluster since, and the run needs it.
    if (run?.status === 'paused' && !canElect(state)) continue;
    for (const step of [...resume(state, item), ...exitsOf(item, 'repeat')])
      yield orElse(state, step, exitsOf(item, 'revert'));
    yield* exitsOf(item, 'revert');
  }
}
