import 'server-only';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { roundStages, settleStage } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import type { Move } from '@/lib/cluster/storage/move';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import { configure } from '@/lib/operations/configure/operation';
import { restartOperationFor } from '@/lib/operations/configure/restart';
import type { Case, Operation } from '@/lib/operations/operation';
import type { PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { MINUTE, type Plannable, stage, stepOn } from '@/lib/runs/steps';
import { changeFindings } from './config-change';
import { noLiveCopy } from './copy-findings';
import { keepLinks, noRsync } from './findings';
import { type MoveFacts, MoveInput, type MoveShown, moveFacts } from './move-facts';
import { copyFiles, inspectMove, moveFiles } from './move-files';
import { restoreLinks } from './restore-links';

type It = Case<MoveInput, MoveFacts>;

/** How long a step on the files may go without progress. */
const STALL_MS = 30 * MINUTE;

export const linkNotes = ({ parameter, pieces }: Pick<Move, 'parameter' | 'pieces'>): Finding[] =>
  ['volumes', 'chunkMetaDir'].includes(parameter) ? pieces.map(({ named, to }) => keepLinks(named, to)) : [];

function validate(it: It): Finding[] {
  const { cluster, facts } = it;
  if ('blockers' in facts) return facts.blockers;
  // An earlier attempt may have left the agent stopped.
  const input = { clusterId: cluster.id, aliases: [facts.node.alias], startAgents: !!facts.agent };
  return [
    ...changeFindings(it, facts.change),
    ...restartOperationFor(cluster).validate({ ...it, input, facts: facts.restart }),
    ...facts.findings,
    ...(facts.hasRsync ? [] : [(it.input.pauseBeforeSwitch ? noLiveCopy : noRsync)(facts.node)]),
    ...linkNotes(facts),
  ];
}

const titles = {
  inspect: { en: 'Check that every file can be copied', zh: '检查所有文件是否均可复制' },
  live: { en: 'Copy and verify the files while the node runs', zh: '在节点运行期间复制并校验文件' },
  rest: {
    en: 'Copy and verify the changes, then switch to the copy',
    zh: '复制并校验有变化的文件，然后切换到新目录',
  },
  all: { en: 'Copy and verify the files, then switch to the copy', zh: '复制并校验文件，然后切换到新目录' },
};

const again = (first: PlanStage): PlanStage => ({
  ...first,
  key: `${first.key}-again`,
  steps: first.steps.map((step) => ({ ...step, key: `${step.key}-again` })),
});

function plan(it: It): PlanStage[] {
  const { cluster, facts, at } = it;
  if ('blockers' in facts) return [];
  const { node, parameter, pieces, restart, agent, hasRsync, continues: id = it.id } = facts;
  const context = contextOf(cluster);
  const writing = configure.plan({ ...it, ...facts.change });
  const onFiles = (key: string, action: Plannable<Move>, title: Text): PlanStage =>
    stage(key, title, [stepOn(node, action, title, { id, node, parameter, pieces }, STALL_MS)]);
  // A conflicting edit must be found before the node stops, and the live copy can take days.
  const check = writing.slice(0, 1);
  const waits = it.input.pauseBeforeSwitch && { awaitsUser: true };
  const before = [
    ...check,
    onFiles('inspect', inspectMove, titles.inspect),
    ...(hasRsync ? [{ ...onFiles('copy', copyFiles, titles.live), ...waits }, ...check.map(again)] : []),
  ];
  const change = [onFiles('move', moveFiles, hasRsync ? titles.rest : titles.all), ...writing.slice(1)];
  if (isStandalone(cluster.spec))
    return [...before, ...stopStages(context), ...change, ...startStages(context, [node], at)];
  const nodes = agent ? [agent, node] : [node];
  // It has no `since`, because a node that restarted during the live copy must still stop.
  const round = roundStages(context, {
    name: node.alias,
    nodes,
    confirmed: !!restart.lone?.count,
  });
  const start = round.findIndex(({ key }) => key.startsWith('start@'));
  return [
    ...before,
    ...round.slice(0, start),
    ...(agent ? stopAgainStages(context, nodes) : []),
    ...change,
    ...round.slice(start),
    settleStage(context),
  ];
}

/** Moves one directory of a node to another path on its host. */
export const moveDirectory: Operation<MoveInput, MoveFacts, MoveShown | undefined> = {
  kind: 'move-directory',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: {
      en: 'Move a volume, or a metadata or redo directory',
      zh: '迁移数据卷、元数据目录或重做日志目录',
    },
    notes:
      '`parameter` defaults to `volumes`. `from` chooses among several volumes. The node stops for the final pass, or for the whole copy if its host has no rsync.',
  },
  example: { alias: 'datanode1', parameter: 'volumes', to: '/disk2/datanode1' },
  outcome: {
    changes: {
      en: 'A directory and its parameter get a new path.',
      zh: '将目录迁移到新路径，并修改相应参数。',
    },
    back: {
      en: 'Move the directory back. The old copy stays until you finalize the move.',
      zh: '可将目录再迁回。确认完成之前，旧数据一直保留。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The directory has moved.', zh: '目录已迁移。' },
    advice: {
      en: 'The old copy uses disk space until you finalize the move.',
      zh: '确认完成迁移之前，旧目录仍占用磁盘空间。',
    },
    links: [to.overview],
  },
  family: 'disks',
  actions: [copyFiles, inspectMove, moveFiles, restoreLinks],
  input: MoveInput,
  title: ({ cluster: { name }, input: { alias, to } }) => ({
    en: `Move a directory of ${alias} to ${to} (${name})`,
    zh: `将 ${alias} 的目录迁移到 ${to}（${name}）`,
  }),
  gatherFacts: moveFacts,
  validate,
  plan,
  show: ({ facts }) => facts.shown,
  summary({ facts, input }) {
    if ('blockers' in facts) return {};
    const routes = facts.pieces.map(({ named, to }) => `${named} → ${to}`);
    const { alias } = facts.node;
    const when = input.pauseBeforeSwitch
      ? {
          en: ' The run pauses before that stop, until you resume it.',
          zh: '任务会在停止节点之前暂停，等待您继续。',
        }
      : { en: '', zh: '' };
    const downtime = facts.hasRsync
      ? {
          en: `${alias} keeps running during the copy, and stops for the final pass.${when.en}`,
          zh: `复制期间 ${alias} 保持运行，仅在最后一轮同步时停止。${when.zh}`,
        }
      : { en: `${alias} is stopped while its files are copied.`, zh: `复制文件期间 ${alias} 保持停止。` };
    return {
      changes: {
        en: `${facts.parameter}: ${routes.join(', ')}. ${downtime.en}`,
        zh: `${facts.parameter}：${routes.join('，')}。${downtime.zh}`,
      },
    };
  },
  async record(tx, it, run) {
    if ('change' in it.facts) await configure.record?.(tx, { ...it, ...it.facts.change }, run);
  },
};
