// What a review says about the conditions that the gate of a rolling operation waits for.
import type { CheckName } from '@/lib/core/findings/cannot-tell';
import { cannotTellFinding } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { namesOf } from '@/lib/core/topology/nodes';
import type { ChunkState } from '@/lib/protocols/dolphindb/chunks';
import { checksThatCannotTell, type Unanswered } from './failed-queries';

export const GATE_CHECKS: CheckName[] = ['replicas', 'recovery'];

/** Returns a hazard for each check of the gates that cannot tell. */
export const cannotTellGateFindings = (facts: Unanswered): Finding[] =>
  checksThatCannotTell(facts, GATE_CHECKS).map(cannotTellFinding);

/** Returns the blocker for controllers that the gate would wait for, since no node can be started during the run. */
export function controllersDownFindings(down: { alias: string }[]): Finding[] {
  if (down.length === 0) return [];
  return [
    finding.error('ROLLING-CONTROLLER-DOWN', {
      en: `These controllers are down or cut off from the others: ${namesOf(down)}. A rolling operation stops a node only while all other controllers are in contact.`,
      zh: `以下控制节点已停止或与其他控制节点失去联系：${namesOf(down, 'zh')}。只有其余控制节点全部保持通信时，滚动操作才会停止节点。`,
      remedy: {
        en: 'Start these controllers on the Overview tab. If they are already running, repair the network between their hosts. Then try again.',
        zh: '请先在“概览”页启动这些控制节点；若它们已在运行，请修复主机之间的网络。然后重试。',
        targets: ['page overview'],
      },
    }),
  ];
}

/** Returns the blocker for controllers that serve, but that the gate could not ask. */
export function controllersHiddenFindings(hidden: { alias: string }[]): Finding[] {
  if (hidden.length === 0) return [];
  return [
    finding.error('ROLLING-CONTROLLER-DOWN', {
      en: `Deck cannot reach these controllers, although they are in contact with the others: ${namesOf(hidden)}. A rolling operation checks every controller before it stops a node.`,
      zh: `以下控制节点与其他控制节点保持通信，但 Deck 无法连接：${namesOf(hidden, 'zh')}。滚动操作在停止节点前需要检查每个控制节点。`,
      remedy: {
        en: 'Check for a firewall between Deck and these controllers. Then try again.',
        zh: '请检查 Deck 与这些控制节点之间的防火墙，然后重试。',
      },
    }),
  ];
}

/** Returns the warning for a recovery that the gate would wait for. It does not block, because most recoveries finish. */
export function recoveryFindings(state: ChunkState | undefined, unanswered?: string): Finding[] {
  if (!state && unanswered)
    return [
      finding.warning('ROLLING-RECOVERY', {
        en: 'Deck could not check whether data is being recovered. If it is, the run waits up to 60 minutes before it stops a node.',
        zh: 'Deck 无法确认是否有数据正在恢复。如果有，任务在停止节点前最多等待 60 分钟。',
        seen: unanswered,
        remedy: { en: 'Review the operation again to repeat the check.', zh: '重新预览该操作即可再次检查。' },
      }),
    ];
  if (!state || state.incomplete + state.recovering === 0) return [];
  const { chunks, incomplete, recovering } = state;
  return [
    finding.warning('ROLLING-RECOVERY', {
      en: `Deck stops no node until data recovery has finished, and waits up to 60 minutes for that. Recovering now: ${incomplete} of ${chunks} chunks. Unfinished recovery tasks: ${recovering}.`,
      zh: `数据恢复完成之前，Deck 不会停止任何节点，最多等待 60 分钟。当前 ${chunks} 个 chunk 中有 ${incomplete} 个正在恢复，${recovering} 个恢复任务未完成。`,
      remedy: {
        en: 'Start any stopped data nodes first, because the recovery may need them and you cannot start nodes during the run.',
        zh: '如有已停止的数据节点，请先启动：数据恢复可能需要这些节点，而任务执行期间无法启动节点。',
      },
    }),
  ];
}
