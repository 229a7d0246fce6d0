import type { OperateFacts, OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import type { Text } from '@/lib/core/text';
import type { PlanStage } from '@/lib/runs/plan';
import type { RunPolicy } from '@/lib/runs/policy';
import { to } from '@/lib/runs/result';
import type { Operation } from '../operation';
import { gatherOperateFacts } from './facts';
import { validate } from './findings';
import { planRestart, planRollingRestart, planStart, planStop } from './plan';
import { Input, type OperateCase, type Scope, scopeOf } from './scope';

const plans: Record<OperateVerb, (scope: Scope) => PlanStage[]> = {
  start: planStart,
  stop: planStop,
  restart: planRestart,
  'rolling-restart': planRollingRestart,
};

const verbs: Record<OperateVerb, Text> = {
  start: { en: 'Start', zh: '启动' },
  stop: { en: 'Stop', zh: '停止' },
  restart: { en: 'Restart', zh: '重启' },
  'rolling-restart': { en: 'Rolling restart of', zh: '滚动重启' },
};

const policies: Record<OperateVerb, RunPolicy> = {
  start: { effect: 'start-stop', resumeAfter: ['none'] },
  stop: {
    effect: 'start-stop',
    resumeAfter: ['none'],
  },
  restart: { effect: 'start-stop', resumeAfter: ['none', 'files'] },
  'rolling-restart': {
    effect: 'start-stop',
    resumeAfter: ['none', 'start-stop', 'files'],
  },
};

function titleOf(verb: OperateVerb, { cluster: { name }, input: { aliases } }: OperateCase): Text {
  const { en, zh } = verbs[verb];
  if (!aliases) return { en: `${en} ${name}`, zh: `${zh} ${name}` };
  const some = aliases.slice(0, 3);
  const rest = aliases.length - some.length;
  return {
    en: `${en} ${some.join(', ')}${rest > 0 ? ` and ${rest} more` : ''} (${name})`,
    zh: `${zh} ${some.join('、')}${rest > 0 ? ` 等 ${aliases.length} 个节点` : ''}（${name}）`,
  };
}

const notes =
  '`aliases` lists the names of the nodes to act on. If you omit it, the operation applies to the whole cluster.';
const restarted = {
  changes: { en: 'Nodes restart, and load their saved configuration.', zh: '重启节点，并加载已保存的配置。' },
  back: {
    en: 'A restart cannot be undone. If you cancel it, start any node that is still down.',
    zh: '重启无法撤销。如中途取消，请启动仍处于停止状态的节点。',
  },
};

const declared: Record<OperateVerb, Pick<Operation<Input, unknown>, 'help' | 'outcome' | 'result'>> = {
  start: {
    help: { summary: { en: 'Start nodes', zh: '启动节点' }, notes },
    outcome: {
      changes: { en: 'Nodes that are not running start.', zh: '启动尚未运行的节点。' },
      back: { en: 'Stop the nodes again.', zh: '再次停止这些节点。' },
    },
    result: { text: { en: 'The nodes have started.', zh: '节点已启动。' }, links: [to.overview] },
  },
  stop: {
    help: { summary: { en: 'Stop nodes', zh: '停止节点' }, notes },
    outcome: {
      changes: { en: 'Nodes stop. Their files stay as they are.', zh: '停止节点，其文件保持不变。' },
      back: { en: 'Start the nodes again.', zh: '重新启动这些节点。' },
    },
    result: { text: { en: 'The nodes have stopped.', zh: '节点已停止。' }, links: [to.overview] },
  },
  restart: {
    help: { summary: { en: 'Restart nodes together', zh: '同时重启节点' }, notes },
    outcome: restarted,
    result: { text: { en: 'The nodes have restarted.', zh: '节点已重启。' }, links: [to.overview] },
  },
  'rolling-restart': {
    help: { summary: { en: 'Restart nodes one at a time', zh: '滚动重启节点' }, notes },
    outcome: restarted,
    result: {
      text: { en: 'The nodes have restarted in turn.', zh: '节点已依次重启。' },
      links: [to.overview],
    },
  },
};

/** Starts, stops or restarts selected nodes or the whole cluster in the safe order. */
export const operate = (verb: OperateVerb): Operation<Input, OperateFacts> => ({
  kind: verb,
  policy: policies[verb],
  ...declared[verb],
  example: { aliases: ['datanode1', 'datanode2'] },
  clientEffect: 'from-plan',
  family: 'startStop',
  input: Input,
  title: (opCase) => titleOf(verb, opCase),
  asksForOutage: () => verb !== 'rolling-restart',
  gatherFacts: (cluster, { aliases }, context) => gatherOperateFacts(verb, cluster, aliases, { context }),
  validate: (opCase) => validate(verb, opCase),
  plan: (opCase) => plans[verb](scopeOf(verb, opCase)),
});
