import 'server-only';
import { counted, joinTexts, type Text } from '@/lib/core/text';
import { stepsOf } from '@/lib/runs/find-steps';
import { type DescribeResult, to } from '@/lib/runs/result';
import { addNodes } from './add-nodes';
import { moveNodeData } from './move-node-data';
import { removeNodes } from './remove-nodes';
import { leaveSites } from './site-actions';

const lenient = { skipInvalid: true };

const NAMED = 5;

function named(aliases: string[]): Text {
  return aliases.length > NAMED
    ? { en: counted(aliases.length, 'node'), zh: `${aliases.length} 个节点` }
    : { en: aliases.join(', '), zh: aliases.join('、') };
}

function sentence(verb: Text, nodes: { alias: string }[]): Text[] {
  const { en, zh } = named([...new Set(nodes.map(({ alias }) => alias))]);
  return nodes.length > 0 ? [{ en: `Deck ${verb.en} ${en}.`, zh: `已${verb.zh} ${zh}。` }] : [];
}

const rebalanceNext: Text = {
  en: 'New data nodes receive only new data. Rebalance next, to move some of the existing data to them.',
  zh: '新的数据节点只接收新数据。如需将已有数据分布到这些节点，请执行再平衡。',
};

const finalizeNext: Text = {
  en: 'A copy of the moved nodes’ data remains on the old hosts until you finalize the move.',
  zh: '原主机上仍保留一份旧数据，确认完成迁移时才会删除。',
};

export const describeNodeChange: DescribeResult = async ({ plan }) => {
  if (stepsOf(plan, leaveSites, lenient).length > 0)
    return {
      text: { en: 'The nodes run at their new ports and addresses.', zh: '节点已使用新的端口和地址运行。' },
      advice: {
        en: 'Update your clients, and take a new metadata backup.',
        zh: '请更新客户端配置，并重新备份元数据。',
      },
    };
  const added = stepsOf(plan, addNodes, lenient).flatMap(({ args }) => args.nodes);
  const removed = stepsOf(plan, removeNodes, lenient).flatMap(({ args }) => args.nodes);
  const hasMoved = stepsOf(plan, moveNodeData, lenient).length > 0;
  const hasGrown = added.some(({ role }) => role === 'datanode');
  const text = [
    ...sentence({ en: 'added', zh: '添加' }, added),
    ...sentence({ en: 'removed', zh: '移除' }, removed),
    ...(hasMoved ? [{ en: 'The nodes have moved.', zh: '节点已迁移。' }] : []),
  ].reduce<Text | undefined>(joinTexts, undefined);
  const advice = [...(hasMoved ? [finalizeNext] : []), ...(hasGrown ? [rebalanceNext] : [])];
  return {
    ...(text && { text }),
    advice: advice.reduce<Text | undefined>(joinTexts, undefined),
    ...(hasGrown && { links: [to.replicas, to.scaling] }),
  };
};
