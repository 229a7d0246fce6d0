'use client';

import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { namesOf } from '@/lib/core/topology/nodes';
import type { UnfinishedChange } from '@/lib/operations/scaling/schemas';

interface Props {
  clusterId: string;
  half: UnfinishedChange;
  mayEdit: boolean;
  /** Loads the same change into the editor again. */
  onAgain: () => void;
}

/** An interrupted node change, with links to resume or revert it. */
export function UnfinishedNotice({ clusterId, half, mayEdit, onAgain }: Props) {
  const t = useT();
  const next = half.nodeChange.addresses
    ? {
        en: 'Resume or revert it. Either way, the nodes keep their data.',
        zh: '请继续执行或撤回，两种方式都会保留节点的数据。',
      }
    : half.held
      ? {
          en: 'A move of nodes to other hosts was interrupted. You cannot start the cluster until you resume or revert that move. The old hosts still have all the data, so you can revert even if a new host has failed.',
          zh: '节点迁移已中断，须先继续执行或撤回迁移，才能启动集群。原主机上仍保留全部数据，因此即使新主机已故障也可以撤回。',
        }
      : {
          en: 'If the cluster is down, you can start it without first resuming or reverting the change.',
          zh: '若集群已停止，可先启动集群，再继续执行或撤回该变更。',
        };
  if (half.nodeChange.ha) return <HalfControllers clusterId={clusterId} half={half} mayEdit={mayEdit} />;
  const added = namesOf(half.nodeChange.add);
  const removed = half.nodeChange.remove.join(', ');
  const { en, zh } = half.nodeChange.addresses
    ? { en: `new ports or addresses for ${added}`, zh: `修改 ${added} 的端口或地址` }
    : {
        en: [added && `add ${added}`, removed && `remove ${removed}`].filter(Boolean).join(', '),
        zh: [added && `添加 ${added}`, removed && `移除 ${removed}`].filter(Boolean).join('，'),
      };
  return (
    <Notice
      kind="warning"
      action={
        <span className="flex flex-wrap gap-2">
          <Link className={buttonClass()} href={`/runs/${half.runId}`}>
            {half.canResume
              ? t({ en: 'Open the run to resume', zh: '打开任务以继续' })
              : t({ en: 'Open the run', zh: '查看任务' })}
          </Link>
          {mayEdit && !half.canResume ? (
            <Button onClick={onAgain}>{t({ en: 'Replan', zh: '重新规划' })}</Button>
          ) : null}
          {mayEdit ? (
            <Link className={buttonClass()} href={`/clusters/${clusterId}/config/setup?undo=${half.origin}`}>
              {t({ en: 'Revert the change…', zh: '撤回…' })}
            </Link>
          ) : null}
        </span>
      }
    >
      {half.takesBack
        ? t({
            en: `Deck was interrupted while reverting a change to the cluster’s nodes (${en}). Part of that change may still be in effect. ${next.en}`,
            zh: `撤回节点变更（${zh}）的过程中断，变更可能部分生效。${next.zh}`,
          })
        : t({
            en: `A change to the cluster’s nodes was interrupted: ${en}. The change may be partly applied. ${next.en}`,
            zh: `节点变更中断：${zh}。变更可能部分生效。${next.zh}`,
          })}
    </Notice>
  );
}

/**
 * The same notice for an interrupted change of all controllers, whose hosts must not be started while it is
 * unfinished.
 */
function HalfControllers({ clusterId, half, mayEdit }: Omit<Props, 'onAgain'>) {
  const t = useT();
  return (
    <Notice
      kind="warning"
      action={
        <span className="flex flex-wrap gap-2">
          {mayEdit && half.canFinish ? (
            <Link
              className={buttonClass()}
              href={`/clusters/${clusterId}/config/setup?finish=${half.origin}`}
            >
              {t({ en: 'Keep high availability…', zh: '保留高可用…' })}
            </Link>
          ) : null}
          <Link className={buttonClass()} href={`/runs/${half.runId}`}>
            {t({ en: 'Open the run to resume', zh: '打开任务以继续' })}
          </Link>
          {mayEdit ? <BackLink clusterId={clusterId} origin={half.origin} /> : null}
        </span>
      }
    >
      {half.canFinish && half.isRehearsal
        ? t({
            en: 'The rehearsal has halted with high availability in place. If you keep it, you keep every row. A return to the single controller discards what was written since the switch.',
            zh: '演练已中止，高可用仍然生效。保留高可用即可保留全部数据；回退到单控制节点会丢弃切换后写入的数据。',
          })
        : t({
            en: 'Deck was interrupted while enabling or disabling high availability, so the cluster may be down. You can resume the run. You can also go back to a single controller, because the original controller’s metadata is intact.',
            zh: '启用或停用高可用的任务已中断，集群可能已停止。您可以继续该任务；原控制节点的元数据仍完好，因此也可以回退到单控制节点。',
          })}
    </Notice>
  );
}

function BackLink({ clusterId, origin }: { clusterId: string; origin: string }) {
  const t = useT();
  return (
    <Link className={buttonClass()} href={`/clusters/${clusterId}/config/setup?undo=${origin}`}>
      {t({ en: 'Return to the single controller…', zh: '回退到单控制节点…' })}
    </Link>
  );
}

/** Shows that the cluster can still return to its original single controller. */
export function RevertNotice({ clusterId, origin }: { clusterId: string; origin: string }) {
  const t = useT();
  return (
    <Notice action={<BackLink clusterId={clusterId} origin={origin} />}>
      {t({
        en: 'This cluster was switched from one controller to several for high availability. You can return to the single controller, but any data written since the switch will be lost or unreadable.',
        zh: '已启用高可用。原控制节点的配置文件和元数据仍保留，可以回退到单控制节点，但启用后写入的数据将丢失或无法读取。',
      })}
    </Notice>
  );
}
