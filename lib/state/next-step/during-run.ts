// Advice while a run is active. The run answers for the nodes that it is working on, and for nothing else.

import type { NextStep, Step } from '../answers';
import { isServing } from '../condition';
import type { ActiveRun, ClusterState, NodeState } from '../types';
import { sentences } from '../wording';
import { type Candidates, isAllowed } from './steps';

export const awaitRun = ({ id, title }: ActiveRun): Step => ({
  kind: 'wait',
  runId: id,
  label: { en: 'Wait for the run', zh: '等待任务结束' },
  why: {
    en: `“${title.en}” is running. Its page shows the progress, and lets you cancel it.`,
    zh: `“${title.zh}”正在执行。可在任务页面查看进度或取消。`,
  },
});

const pauseFor = ({ id, title }: ActiveRun, { label }: Step): Step => ({
  kind: 'run',
  action: 'pause',
  runId: id,
  label: { en: 'Pause the run', zh: '暂停任务' },
  why: sentences(
    {
      en: `The step “${label.en}” cannot run beside “${title.en}”.`,
      zh: `“${title.zh}”执行期间不能“${label.zh}”。`,
    },
    {
      en: 'Pause the run, take that step, then resume the run. The pause keeps the work done so far.',
      zh: '请先暂停任务，执行该步骤，再继续任务。已完成的工作会保留。',
    },
  ),
});

/** Returns the state without the run, in which its nodes need no advice. */
export function besideRun({ activeRun, isUnprobed: _, ...state }: ClusterState): ClusterState {
  if (!activeRun) return state;
  const { title, away = [] } = activeRun;
  const asHeld = ({ startProblem: _, ...node }: NodeState): NodeState =>
    isServing(node) ? node : { ...node, condition: 'held' };
  return {
    ...state,
    nodes: state.nodes.map((node) => (away.includes(node.alias) ? asHeld(node) : node)),
    unfinished: [{ kind: 'run', title, holds: away, exits: {} }],
  };
}

/** Returns the first of these repairs that can be made beside the active run, or the pause that makes room for it. */
export function repairBeside(state: ClusterState, repairs: Candidates): NextStep | undefined {
  const { activeRun: run, ...afterwards } = state;
  if (!run) return undefined;
  const isPausable = run.pausableFrom !== undefined && run.pausableFrom <= state.at;
  const wayTo = (step: Step): Step | undefined => {
    if (isAllowed(state, step)) return step;
    return isPausable && isAllowed(afterwards, step) ? pauseFor(run, step) : undefined;
  };
  let refused: Step | undefined;
  for (const { about: _, otherwise, ...step } of repairs) {
    const way = wayTo(step);
    const other = otherwise && way === step ? wayTo(otherwise) : undefined;
    if (way) return { ...way, ...(other && { otherwise: other }) };
    refused ??= step;
  }
  // The run may be waiting for this very repair.
  return refused && isPausable ? pauseFor(run, refused) : undefined;
}
