// Who is interrupted at the worst moment of a plan.
import type { Text } from '@/lib/core/text';
import { holdsData, holdsMetadata, runsQueries } from '@/lib/core/topology/roles';
import { declarationOf } from '@/lib/runs/declaration';
import type { ClientImpact, PlanSummary } from '@/lib/runs/outline-view';
import type { Service } from '@/lib/state/answers';
import { isWorse } from '@/lib/state/forecast';
import type { NodeState } from '@/lib/state/types';
import type { Outlook } from './outlook';
import { copying, sentences, some } from './words';

const nobody: Text = { en: 'Nobody. No node stops.', zh: '无。不会停止任何节点。' };

/** Describes the reads and writes that work `now` but fail `then`. */
export function lossWords(now: Service, then: Service): Text | undefined {
  const reads = isWorse(then.reads, now.reads) && then.reads;
  const writes = isWorse(then.writes, now.writes) && then.writes;
  if (!reads && !writes) return undefined;
  if (reads === 'no') return { en: 'Reads and writes fail on all nodes.', zh: '所有节点都无法读写。' };
  return sentences(
    writes === 'no' && {
      en: 'Writes can fail on all nodes, because too few data nodes keep running.',
      zh: '保持运行的数据节点不足，所有节点的写入都可能失败。',
    },
    reads === 'partial' && {
      en: 'Partitions without a replica on a running node cannot be read or written.',
      zh: '在运行中的节点上没有副本的分区将无法读写。',
    },
    writes === 'partial' &&
      !reads && {
        en: 'Writes to new partitions can fail, because too few hosts keep a data node running.',
        zh: '仍有数据节点运行的主机不足，写入新分区可能失败。',
      },
    [reads, writes].includes('unknown') && {
      en: 'Reads or writes then depend on nodes that Deck cannot see.',
      zh: '届时能否读写，取决于 Deck 无法确认状态的节点。',
    },
  );
}

type Interruption = Required<Pick<PlanSummary, 'interrupts' | 'impact'>> & Pick<PlanSummary, 'clients'>;

function withoutStops({ plan, course }: Outlook): Interruption {
  const declared = declarationOf(plan.kind)?.clientEffect ?? 'from-plan';
  const effect = declared === 'from-plan' ? course.replicates && copying : declared;
  if (!effect || plan.stages.length === 0) return { interrupts: nobody, impact: 'none' };
  return { interrupts: effect.text, impact: effect.impact };
}

function impactOf({ course, state, now, worst: { service } }: Outlook, away: NodeState[]): ClientImpact {
  if (now.reads === 'no') return 'down';
  if (service.writes === 'no' && now.writes !== 'no') return 'writes';
  // Unless Deck knows the leader, any controller may be it.
  const mayLead = (node: NodeState): boolean =>
    state.leader ? node.alias === state.leader : holdsMetadata(node);
  return course.replicates ||
    lossWords(now, service) ||
    away.some((node) => runsQueries(node) || mayLead(node))
    ? 'some'
    : 'none';
}

export function whoIsInterrupted(outlook: Outlook): Interruption {
  const { stops, state, now, worst, afterwards } = outlook;
  if (stops.size === 0) return withoutStops(outlook);
  const away = state.nodes.filter(
    ({ alias, condition }) => stops.has(alias) && !['stopped', 'down', 'held'].includes(condition),
  );
  if (away.length > 0 && worst.service.reads === 'no' && now.reads !== 'no')
    return {
      impact: 'outage',
      interrupts:
        afterwards.reads === 'no'
          ? { en: 'All clients, until you start the nodes again.', zh: '所有客户端，直到您重新启动节点。' }
          : {
              en: 'All clients. Reads and writes fail until the nodes are back.',
              zh: '所有客户端。节点恢复之前，读写都会失败。',
            },
    };
  const impact = impactOf(outlook, away);
  const isNoticed = impact === 'some' || impact === 'writes';
  return {
    impact,
    interrupts: describeClients(outlook, away),
    ...(isNoticed && { clients: describeClientsBriefly(outlook, away) }),
  };
}

function describeClientsBriefly({ course, stops, state, now, worst }: Outlook, away: NodeState[]): Text {
  const keepsWriting = worst.service.writes !== 'no';
  const text = sentences(
    away.some(runsQueries) &&
      (worst.down < stops.size
        ? { en: 'Clients are disconnected as the nodes stop in turn.', zh: '节点轮流停止，其客户端会断开。' }
        : { en: 'Clients of the nodes that stop are disconnected.', zh: '所停节点上的客户端会断开。' }),
    lossWords(now, worst.service),
    keepsWriting &&
      away.some(({ alias }) => alias === state.leader) && {
        en: 'Writes fail while a new leader is elected.',
        zh: '选举新 leader 期间无法写入。',
      },
    keepsWriting &&
      away.some(holdsData) && { en: 'Interrupted writes must be retried.', zh: '被中断的写入须重试。' },
    course.replicates && copying.text,
  );
  return text.en
    ? text
    : { en: 'Writes fail briefly if the leader stops.', zh: '若 leader 停止，写入会短暂失败。' };
}

function describeClients({ course, stops, state, now, worst }: Outlook, away: NodeState[]): Text {
  const { en, zh } = some(away.filter(runsQueries).map(({ alias }) => alias));
  const inTurns = worst.down < stops.size;
  const keepsWriting = worst.service.writes !== 'no';
  return sentences(
    en
      ? {
          en: `Clients of ${en}${inTurns ? ', as the nodes stop in turn' : ''}.`,
          zh: `连接到以下节点的客户端${inTurns ? '（节点轮流停止）' : ''}：${zh}。`,
        }
      : { en: 'No client is disconnected.', zh: '不会断开任何客户端。' },
    now.reads === 'no' && { en: 'Reads and writes fail already.', zh: '集群当前已无法读写。' },
    lossWords(now, worst.service),
    keepsWriting &&
      away.some(({ alias }) => alias === state.leader) && {
        en: 'When the leader stops, writes fail until another is elected.',
        zh: 'leader 停止后，选举期间无法写入。',
      },
    keepsWriting &&
      away.some(holdsData) && {
        en: 'A write in progress may roll back if a node with one of its replicas stops, so writers must retry.',
        zh: '副本所在节点停止时，进行中的写入可能回滚，需由客户端重试。',
      },
    course.replicates && copying.text,
  );
}
